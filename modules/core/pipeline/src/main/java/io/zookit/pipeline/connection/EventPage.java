package io.zookit.pipeline.connection;

import io.zookit.wire.JuteWriter;
import java.util.Arrays;
import java.util.BitSet;

/**
 * An append-only array of encoded watch events, which all connections that receive any of these events share.
 *
 * <p>Not thread-safe; used only by the state thread. Bytes that have been appended never change.
 */
final class EventPage {

    private static final int BYTES = 8 << 10;

    private final byte[] bytes;
    private int[] offsets = new int[16];
    private int count;

    /** Creates a page that has space for an event of the given length, and is otherwise of the standard size. */
    EventPage(int length) {
        bytes = new byte[Math.max(BYTES, length)];
    }

    boolean fits(int length) {
        return length <= bytes.length - offsets[count];
    }

    /** Appends the frame of an event. */
    void add(JuteWriter frame) {
        if (count + 1 == offsets.length) {
            offsets = Arrays.copyOf(offsets, 2 * offsets.length);
        }
        frame.copyTo(bytes, offsets[count]);
        offsets[count + 1] = offsets[count] + frame.size();
        count++;
    }

    /** Returns the index of the newest event. */
    int last() {
        return count - 1;
    }

    byte[] bytes() {
        return bytes;
    }

    /** Writes the frames of the events with the given indexes. */
    void write(BitSet events, JuteWriter writer) {
        for (int i = events.nextSetBit(0); i >= 0; i = events.nextSetBit(i + 1)) {
            // This writes the frame's own length prefix, and shares a long event instead of copying it.
            int body = offsets[i] + Integer.BYTES;
            writer.writeUnchanging(bytes, body, offsets[i + 1] - body);
        }
    }
}
