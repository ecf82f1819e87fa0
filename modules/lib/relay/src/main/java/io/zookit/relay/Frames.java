package io.zookit.relay;

import io.zookit.wire.JuteReader;
import java.nio.ByteBuffer;

/** Access to frames that include their length prefix. */
final class Frames {
    /** The estimated memory of the objects that keep a frame or a path in a collection. */
    static final int ENTRY_BYTES = 80;

    private Frames() {}

    static JuteReader payload(byte[] frame) {
        return after(0, frame);
    }

    /** Returns a reader for what follows a header of the given length. */
    static JuteReader after(int headerBytes, byte[] frame) {
        return new JuteReader(ByteBuffer.wrap(frame).position(Integer.BYTES + headerBytes));
    }

    static long heapBytes(byte[] frame) {
        return (long) ENTRY_BYTES + frame.length;
    }
}
