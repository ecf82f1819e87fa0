package io.zookit.backup;

import io.zookit.localserver.LocalServer;
import io.zookit.model.OpCode;
import io.zookit.wire.JuteWriter;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;

/**
 * A proxy that makes a local server behave like ClickHouse Keeper: it accepts only protocol version 0, never resumes a session, has
 * {@code /keeper/api_version}, and uses Keeper's form of multiRead.
 */
final class FakeKeeperProxy implements AutoCloseable {

    private static final int SESSION_OFFSET = 16;

    /** The protocol versions of the handshakes that were accepted. */
    final List<Integer> accepted = new CopyOnWriteArrayList<>();

    private final ServerSocket listener = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final int serverPort;
    private final boolean keeper;
    private final IntPredicate accepts;

    private FakeKeeperProxy(LocalServer server, boolean keeper, IntPredicate accepts) throws IOException {
        this.serverPort = Integer.parseInt(server.connectString().split(":", -1)[1]);
        this.keeper = keeper;
        this.accepts = accepts;
        spawn(
                () -> {
                    while (true) {
                        Socket client = listener.accept();
                        sockets.add(client);
                        spawn(() -> serve(client), client);
                    }
                },
                listener);
    }

    static FakeKeeperProxy keeper(LocalServer server) throws IOException {
        return new FakeKeeperProxy(server, true, version -> version == 0);
    }

    /** Returns an ordinary server that closes the first connections, as during an election. */
    static FakeKeeperProxy late(LocalServer server, int refusals) throws IOException {
        AtomicInteger left = new AtomicInteger(refusals);
        return new FakeKeeperProxy(server, false, version -> left.getAndDecrement() <= 0);
    }

    String connectString() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    private void serve(Socket client) throws IOException {
        ByteBuffer handshake = ByteBuffer.wrap(read(client));
        if (!accepts.test(handshake.getInt(0))) {
            return;
        }
        accepted.add(handshake.getInt(0));
        try (Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort)) {
            write(server, keeper ? handshake.putLong(SESSION_OFFSET, 0).array() : handshake.array());
            byte[] response = read(server);
            if (keeper) {
                write(server, getData(1, "/keeper/feature_flags"));
                read(server);
            }
            write(client, response);
            spawn(() -> server.getInputStream().transferTo(client.getOutputStream()), client);
            while (true) {
                byte[] request = read(client);
                int xid = ByteBuffer.wrap(request).getInt();
                boolean identifies = keeper && Arrays.equals(request, getData(xid, "/keeper/api_version"));
                write(server, identifies ? getData(xid, "/keeper/feature_flags") : request);
            }
        }
    }

    private static byte[] getData(int xid, String path) {
        JuteWriter request = new JuteWriter(64);
        request.writeInt(xid);
        request.writeInt(OpCode.GET_DATA.code());
        request.writeString(path);
        request.writeBoolean(false);
        return request.toByteArray();
    }

    private static byte[] read(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return in.readNBytes(in.readInt());
    }

    private static void write(Socket socket, byte[] frame) throws IOException {
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + frame.length)
                        .putInt(frame.length)
                        .put(frame)
                        .array());
    }

    private interface Task {
        void run() throws IOException;
    }

    private static void spawn(Task task, Closeable owned) {
        Thread thread = new Thread(() -> {
            try (owned) {
                task.run();
            } catch (IOException closed) {
                // One side has closed its socket, which ends the relay.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    void cutConnections() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        cutConnections();
    }
}
