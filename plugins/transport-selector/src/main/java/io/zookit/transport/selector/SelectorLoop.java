package io.zookit.transport.selector;

import io.zookit.model.Check;
import io.zookit.spi.transport.ConnectionHandler;
import io.zookit.spi.transport.TransportException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transport's only thread. In each cycle it accepts connections, reads, runs tasks, notifies the request pipeline
 * that the current batch of requests is complete, and writes to each connection with pending output. Methods are used
 * only by that thread unless noted otherwise.
 */
final class SelectorLoop implements Executor {
    private static final Logger LOG = LoggerFactory.getLogger(SelectorLoop.class);

    /** Large enough to read a client's pipelined requests in one system call. */
    private static final int RECEIVE_BYTES = 64 * 1024;

    private static final int SMALL_RECEIVE_BYTES = 4 * 1024;
    /** Resolution of the close timeout and of the accept pause. */
    private static final long POLL_MILLIS = 20;
    /** Pause after a failed accept, which happens when file descriptors run out. */
    private static final long ACCEPT_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Minimum interval between log messages about failed accepts. */
    private static final long ACCEPT_LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final SelectorSettings settings;
    private final Selector selector;
    private final Thread thread;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final ByteBuffer receiveBuffer = ByteBuffer.allocateDirect(RECEIVE_BYTES);
    private final Set<SelectorConnection> connections = new HashSet<>();
    /** Connections that are closing and have a deadline. */
    private final Set<SelectorConnection> closingConnections = new HashSet<>();

    private final List<SelectorConnection> touched = new ArrayList<>();
    private @Nullable Listening listening;
    /** Unconsumed request bytes of all connections. */
    private long keptBytes;

    private long acceptResumeNanos;
    private boolean acceptPaused;
    private boolean acceptFailureLogged;
    private long acceptFailureLoggedNanos;
    private boolean delivered;
    private boolean closeStarted;
    private volatile boolean closing;

    /** The listening socket and the handler for its connections. */
    private record Listening(SelectionKey key, ServerSocketChannel server, ConnectionHandler handler) {}

    private SelectorLoop(SelectorSettings settings, Selector selector, ThreadFactory threads) {
        this.settings = settings;
        this.selector = selector;
        this.thread = threads.newThread(this::run);
    }

    /**
     * Starts the thread.
     *
     * @throws TransportException if no selector can be opened
     */
    static SelectorLoop start(SelectorSettings settings, ThreadFactory threads) {
        try {
            SelectorLoop loop = new SelectorLoop(settings, Selector.open(), threads);
            loop.thread.start();
            return loop;
        } catch (IOException failure) {
            throw new TransportException("Cannot open a selector: " + failure, failure);
        }
    }

    /** Runs a task in a later cycle, or ignores it after {@link #close}. Thread-safe. */
    @Override
    public void execute(Runnable task) {
        if (closing) {
            return;
        }
        tasks.add(task);
        if (!isOnThread()) {
            selector.wakeup();
        }
    }

    /** Starts accepting connections. Call once, from any thread. */
    void listen(ServerSocketChannel server, ConnectionHandler handler) {
        execute(() -> accept(server, handler));
    }

    private void accept(ServerSocketChannel server, ConnectionHandler handler) {
        try {
            SelectionKey key = server.register(selector, SelectionKey.OP_ACCEPT);
            listening = new Listening(key, server, handler);
        } catch (IOException closed) {
            LOG.error("Cannot accept connections: the listening socket is closed", closed);
        }
    }

