package io.zookit.relay;

import io.zookit.wire.JuteReader;
import io.zookit.wire.WireFormatException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Access to frames that include their length prefix. */
final class Frames {
    /** The estimated memory of the objects that keep a frame or a path in a collection. */
    static final int ENTRY_BYTES = 80;

    /** The xid, zxid and error code. */
    private static final int RESPONSE_HEADER_BYTES = 16;

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    private Frames() {}

    /**
     * Returns the int that follows a header of the given length.
     *
     * @throws WireFormatException if the frame is too short
     */
    static int intAfter(int headerBytes, byte[] frame) {
        if (frame.length - 2 * Integer.BYTES < headerBytes) {
            throw new WireFormatException("a frame has only " + (frame.length - Integer.BYTES) + " bytes");
        }
        return (int) INT.get(frame, Integer.BYTES + headerBytes);
    }

    static long longAfter(int headerBytes, byte[] frame) {
        return ((long) intAfter(headerBytes, frame) << Integer.SIZE)
                | Integer.toUnsignedLong(intAfter(headerBytes + Integer.BYTES, frame));
    }

    static int xid(byte[] frame) {
        return intAfter(0, frame);
    }

    static boolean hasResponseBody(byte[] frame) {
        return frame.length > Integer.BYTES + RESPONSE_HEADER_BYTES;
    }

    static JuteReader responseBody(byte[] frame) {
        return after(RESPONSE_HEADER_BYTES, frame);
    }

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
