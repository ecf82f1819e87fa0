package io.zookit.monitoring;

import io.zookit.monitoring.fourletter.FourLetterCommand;
import io.zookit.monitoring.fourletter.RuntimeFacts;
import io.zookit.monitoring.fourletter.ServerFacts;
import io.zookit.spi.ServerClock;
import io.zookit.spi.consensus.EnsembleFacts;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs four-letter commands and closes their connections afterward.
 *
 * <p>Runs on the state thread and sends one chunk of a response per cycle, so that a long response does not delay other
 * clients. Only process and host information is collected on a separate thread. A response continues for as long as the
 * client keeps reading it.
 */
public final class FourLetterCommandRunner implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FourLetterCommandRunner.class);
    /** The approximate size of a chunk. */
    private static final int CHUNK_CHARS = 64 << 10;
    /** The next chunk is delayed while more than this many bytes are unread. */
    private static final long UNREAD_BYTES_MAX = 256 << 10;

    private static final String NOT_SERVING = "This ZooKeeper instance is not currently serving requests\n";
    /**
     * The maximum number of unread bytes at which a connection is closed right after a short response. That many bytes
     * fit into the socket buffers, so their delivery need not be monitored.
     */
    private static final long SHORT_BYTES_MAX = 16 << 10;
    /**
     * How long a client may read nothing before its connection is closed. The timeout is generous because the operating
     * system reports read progress only in steps of a megabyte.
     */
    private static final long READ_TIMEOUT_MILLIS = 60_000;

    private static final long POLL_MILLIS = 20;
    private static final int QUEUED_MAX = 64;
    private static final long IDLE_SECONDS = 10;

    private final RuntimeInfo runtime;
    private final Consumer<Consumer<@Nullable EnsembleFacts>> ensemble;
    private final Runnable wakeStateThread;
    private final ServerClock clock;
    private final ThreadPoolExecutor factsExecutor;
    private final Queue<QueuedCommand> readyCommands = new ConcurrentLinkedQueue<>();
    private final ArrayDeque<Response> unfinished = new ArrayDeque<>();
    private final ServerFacts facts;
    private boolean awaitsSlowClient;

    /**
     * Creates the command runner.
     *
     * @param ensemble invokes a callback with the ensemble status, which is {@code null} on a standalone server
     * @param wakeStateThread schedules another cycle of the state thread
     */
    public FourLetterCommandRunner(
            ServerFacts facts,
            RuntimeInfo runtime,
            Consumer<Consumer<@Nullable EnsembleFacts>> ensemble,
            Runnable wakeStateThread,
            ServerClock clock,
            ThreadFactory threads) {
        this.facts = facts;
        this.runtime = runtime;
        this.ensemble = ensemble;
        this.wakeStateThread = wakeStateThread;
        this.clock = clock;
        this.factsExecutor = new ThreadPoolExecutor(
                1, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(QUEUED_MAX), threads);
        factsExecutor.allowCoreThreadTimeOut(true);
    }

    /** A pending command whose process and host information has been collected. */
    private record QueuedCommand(CommandClient connection, FourLetterCommand command, RuntimeFacts runtime) {}

    /** A response in progress. */
    private static final class Response {
        private final CommandClient connection;
        private final Iterator<String> pieces;
        private long unreadBytes;
        private long lastReadMillis;

        Response(CommandClient connection, Iterator<String> pieces, long nowMillis) {
            this.connection = connection;
            this.pieces = pieces;
            this.lastReadMillis = nowMillis;
        }

        /** Updates the unread byte count and returns whether the client has read nothing for too long. */
        boolean isStuck(long nowMillis) {
            long unread = connection.transport().pendingBytes();
            if (unread == 0 || unread < unreadBytes) {
                lastReadMillis = nowMillis;
            }
            unreadBytes = unread;
            return nowMillis - lastReadMillis > READ_TIMEOUT_MILLIS;
        }

        /** Sends the next chunk. */
        void send() {
            StringBuilder chunk = new StringBuilder();
            while (chunk.length() < CHUNK_CHARS && pieces.hasNext()) {
                chunk.append(pieces.next());
            }
            connection.transport().send(ByteBuffer.wrap(chunk.toString().getBytes(StandardCharsets.UTF_8)));
            unreadBytes = connection.transport().pendingBytes();
        }
    }

    /** Starts a command, which is the first and only request on its connection. */
    public void submit(CommandClient connection, FourLetterCommand command) {
        if (!command.needsRuntimeFacts()) {
            startResponse(connection, command, RuntimeFacts.NOT_COLLECTED);
            return;
        }
        try {
            factsExecutor.execute(() -> collectFacts(connection, command));
        } catch (RejectedExecutionException busy) {
            LOG.warn(
                    "{}: rejecting {}: too many concurrent four-letter commands",
                    connection.transport().peer().remoteAddress(),
                    command.name());
            connection.transport().close();
        } catch (OutOfMemoryError noThread) {
            LOG.warn(
                    "Closing the connection from {}: cannot start a thread for the four-letter command {}",
                    connection.transport().peer().remoteAddress(),
                    command.name(),
                    noThread);
            connection.transport().close();
        }
    }

    private void collectFacts(CommandClient connection, FourLetterCommand command) {
        try {
            RuntimeFacts found = runtime.facts(true);
            ensemble.accept(ensembleFacts -> {
                readyCommands.add(new QueuedCommand(connection, command, found.with(ensembleFacts)));
                wakeStateThread.run();
            });
        } catch (RuntimeException failure) {
            LOG.warn(
                    "Closing the connection from {}: the four-letter command {} failed",
                    connection.transport().peer().remoteAddress(),
                    command.name(),
                    failure);
            connection.transport().close();
        }
    }

    private void startResponse(CommandClient connection, FourLetterCommand command, RuntimeFacts found) {

        boolean serves = facts.serves() || facts.readsOnly();
        Stream<String> text = serves || !command.needsLeader() ? command.respond(facts, found) : Stream.of(NOT_SERVING);
        Response response = new Response(connection, text.iterator(), clock.monotonicMillis());
        response.send();
        if (!response.pieces.hasNext() && response.unreadBytes <= SHORT_BYTES_MAX) {
            connection.transport().close();
        } else {
            unfinished.add(response);
            wakeStateThread.run();
        }
    }

    /** Returns whether a response to the connection is in progress. */
    public boolean isResponding(CommandClient connection) {
        for (Response response : unfinished) {
            if (response.connection == connection) {
                return true;
            }
        }
        return false;
    }

    /** Starts the pending commands and continues all unfinished responses. Called at the end of each cycle. */
    public void continueResponses() {
        awaitsSlowClient = false;
        QueuedCommand next;
        while ((next = readyCommands.poll()) != null) {
            startResponse(next.connection(), next.command(), next.runtime());
        }
        for (int left = unfinished.size(); left > 0; left--) {
            Response response = unfinished.remove();
            if (!response.connection.isClosed() && !continueResponse(response)) {
                unfinished.add(response);
            }
        }
    }

    /** Continues a response and returns whether it has ended. */
    private boolean continueResponse(Response response) {
        if (response.isStuck(clock.monotonicMillis())) {
            // If unread bytes are pending at the close, the transport aborts the connection, so the client does not
            // mistake the partial response for a complete one.
            response.connection.transport().close();
            return true;
        }
        if (response.pieces.hasNext() && response.unreadBytes <= UNREAD_BYTES_MAX) {
            response.send();
            wakeStateThread.run();
        } else if (!response.pieces.hasNext() && response.unreadBytes == 0) {
            // Close only after everything has been read: a closing transport does not wait long for a slow client.
            response.connection.transport().close();
            return true;
        } else {
            awaitsSlowClient = true;
        }
        return false;
    }

    /** Returns the time at which to check slow clients again, or {@link Long#MAX_VALUE} if there are none. */
    public long nextDeadlineMillis(long nowMillis) {
        return awaitsSlowClient ? nowMillis + POLL_MILLIS : Long.MAX_VALUE;
    }

    @Override
    public void close() {
        factsExecutor.shutdownNow();
    }
}