    /**
     * Stops accepting connections and waits until the port is released. Call from another thread while the loop is
     * running.
     */
    void stopListening() {
        CountDownLatch released = new CountDownLatch(1);
        execute(() -> {
            try {
                stopAccepting();
                // The selector releases a closed socket only at its next select.
                selector.selectNow(this::ready);
            } catch (IOException failure) {
                LOG.debug("Could not close the listening socket", failure);
            } finally {
                released.countDown();
            }
        });
        try {
            released.await(settings.closeTimeoutMillis() + 1000, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Resumes accepting on another socket, with the same handler. Thread-safe. */
    void listenAgain(ServerSocketChannel server) {
        execute(() -> {
            if (listening != null) {
                accept(server, listening.handler());
            }
        });
    }

    /** Closes all sockets and stops the thread. Call from another thread. */
    void close() {
        Check.state(!isOnThread(), "A transport cannot be closed by its own thread, which would wait for itself");
        closing = true;
        selector.wakeup();
        try {
            thread.join(settings.closeTimeoutMillis() + 1000);
            if (thread.isAlive()) {
                LOG.warn(
                        "The transport is still running {} ms after shutdown was requested",
                        settings.closeTimeoutMillis());
            }
        } catch (InterruptedException interrupted) {
            LOG.warn("Interrupted while closing the transport; unsent responses may be lost");
            Thread.currentThread().interrupt();
        }
    }

    boolean isOnThread() {
        return Thread.currentThread() == thread;
    }

    SelectorSettings settings() {
        return settings;
    }

    /** Records that the pipeline received bytes and must be notified when the batch ends. */
    void delivered() {
        delivered = true;
    }

    /** Registers a connection that has work at the end of the cycle. Called at most once per connection and cycle. */
    void touched(SelectorConnection connection) {
        touched.add(connection);
    }

    /** Starts enforcing the close deadline of a connection. */
    void trackCloseDeadline(SelectorConnection connection) {
        closingConnections.add(connection);
    }

    /** Adjusts the total of unconsumed request bytes; the argument may be negative. */
    void addKeptBytes(int moreBytes) {
        keptBytes += moreBytes;
    }

    /**
     * Enforces the memory budget for partial requests by closing the connections with the most buffered input, so that
     * short requests are still served.
     */
    private void enforceInputBudget() {
        while (keptBytes > settings.partialRequestBytes()) {
            SelectorConnection largest =
                    Collections.max(connections, Comparator.comparingInt(SelectorConnection::keptBytes));
            LOG.warn(
                    "Closing the connection from {}: partial requests exceed {} bytes"
                            + " (transport.selector.partialRequestBytes), and this connection holds the largest share",
                    largest.peer().remoteAddress(),
                    settings.partialRequestBytes());
            largest.closeSocket();
        }
    }

    void deregister(SelectorConnection connection) {
        connections.remove(connection);
        closingConnections.remove(connection);
    }

    private void run() {
        try {
            while (!closeStarted || !connections.isEmpty()) {
                runCycle();
            }
        } catch (IOException | RuntimeException | Error failure) {
            LOG.error("The transport failed; closing all client connections", failure);
        } finally {
            closeAll();
        }
    }

    private void runCycle() throws IOException {
        if (delivered || !touched.isEmpty() || !tasks.isEmpty()) {
            selector.selectNow(this::ready);
        } else {
            // A timeout of 0 blocks indefinitely.
            selector.select(this::ready, closingConnections.isEmpty() && !acceptPaused ? 0 : POLL_MILLIS);
        }
        // Read the flag before running tasks, so that every task submitted before close still runs, in particular the
        // one that starts listening.
        boolean closeRequested = closing;
        runTasks();
        if (closeRequested && !closeStarted) {
            closeStarted = true;
            stopAccepting();
            List.copyOf(connections).forEach(SelectorConnection::closeNow);
        }
        if (delivered) {
            delivered = false;
            endBatch();
        }
        // Iterate by index, because processing one connection may add another to the list.
        for (int i = 0; i < touched.size(); i++) {
            touched.get(i).endCycle();
        }
        touched.clear();
        checkDeadlines();
    }

    private void runTasks() {
        // Tasks submitted during this loop run in the next cycle.
        for (int left = tasks.size(); left > 0; left--) {
            Runnable task = tasks.poll();
            if (task == null) {
                return;
            }
            try {
                task.run();
            } catch (RuntimeException | Error failure) {
                LOG.warn("A task of the request pipeline failed", failure);
            }
        }
    }

    private void endBatch() {
        try {
            if (listening != null) {
                listening.handler().batchEnded();
            }
        } catch (RuntimeException | Error failure) {
            // A pipeline bug that is not tied to one connection. Still send the responses that are ready.
            LOG.error("The request pipeline failed at the end of a batch of requests", failure);
        }
    }

    private void checkDeadlines() {
        if (!closingConnections.isEmpty()) {
            long now = System.nanoTime();
            List.copyOf(closingConnections).forEach(connection -> connection.closeIfOverdue(now));
        }
        if (acceptPaused && System.nanoTime() - acceptResumeNanos >= 0 && listening != null) {
            acceptPaused = false;
            listening.key().interestOps(SelectionKey.OP_ACCEPT);
        }
    }

    private void ready(SelectionKey key) {
        if (key.attachment() instanceof SelectorConnection connection) {
            // A connection that the pipeline pauses keeps what was read from it.
            boolean allowsLargeRead =
                    keptBytes < settings.partialRequestBytes() / 8 || connection.keptBytes() > RECEIVE_BYTES;
            connection.ready(receiveBuffer.clear().limit(allowsLargeRead ? RECEIVE_BYTES : SMALL_RECEIVE_BYTES));
            enforceInputBudget();
        } else if (listening != null) {
            accept(listening);
        }
    }

    private void accept(Listening from) {
        try {
            SocketChannel channel = from.server().accept();
            if (channel != null) {
                openConnection(channel, from.handler());
            }
        } catch (IOException refused) {
            long now = System.nanoTime();
            if (!acceptFailureLogged || now - acceptFailureLoggedNanos >= ACCEPT_LOG_INTERVAL_NANOS) {
                acceptFailureLogged = true;
                acceptFailureLoggedNanos = now;
                LOG.warn("Cannot accept connections; retrying every second: {}", refused.toString());
            }
            acceptPaused = true;
            acceptResumeNanos = now + ACCEPT_PAUSE_NANOS;
            from.key().interestOps(0);
        }
    }

    private void openConnection(SocketChannel channel, ConnectionHandler handler) throws IOException {
        SelectorConnection connection;
        try {
            connection = SelectorConnection.of(channel, selector, this);
        } catch (IOException gone) {
            // The peer has already disconnected.
            channel.close();
            return;
        }
        connections.add(connection);
        connection.open(handler);
    }

    private void stopAccepting() throws IOException {
        if (listening != null) {
            listening.server().close();
            acceptPaused = false;
        }
    }

    private void closeAll() {
        // Stop accepting tasks after a failure too, because nothing would run them.
        closing = true;
        List.copyOf(connections).forEach(SelectorConnection::closeSocket);
        try {
            stopAccepting();
            selector.close();
        } catch (IOException failure) {
            LOG.debug("Could not close the selector", failure);
        }
    }
}
