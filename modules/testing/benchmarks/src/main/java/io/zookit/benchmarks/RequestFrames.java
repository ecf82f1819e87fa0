package io.zookit.benchmarks;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Encodes length-prefixed request frames of the client protocol. The load driver encodes each frame once and sends
 * copies of it.
 */
final class RequestFrames {
    /** The offset of the xid in a frame. */
    static final int XID_OFFSET = 4;

    private static final int OPERATION_OFFSET = 8;
    private static final int BODY_OFFSET = 12;
    private static final byte[] LETTERS = "abcdefghijklmnopqrstuvwxyz".repeat(4).getBytes(StandardCharsets.US_ASCII);
    private static final int ALL_PERMISSIONS = 31;
    private static final int ANY_VERSION = -1;
    private static final int PERSISTENT = 0;
    private static final int EPHEMERAL = 1;
    private static final int PERSISTENT_SEQUENTIAL = 2;
    private static final int NO_OPERATION = -1;
    private static final int NO_ERROR_YET = -1;
    private static final int CLOSE_SESSION = -11;
    private static final int SET_ACL = 7;
    private static final int SYNC = 9;
    private static final int AUTH = 100;
    private static final int AUTH_XID = -4;
    private static final int PING = 11;
    private static final int PING_XID = -2;
    private static final int GET_CHILDREN2 = 12;
    private static final int SET_WATCHES = 101;
    private static final int SET_WATCHES_XID = -8;
    private static final int ROOM_BESIDE_VALUE = 512;

    private RequestFrames() {}

    /** Encodes a connect request. Pass {@link SessionKey#none} for a new session. */
    static ByteBuffer connect(int timeoutMillis, SessionKey session) {
        ByteBuffer frame = ByteBuffer.allocate(64).position(4);
        int protocolVersion = 0;
        long lastZxidSeen = 0;
        frame.putInt(protocolVersion)
                .putLong(lastZxidSeen)
                .putInt(timeoutMillis)
                .putLong(session.id());
        byte readOnlyWillDo = 0;
        return seal(
                frame.putInt(SessionKey.PASSWORD_BYTES).put(session.password()).put(readOnlyWillDo));
    }

    static ByteBuffer closeSession(int xid) {
        return seal(ByteBuffer.allocate(16).position(4).putInt(xid).putInt(CLOSE_SESSION));
    }

    static ByteBuffer ping() {
        return seal(ByteBuffer.allocate(16).position(4).putInt(PING_XID).putInt(PING));
    }

    /** Encodes an auth packet of the {@code digest} scheme. */
    static ByteBuffer digestLogin(String credentials) {
        int type = 0;
        ByteBuffer frame = ByteBuffer.allocate(ROOM_BESIDE_VALUE).position(XID_OFFSET);
        return seal(putText(putText(frame.putInt(AUTH_XID).putInt(AUTH).putInt(type), "digest"), credentials));
    }

    /** Encodes a {@code setACL} that gives all permissions to each {@code digest} id, with xid 0. */
    static ByteBuffer setDigestAcl(String path, List<String> ids) {
        ByteBuffer frame =
                ByteBuffer.allocate(ROOM_BESIDE_VALUE * (1 + ids.size())).position(OPERATION_OFFSET);
        putText(frame.putInt(SET_ACL), path).putInt(ids.size());
        ids.forEach(id -> putText(putText(frame.putInt(ALL_PERMISSIONS), "digest"), id));
        return seal(frame.putInt(ANY_VERSION));
    }

    /** Encodes a {@code sync}, with xid 0. */
    static ByteBuffer sync(String path) {
        ByteBuffer frame = ByteBuffer.allocate(ROOM_BESIDE_VALUE).position(OPERATION_OFFSET);
        return seal(putText(frame.putInt(SYNC), path));
    }

    /**
     * Encodes one request. Any data consists of {@code valueBytes} letters.
     *
     * @param path the znode's path, the prefix for a sequential create, or the path of each operation in a multi
     */
    static ByteBuffer of(Workload workload, int xid, String path, int valueBytes) {
        if (workload == Workload.MULTI) {
            return multi(Collections.nCopies(workload.znodes(), of(Workload.SET, 0, path, valueBytes)))
                    .putInt(XID_OFFSET, xid);
        }
        ByteBuffer frame = ByteBuffer.allocate(valueBytes + ROOM_BESIDE_VALUE).position(4);
        frame.putInt(xid).putInt(workload.operation());
        putText(frame, path);
        switch (workload) {
            case GET, DIGEST, EXISTS -> {
                byte noWatch = 0;
                frame.put(noWatch);
            }
            case SET -> putValue(frame, valueBytes).putInt(ANY_VERSION);
            case DELETE -> frame.putInt(ANY_VERSION);
            case CREATE, SEQUENTIAL -> {
                int entries = 1;
                putValue(frame, valueBytes).putInt(entries).putInt(ALL_PERMISSIONS);
                putText(putText(frame, "world"), "anyone")
                        .putInt(workload == Workload.CREATE ? PERSISTENT : PERSISTENT_SEQUENTIAL);
            }
            case MIXED, MULTI -> throw new IllegalArgumentException("no single request is " + workload);
        }
        return seal(frame);
    }

