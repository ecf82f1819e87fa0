package io.zookit.benchmarks;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Sends the load of a {@link RequestSchedule} through sessions that each watch ten znodes. Unlike the {@link LoadDriver},
 * it does not wait for responses, so a pause of a server delays every request that is due in it.
 *
 * <p>The calling thread sends, and a second thread receives and renews the watches. One thread would have to spin,
 * because a selector cannot wait for less than a millisecond, and would then take a core from the servers.
 */
final class FixedRateDriver implements AutoCloseable {
    private static final int WATCHES_PER_SESSION = 10;
    private static final int INPUT_BYTES = 4096;
    private static final long POLL_NANOS = 500_000;
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(60);

    /** @param totals the driver's CPU time in it is that of both threads */
    record Measurement(LatencyRecording latencies, LoadResult totals) {}

    private record Connection(int session, ByteChannel channel, ByteBuffer input) {
        /** Holds the lock while it encodes the request, because both threads send. */
        synchronized void send(Supplier<ByteBuffer> request) throws IOException {
            ByteBuffer frame = request.get();
            channel.write(frame);
            if (frame.hasRemaining()) {
                throw new IOException("the server does not read the requests of session " + session);
            }
        }
    }

    @FunctionalInterface
    private interface Sending {
        void run(long startNanos) throws IOException, InterruptedException;
    }

    private final LoadTarget target;
    private final TreeLoad tree;
    private final Selector selector = Selector.open();
    private final ClientSockets sockets = new ClientSockets();
    private final List<Connection> connections = new ArrayList<>();
    private final SplittableRandom random = new SplittableRandom(1);
    private final PendingRequests pending;
    private final BackgroundThread<Boolean> receiver;
    private volatile long receiverThreadId;
    private volatile boolean closed;
    private int nextReader;

    private FixedRateDriver(LoadTarget target, TreeLoad tree, int sessions) throws IOException {
        this.target = target;
        this.tree = tree;
        this.pending = new PendingRequests(tree, sessions, target.addresses().size(), newRecording());
        this.receiver = BackgroundThread.start(this::receiveUntilClosed);
    }

    /** Opens the sessions, and sets their watches on znodes that are spread over the tree. */
    static FixedRateDriver open(LoadTarget target, TreeLoad tree, int sessions) throws IOException {
        FixedRateDriver driver = new FixedRateDriver(target, tree, sessions);
        try {
            driver.connect(sessions);
            var _ = driver.measure(driver::setWatches);
            return driver;
        } catch (IOException failure) {
            try (driver) {
                throw failure;
            }
        }
    }

    /**
     * Sends at a fixed rate, and then waits for all responses and events.
     *
     * @param mayEnd the load continues after {@code duration} until this holds
     * @throws IOException if a request fails, or a response or an event is missing
     */
    Measurement atRate(RequestSchedule schedule, Duration duration, BooleanSupplier mayEnd) throws IOException {
        return measure(startNanos -> {
            for (long slot = 0; schedule.dueNanos(slot) < duration.toNanos() || !mayEnd.getAsBoolean(); slot++) {
                long dueNanos = startNanos + schedule.dueNanos(slot);
                for (long early; (early = dueNanos - System.nanoTime()) > 0; ) {
                    LockSupport.parkNanos(early);
                }
                send(slot, dueNanos);
            }
        });
    }

    /** Sends the same mix as fast as the servers respond, with one request in flight for each session, or enough to saturate them. */
    LoadResult saturate(Duration duration) throws IOException {
        int inFlight = Math.max(connections.size(), TreeLoad.SATURATING);
        return measure(startNanos -> {
                    for (long slot = 0; System.nanoTime() - startNanos < duration.toNanos(); slot++) {
                        await(() -> pending.responsesMissing() < inFlight);
                        send(slot, System.nanoTime());
                    }
                })
                .totals();
    }

    /** Returns the highest zxid that the servers have reported. */
    long lastZxid() {
        return pending.lastZxid();
    }

    @Override
    public void close() throws IOException {
        closed = true;
        try (sockets) {
            selector.close();
        }
    }

