package io.zookit.client;

import io.zookit.wire.JuteReader;
import io.zookit.wire.WireFormatException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client session without threads, sockets or a clock, for simulations. The caller transports the bytes and supplies
 * the time, in milliseconds of one monotonic clock. Listeners run inside the calls. Not thread-safe.
 */
public final class SteppedClient {
    private static final int LENGTH_BYTES = 4;

    private final ServerList servers;
    private final StateListeners stateListeners = new StateListeners();
    private final SessionSeries series;
    private final ChangeStreams streams;
    private final Queue<Runnable> steps = new ArrayDeque<>();
    /** The session of the current connection. */
    private ClientSession session;

    private long now;
    private boolean delivering;
    private byte[] unfinished = new byte[0];

    /**
     * @param options only the chroot of its connect string is used, not the servers
     * @param warnings receives the warnings that a normal client logs
     */
    public SteppedClient(ClientOptions options, Consumer<String> warnings) {
        this(options, false, warnings);
    }

    /** @param isLongLived see {@link Client#connectLongLived}. After an expiry, {@link #tick} requests that the connection be closed */
    public SteppedClient(ClientOptions options, boolean isLongLived, Consumer<String> warnings) {
        servers = ServerList.parse(options.servers(), new Random(0));
        streams = new ChangeStreams(
                new StreamCalls(servers, new StreamCalls.SessionThreads() {
                    @Override
                    public void execute(StreamCalls.Step step) {
                        step.run(latest(), now);
                    }

                    @Override
                    public void later(Runnable step) {
                        steps.add(step);
                    }
                }),
                isLongLived,
                () -> null);
        series = new SessionSeries(
                options.withStateListener(state -> {
                    streams.state(state);
                    options.stateListener().accept(state);
                    stateListeners.accept(state);
                }),
                isLongLived);
        session = new ClientSession(series, servers, new ClientSession.Callbacks() {
            @Override
            public void later(Runnable step) {
                steps.add(step);
            }

            @Override
            public void warn(String problem) {
                warnings.accept(problem);
            }
        });
        series.lossListener = streams::lost;
    }

    private ClientSession latest() {
        return series.latest();
    }

    /**
     * Returns a {@link Client} that uses this session, so that a simulation can run code such as the recipes. Call this once at most, and open change
     * streams only through the returned client afterwards. Its {@link Client#close} does not wait.
     *
     * @param environment its clock must be the clock that supplies the times passed to this object
     * @param executor runs each task later, in order, on the thread that drives this object. A task may produce output
     */
    public Client asClient(ClientEnvironment environment, Executor executor) {
        return new Client(servers, series, stateListeners, environment, new SessionExecutor() {
            @Override
            public void execute(Runnable task) {
                executor.execute(() -> {
                    task.run();
                    deliver();
                });
            }

            @Override
            public void later(Runnable task) {
                execute(() -> steps.add(task));
            }

            @Override
            public boolean isCallbackThread() {
                return delivering;
            }

            @Override
            public void direct(Runnable task) {
                later(task);
            }

            @Override
            public boolean isIoThread() {
                return delivering;
            }

            @Override
            public void awaitTermination(long timeoutMillis) {
                // There is nothing to wait for, because a stepped client has no threads.
            }
        });
    }

    /** Like {@link Client#changes}. */
    public ChangeStream changes(String path, ChangeListener listener) {
        ChangeStream stream = streams.open(path, ChangeStream.FROM_SNAPSHOT, listener);
        deliver();
        return stream;
    }

    /** Like {@link Client#changesSince}. */
    public ChangeStream changesSince(String path, long zxid, ChangeListener listener) {
        ChangeStream stream = streams.open(path, zxid, listener);
        deliver();
        return stream;
    }

    /** Starts the session handshake on a new connection. */
    public void connected(long nowMillis) {
        now = nowMillis;
        unfinished = new byte[0];
        session.connected(now, null);
        deliver();
    }

    /** Handles a connection loss. */
    public void disconnected(String why, long nowMillis) {
        now = nowMillis;
        session.disconnected(why, now);
        session = latest();
        deliver();
    }

    /**
     * Handles received bytes, which need not be whole frames.
     *
     * @throws WireFormatException if they are malformed; the connection must then be closed
     */
    public void received(byte[] bytes, long nowMillis) {
        now = nowMillis;
        ByteBuffer all = ByteBuffer.allocate(unfinished.length + bytes.length)
                .put(unfinished)
                .put(bytes)
                .flip();
        while (all.remaining() >= LENGTH_BYTES && all.remaining() - LENGTH_BYTES >= all.getInt(all.position())) {
            int length = all.getInt();
            session.received(new JuteReader(all.slice(all.position(), length)), now);
            deliver();
            all.position(all.position() + length);
        }
        unfinished = new byte[all.remaining()];
        all.get(unfinished);
    }

    /**
     * Advances the time, which may send a ping or trigger a timeout.
     *
     * @return the reason to close the connection, or {@code null} to keep it
     */
    public @Nullable String tick(long nowMillis) {
        now = nowMillis;
        String gone = session == latest() ? session.tick(now) : "the session has expired";
        if (gone == null) {
            // A session that has expired in this call had no connection.
            session = latest();
        }
        deliver();
        return gone;
    }

    /** Returns the time at which to call {@link #tick} next. */
    public long nextTick() {
        return session == latest() ? session.nextTick() : now;
    }

    /** Removes and returns the bytes to send to the server. Any other call may produce output. */
    public byte[] takeOutput() {
        byte[] bytes = session.out().toByteArray();
        session.out().clear();
        return bytes;
    }

    /** Returns the current session state. */
    public SessionState state() {
        return latest().state();
    }

    private void deliver() {
        if (delivering) {
            return;
        }
        delivering = true;
        try {
            for (Runnable step = steps.poll(); step != null; step = steps.poll()) {
                step.run();
            }
        } finally {
            delivering = false;
        }
    }
}
