package io.zookit.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Measures mass reconnection. A leader with thousands of clients is killed; the clients immediately resume their
 * sessions on the other two servers, and each reads a znode.
 *
 * <p>The ensemble is warmed up, and its 2,000 clients reconnect 20 at a time.
 */
final class ReconnectTrial {
    private static final int MEMBERS = 3;
    private static final int THREADS = 20;
    private static final int FOLLOWER_THREADS = 30;
    private static final int CLIENTS_PER_THREAD = 100;
    /** The time for which sessions are opened and closed on all servers before the measurement. */
    private static final Duration WARM_UP = Duration.ofSeconds(20);

    private static final long SETTLE_MILLIS = 3_000;
    private static final long RETRY_MILLIS = 5;
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final BenchmarkOptions options;
    private final PrintStream progress;

    ReconnectTrial(BenchmarkOptions options, PrintStream progress) {
        this.options = options;
        this.progress = progress;
    }

    /** Kills the leader of a new ensemble in each round, and returns the table. A lost session aborts the trial. */
    String run() throws IOException, InterruptedException {
        TimesTable table = new TimesTable();
        for (int round = 1; round <= options.rounds(); round++) {
            for (ServerCommand command : options.servers()) {
                try (ServerGroup group = ServerGroup.start(command, options.directory(), MEMBERS)) {
                    group.under(() -> SessionStorm.run(group, Duration.ZERO, WARM_UP));
                    long millis = TimeUnit.NANOSECONDS.toMillis(
                            comeback(group, group.awaitLeader(), THREADS).nanos());
                    table.add(command.name(), millis);
                    progress.printf("round %d, %s: %d ms%n", round, command.name(), millis);
                }
            }
        }
        return table.print("leader killed to the last of " + THREADS * CLIENTS_PER_THREAD + " clients served");
    }

    /** Measures the return of a follower's 3,000 clients as one operation, and restarts it. It is always the same follower, so the others stay warm. */
    static LoadResult killFollower(LoadTarget target) throws IOException {
        if (!(target instanceof ServerGroup group) || target.addresses().size() != MEMBERS) {
            throw new IOException("the row comeback needs the suffix @3, and servers that the benchmark starts");
        }
        try {
            int follower = group.awaitLeader() == 0 ? 1 : 0;
            LoadWindow window = comeback(group, follower, FOLLOWER_THREADS);
            group.restart(follower);
            LatencyHistogram duration = new LatencyHistogram();
            duration.add(window.nanos());
            return window.result(duration);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException(interrupted);
        }
    }

    private static LoadWindow comeback(ServerGroup group, int victim, int threads)
            throws IOException, InterruptedException {
        List<Clients> all = Stream.generate(Clients::new).limit(threads).toList();
        List<Long> survivors = new ArrayList<>(group.processes());
        survivors.remove(victim);
        try {
            connect(all, List.of(group.address(victim)));
            for (Clients clients : all) {
                clients.renew();
            }
            Thread.sleep(SETTLE_MILLIS);
            LoadMark killed = LoadMark.now(survivors);
            group.kill(victim);
            connect(all, List.of(group.address(victim + 1), group.address(victim + 2)));
            LoadWindow window = LoadMark.now(survivors).since(killed, 1);
            for (Clients clients : all) {
                clients.endSessions();
            }
            return window;
        } finally {
            for (Clients clients : all) {
                clients.close();
            }
        }
    }

    private static void connect(List<Clients> all, List<InetSocketAddress> servers)
            throws IOException, InterruptedException {
        List<Callable<Clients>> work = new ArrayList<>();
        for (Clients clients : all) {
            InetSocketAddress server = servers.get(work.size() % servers.size());
            work.add(() -> clients.connect(server));
        }
        ExecutorService threads = Executors.newFixedThreadPool(all.size(), task -> new Thread(task, "clients"));
        try {
            for (Future<Clients> done : threads.invokeAll(work)) {
                done.get();
            }
        } catch (ExecutionException failure) {
            throw new IOException("a client was not served", failure.getCause());
        } finally {
            threads.shutdown();
        }
    }

    /** The clients of one thread, which connect sequentially. */
    private static final class Clients {
        private final List<SessionKey> sessions =
                new ArrayList<>(Collections.nCopies(CLIENTS_PER_THREAD, SessionKey.none()));
        private final List<ClientSocket> sockets = new ArrayList<>();

        /** The connections that have the sessions. */
        private final List<ClientSocket> current = new ArrayList<>();

        Clients connect(InetSocketAddress server) throws IOException, InterruptedException {
            current.clear();
            for (int client = 0; client < sessions.size(); client++) {
                sessions.set(client, served(server, sessions.get(client)));
            }
            return this;
        }

        private SessionKey served(InetSocketAddress server, SessionKey session)
                throws IOException, InterruptedException {
            long began = System.nanoTime();
            while (true) {
                try {
                    ClientSocket socket = ClientSocket.resume(server, session);
                    sockets.add(socket);
                    socket.exists("/");
                    current.add(socket);
                    return socket.session();
                } catch (IOException refused) {
                    if (refused instanceof SessionLostException || System.nanoTime() - began > PATIENCE_NANOS) {
                        throw refused;
                    }
                    Thread.sleep(RETRY_MILLIS);
                }
            }
        }

        void renew() throws IOException {
            for (ClientSocket socket : current) {
                socket.exists("/");
            }
        }

        void endSessions() throws IOException {
            for (ClientSocket socket : current) {
                socket.endSession(socket.lastXid());
            }
        }

        void close() throws IOException {
            for (ClientSocket socket : sockets) {
                socket.close();
            }
        }
    }
}
