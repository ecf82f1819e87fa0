package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.ClientOptions;
import io.zookit.client.SessionState;
import io.zookit.localserver.LocalServer;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A proxy for one client that drops or delays one response, or replaces it with an error. It can also be cut or frozen. */
final class FaultyLink implements AutoCloseable {
    private enum Fault {
        LOSES,
        HOLDS,
        REFUSES
    }

    private final int target;
    private final boolean oldServer;
    private final Set<Integer> operations = ConcurrentHashMap.newKeySet();
    private final ServerSocket listener;
    private final Client client;
    private volatile ErrorCode refusal = ErrorCode.THROTTLED_OP;
    private final BlockingQueue<SessionState> states = new LinkedBlockingQueue<>();
    private final List<Socket> sockets = new ArrayList<>();
    private final CountDownLatch held = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);

    private final AtomicLong requests = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();

    // All guarded by this.
    private boolean passes = true;
    private boolean frozen;
    private boolean reportsExpiry;
    private @Nullable OpCode operation;
    private Fault fault = Fault.LOSES;
    /** The xid of the affected request, or 0. */
    private int xid;

    private byte[] greeting = new byte[0];

    FaultyLink(int target) throws IOException {
        this(target, false);
    }

    /** @param oldServer whether the connect response and the events look like those of ZooKeeper before 3.9 */
    FaultyLink(int target, boolean oldServer) throws IOException {
        this(target, oldServer, Client::connect);
    }

    FaultyLink(int target, boolean oldServer, Function<ClientOptions, Client> connect) throws IOException {
        this.oldServer = oldServer;
        this.target = target;
        this.listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        run(this::acceptAll);
        this.client = connect.apply(
                ClientOptions.of("127.0.0.1:" + listener.getLocalPort()).withStateListener(states::add));
    }

    Client client() {
        return client;
    }

    /** Returns the number of requests so far, without pings. */
    long requests() {
        return requests.get();
    }

    boolean hasSent(OpCode sent) {
        return operations.contains(sent.code());
    }

    /** Returns the size of all requests, responses and events so far. */
    long bytes() {
        return bytes.get();
    }

    /**
     * Closes the connection after the server has executed the next request of a type, and before its response. Refuses
     * connections until {@link #heal}.
     */
    void loseTheAnswerTo(OpCode next) {
        plan(next, Fault.LOSES);
    }

    /** Delays the response to the next request of a type until {@link #release}. */
    void holdTheAnswerTo(OpCode next) {
        plan(next, Fault.HOLDS);
    }

    /** Rejects the next request of a type, like an overloaded server. */
    void refuse(OpCode next) {
        refuse(next, ErrorCode.THROTTLED_OP);
    }

    void refuse(OpCode next, ErrorCode code) {
        refusal = code;
        plan(next, Fault.REFUSES);
    }

    private synchronized void plan(OpCode next, Fault wanted) {
        operation = next;
        fault = wanted;
    }

    void awaitHeld() throws InterruptedException {
        held.await();
    }

    void release() {
        released.countDown();
    }

    /** Waits until the client has noticed the disconnect, and has queued its retries. */
    void awaitLoss() throws InterruptedException {
        SessionState state = states.take();
        while (state != SessionState.CONNECTING) {
            state = states.take();
        }
    }

    /** Closes the connection, refuses new ones, and waits until the client has noticed. */
    void cut() throws IOException {
        client.blocking().sync("/");
        synchronized (this) {
            passes = false;
            for (Socket socket : sockets) {
                socket.close();
            }
        }
        LocalServer.await("the disconnect", () -> client.state() == SessionState.CONNECTING);
    }

    synchronized boolean isCut() {
        return !passes;
    }

    /** Keeps and accepts connections, but passes nothing until {@link #thaw}. */
    synchronized void freeze() {
        frozen = true;
    }

    synchronized void thaw() {
        frozen = false;
        notifyAll();
    }

    private synchronized void awaitThaw() throws InterruptedException {
        while (frozen) {
            wait();
        }
    }

    /** Lets the client reconnect after the server has ended its session. */
    void healWithoutSession() throws IOException {
        synchronized (this) {
            SessionKiller.bring(target, greeting);
            passes = true;
        }
    }

    /** Lets the client reconnect, and reports an expiry although the server keeps the session. Returns that session's connect response. */
    synchronized byte[] healWithFalseExpiry() {
        reportsExpiry = true;
        passes = true;
        return greeting;
    }

    /** Lets the client reconnect, and waits until its pending work is complete. */
    void heal() {
        synchronized (this) {
            passes = true;
        }
        // Waits for a chain of requests, each of which follows from the previous response.
        for (int step = 0; step < 4; step++) {
            client.blocking().sync("/");
        }
    }

    private static void run(Runnable work) {
        Thread thread = new Thread(work, "faulty link");
        thread.setDaemon(true);
        thread.start();
    }

    private void acceptAll() {
        while (!listener.isClosed()) {
            try {
                connect(listener.accept());
            } catch (IOException closed) {
                // The test is over.
            }
        }
    }

    private synchronized void connect(Socket from) throws IOException {
        if (!passes) {
            from.close();
            return;
        }
        Socket to;
        try {
            to = new Socket(InetAddress.getLoopbackAddress(), target);
        } catch (ConnectException _) {
            from.close();
            return;
        }
        from.setTcpNoDelay(true);
        to.setTcpNoDelay(true);
        sockets.add(from);
        sockets.add(to);
        run(() -> carry(from, to, this::request));
        run(() -> carry(to, from, this::answer));
    }

    /** Filters the frames in one direction. */
    private interface Way {
        void take(byte[] frame, Socket from, Socket to) throws IOException, InterruptedException;
    }

    private void carry(Socket from, Socket to, Way way) {
        try (from;
                to) {
            DataInputStream in = new DataInputStream(from.getInputStream());
            // The connect request and response have no header.
            byte[] first = in.readNBytes(in.readInt());
            synchronized (this) {
                if (from.getPort() == target) {
                    greeting = first;
                    if (reportsExpiry) {
                        reportsExpiry = false;
                        // The granted timeout.
                        ByteBuffer.wrap(first).putInt(Integer.BYTES, 0);
                    }
                }
            }
            if (oldServer) {
                ByteBuffer.wrap(first).putInt(0);
            }
            awaitThaw();
            send(first, to);
            while (true) {
                byte[] frame = in.readNBytes(in.readInt());
                bytes.addAndGet(Integer.BYTES + frame.length);
                awaitThaw();
                way.take(frame, from, to);
            }
        } catch (IOException gone) {
            // One side has closed, so the other is closed too.
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    private void request(byte[] frame, Socket from, Socket to) throws IOException {
        ByteBuffer header = ByteBuffer.wrap(frame);
        int number = header.getInt();
        requests.addAndGet(number > 0 ? 1 : 0);
        operations.add(header.getInt(Integer.BYTES));
        boolean refused = false;
        synchronized (this) {
            if (operation != null && operation.code() == header.getInt()) {
                operation = null;
                refused = fault == Fault.REFUSES;
                xid = refused ? 0 : number;
            }
        }
        if (refused) {
            ByteBuffer answer = ByteBuffer.allocate(16);
            send(answer.putInt(number).putLong(0).putInt(refusal.code()).array(), from);
        } else {
            send(frame, to);
        }
    }

    private void answer(byte[] frame, Socket from, Socket to) throws IOException, InterruptedException {
        if (oldServer && ByteBuffer.wrap(frame).getInt() == -1) {
            ByteBuffer.wrap(frame).putLong(Integer.BYTES, -1);
        }
        Fault found = null;
        synchronized (this) {
            if (xid != 0 && ByteBuffer.wrap(frame).getInt() == xid) {
                xid = 0;
                found = fault;
                passes = found != Fault.LOSES;
            }
        }
        if (found == Fault.LOSES) {
            throw new IOException("lost");
        }
        if (found == Fault.HOLDS) {
            held.countDown();
            released.await();
        }
        send(frame, to);
    }

    private static void send(byte[] frame, Socket to) throws IOException {
        synchronized (to) {
            DataOutputStream out = new DataOutputStream(to.getOutputStream());
            out.write(ByteBuffer.allocate(4 + frame.length)
                    .putInt(frame.length)
                    .put(frame)
                    .array());
        }
    }

    @Override
    public void close() throws IOException {
        release();
        thaw();
        synchronized (this) {
            passes = true;
        }
        client.close();
        listener.close();
        synchronized (this) {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }
}
