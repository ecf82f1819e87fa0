package io.zookit.benchmarks;

import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;

/**
 * Sends the requests that a {@link LoadPlan} specifies and measures the server's performance. The calling thread runs
 * all connections on one selector with pre-encoded requests, so the driver needs less than a microsecond per request
 * and leaves the rest of the machine to the server. Any unexpected response aborts the run with an {@link IOException}.
 */
public final class LoadDriver implements AutoCloseable {
    private static final Duration LONGEST_SILENCE = Duration.ofMinutes(1);
    private static final long SELECT_MILLIS = 100;

    /**
     * The maximum number of creates in one window. The znodes stay in the heap until they are deleted between windows,
     * so this keeps a fast server from being measured with a larger tree than a slow one.
     */
    private static final long CREATES_MAX = 200_000;

    private final LoadPlan plan;
    private final LatencyHistogram histogram;
    private final Selector selector;
    private final List<ClientSocket> sockets = new ArrayList<>();
    private final List<LoadConnection> connections = new ArrayList<>();
    private long received;

    private LoadDriver(LoadPlan plan, LatencyHistogram histogram) throws IOException {
        this.plan = plan;
        this.histogram = histogram;
        this.selector = Selector.open();
    }

    /**
     * Runs a whole plan: creates its znodes, warms up, measures, waits for the last responses and deletes the znodes.
     */
    public static LoadResult run(LoadPlan plan) throws IOException {
        if (plan.scenario().workload().makesZnodes()) {
            return measureCreates(plan);
        }
        load(plan);
        LoadResult result = measure(plan);
        unload(plan);
        return result;
    }

    /** Creates the znodes of a plan, {@link LoadPlan#znodesPerConnection} for each connection. */
    public static LoadResult load(LoadPlan plan) throws IOException {
        return sendExactly(plan, Workload.CREATE, connection -> plan.znodes());
    }

    /** Deletes the znodes that {@link #load} created. */
    static LoadResult unload(LoadPlan plan) throws IOException {
        return sendExactly(plan, Workload.DELETE, connection -> plan.znodes());
    }

    /** Sends a fixed number of requests, rounded up to the same for each connection, to the znodes that {@link #load} created. */
    static LoadResult send(LoadPlan plan, int requests) throws IOException {
        int connections = plan.scenario().connections();
        int each = (requests + connections - 1) / connections;
        return sendExactly(plan, plan.scenario().workload(), connection -> plan.znodes(), connection -> each);
    }

    /** Warms up and measures, using the znodes that {@link #load} created. */
    public static LoadResult measure(LoadPlan plan) throws IOException {
        LatencyHistogram histogram = new LatencyHistogram();
        try (LoadDriver driver = new LoadDriver(plan, histogram)) {
            driver.open();
            return driver.measure(plan.warmUp(), plan.measured()).result(histogram);
        }
    }

    /** Measures windows until their total length matches the plan. The cleanup between windows is not measured. */
    private static LoadResult measureCreates(LoadPlan plan) throws IOException {
        LatencyHistogram histogram = new LatencyHistogram();
        LoadWindow total = LoadWindow.NONE;
        Duration warmUp = plan.warmUp();
        while (total.nanos() < plan.measured().toNanos()) {
            LatencyHistogram ofWindow = new LatencyHistogram();
            List<ZnodeRange> made;
            try (LoadDriver driver = new LoadDriver(plan, ofWindow)) {
                driver.open();
                total = total.plus(driver.measure(warmUp, plan.measured().minusNanos(total.nanos())));
                made = driver.connections.stream().map(LoadConnection::made).toList();
            }
            histogram.addAll(ofWindow);
            sendExactly(plan, Workload.DELETE, made::get);
            warmUp = Duration.ZERO;
        }
        return total.result(histogram);
    }

    /** Sends one request for each of these znodes. */
    private static LoadResult sendExactly(LoadPlan plan, Workload workload, IntFunction<ZnodeRange> znodesOfConnection)
            throws IOException {
        return sendExactly(
                plan,
                workload,
                znodesOfConnection,
                connection -> znodesOfConnection.apply(connection).count());
    }

