package io.zookit.storage.mapdb;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** A frame's buffer is retained only while it is needed. */
class FrameBuilderTest {
    private static final int LARGE_BYTES = 5 << 20;
    private static final SegmentHeader SEGMENT = new SegmentHeader(17, 1, 0, 0, 0, 0);

    private final FrameBuilder frame = new FrameBuilder();

    /** Builds a frame with one record, and returns its buffer. */
    private ByteBuffer write(int recordBytes) {
        frame.clear(SegmentHeader.BYTES);
        frame.add(1, new byte[recordBytes], 0, recordBytes);
        return frame.seal(SEGMENT, SegmentHeader.BYTES, SEGMENT.bytes(), 0, SegmentHeader.BYTES);
    }

    @Test
    void largeFramesInARowShareOneBuffer() {
        ByteBuffer first = write(LARGE_BYTES);
        for (int i = 0; i < 20; i++) {
            assertSame(first, write(100));
            assertSame(first, write(LARGE_BYTES));
        }
    }

    @Test
    void theBufferOfALargeFrameIsEventuallyReleased() {
        write(LARGE_BYTES);
        int small = 0;
        while (write(100).capacity() > LARGE_BYTES) {
            small++;
            assertTrue(small < 10_000, "a large buffer is kept for ever");
        }
        assertTrue(small > 100, "after " + small + " small frames the next may be large again");
    }
}
