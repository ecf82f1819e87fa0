package io.zookit.benchmarks;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The clients of a capacity load. All connect to the same member, so that one heap holds their connections and watches. */
final class CapacityClients implements AutoCloseable {
    /** The number of handshakes in flight, unless a load tests simultaneous reconnects. */
    static final int BATCH = 50;

    private final List<ClientSocket> sockets = new ArrayList<>();
    private final Supplier<InetSocketAddress> member;
    private final Runnable progress;

    CapacityClients(Supplier<InetSocketAddress> member, Runnable progress) {
        this.member = member;
        this.progress = progress;
    }

    ClientSocket get(int index) {
        return sockets.get(index);
    }

    List<ClientSocket> range(int first, int end) {
        return List.copyOf(sockets.subList(first, end));
    }

    /** Opens sessions until there are {@code count}. */
    void growTo(int count) throws IOException {
        while (sockets.size() < count) {
            int first = sockets.size();
            int end = Math.min(count, first + BATCH);
            while (sockets.size() < end) {
                sockets.add(beginConnect(SessionKey.none()));
            }
            for (ClientSocket socket : range(first, end)) {
                socket.finishConnect();
            }
            progress.run();
        }
    }

    /** Resumes all sessions, {@code simultaneous} at a time. Each client then restores its watches on {@code watched}. */
    void reconnect(int simultaneous, List<String> watched) throws IOException {
        close();
        int batch = Math.min(simultaneous, sockets.size());
        for (int first = 0; first < sockets.size(); first += batch) {
            int end = Math.min(sockets.size(), first + batch);
            for (int index = first; index < end; index++) {
                sockets.set(index, beginConnect(get(index).session()));
            }
            for (ClientSocket socket : range(first, end)) {
                socket.finishConnect();
                progress.run();
            }
            if (!watched.isEmpty()) {
                WatchedPaths.watch(watched, range(first, end));
            }
        }
    }

    private ClientSocket beginConnect(SessionKey session) throws IOException {
        return ClientSocket.beginConnect(member.get(), session, ClientSocket.LONGEST_WAIT_MILLIS);
    }

    /** Closes the connections, and leaves the sessions open. */
    @Override
    public void close() throws IOException {
        for (ClientSocket socket : sockets) {
            socket.close();
        }
    }
}
