package io.zookit.benchmarks;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Kills and restarts the leader of an ensemble while clients are writing. Each server has a few clients that write
 * continuously and reconnect immediately. No client writes while the killed server restarts.
 */
final class LeaderCrash {
    private static final int CLIENTS_PER_MEMBER = 3;
    private static final long SETTLE_MILLIS = 1_000;
    private static final long RETRY_MILLIS = 5;
    private static final long LAST_WRITE_MILLIS = 2_000;
    private static final long LONGEST_GAP_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final double NANOS_PER_MILLI = 1e6;

    private final ServerGroup group;
    private final AtomicBoolean over = new AtomicBoolean();
    private final List<Writer> writers;

    /**
     * The outage as seen by clients.
     *
     * @param withoutWritesMillis the time from the kill until any write sent after it is acknowledged
     * @param backMillis the time from relaunching the killed server until it responds to a client request
     */
    record Outage(double withoutWritesMillis, double backMillis) {}

    private LeaderCrash(ServerGroup group) {
        this.group = group;
        this.writers = group.addresses().stream()
                .flatMap(address -> Stream.generate(() -> new Writer(address)).limit(CLIENTS_PER_MEMBER))
                .toList();
    }

    /**
     * Kills the leader and restarts it.
     *
     * @param freeze whether the leader is frozen first, and killed only after writes have resumed
     * @throws IOException if no write is acknowledged for a minute, or the server does not restart
     */
    static Outage of(ServerGroup group, boolean freeze) throws IOException, InterruptedException {
        try (ClientSocket socket = ClientSocket.open(group.address(0))) {
            socket.create(LoadPaths.ROOT);
            socket.endSession(socket.lastXid());
        }
        int leader = group.awaitLeader();
        double withoutWrites;
        LeaderCrash crash = new LeaderCrash(group);
        crash.writers.forEach(Thread::start);
        try {
            withoutWrites = crash.kill(leader, freeze) / NANOS_PER_MILLI;
        } finally {
            crash.end();
        }
        long launched = System.nanoTime();
        group.restart(leader);
        return new Outage(withoutWrites, (System.nanoTime() - launched) / NANOS_PER_MILLI);
    }

    private long kill(int leader, boolean freeze) throws IOException, InterruptedException {
        Thread.sleep(SETTLE_MILLIS);
        long killed = System.nanoTime();
        if (freeze) {
            group.freeze(leader);
        }
        // Start timing only after the freeze, because the leader still acknowledges writes while the signal is being
        // sent.
        long failed = System.nanoTime();
        writers.forEach(writer -> writer.waitFrom(failed));
        if (!freeze) {
            group.kill(leader);
        }
        long acknowledged;
        do {
            Thread.sleep(1);
            acknowledged =
                    writers.stream().mapToLong(Writer::firstAcknowledged).min().orElseThrow();
            if (System.nanoTime() - killed > LONGEST_GAP_NANOS) {
                throw new IOException(group.name() + ": no write was acknowledged for a minute");
            }
        } while (acknowledged == Long.MAX_VALUE);
        group.kill(leader);
        return acknowledged - killed;
    }

    /** Lets each client finish its last write and close its session. Interrupts clients that get no response. */
    private void end() throws InterruptedException {
        over.set(true);
        for (Writer writer : writers) {
            writer.join(LAST_WRITE_MILLIS);
            writer.interrupt();
            writer.join();
        }
    }

    /** Repeatedly sets one znode through one server. */
    private final class Writer extends Thread {
        private final InetSocketAddress address;
        private final AtomicLong sentAfter = new AtomicLong(Long.MAX_VALUE);
        private final AtomicLong acknowledged = new AtomicLong(Long.MAX_VALUE);

        Writer(InetSocketAddress address) {
            super("writer");
            this.address = address;
        }

        void waitFrom(long nanos) {
            sentAfter.set(nanos);
        }

        /**
         * Returns when the first write sent after {@link #waitFrom} was acknowledged, or {@link Long#MAX_VALUE} if none
         * was.
         */
        long firstAcknowledged() {
            return acknowledged.get();
        }

        @Override
        public void run() {
            while (!over.get()) {
                try (ClientSocket socket = ClientSocket.open(address)) {
                    write(socket);
                    socket.endSession(socket.lastXid());
                } catch (IOException lost) {
                    pause();
                }
            }
        }

        private void write(ClientSocket socket) throws IOException {
            while (!over.get()) {
                long sent = System.nanoTime();
                socket.set(LoadPaths.ROOT);
                if (sent - sentAfter.get() > 0) {
                    acknowledged.compareAndSet(Long.MAX_VALUE, System.nanoTime());
                }
            }
        }

        private void pause() {
            try {
                Thread.sleep(RETRY_MILLIS);
            } catch (InterruptedException ended) {
                interrupt();
            }
        }
    }
}