    /** Encodes the creation of an ephemeral znode, with xid 0. */
    static ByteBuffer createEphemeral(String path, int valueBytes) {
        ByteBuffer frame = of(Workload.CREATE, 0, path, valueBytes);
        return frame.putInt(frame.limit() - Integer.BYTES, EPHEMERAL);
    }

    /** Returns the length-prefixed data that a request with {@code valueBytes} writes. */
    static ByteBuffer value(int valueBytes) {
        return putValue(ByteBuffer.allocate(Integer.BYTES + valueBytes), valueBytes)
                .flip();
    }

    /** Combines encoded requests into a multi with xid 0. */
    static ByteBuffer multi(List<ByteBuffer> requests) {
        byte more = 0;
        byte last = 1;
        int bytes = requests.stream().mapToInt(ByteBuffer::limit).sum();
        ByteBuffer frame = ByteBuffer.allocate(bytes + ROOM_BESIDE_VALUE).position(OPERATION_OFFSET);
        frame.putInt(Workload.MULTI.operation());
        for (ByteBuffer request : requests) {
            frame.putInt(request.getInt(OPERATION_OFFSET)).put(more).putInt(NO_ERROR_YET);
            frame.put(request.slice(BODY_OFFSET, request.limit() - BODY_OFFSET));
        }
        return seal(frame.putInt(NO_OPERATION).put(last).putInt(NO_ERROR_YET));
    }

    /** Returns the offsets of a path in a frame. Data contains no slash, so it cannot match. */
    static int[] placesOf(String path, ByteBuffer frame) {
        ByteBuffer sought = ByteBuffer.wrap(path.getBytes(StandardCharsets.UTF_8));
        int length = sought.remaining();
        return IntStream.rangeClosed(0, frame.limit() - length)
                .filter(place -> frame.slice(place, length).equals(sought))
                .toArray();
    }

    /** Reads a znode and watches it. */
    static ByteBuffer getAndWatch(int xid, String path) {
        byte watch = 1;
        ByteBuffer frame = ByteBuffer.allocate(ROOM_BESIDE_VALUE).position(4);
        return seal(putText(frame.putInt(xid).putInt(Workload.GET.operation()), path)
                .put(watch));
    }

    /** Lists the children of a znode and reads its stat ({@code getChildren2}). */
    static ByteBuffer getChildren(int xid, String path, boolean watch) {
        ByteBuffer frame = ByteBuffer.allocate(ROOM_BESIDE_VALUE).position(4);
        return seal(putText(frame.putInt(xid).putInt(GET_CHILDREN2), path).put((byte) (watch ? 1 : 0)));
    }

    /** Watches for the creation of znodes. */
    static ByteBuffer watchMissing(List<String> paths) {
        int bytes = paths.stream().mapToInt(path -> path.length() + 4).sum();
        long zxidSeen = 0;
        int none = 0;
        ByteBuffer frame = ByteBuffer.allocate(bytes + ROOM_BESIDE_VALUE).position(4);
        frame.putInt(SET_WATCHES_XID)
                .putInt(SET_WATCHES)
                .putLong(zxidSeen)
                .putInt(none)
                .putInt(paths.size());
        paths.forEach(path -> putText(frame, path));
        return seal(frame.putInt(none));
    }

    private static ByteBuffer putText(ByteBuffer frame, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return frame.putInt(bytes.length).put(bytes);
    }

    private static ByteBuffer putValue(ByteBuffer frame, int valueBytes) {
        frame.putInt(valueBytes);
        for (int left = valueBytes; left > 0; left -= LETTERS.length) {
            frame.put(LETTERS, 0, Math.min(left, LETTERS.length));
        }
        return frame;
    }

    private static ByteBuffer seal(ByteBuffer frame) {
        frame.flip();
        return frame.putInt(0, frame.limit() - 4);
    }
}
