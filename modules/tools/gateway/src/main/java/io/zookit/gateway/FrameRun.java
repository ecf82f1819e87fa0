package io.zookit.gateway;

import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends frames in one direction. Adjacent received frames that the relay passes on at once form a run, which is copied from the receive buffer with
 * one call. The buffer is valid only during a delivery, so call {@link #flush} before that ends, and before the target is closed or replaced.
 */
final class FrameRun {
    private final Consumer<ByteBuffer> target;
    private @Nullable ByteBuffer source;

    /** The copy of the latest frame, which lies between {@link #takenStart} and the position of the source. */
    private byte @Nullable [] taken;

    private int takenStart;
    private int start;
    private int end;

    FrameRun(Consumer<ByteBuffer> target) {
        this.target = target;
    }

    /** Consumes the next frame, which must be complete, and returns a copy of at most its first {@code bytesMax} bytes. */
    byte[] take(ByteBuffer received, int bytesMax) {
        source = received;
        takenStart = received.position();
        int length = Integer.BYTES + received.getInt(takenStart);
        byte[] copy = new byte[Math.min(length, bytesMax)];
        received.get(takenStart, copy).position(takenStart + length);
        taken = copy;
        return copy;
    }

    /** Sends a frame after all earlier ones. The latest result of {@link #take} represents its whole frame. */
    void send(byte[] frame) {
        ByteBuffer received = source;
        if (received == null || frame != taken) {
            sendRun();
            target.accept(ByteBuffer.wrap(frame));
            return;
        }
        if (takenStart != end) {
            sendRun();
            start = takenStart;
        }
        end = received.position();
    }

    /** Sends the run, and releases the receive buffer. */
    void flush() {
        sendRun();
        source = null;
        taken = null;
    }

    private void sendRun() {
        int runStart = start;
        start = end;
        if (source != null && runStart < end) {
            target.accept(source.slice(runStart, end - runStart));
        }
    }
}
