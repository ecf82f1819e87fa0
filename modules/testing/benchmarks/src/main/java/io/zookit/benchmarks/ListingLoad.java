package io.zookit.benchmarks;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The workloads that list a directory with {@code getChildren2}, which is the variant whose responses Apache ZooKeeper
 * caches. Not thread-safe.
 *
 * <p>Names have 17 bytes. The {@code children} rows use 32 connections with 16 requests in flight, or 8 with 2 above
 * 1,000 children. The driver checks the length and the child count of a response, and does not decode the names.
 */
final class ListingLoad implements AutoCloseable {
    private static final long SELECT_MILLIS = 30_000;

    private final LoadTarget target;
    private final ListedDirectory directory;
    private final Selector selector = Selector.open();
    private final ClientSockets sockets = new ClientSockets();
    private final ByteBuffer input = ByteBuffer.allocateDirect(ListingConnection.INPUT_BYTES);
    private final LatencyHistogram histogram = new LatencyHistogram();

    private ListingLoad(LoadTarget target, ListedDirectory directory) throws IOException {
        this.target = target;
        this.directory = directory;
    }

    /** Lists an unchanging directory continuously. One operation is one listing; latencies are not recorded. */
    static LoadResult list(
            LoadTarget target,
            ListedDirectory directory,
            int connections,
            int inFlight,
            Duration warmUp,
            Duration measured)
            throws IOException {
        try (ListingLoad load = new ListingLoad(target, directory)) {
            load.open(connections, inFlight, false);
            load.listFor(warmUp);
            LoadMark begin = LoadMark.now(target.processes());
            long listings = load.listFor(measured);
            LoadWindow window = LoadMark.now(target.processes()).since(begin, listings);
            load.awaitListings(connections * inFlight, directory.children());
            return window.result(load.histogram);
        }
    }

    /**
     * Simulates service discovery: a child is added and removed in turn, and every client lists the directory again
     * after each watch event. One operation is one change, and its latency is the time from sending the change until
     * the last client has the new listing.
     */
    static LoadResult discover(
            LoadTarget target, ListedDirectory directory, int clients, Duration warmUp, Duration measured)
            throws IOException {
        try (ListingLoad load = new ListingLoad(target, directory)) {
            ClientSocket writer = load.open(clients, 1, true);
            load.awaitListings(clients, directory.children());
            load.changeFor(writer, clients, warmUp);
            load.histogram.clear();
            LoadMark begin = LoadMark.now(target.processes());
            load.changeFor(writer, clients, measured);
            return LoadMark.now(target.processes())
                    .since(begin, load.histogram.total())
                    .result(load.histogram);
        }
    }

    /** Creates the directory, sends the first requests, and returns a further session for writes. */
    private ClientSocket open(int count, int inFlight, boolean watches) throws IOException {
        ClientSocket writer = sockets.open(target.address(0));
        directory.create(writer);
        List<ListingConnection> connections = new ArrayList<>();
        for (int number = 0; number < count; number++) {
            // No sync is needed: creating a session is a write, so once it completes, this server has also applied the
            // earlier writes that created the directory.
            ClientSocket socket = sockets.open(target.address(number));
            connections.add(new ListingConnection(socket, selector, directory.path(), inFlight, watches));
        }
        for (ListingConnection connection : connections) {
            connection.request(inFlight);
        }
        return writer;
    }

    private long listFor(Duration duration) throws IOException {
        long end = System.nanoTime() + duration.toNanos();
        long listings = 0;
        while (System.nanoTime() - end < 0) {
            listings += receive(directory.children(), true);
        }
        return listings;
    }

    private void changeFor(ClientSocket writer, int clients, Duration duration) throws IOException {
        String child = directory.child(directory.children());
        long end = System.nanoTime() + duration.toNanos();
        while (System.nanoTime() - end < 0) {
            long start = System.nanoTime();
            writer.create(child);
            awaitListings(clients, directory.children() + 1);
            long added = System.nanoTime();
            writer.delete(child);
            awaitListings(clients, directory.children());
            histogram.add(added - start);
            histogram.add(System.nanoTime() - added);
        }
    }

    private void awaitListings(int count, int children) throws IOException {
        for (int left = count; left > 0; ) {
            left -= receive(children, false);
        }
    }

    private int receive(int children, boolean repeats) throws IOException {
        if (selector.select(SELECT_MILLIS) == 0) {
            throw new IOException("no response within " + SELECT_MILLIS + " ms");
        }
        int listings = 0;
        for (SelectionKey key : selector.selectedKeys()) {
            ListingConnection connection = (ListingConnection) key.attachment();
            int completed = connection.receive(input, children);
            if (repeats && completed > 0) {
                connection.request(completed);
            }
            listings += completed;
        }
        selector.selectedKeys().clear();
        return listings;
    }

    @Override
    public void close() throws IOException {
        try (selector) {
            sockets.close();
        }
    }
}
