package io.zookit.fuzz;

import io.zookit.model.OpCode;
import io.zookit.wire.JuteWriter;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A client that sends bursts of malformed frames, and reconnects when the server closes its connection. */
final class HostileClient implements AutoCloseable {
    private static final int FRAMES_OF_A_BURST = 20;
    /** Long enough that no session expires during the flood, and short enough that all expire soon afterwards. */
    private static final int SESSION_MILLIS = 1_000;

    private static final int LAST_XID = Integer.MAX_VALUE;

    private final InetSocketAddress server;
    private final RandomValues random;
    private final RequestBodies bodies;
    private final ByteMutator damage;
    private final JuteWriter out = new JuteWriter(1 << 10);
    private final JuteWriter body = new JuteWriter(1 << 10);
    private @Nullable Socket socket;
    private boolean isFresh;

    HostileClient(InetSocketAddress server, RandomValues random) {
        this.server = server;
        this.random = random;
        this.bodies = new RequestBodies(random);
        this.damage = new ByteMutator(random);
    }

    /** Writes a connect request for a new session. */
    static void handshake(JuteWriter out, int sessionMillis) {
        int frame = out.beginFrame();
        out.writeInt(0);
        out.writeLong(0);
        out.writeInt(sessionMillis);
        out.writeLong(0);
        out.writeBuffer(new byte[16]);
        out.writeBoolean(false);
        out.endFrame(frame);
    }

    /**
     * Sends a burst.
     *
     * @return the number of malformed frames in it
     */
    int burst() {
        out.clear();
        int frames = 0;
        try {
            Socket open = connected();
            for (; frames < FRAMES_OF_A_BURST; frames++) {
                if (random.oneIn(300)) {
                    nonsense();
                } else if (random.oneIn(150)) {
                    auth();
                } else {
                    malformed();
                }
            }
            last();
            open.getOutputStream().write(out.toByteArray());
            readReplies(open);
        } catch (IOException enough) {
            close();
        }
        return frames;
    }

    private Socket connected() throws IOException {
        Socket open = socket;
        if (open == null) {
            open = WellBehavedClient.open(server);
            // Skip TIME_WAIT, so that the flood of connections does not exhaust the local ports.
            open.setSoLinger(true, 0);
            socket = open;
            isFresh = true;
            if (!random.oneIn(20)) {
                handshake(out, SESSION_MILLIS);
            }
        }
        return open;
    }

    /** Discards responses until the last one arrives or the server closes the connection. */
    private void readReplies(Socket open) throws IOException {
        DataInputStream in = new DataInputStream(open.getInputStream());
        if (isFresh) {
            in.skipNBytes(in.readInt());
            isFresh = false;
        }
        int xid;
        do {
            int length = in.readInt();
            xid = in.readInt();
            in.skipNBytes(length - Integer.BYTES);
        } while (xid != LAST_XID);
        if (random.oneIn(60)) {
            throw new IOException("closed by the client, in the middle of whatever it was");
        }
    }

    /** Writes the last request of a burst, whose response shows that all earlier ones were processed. */
    private void last() {
        int frame = out.beginFrame();
        out.writeInt(LAST_XID);
        out.writeInt(OpCode.EXISTS.code());
        out.writeString("/");
        out.writeBoolean(false);
        out.endFrame(frame);
    }

    /** Writes a request that is malformed or has invalid arguments. */
    private void malformed() {
        OpCode operation = RequestBodies.OPERATIONS.get(random.below(RequestBodies.OPERATIONS.size()));
        body.clear();
        bodies.write(operation, body);
        byte[] content = damage.of(body.toByteArray());
        int frame = out.beginFrame();
        out.writeInt(random.oneIn(4) ? random.of(-1, -2, -4, -8) : random.below(1_000));
        out.writeInt(RequestBodies.number(operation));
        out.writeRaw(content, 0, content.length);
        out.endFrame(frame);
    }

    private void auth() {
        byte[] credentials = random.oneIn(20) ? new byte[1 << 19] : random.anyBytes();
        int frame = out.beginFrame();
        out.writeInt(-4);
        out.writeInt(OpCode.AUTH.code());
        out.writeInt(0);
        out.writeString(random.of("digest", "ip", "world", "nosuch", ""));
        out.writeBuffer(credentials);
        out.endFrame(frame);
    }

    /**
     * Writes bytes that end the connection: an invalid length, an unknown opcode, a four-letter command or a second
     * connect request.
     */
    private void nonsense() {
        switch (random.below(4)) {
            case 0 -> out.writeInt(random.of(-1, Integer.MIN_VALUE, Integer.MAX_VALUE, 1 << 20));
            case 1 -> {
                int frame = out.beginFrame();
                out.writeInt(random.anyInt());
                out.writeInt(random.anyInt());
                out.endFrame(frame);
            }
            case 2 -> {
                byte[] command = "ruok".getBytes(StandardCharsets.US_ASCII);
                out.writeRaw(command, 0, command.length);
            }
            default -> handshake(out, SESSION_MILLIS);
        }
    }

    /** Sends a TLS hello to a plaintext port, and returns the outcome. */
    static String tlsHello(InetSocketAddress server) {
        byte[] hello = {0x16, 0x03, 0x01, 0x02, 0x00, 0x01, 0x00, 0x01, (byte) 0xfc, 0x03, 0x03};
        return sendAndRead(server, hello);
    }

    /** Sends an HTTP request to the client port, and returns the outcome. */
    static String httpRequest(InetSocketAddress server) {
        return sendAndRead(server, "GET / HTTP/1.1\r\nHost: here\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
    }

    private static String sendAndRead(InetSocketAddress server, byte[] bytes) {
        try (Socket socket = WellBehavedClient.open(server)) {
            socket.getOutputStream().write(bytes);
            int answer = socket.getInputStream().read();
            return answer < 0 ? "closed" : "answered " + answer;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void close() {
        Socket open = socket;
        socket = null;
        if (open != null) {
            try {
                open.close();
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }
}
