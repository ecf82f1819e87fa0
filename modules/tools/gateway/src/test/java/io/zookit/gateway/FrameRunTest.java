package io.zookit.gateway;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FrameRunTest {
    private static final int WHOLE = Integer.MAX_VALUE;

    private final List<ByteBuffer> sent = new ArrayList<>();
    private final FrameRun run = new FrameRun(
            bytes -> sent.add(ByteBuffer.allocate(bytes.remaining()).put(bytes).flip()));

    @Test
    void adjacentFramesAreSentWithOneCall() {
        ByteBuffer received = frames(1, 2, 3);

        while (received.hasRemaining()) {
            run.send(run.take(received, WHOLE));
        }
        run.flush();

        assertEquals(List.of(frames(1, 2, 3)), sent);
    }

    @Test
    void aHeaderRepresentsItsFrame() {
        byte[] header = run.take(frames(7), Integer.BYTES);

        run.send(header);
        run.flush();

        assertArrayEquals(new byte[] {0, 0, 0, 4}, header);
        assertEquals(List.of(frames(7)), sent);
    }

    @Test
    void heldAndInsertedFramesKeepTheOrderOfTheCalls() {
        ByteBuffer received = frames(1, 2, 3, 4);

        run.send(run.take(received, WHOLE));
        byte[] held = run.take(received, WHOLE);
        run.send(run.take(received, WHOLE));
        byte[] last = run.take(received, WHOLE);
        run.send(frames(9).array());
        run.send(last);
        run.send(held);
        run.flush();

        assertEquals(List.of(frames(1), frames(3), frames(9), frames(4), frames(2)), sent);
    }

    @Test
    void aFrameThatIsSentAfterItsDeliveryDoesNotComeFromTheReusedBuffer() {
        ByteBuffer received = frames(1, 2);
        run.send(run.take(received, WHOLE));
        byte[] held = run.take(received, WHOLE);
        run.flush();
        received.clear().put(frames(3, 4)).position(2 * Integer.BYTES);

        run.send(held);
        run.send(run.take(received, WHOLE));
        run.flush();

        assertEquals(List.of(frames(1), frames(2), frames(4)), sent);
    }

    private static ByteBuffer frames(int... values) {
        ByteBuffer bytes = ByteBuffer.allocate(2 * Integer.BYTES * values.length);
        for (int value : values) {
            bytes.putInt(Integer.BYTES).putInt(value);
        }
        return bytes.flip();
    }
}
