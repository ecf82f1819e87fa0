package io.zookit.client;

import io.zookit.client.AddressSelector.Endpoint;
import io.zookit.client.security.ClientSecurity;
import io.zookit.client.security.Login;
import io.zookit.wire.JuteReader;
import io.zookit.wire.WireFormatException;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The I/O thread of a {@link ClientSession}: connects, sends, receives and runs the timers. */
final class SocketDriver implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(SocketDriver.class);

    /**
     * The backoff after all servers were tried. It is randomized, because clients tend to lose their servers at the
     * same time.
     */
    private static final int ROUND_PAUSE_MILLIS_MIN = 200;

    private static final int ROUND_PAUSE_MILLIS_MAX = 800;
    /** The minimum connect timeout per address. */
    private static final int CONNECT_TIMEOUT_MILLIS_MIN = 1_000;
    /** Below this granted timeout, the backoff and the minimum connect timeout shrink in proportion. */
    private static final int SHORT_SESSION_MILLIS = 4_000;
    /** After a connection that lasted this long, the client reconnects without a backoff. */
    private static final int STABLE_CONNECTION_MILLIS = 1_000;

    private final AddressSelector addresses;
    private final ClientSecurity security;
    private final CallbackThread callbacks;
    private final Random random;
    private final int responseBytesMax;
    private final Selector selector;
    private final WritableServerProbe writableProbe;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    /** Whether the I/O thread will check for tasks before it blocks, so that no selector wake-up is needed. */
    private final AtomicBoolean awake = new AtomicBoolean();

    private volatile boolean terminated;

    private ClientSession session;

    /** The session's connection, unless the mover has taken it over. */
    private @Nullable ServerChannel channel;

    /** Present while the session's connection can outlive a socket. It then owns the channels. */
    private @Nullable SessionMover mover;

    /** The server of the latest attempt. */
    private @Nullable Endpoint endpoint;

    /** The number of failed attempts since the last successful connection. */
    private int failedAttempts;

    private long connectAt;
    private long connectDeadline;
    private long connectedSince;

    /**
     * @param security the TLS and SASL configuration
     * @param responseBytesMax the maximum response size
     */
    SocketDriver(
            ClientSession session,
            AddressSelector addresses,
            ClientSecurity security,
            CallbackThread callbacks,
            Random random,
            int responseBytesMax)
            throws IOException {
        this.session = session;
        this.addresses = addresses;
        this.security = security;
        this.callbacks = callbacks;
        this.random = random;
        this.responseBytesMax = responseBytesMax;
        this.selector = Selector.open();
        this.writableProbe = new WritableServerProbe(this::execute, addresses, security);
        callbacks.onCaughtUp(() -> execute(() -> {}));
    }

    /** Runs a task on the I/O thread. */
    void execute(Runnable task) {
        tasks.add(task);
        if (terminated) {
            runTasksAfterEnd();
        } else if (!awake.getAndSet(true)) {
            selector.wakeup();
        }
    }

    /** Runs the tasks in place of the ended I/O thread, so that their requests fail. They still run one at a time. */
    private void runTasksAfterEnd() {
        if (Thread.holdsLock(tasks)) {
            // A task has added another one, which the enclosing call runs next.
            return;
        }
        synchronized (tasks) {
            runTasks();
        }
        callbacks.dispatch(0);
    }

    static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void run() {
        try (selector) {
            while (!session.state().isFinal() || switchToSuccessor()) {
                runOnce();
            }
            flush();
        } catch (IOException | RuntimeException | Error failure) {
            session.series().ioFailure = failure;
            LOG.error("The client's I/O thread has failed, which closes the client", failure);
        } finally {
            // Fail all pending requests, whatever has ended this thread.
            session.series().latest().abandon();
            writableProbe.stop();
            close("the session has ended");
            terminated = true;
            runTasksAfterEnd();
        }
    }

    /** Continues with the session that has replaced the ended one, and returns whether there is one. */
    private boolean switchToSuccessor() {
        ClientSession latest = session.series().latest();
        if (latest == session) {
            return false;
        }
        close("the session has expired");
        session = latest;
        failedAttempts = 0;
        return true;
    }

    private void runOnce() throws IOException {
        awake.set(true);
        runTasks();
        checkTimeouts(now());
        flush();
        callbacks.dispatch(0);
        awake.set(false);
        if (tasks.isEmpty() && !session.state().isFinal()) {
            selector.select(Math.max(1, nextWakeUp() - now()));
        }
        for (SelectionKey key : selector.selectedKeys()) {
            if (key.isValid() && key.attachment() instanceof ServerChannel from) {
                onSelected(from, key);
            }
        }
        selector.selectedKeys().clear();
    }

    private void checkTimeouts(long now) {
        // In a deadlock the timeouts keep running, so that the waiting call fails instead of hanging.
        if (callbacks.isBehind() && !callbacks.mayBeDeadlocked()) {
            session.readingSuspended(now);
        }
        if (mover != null) {
            mover.tick(callbacks.isBehind(), now);
        }
        String closeReason = session.tick(now);
        if (closeReason != null && callbacks.isBehind() && !session.state().isFinal()) {
            LOG.warn(
                    "A watcher or listener is blocked and the callback queue is full. Disconnecting from {}", endpoint);
            close("a watcher or listener is blocked and the callback queue is full");
        } else if (closeReason != null) {
            close(closeReason);
        } else if (hasConnection() && !session.isServed() && now > connectDeadline) {
            close("timed out waiting for a response");
        }
        if (session.state() == SessionState.CONNECTED_READ_ONLY) {
            Endpoint writable = writableProbe.search(now);
            if (writable != null) {
                close("switching to a read-write server");
                addresses.prefer(writable);
                connectAt = now;
            }
        }
        if (!hasConnection() && !session.state().isFinal() && now >= connectAt) {
            connect(now);
        }
    }

    private long nextWakeUp() {
        long tick = Math.min(session.nextTick(), mover == null ? Long.MAX_VALUE : mover.deadlineMillis());
        if (!hasConnection()) {
            return Math.min(tick, connectAt);
        }
        if (mover != null && mover.hasWork()) {
            return now();
        }
        if (!session.isServed()) {
            return Math.min(tick, connectDeadline + 1);
        }
        return session.state() == SessionState.CONNECTED_READ_ONLY ? Math.min(tick, writableProbe.next()) : tick;
    }

    private void runTasks() {
        Runnable task = tasks.poll();
        while (task != null) {
            task.run();
            task = tasks.poll();
        }
    }

    /** Returns whether the session has a connection, or is opening one. */
    private boolean hasConnection() {
        return channel != null || mover != null;
    }

    private void connect(long now) {
        try {
            ServerChannel next = newChannel(addresses.next());
            connectDeadline =
                    now + Math.max(scaled(CONNECT_TIMEOUT_MILLIS_MIN), session.timeoutMillis() / addresses.count());
            channel = next;
            establish(next);
        } catch (UnknownHostException failure) {
            session.unreachable(failure.toString());
            recordFailedAttempt();
            scheduleReconnect();
        }
    }

    private ServerChannel newChannel(Endpoint to) {
        endpoint = to;
        return new ServerChannel(to, security, responseBytesMax);
    }

    /** Starts or continues to connect. Key stores and login modules also throw unchecked exceptions, which fail only this attempt. */
    private void establish(ServerChannel next) {
        try {
            if (next.isNew() ? next.open(selector) : next.establish()) {
                startHandshake(next);
            }
        } catch (IOException | RuntimeException failure) {
            onFailure(next, failure);
        }
    }

    /** Starts the session handshake on an established channel. */
    private void startHandshake(ServerChannel established) throws IOException {
        if (mover == null) {
            Endpoint at = established.endpoint();
            // This may block while it contacts a Kerberos server.
            Login login = security.login(at.address(), at.server().host());
            session.connected(now(), login);
        } else {
            mover.established();
        }
    }

    private void onSelected(ServerChannel from, SelectionKey key) {
        if (!from.isEstablished()) {
            establish(from);
        } else if (key.isReadable()) {
            try {
                receive(from);
            } catch (IOException | WireFormatException | IllegalArgumentException failure) {
                onFailure(from, failure);
            }
        }
    }

    private void onFailure(ServerChannel from, Exception failure) {
        if (mover != null && failure instanceof IOException) {
            mover.failed(from, describe(failure));
            return;
        }
        boolean checksExpiry = session.needsExpiryCheck(now());
        close(describe(failure));
        if (checksExpiry) {
            // An additional attempt, so that no server misses its ordinary one.
            session.checkExpiry();
            addresses.prefer(from.endpoint());
            connectAt = now();
        }
    }

    /** Describes a failure. The message is enough for an I/O error; other exceptions also need their class name. */
    private static String describe(Exception failure) {
        String message = failure.getMessage();
        return message == null || !(failure instanceof IOException) ? failure.toString() : message;
    }

    /**
     * Reads until no input is left, because the selector does not report bytes that the TLS layer has already buffered.
     */
    private void receive(ServerChannel from) throws IOException {
        boolean wasServed = session.isServed();
        boolean mayHaveMore = true;
        while (mayHaveMore && from.isEstablished() && !session.state().isFinal() && !callbacks.isBehind()) {
            mayHaveMore = from.read();
            processFrames(from);
        }
        from.paused(mayHaveMore && from.isEstablished());
        if (!wasServed && session.isServed()) {
            connectedSince = now();
            failedAttempts = 0;
            LOG.debug("Connected to {}", from.endpoint());
            writableProbe.begin(connectedSince);
        }
    }

    private void processFrames(ServerChannel from) {
        int bytes = 0;
        try {
            for (ByteBuffer frame = from.nextFrame(); frame != null && from.isEstablished(); frame = from.nextFrame()) {
                bytes += frame.remaining();
                if (mover == null && session.startsRelay(frame)) {
                    mover = new SessionMover(session, from, frame, addresses, this::newChannel, this::close);
                    channel = null;
                }
                if (mover == null) {
                    session.received(new JuteReader(frame), now());
                } else {
                    mover.received(from, frame);
                }
            }
            if (mover != null && from.isEstablished() && from.hasPartialFrame()) {
                mover.receivedPartOfFrame(from);
            }
        } finally {
            callbacks.dispatch(bytes);
        }
    }

    private void flush() {
        flush(channel);
        if (mover != null) {
            mover.takeRequests();
        }
        ServerChannel candidate = mover == null ? null : mover.candidate();
        if (candidate != null && candidate.isNew()) {
            establish(candidate);
        }
        flush(candidate);
        // Last, because a failed candidate releases requests for the member.
        flush(mover == null ? null : mover.member());
    }

    private void flush(@Nullable ServerChannel to) {
        if (to == null) {
            return;
        }
        try {
            if (to.isPaused() && !callbacks.isBehind()) {
                receive(to);
            }
            to.flush(to == channel ? session.out() : to.out(), !callbacks.isBehind());
        } catch (IOException | WireFormatException | IllegalArgumentException failure) {
            onFailure(to, failure);
        }
    }

    /** Ends the session's connection, and schedules a reconnect. */
    private void close(String reason) {
        boolean accepted = channel == null || channel.wasAccepted();
        if (mover != null) {
            mover.closeChannels(reason);
        } else if (channel != null) {
            channel.close(reason);
        } else {
            return;
        }
        mover = null;
        channel = null;
        writableProbe.stop();
        long now = now();
        boolean served = session.isServed();
        if (accepted) {
            session.accepted();
        }
        session.disconnected(endpoint + ": " + reason, now);
        if (!served) {
            recordFailedAttempt();
        }
        if (served && now - connectedSince >= STABLE_CONNECTION_MILLIS) {
            addresses.forget();
            connectAt = now;
        } else {
            scheduleReconnect();
        }
    }

    private void recordFailedAttempt() {
        failedAttempts++;
        if (failedAttempts >= addresses.count()) {
            session.unserved(now());
        }
    }

    /** Schedules the next attempt: immediately, or after a backoff if all servers have been tried. */
    private void scheduleReconnect() {
        connectAt = now();
        if (addresses.isRoundOver()) {
            session.roundFailed();
            connectAt +=
                    scaled(ROUND_PAUSE_MILLIS_MIN + random.nextInt(ROUND_PAUSE_MILLIS_MAX - ROUND_PAUSE_MILLIS_MIN));
        }
    }

    /** Shortens a delay that would use up too much of a short session timeout. */
    private int scaled(int millis) {
        boolean isShort = session.sessionId() != 0 && session.timeoutMillis() < SHORT_SESSION_MILLIS;
        return isShort ? millis * session.timeoutMillis() / SHORT_SESSION_MILLIS : millis;
    }
}
