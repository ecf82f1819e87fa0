package io.zookit.client;

import io.zookit.wire.ConnectRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.Xid;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;

/** A server that responds only to connect requests, pings and closeSession. */
final class HandshakeOnlyServer implements AutoCloseable {
    private static final int ISRO = 0x6973726f;

    private final ServerSocket listener;
    private final boolean silent;
    private final boolean readOnly;
    private final List<Socket> sockets = new ArrayList<>();
    final BlockingQueue<ConnectRequest> greeted = new LinkedBlockingQueue<>();
    final BlockingQueue<ConnectRequest> refused = new LinkedBlockingQueue<>();

    /** Selects the connect requests that get no response. */
    volatile Predicate<ConnectRequest> refuses = request -> false;

    volatile boolean hasExpiredSessions;

    HandshakeOnlyServer(ServerSocket listener, boolean silent, boolean readOnly) {
        this.listener = listener;
        this.silent = silent;
        this.readOnly = readOnly;
        start(this::acceptAll);
    }

    static HandshakeOnlyServer start(InetAddress address, int port) throws IOException {
        return new HandshakeOnlyServer(new ServerSocket(port, 50, address), false, false);
    }

    static HandshakeOnlyServer start() throws IOException {
        return start(InetAddress.getLoopbackAddress(), 0);
    }

    static HandshakeOnlyServer startReadOnly() throws IOException {
        return new HandshakeOnlyServer(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()), false, true);
    }

    /** Accepts connections, and never responds. */
    static HandshakeOnlyServer startSilent() throws IOException {
        return new HandshakeOnlyServer(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()), true, false);
    }

    int port() {
        return listener.getLocalPort();
    }

    String name() {
        return "127.0.0.1:" + port();
    }

    private static void start(Runnable work) {
        Thread thread = new Thread(work, "greeting server");
        thread.setDaemon(true);
        thread.start();
    }

    private void acceptAll() {
        try {
            while (true) {
                Socket socket = listener.accept();
                synchronized (sockets) {
                    sockets.add(socket);
                }
                start(() -> serve(socket));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            if (silent) {
                in.read();
                return;
            }
            int length = in.readInt();
            if (length == ISRO) {
                out.write((readOnly ? "ro" : "rw").getBytes(StandardCharsets.US_ASCII));
                return;
            }
            ConnectRequest request = ConnectRequest.read(JuteReader.of(in.readNBytes(length)));
            if (refuses.test(request)) {
                refused.add(request);
                return;
            }
            JuteWriter greeting = new JuteWriter(64);
            greeting.writeInt(0);
            greeting.writeInt(hasExpiredSessions ? 0 : request.timeoutMillis());
            greeting.writeLong(request.sessionId() == 0 ? port() : request.sessionId());
            greeting.writeBuffer(new byte[16]);
            greeting.writeBoolean(readOnly);
            send(out, greeting);
            greeted.add(request);
            while (true) {
                JuteReader frame = JuteReader.of(in.readNBytes(in.readInt()));
                int xid = frame.readInt();
                boolean over = xid != Xid.PING;
                JuteWriter answer = new JuteWriter(64);
                answer.writeInt(xid);
                answer.writeLong(1);
                answer.writeInt(0);
                send(out, answer);
                if (over) {
                    return;
                }
            }
        } catch (IOException gone) {
            // The client has left.
        }
    }

    private static void send(DataOutputStream out, JuteWriter frame) throws IOException {
        out.writeInt(frame.size());
        out.write(frame.toByteArray());
    }

    @Override
    public void close() throws IOException {
        stop();
    }

    /** Stops the server before the end of the test. */
    void stop() throws IOException {
        listener.close();
        synchronized (sockets) {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }
}
