package io.zookit.client;

import io.zookit.client.AddressSelector.Endpoint;
import io.zookit.client.security.ClientSecurity;
import io.zookit.client.security.Login;
import io.zookit.client.security.Wire;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.WireFormatException;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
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
    /** After a connection that lasted this long, the client reconnects without a backoff. */
    private static final int STABLE_CONNECTION_MILLIS = 1_000;

    private final ClientSession session;
    private final AddressSelector addresses;
    private final ClientSecurity security;
    private final CallbackThread callbacks;
    private final Random random;
    private final int timeout;
    private final ReceivedFrames received;
    private final Selector selector;
    private final WritableServerProbe writableProbe;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean awake = new AtomicBoolean();
    private volatile boolean over;

    /** Present while the session's connection can outlive the socket. It then decides when to connect. */
    private @Nullable SessionMover mover;

    private @Nullable SocketChannel channel;
    private @Nullable SelectionKey key;
    private @Nullable Endpoint endpoint;
    /** Set once the channel is connected. */
    private @Nullable Wire wire;
    /** Whether the session handshake has started on this connection. */
    private boolean begun;
    /** Whether reading stopped, possibly with input left, because the callback thread was behind. */
    private boolean paused;

    private ByteBuffer sending = ByteBuffer.allocate(0);
    /** The number of failed attempts since the last successful connection. */
    private int failedAttempts;

    private long connectAt;
    private long connectDeadline;
    private long servedSince;

    /**
     * @param security the TLS and SASL configuration
     * @param timeout the session timeout in milliseconds; the connect timeout is this value divided by the number of
     *     addresses
     * @param responseBytesMax the maximum response size
     */
    SocketDriver(
            ClientSession session,
            AddressSelector addresses,
            ClientSecurity security,
            CallbackThread callbacks,
            Random random,
            int timeout,
            int responseBytesMax)
            throws IOException {
        this.session = session;
        this.addresses = addresses;
        this.security = security;
        this.callbacks = callbacks;
        this.random = random;
        this.timeout = timeout;
        this.received = new ReceivedFrames(responseBytesMax);
        this.selector = Selector.open();
        this.writableProbe = new WritableServerProbe(selector, addresses, security);
        callbacks.onCaughtUp(() -> execute(() -> {}));
    }

    /** Runs a task on the I/O thread. */
    void execute(Runnable task) {
        tasks.add(task);
        if (over) {
            // The I/O thread and the session have ended. Run the task here, so that its request fails.
            runTasks();
            callbacks.dispatch(0);
        } else if (!awake.getAndSet(true)) {
            selector.wakeup();
        }
    }

    static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void run() {
        try (selector) {
            while (!session.state().isFinal()) {
                runOnce();
            }
            flush();
        } catch (IOException failure) {
            LOG.error("The client's selector failed", failure);
        } finally {
            // Fail all pending requests, whatever has ended this thread.
            session.abandon();
            writableProbe.stop();
            close("the session has ended");
            over = true;
            runTasks();
            callbacks.dispatch(0);
        }
    }

    private void runOnce() throws IOException {
        awake.set(true);
        runTasks();
        checkTimeouts(now());
        flush();
        callbacks.dispatch(0);
        awake.set(false);
        if (tasks.isEmpty() && !session.state().isFinal()) {
            selector.select(Math.max(1, wakeAt() - now()));
        }
        for (SelectionKey ready : selector.selectedKeys()) {
            if (ready.attachment() instanceof WritableServerProbe search) {
                search.ready(ready);
            } else {
                ready(ready);
            }
        }
        selector.selectedKeys().clear();
    }

    private void checkTimeouts(long now) {
        if (callbacks.isBehind()) {
            session.readingSuspended(now);
        }
        if (mover != null) {
            mover.relay().memberReadPaused(paused || callbacks.isBehind(), now);
            mover.relay().tick(now);
        }
        String gone = session.tick(now);
        if (gone != null) {
            close(gone);
        } else if (channel != null && !session.isServed() && now > connectDeadline) {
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
        if (channel == null && !session.state().isFinal() && now >= connectAt) {
            connect(now);
        }
    }

    private long wakeAt() {
        long tick = Math.min(
                session.nextTick(),
                mover == null ? Long.MAX_VALUE : mover.relay().deadlineMillis());
        if (channel == null) {
            return Math.min(tick, connectAt);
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

    /** Makes the next cycle connect to the next server. */
    void connectSoon() {
        connectAt = now();
    }

    private void connect(long now) {
        try {
            Endpoint next = addresses.next();
            endpoint = next;
            connectDeadline = now + Math.max(CONNECT_TIMEOUT_MILLIS_MIN, timeout / addresses.count());
            SocketChannel opened = SocketChannel.open();
            channel = opened;
            opened.configureBlocking(false);
            opened.setOption(StandardSocketOptions.TCP_NODELAY, true);
            key = opened.register(selector, SelectionKey.OP_CONNECT);
            if (next.connect(opened)) {
                connected(opened, next);
            }
        } catch (IOException failure) {
            if (channel == null && mover == null) {
                session.unreachable(failure.toString());
                recordFailedAttempt();
                pause();
            } else {
                failed(failure);
            }
        }
    }

    private void connected(SocketChannel opened, Endpoint at) throws IOException {
        Wire made = security.wire(opened, at.server().host(), at.server().port());
        wire = made;
        begin(made, at);
    }

    /** Starts the session handshake once the TLS handshake, if any, is complete. */
    private void begin(Wire made, Endpoint at) throws IOException {
        if (made.handshake()) {
            // This may block while it contacts a Kerberos server.
            Login login =
                    mover == null ? security.login(at.address(), at.server().host()) : null;
            begun = true;
            received.clear();
            sending = ByteBuffer.allocate(0);
            if (mover == null) {
                session.connected(now(), login);
            } else {
                mover.relay().memberConnected(now());
            }
        }
    }

    private void ready(SelectionKey ready) {
        SocketChannel from = channel;
        Endpoint at = endpoint;
        if (from == null || at == null || !ready.isValid()) {
            return;
        }
        try {
            Wire by = wire;
            if (by == null) {
                if (from.finishConnect()) {
                    connected(from, at);
                }
            } else if (!begun) {
                begin(by, at);
            } else if (ready.isReadable()) {
                receive(by);
            }
        } catch (IOException | WireFormatException | IllegalArgumentException failure) {
            failed(failure);
        }
    }

    private void failed(Exception failure) {
        if (mover != null && failure instanceof IOException) {
            LOG.debug("Connection to {} failed: {}", endpoint, text(failure));
            mover.relay().memberClosed(now());
        } else {
            close(text(failure));
        }
    }

    /** Describes a failure. The message is enough for an I/O error; other exceptions also need their class name. */
    private static String text(Exception failure) {
        String message = failure.getMessage();
        return message == null || !(failure instanceof IOException) ? failure.toString() : message;
    }

    /**
     * Reads until no input is left, because the selector does not report bytes that the TLS layer has already buffered.
     */
    private void receive(Wire from) throws IOException {
        boolean before = session.isServed();
        boolean full = true;
        while (full && begun && !session.state().isFinal() && !callbacks.isBehind()) {
            full = received.read(from);
            takeFrames();
        }
        paused = full && begun;
        if (!before && session.isServed()) {
            servedSince = now();
            failedAttempts = 0;
            LOG.debug("Connected to {}", endpoint);
            writableProbe.begin(servedSince);
        }
    }

    private void takeFrames() {
        int bytes = 0;
        try {
            for (ByteBuffer frame = received.next(); frame != null && begun; frame = received.next()) {
                bytes += frame.remaining();
                if (mover == null && session.startsRelay(frame)) {
                    mover = new SessionMover(session, this);
                }
                if (mover == null) {
                    session.received(new JuteReader(frame), now());
                } else {
                    mover.received(frame);
                }
            }
        } finally {
            callbacks.dispatch(bytes);
        }
    }

    private void flush() {
        Wire by = wire;
        SelectionKey interests = key;
        if (by == null || interests == null) {
            return;
        }
        try {
            if (!begun) {
                interests.interestOps(
                        by.isFull() ? SelectionKey.OP_READ | SelectionKey.OP_WRITE : SelectionKey.OP_READ);
                return;
            }
            if (paused && !callbacks.isBehind()) {
                receive(by);
            }
            JuteWriter out = mover == null ? session.out() : mover.out();
            if (!begun) {
                // The mover has closed the socket.
                return;
            }
            if (!sending.hasRemaining() && out.size() > 0) {
                sending = ByteBuffer.wrap(out.toByteArray());
                out.clear();
            }
            if (sending.hasRemaining() || by.isFull()) {
                by.write(sending);
            }
            boolean more = by.isFull() || sending.hasRemaining() || out.size() > 0;
            int wanted = (more ? SelectionKey.OP_WRITE : 0) | (callbacks.isBehind() ? 0 : SelectionKey.OP_READ);
            if (interests.interestOps() != wanted) {
                interests.interestOps(wanted);
            }
        } catch (IOException | WireFormatException | IllegalArgumentException failure) {
            failed(failure);
        }
    }

    /** Closes the socket without notifying the session or scheduling another attempt. */
    void closeSocket(String why) {
        connectAt = Long.MAX_VALUE;
        SocketChannel old = channel;
        if (old == null) {
            return;
        }
        LOG.debug("Connection to {} closed: {}", endpoint, why);
        try (old) {
            if (wire != null) {
                wire.end();
            }
        } catch (IOException failure) {
            LOG.debug("Failed to close a socket", failure);
        }
        channel = null;
        key = null;
        wire = null;
        begun = false;
        paused = false;
    }

    /** Ends the session's connection, and schedules a reconnect. */
    void close(String why) {
        if (channel == null && mover == null) {
            return;
        }
        mover = null;
        closeSocket(why);
        writableProbe.stop();
        long now = now();
        boolean served = session.isServed();
        session.disconnected(endpoint + ": " + why, now);
        if (!served) {
            recordFailedAttempt();
        }
        if (served && now - servedSince >= STABLE_CONNECTION_MILLIS) {
            addresses.forget();
            connectAt = now;
        } else {
            pause();
        }
    }

    private void recordFailedAttempt() {
        failedAttempts++;
        if (failedAttempts >= addresses.count()) {
            session.unserved();
        }
    }

    /** Schedules the next attempt: immediately, or after a backoff if all servers have been tried. */
    private void pause() {
        connectAt = now();
        if (addresses.isRoundOver()) {
            connectAt += ROUND_PAUSE_MILLIS_MIN + random.nextInt(ROUND_PAUSE_MILLIS_MAX - ROUND_PAUSE_MILLIS_MIN);
        }
    }
}
