package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.ClientOptions;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;

/** A proxy for one client that breaks the connection once, at the request with a given number. */
final class DisconnectingProxy implements AutoCloseable {
    /** What else is lost with the connection. */
    enum Loss {
        REQUEST,
        /** The server has executed the request, and the response is lost. */
        ANSWER,
        /** The request is lost, and the session expires while the client is disconnected. */
        SESSION,
        /** The server has executed the request, and the session expires while the client is disconnected. */
        ANSWER_AND_SESSION;

        boolean isOfSession() {
            return this == SESSION || this == ANSWER_AND_SESSION;
        }
    }

    private static final int PING = -2;

    private final int target;
    private final Loss loss;
    private final ServerSocket listener;
    private final Client client;

    // All guarded by this.
    /** The number of requests until the connection breaks; negative afterwards. */
    private int left;
    /** The xid of the request whose response is lost, or 0. */
    private int xid;

    private byte[] greeting = new byte[0];

    /**
     * @param step the number of the request at which the connection breaks, from 0
     */
    DisconnectingProxy(int target, Loss loss, int step) throws IOException {
        this.target = target;
        this.loss = loss;
        this.left = step;
        this.listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        run(this::acceptAll);
        this.client = Client.connect(ClientOptions.of("127.0.0.1:" + listener.getLocalPort()));
    }

    Client client() {
        return client;
    }

    /** Returns whether the chosen request was reached. */
    synchronized boolean hasBroken() {
        return left < 0 && xid == 0;
    }

    private static void run(Runnable work) {
        Thread thread = new Thread(work, "breaking link");
        thread.setDaemon(true);
        thread.start();
    }

    private void acceptAll() {
        while (!listener.isClosed()) {
            try {
                Socket from = listener.accept();
                Socket to = new Socket(InetAddress.getLoopbackAddress(), target);
                run(() -> carry(from, to, this::request));
                run(() -> carry(to, from, this::answer));
            } catch (IOException closed) {
                // The test is over.
            }
        }
    }

    /** Filters the frames in one direction. */
    private interface Way {
        /** Returns whether to forward the frame. */
        boolean passes(byte[] frame, boolean isGreeting) throws IOException;
    }

    private static void carry(Socket from, Socket to, Way way) {
        try (from;
                to) {
            DataInputStream in = new DataInputStream(from.getInputStream());
            byte[] frame = in.readNBytes(in.readInt());
            boolean isGreeting = true;
            while (way.passes(frame, isGreeting)) {
                send(frame, to);
                isGreeting = false;
                frame = in.readNBytes(in.readInt());
            }
        } catch (IOException gone) {
            // One side has closed, so the other is closed too.
        }
    }

    private static void send(byte[] frame, Socket to) throws IOException {
        to.getOutputStream()
                .write(ByteBuffer.allocate(4 + frame.length)
                        .putInt(frame.length)
                        .put(frame)
                        .array());
    }

    private boolean request(byte[] frame, boolean isGreeting) throws IOException {
        int number = ByteBuffer.wrap(frame).getInt();
        synchronized (this) {
            if (isGreeting || number == PING || left < 0) {
                return true;
            }
            left--;
            if (left >= 0) {
                return true;
            }
            if (loss == Loss.ANSWER || loss == Loss.ANSWER_AND_SESSION) {
                xid = number;
                return true;
            }
        }
        if (loss == Loss.SESSION) {
            SessionKiller.bring(target, greetingOfServer());
        }
        return false;
    }

    private synchronized boolean answer(byte[] frame, boolean isGreeting) throws IOException {
        if (isGreeting) {
            greeting = frame;
            return true;
        }
        boolean isLost = xid != 0 && ByteBuffer.wrap(frame).getInt() == xid;
        if (isLost && loss == Loss.ANSWER_AND_SESSION) {
            SessionKiller.bring(target, greeting);
        }
        xid = isLost ? 0 : xid;
        return !isLost;
    }

    private synchronized byte[] greetingOfServer() {
        return greeting;
    }

    @Override
    public void close() throws IOException {
        client.close();
        listener.close();
    }
}
