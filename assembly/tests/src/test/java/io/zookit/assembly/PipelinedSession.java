package io.zookit.assembly;

import io.zookit.wire.JuteWriter;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;

/** A session on a plain socket that sends without waiting for responses, and only counts what it receives. */
final class PipelinedSession implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int EVENT_XID = -1;

    private final Socket socket;
    private final DataInputStream input;
    private final AtomicInteger unanswered = new AtomicInteger();
    private volatile boolean disconnected;
    private int xid;

    PipelinedSession(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout((int) Running.PATIENCE.toMillis());
        input = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        write(List.of(0, 0L, TIMEOUT_MILLIS, 0L, new byte[16], false));
        input.skipNBytes(input.readInt());
        socket.setSoTimeout(0);
    }

    /** Starts reading. Without this call, the session is a client that never reads. */
    PipelinedSession reading(ExecutorService threads) {
        threads.execute(() -> {
            try {
                while (true) {
                    int length = input.readInt();
                    boolean event = input.readInt() == EVENT_XID;
                    input.skipNBytes(length - Integer.BYTES);
                    unanswered.addAndGet(event ? 0 : -1);
                }
            } catch (IOException closed) {
                disconnected = true;
            }
        });
        return this;
    }

    /** Sends a request, given as its opcode and its fields. The server may have closed the connection. */
    void send(List<?> request) {
        unanswered.incrementAndGet();
        try {
            write(List.of(++xid, request));
        } catch (IOException closed) {
            disconnected = true;
        }
    }

    /** Waits until every request has its response or the server has closed the connection. */
    void await() throws Exception {
        Waiting.until(() -> disconnected || unanswered.get() == 0, () -> unanswered + " more responses arrive");
    }

    boolean isDisconnected() {
        return disconnected;
    }

    private void write(List<?> fields) throws IOException {
        JuteWriter frame = new JuteWriter(256);
        int start = frame.beginFrame();
        encode(frame, fields);
        frame.endFrame(start);
        socket.getOutputStream().write(frame.toByteArray());
    }

    private static void encode(JuteWriter frame, Object field) {
        if (field instanceof List<?> fields) {
            fields.forEach(each -> encode(frame, each));
        } else if (field instanceof String text) {
            frame.writeString(text);
        } else if (field instanceof byte[] bytes) {
            frame.writeBuffer(bytes);
        } else if (field instanceof Boolean flag) {
            frame.writeBoolean(flag);
        } else if (field instanceof Byte small) {
            frame.writeByte(small);
        } else if (field instanceof Long number) {
            frame.writeLong(number);
        } else {
            frame.writeInt((Integer) field);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
