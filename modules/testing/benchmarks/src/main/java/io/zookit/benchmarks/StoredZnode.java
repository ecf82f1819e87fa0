package io.zookit.benchmarks;

import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;

/** The fields of a {@code getData} response that the capacity comparison verifies. */
record StoredZnode(int version, long ephemeralOwner, int children) {
    private static final int VERSION_OFFSET = 32;
    private static final int OWNER_OFFSET = 44;
    private static final int CHILDREN_OFFSET = 56;

    /** Reads a znode, and throws unless it has the data that a request with {@code valueBytes} writes. */
    static StoredZnode read(ClientSocket socket, String path, int valueBytes) throws IOException {
        if (!socket.exists(path)) {
            throw new ProtocolException(path + " is missing");
        }
        ByteBuffer body = socket.call(RequestFrames.of(Workload.GET, 0, path, 0));
        int stat = Integer.BYTES + valueBytes;
        if (body.getInt(0) != valueBytes || !body.slice(0, stat).equals(RequestFrames.value(valueBytes))) {
            throw new ProtocolException(path + " has the wrong data");
        }
        return new StoredZnode(
                body.getInt(stat + VERSION_OFFSET),
                body.getLong(stat + OWNER_OFFSET),
                body.getInt(stat + CHILDREN_OFFSET));
    }

    /** Throws if a value that the server returned differs from the expected one. */
    static void expect(String what, long expected, long actual) throws ProtocolException {
        if (actual != expected) {
            throw new ProtocolException("%s is %d instead of %d".formatted(what, actual, expected));
        }
    }
}