    private static LoadResult sendExactly(
            LoadPlan plan,
            Workload workload,
            IntFunction<ZnodeRange> znodesOfConnection,
            IntUnaryOperator requestsOfConnection)
            throws IOException {
        LatencyHistogram histogram = new LatencyHistogram();
        try (LoadDriver driver = new LoadDriver(plan, histogram)) {
            driver.open(workload, znodesOfConnection);
            for (int index = 0; index < driver.connections.size(); index++) {
                driver.connections.get(index).limit(requestsOfConnection.applyAsInt(index));
            }
            LoadMark begin = LoadMark.now(plan.processes());
            driver.sendAll();
            driver.drain();
            return LoadMark.now(plan.processes()).since(begin, driver.received).result(histogram);
        }
    }

    @Override
    public void close() throws IOException {
        try (selector) {
            for (LoadConnection connection : connections) {
                connection.endSession();
            }
        } finally {
            for (ClientSocket socket : sockets) {
                socket.close();
            }
        }
    }

    private void open() throws IOException {
        Workload workload = plan.scenario().workload();
        ZnodeRange znodes =
                workload.makesZnodes() ? new ZnodeRange(plan.firstZnode(), Integer.MAX_VALUE) : plan.znodes();
        open(workload, connection -> znodes);
    }

    private void open(Workload workload, IntFunction<ZnodeRange> znodesOfConnection) throws IOException {
        Scenario scenario = plan.scenario();
        for (int number = 0; number < scenario.connections(); number++) {
            ClientSocket socket = ClientSocket.open(plan.address(number));
            sockets.add(socket);
            if (number == 0) {
                socket.create(LoadPaths.ROOT);
            }
            socket.create(LoadPaths.directory(number));
            if (workload == Workload.DIGEST) {
                DigestAcl.protect(socket, number, znodesOfConnection.apply(number));
            }
            connections.add(new LoadConnection(
                    socket,
                    selector,
                    FrameBlock.of(
                            workload,
                            number,
                            scenario.inFlight(),
                            znodesOfConnection.apply(number),
                            scenario.valueBytes()),
                    scenario.inFlight(),
                    workload,
                    scenario.valueBytes(),
                    histogram));
        }
    }

    private LoadWindow measure(Duration warmUp, Duration measured) throws IOException {
        sendAll();
        runFor(warmUp);
        histogram.clear();
        received = 0;
        LoadMark begin = LoadMark.now(plan.processes());
        runFor(measured);
        LoadWindow window = LoadMark.now(plan.processes()).since(begin, received);
        connections.forEach(connection -> connection.limit(0));
        drain();
        return window;
    }

    private void sendAll() throws IOException {
        for (LoadConnection connection : connections) {
            connection.send();
        }
    }

    private void runFor(Duration duration) throws IOException {
        long end = System.nanoTime() + duration.toNanos();
        long enough = plan.scenario().workload().makesZnodes() ? received + CREATES_MAX : Long.MAX_VALUE;
        while (System.nanoTime() - end < 0 && received < enough) {
            round();
        }
    }

    private void drain() throws IOException {
        long last = received;
        long heard = System.nanoTime();
        while (!connections.stream().allMatch(LoadConnection::isIdle)) {
            round();
            if (received != last) {
                last = received;
                heard = System.nanoTime();
            } else if (System.nanoTime() - heard > LONGEST_SILENCE.toNanos()) {
                throw new IOException("replies are missing and none has come for " + LONGEST_SILENCE);
            }
        }
    }

    private void round() throws IOException {
        selector.select(SELECT_MILLIS);
        for (SelectionKey key : selector.selectedKeys()) {
            LoadConnection connection = (LoadConnection) key.attachment();
            if (key.isReadable()) {
                received += connection.receive();
            }
            connection.send();
        }
        selector.selectedKeys().clear();
    }
}
