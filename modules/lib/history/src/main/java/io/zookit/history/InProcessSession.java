package io.zookit.history;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.spi.storage.HistoryException;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.Xid;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/** A short-lived client session with the server in this process. One thread sends requests and receives their responses in order. */
final class InProcessSession implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final int PASSWORD_BYTES = 16;
    private static final int SMALL_BYTES = 128;

    /** A response: its error code, or 0, and the bytes after the header. */
    record Response(int error, JuteReader body) {}

    /**
     * The received frames. Their number is bounded by the caller's outstanding requests. An empty frame marks the end
     * of the connection.
     */
    private final BlockingQueue<byte[]> frames = new LinkedBlockingQueue<>();

    private final Connection connection;
    private int lastXid;

    InProcessSession(Function<ByteReceiver, Connection> connect) {
        connection = connect.apply(new Receiver());
    }

    /** Creates the session and authenticates it. */
    void open(String scheme, byte[] credentials) {
        sendFrame(request -> {
            request.writeInt(0);
            request.writeLong(0);
            request.writeInt(TIMEOUT_MILLIS);
            request.writeLong(0);
            request.writeBuffer(new byte[PASSWORD_BYTES]);
            request.writeBoolean(false);
        });
        nextFrame();
        send(Xid.AUTH, OpCode.AUTH, request -> {
            request.writeInt(0);
            request.writeString(scheme);
            request.writeBuffer(credentials);
        });
        if (receive().error() != ErrorCode.OK.code()) {
            throw new HistoryException(HistoryException.Reason.REJECTED, "The server rejected the credentials.");
        }
    }

    void send(OpCode operation, Consumer<JuteWriter> body) {
        send(++lastXid, operation, body);
    }

    private void send(int xid, OpCode operation, Consumer<JuteWriter> body) {
        sendFrame(request -> {
            request.writeInt(xid);
            request.writeInt(operation.code());
            body.accept(request);
        });
    }

    private void sendFrame(Consumer<JuteWriter> content) {
        JuteWriter request = new JuteWriter(SMALL_BYTES);
        int frame = request.beginFrame();
        content.accept(request);
        request.endFrame(frame);
        connection.send(request.toByteBuffer());
    }

    /** Waits for the response to the oldest outstanding request. */
    Response receive() {
        JuteReader frame = nextFrame();
        frame.readInt();
        frame.readLong();
        return new Response(frame.readInt(), frame);
    }

    private JuteReader nextFrame() {
        byte[] frame = null;
        try {
            frame = frames.poll(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        if (frame == null || frame.length == 0) {
            connection.close();
            throw new HistoryException(
                    HistoryException.Reason.UNAVAILABLE,
                    "The server closed the session or did not respond. Repeat the undelete: it keeps what exists.");
        }
        return JuteReader.of(frame);
    }

    /** Ends the session. The server then closes the connection. */
    @Override
    public void close() {
        send(OpCode.CLOSE_SESSION, request -> {});
    }

    private final class Receiver implements ByteReceiver {
        @Override
        public boolean received(ByteBuffer bytes) {
            while (bytes.remaining() >= Integer.BYTES
                    && bytes.remaining() - Integer.BYTES >= bytes.getInt(bytes.position())) {
                byte[] frame = new byte[bytes.getInt()];
                bytes.get(frame);
                frames.add(frame);
            }
            return true;
        }

        @Override
        public void closed() {
            frames.add(new byte[0]);
        }
    }
}
