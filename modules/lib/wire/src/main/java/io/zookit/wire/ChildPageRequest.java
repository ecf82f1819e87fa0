package io.zookit.wire;

import org.jspecify.annotations.Nullable;

/**
 * The request for one page of a znode's children. It is a getChildren2 request with further fields, so relays treat it as a read, and a server
 * without the extension responds with all children. An opcode of its own would make such a server close the connection, also after a move.
 */
public final class ChildPageRequest {
    private static final int MARKER = 0x5A4B_0002;

    private ChildPageRequest() {}

    /** Returns the body of a request. The cursor of the first page is empty. */
    public static byte[] encode(String path, String cursor) {
        JuteWriter body = new JuteWriter(64);
        body.writeString(path);
        body.writeBoolean(false);
        body.writeInt(MARKER);
        body.writeString(cursor);
        // Relays read the watch flag from the last byte.
        body.writeBoolean(false);
        return body.toByteArray();
    }

    /** Reads the fields after the watch flag. Returns the cursor, or {@code null} for an ordinary getChildren2 request. */
    public static @Nullable String readCursor(JuteReader body) {
        return body.remaining() >= Integer.BYTES && body.readInt() == MARKER ? body.readRequiredString() : null;
    }
}
