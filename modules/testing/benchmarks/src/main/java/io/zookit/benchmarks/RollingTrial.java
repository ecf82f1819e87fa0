package io.zookit.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures a rolling restart of three servers in descending order of server id, as in a Kubernetes StatefulSet. It
 * reports how long no write is acknowledged and how many sessions are lost. Clients write repeatedly. After a
 * disconnect, a client resumes its session on the next server after a random delay of up to a second, like ZooKeeper's
 * Java client.
 *
 * <p>Each of 200 clients writes about ten times per second. A pause is 50 ms or more without an acknowledged write, so
 * a stall of the machine also counts.
 */
final class RollingTrial {
    private static final int MEMBERS = 3;
    private static final int CLIENTS = 200;
    /**
     * The maximum random delay between a client's writes. With a fixed delay, clients that waited for the same election
     * would write in lockstep, and the gaps between their writes would count as pauses.
     */
    private static final int THINK_MILLIS_MAX = 200;

    private static final int RETRY_MILLIS_MAX = 1_000;
    private static final long SETTLE_MILLIS = 2_000;
    /**
     * The time that a stopped server stays down. A real pod also takes a second or more to restart, on its own machine.
     * An immediate restart here would compete with the reconnecting clients for CPU.
     */
    private static final long AWAY_MILLIS = 1_000;

    private static final long STACK_BYTES = 1 << 18;

    /**
     * The shortest gap between acknowledgments that counts as a pause. On shared CPUs, shorter gaps occur without any
     * restart.
     */
    private static final long SHORTEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final String HEADER = """
            | server | round | pauses of writes, ms | in all | sessions lost |
            |---|---:|---|---:|---:|
            """;
    private static final String LEGEND = """
            Three servers restarted one after the other, with %d clients. One that loses its connection connects again after a random time of up
            to a second, as ZooKeeper's Java client does. A pause: no write of any client was acknowledged for %d ms or more, and for longer than
            in the seconds before the round, when no server was restarted. Have nothing else run on the machine.
            """;

    private final BenchmarkOptions options;
    private final PrintStream progress;

    RollingTrial(BenchmarkOptions options, PrintStream progress) {
        this.options = options;
        this.progress = progress;
    }

    /** Performs one rolling restart of each ensemble per round, and returns the table. */
    String run() throws IOException, InterruptedException {
        StringBuilder text = new StringBuilder(HEADER);
        for (ServerCommand command : options.servers()) {
            try (ServerGroup group = ServerGroup.start(command, options.directory(), MEMBERS)) {
                text.append(rows(group));
            }
        }
        return text.append(LEGEND.formatted(CLIENTS, TimeUnit.NANOSECONDS.toMillis(SHORTEST_PAUSE_NANOS)))
                .toString();
    }

    private String rows(ServerGroup group) throws IOException, InterruptedException {
        try (ClientSocket socket = ClientSocket.open(group.addresses().get(0))) {
            socket.create(LoadPaths.ROOT);
        }
        WritePauses pauses = new WritePauses(SHORTEST_PAUSE_NANOS, System.nanoTime());
        List<RovingClient> clients = new ArrayList<>();
        List<Thread> threads = new ArrayList<>();
        AtomicBoolean over = new AtomicBoolean();
        for (int client = 0; client < CLIENTS; client++) {
            RovingClient roving = new RovingClient(group.addresses(), client, pauses, over);
            clients.add(roving);
            threads.add(new Thread(null, roving, "client " + client, STACK_BYTES));
        }
        try {
            threads.forEach(Thread::start);
            StringBuilder rows = new StringBuilder();
            for (int round = 1; round <= options.rounds(); round++) {
                rows.append(round(group, round, pauses, clients));
            }
            return rows.toString();
        } finally {
            over.set(true);
            threads.forEach(Thread::interrupt);
            for (Thread thread : threads) {
                thread.join();
            }
        }
    }

    private String round(ServerGroup group, int round, WritePauses pauses, List<RovingClient> clients)
            throws IOException, InterruptedException {
        Thread.sleep(SETTLE_MILLIS);
        pauses.take();
        Thread.sleep(SETTLE_MILLIS);
        List<Long> all = new ArrayList<>();
        long withoutRestart =
                pauses.take().stream().mapToLong(Long::longValue).max().orElse(0);
        long lostBefore = lost(clients);
        for (int place = MEMBERS - 1; place >= 0; place--) {
            boolean leads = group.awaitLeader() == place;
            group.end(place);
            Thread.sleep(AWAY_MILLIS);
            group.restart(place);
            Thread.sleep(SETTLE_MILLIS);
            List<Long> taken = pauses.take().stream()
                    .filter(pause -> pause > withoutRestart)
                    .toList();
            all.addAll(taken);
            progress.printf(
                    Locale.ROOT,
                    "%s, round %d, server %d%s: %s ms%n",
                    group.name(),
                    round,
                    place + 1,
                    leads ? ", which led" : "",
                    millis(taken));
        }
        long sum = TimeUnit.NANOSECONDS.toMillis(
                all.stream().mapToLong(Long::longValue).sum());
        return "| %s | %d | %s | %d | %d |%n"
                .formatted(group.name(), round, millis(all), sum, lost(clients) - lostBefore);
    }

    private static long lost(List<RovingClient> clients) {
        return clients.stream().mapToLong(RovingClient::lostSessions).sum();
    }

    private static String millis(List<Long> nanos) {
        return nanos.isEmpty()
                ? "none"
                : String.join(
                        ", ",
                        nanos.stream()
                                .map(each -> Long.toString(TimeUnit.NANOSECONDS.toMillis(each)))
                                .toList());
    }

    /** A client that has the addresses of all servers, and resumes its session on the next one after a disconnect. */
    private static final class RovingClient implements Runnable {
        private final List<InetSocketAddress> addresses;
        private final WritePauses pauses;
        private final AtomicBoolean over;
        private int at;
        private SessionKey session = SessionKey.none();
        private final AtomicLong lostSessions = new AtomicLong();
        private final Random chance;

        RovingClient(List<InetSocketAddress> addresses, int first, WritePauses pauses, AtomicBoolean over) {
            this.addresses = addresses;
            this.at = first;
            this.chance = new Random(first);
            this.pauses = pauses;
            this.over = over;
        }

        long lostSessions() {
            return lostSessions.get();
        }

        @Override
        public void run() {
            while (!over.get()) {
                InetSocketAddress address = addresses.get(at % addresses.size());
                try (ClientSocket socket = ClientSocket.resume(address, session)) {
                    session = socket.session();
                    write(socket);
                } catch (SessionLostException lost) {
                    lostSessions.incrementAndGet();
                    session = SessionKey.none();
                } catch (IOException disconnected) {
                    at++;
                    pause(chance.nextInt(RETRY_MILLIS_MAX));
                }
            }
        }

        private void write(ClientSocket socket) throws IOException {
            while (!over.get()) {
                socket.set(LoadPaths.ROOT);
                pauses.acknowledged(System.nanoTime());
                pause(chance.nextInt(THINK_MILLIS_MAX));
            }
        }

        /** Sleeps until the time is up or the trial ends with an interrupt. */
        private static void pause(long millis) {
            try {
                Thread.sleep(millis);
            } catch (InterruptedException ended) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