    private void connect(int sessions) throws IOException {
        for (int session = 0; session < sessions; session++) {
            ClientSocket socket = sockets.open(target.address(session));
            Connection connection = new Connection(session, socket.channel(), ByteBuffer.allocateDirect(INPUT_BYTES));
            connections.add(connection);
            socket.register(selector, connection);
        }
        selector.wakeup();
    }

    private void setWatches(long dueNanos) throws IOException {
        int watches = Math.min(tree.znodes(), WATCHES_PER_SESSION * connections.size());
        for (int number = 0; number < watches; number++) {
            Connection connection = connections.get(number % connections.size());
            var watch = new PendingRequests.Watch(connection.session, (int) ((long) number * tree.znodes() / watches));
            connection.send(() -> pending.watch(watch, dueNanos));
        }
    }

    private Measurement measure(Sending sending) throws IOException {
        LoadMark begin = mark();
        LatencyRecording recording = newRecording();
        pending.recordIn(recording);
        try {
            sending.run(recording.startNanos());
            await(pending::isEmpty);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("the load was interrupted", interrupted);
        }
        LatencyHistogram requests = recording.requests();
        return new Measurement(recording, mark().since(begin, requests.total()).result(requests));
    }

    /** Reads take the sessions in turn, so that none needs a ping. A write comes from a random one. */
    private void send(long slot, long dueNanos) throws IOException, InterruptedException {
        int session;
        if (RequestSchedule.isWrite(slot)) {
            await(pending::canWrite);
            session = random.nextInt(connections.size());
            connections.get(session).send(() -> pending.write(session, dueNanos));
        } else {
            session = nextReader;
            nextReader = (session + 1) % connections.size();
            connections.get(session).send(() -> pending.read(session, random.nextInt(tree.znodes()), dueNanos));
        }
        pending.sent(session, dueNanos, System.nanoTime());
    }

    /** Waits for a condition that responses or events fulfil. Throws if the receiving thread has failed. */
    private void await(BooleanSupplier condition) throws IOException, InterruptedException {
        long began = System.nanoTime();
        while (!receiver.isDone()) {
            if (condition.getAsBoolean()) {
                return;
            }
            if (System.nanoTime() - began > RESPONSE_TIMEOUT.toNanos()) {
                throw new IOException("%d responses and %d watch events are missing after %d s"
                        .formatted(pending.responsesMissing(), pending.eventsMissing(), RESPONSE_TIMEOUT.toSeconds()));
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        var _ = receiver.result();
        throw new IOException("the driver is closed");
    }

    private boolean receiveUntilClosed() throws IOException {
        receiverThreadId = Thread.currentThread().threadId();
        while (!closed) {
            selector.select();
            for (SelectionKey key : selector.selectedKeys()) {
                receive((Connection) key.attachment());
            }
            selector.selectedKeys().clear();
        }
        return true;
    }

    private void receive(Connection connection) throws IOException {
        ByteBuffer input = connection.input;
        if (connection.channel.read(input) < 0) {
            throw new ProtocolException("the server closed the connection of session " + connection.session);
        }
        long nowNanos = System.nanoTime();
        input.flip();
        while (input.remaining() >= Integer.BYTES) {
            int length = input.getInt(input.position());
            if (length < 0 || length > INPUT_BYTES - Integer.BYTES) {
                throw new ProtocolException("the server announces a response of " + length + " bytes");
            }
            int start = input.position() + Integer.BYTES;
            if (input.limit() < start + length) {
                break;
            }
            PendingRequests.Watch ended = pending.received(connection.session, input.slice(start, length), nowNanos);
            if (ended != null) {
                connection.send(() -> pending.watch(ended, nowNanos));
            }
            input.position(start + length);
        }
        input.compact();
    }

    private LatencyRecording newRecording() {
        ZonedDateTime now = ZonedDateTime.now(ZoneId.systemDefault());
        return new LatencyRecording(System.nanoTime(), now, target.addresses().size());
    }

    private LoadMark mark() {
        LoadMark sender = LoadMark.now(target.processes());
        long receiverNanos =
                receiverThreadId == 0 ? 0 : ManagementFactory.getThreadMXBean().getThreadCpuTime(receiverThreadId);
        return new LoadMark(
                sender.nanos(), sender.serverNanos(), sender.serverWaits(), sender.driverNanos() + receiverNanos);
    }
}
