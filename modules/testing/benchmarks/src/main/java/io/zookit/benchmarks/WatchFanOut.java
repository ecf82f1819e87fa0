package io.zookit.benchmarks;

import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;

/**
 * A benchmark workload that repeatedly changes a znode that many sessions watch. Each change waits until all sessions
 * have received the previous watch event. One operation consists of an event delivered to one session and the read that
 * sets that session's next watch.
 */
final class WatchFanOut {
    private static final long SELECT_MILLIS = 10_000;
    private static final String WATCHED = LoadPaths.ROOT;

    private final LoadTarget target;
    private final int watchers;
    private final ClientSocket writer;
    private final Selector selector;
    private final LatencyHistogram histogram = new LatencyHistogram();
    private long changedNanos;

    private WatchFanOut(LoadTarget target, int watchers, ClientSocket writer, Selector selector) {
        this.target = target;
        this.watchers = watchers;
        this.writer = writer;
        this.selector = selector;
    }

    /** Measures a server or an ensemble, distributing watchers round-robin, and closes all sessions. */
    static LoadResult run(LoadTarget target, int watchers, Duration warmUp, Duration measured) throws IOException {
        try (Selector selector = Selector.open();
                ClientSockets sockets = new ClientSockets()) {
            WatchFanOut fanOut = new WatchFanOut(target, watchers, sockets.open(target.address(0)), selector);
            for (int number = 0; number < watchers; number++) {
                ClientSocket socket = sockets.open(target.address(number));
                // Send one create through each server. When it completes, that server is certain to have the znode.
                if (number < target.addresses().size()) {
                    socket.create(WATCHED);
                }
                WatchingConnection.begin(socket, selector, WATCHED);
            }
            fanOut.awaitWatches();
            fanOut.changeFor(warmUp);
            fanOut.histogram.clear();
            LoadMark begin = LoadMark.now(target.processes());
            long changes = fanOut.changeFor(measured);
            return LoadMark.now(target.processes())
                    .since(begin, changes * watchers)
                    .result(fanOut.histogram);
        }
    }

    private long changeFor(Duration duration) throws IOException {
        long end = System.nanoTime() + duration.toNanos();
        long changes = 0;
        while (System.nanoTime() - end < 0) {
            changedNanos = System.nanoTime();
            writer.set(WATCHED);
            awaitWatches();
            changes++;
        }
        return changes;
    }

    /** Waits until every session has received the last event and set its next watch. */
    private void awaitWatches() throws IOException {
        int left = watchers;
        while (left > 0) {
            if (selector.select(SELECT_MILLIS) == 0) {
                throw new IOException("%s: %d of %d watchers have heard nothing for %d ms"
                        .formatted(target.name(), left, watchers, SELECT_MILLIS));
            }
            for (SelectionKey key : selector.selectedKeys()) {
                WatchingConnection watcher = (WatchingConnection) key.attachment();
                if (watcher.receive()) {
                    histogram.add(watcher.heardNanos() - changedNanos);
                    left--;
                }
            }
            selector.selectedKeys().clear();
        }
    }
}
