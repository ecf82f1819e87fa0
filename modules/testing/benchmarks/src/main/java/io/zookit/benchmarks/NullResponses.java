package io.zookit.benchmarks;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Encodes the null server's responses and watch events, with the sizes that a real server sends to the load driver.
 * There is no tree: a znode of {@link LoadPaths} has the data length that was last written to any of them, a directory
 * of {@link ListedDirectory} has the number of children in its name, and a watch fires on the next change of its kind.
 * Not thread-safe.
 */
final class NullResponses {
    static final int CREATE_SESSION = -10;

    private static final int CLOSE_SESSION = -11;
    private static final int CREATE = 1;
    private static final int DELETE = 2;
    private static final int EXISTS = 3;
    private static final int GET_DATA = 4;
    private static final int SET_DATA = 5;
    private static final int PING = 11;
    private static final int GET_CHILDREN2 = 12;
    private static final int MULTI = 14;
    private static final int SET_WATCHES = 101;
    private static final int UNIMPLEMENTED = -6;
    private static final int NOTIFICATION_XID = -1;
    private static final int NODE_DATA_CHANGED = 3;
    private static final int NODE_CHILDREN_CHANGED = 4;
    private static final int SYNC_CONNECTED = 3;
    private static final int SEQUENTIAL_FLAG = 2;
    private static final int HEADER_BYTES = 16;
    private static final int STAT_BYTES = 68;
    private static final int CONNECT_RESPONSE_BYTES = 37;
    private static final int TIMEOUT_OFFSET = 12;
    private static final int TYPE_OFFSET = 4;
    private static final int PATH_LENGTH_OFFSET = 8;
    private static final int PATH_OFFSET = 12;
    private static final int MAX_CACHED_LISTINGS = 16;

    /** Smaller listings are cheaper to copy than to send with a gathering write. */
    private static final int SHARED_LISTING_BYTES = 1024;

    private final Map<Integer, ByteBuffer> listings = new HashMap<>();
    private final Watchers dataWatchers = new Watchers(NODE_DATA_CHANGED);
    private final Watchers childWatchers = new Watchers(NODE_CHILDREN_CHANGED);
    private int valueBytes;
    private int extraChildren;
    private long sessions;

    /** Returns the opcode of a request. */
    static int type(ByteBuffer input, int start) {
        return input.getInt(start + TYPE_OFFSET);
    }

    /** Returns whether requests of this type are logged and replicated. */
    static boolean isWrite(int type) {
        return switch (type) {
            case CREATE_SESSION, CLOSE_SESSION, CREATE, DELETE, SET_DATA, MULTI -> true;
            default -> false;
        };
    }

    /** Returns the length of the data that a write stores in a znode of {@link LoadPaths}, or -1. */
    static int writtenBytes(int type, ByteBuffer input, int start) {
        return (type == CREATE || type == SET_DATA) && input.getInt(start + PATH_LENGTH_OFFSET) == LoadPaths.ZNODE_BYTES
                ? input.getInt(start + PATH_OFFSET + LoadPaths.ZNODE_BYTES)
                : -1;
    }

    /** Applies a committed write, which triggers watches. */
    void apply(int type, int writtenBytes) {
        if (writtenBytes >= 0) {
            valueBytes = writtenBytes;
        }
        if (type == SET_DATA) {
            dataWatchers.trigger();
        } else if ((type == CREATE || type == DELETE) && childWatchers.trigger()) {
            extraChildren = type == CREATE ? 1 : 0;
        }
    }

    /** Encodes the response to a request. */
    void respond(NullConnection client, int type, ByteBuffer input, int start, int length) {
        int xid = input.getInt(start);
        int end = start + length;
        switch (type) {
            case CREATE_SESSION -> connect(client, input.getInt(start + TIMEOUT_OFFSET));
            case CLOSE_SESSION -> {
                header(client, xid, 0, 0);
                client.closeAfterFlush();
            }
            case DELETE, PING, SET_WATCHES -> header(client, xid, 0, 0);
            case EXISTS, SET_DATA -> skip(header(client, xid, 0, STAT_BYTES), STAT_BYTES);
            case CREATE -> create(client, xid, input, start, (input.getInt(end - 4) & SEQUENTIAL_FLAG) != 0);
            case MULTI -> multi(client, xid);
            case GET_DATA -> {
                int bytes = input.getInt(start + PATH_LENGTH_OFFSET) == LoadPaths.ZNODE_BYTES ? valueBytes : 0;
                skip(header(client, xid, 0, 4 + bytes + STAT_BYTES).putInt(bytes), bytes + STAT_BYTES);
                dataWatchers.addIfRequested(client, input, start, end);
            }
            case GET_CHILDREN2 -> {
                list(client, xid, trailingNumber(input, end - 1) + extraChildren);
                childWatchers.addIfRequested(client, input, start, end);
            }
            default -> header(client, xid, UNIMPLEMENTED, 0);
        }
    }

    private void connect(NullConnection client, int timeoutMillis) {
        ByteBuffer output = client.output(4 + CONNECT_RESPONSE_BYTES).putInt(CONNECT_RESPONSE_BYTES);
        output.putInt(0).putInt(timeoutMillis).putLong(++sessions).putInt(SessionKey.PASSWORD_BYTES);
        output.putLong(0).putLong(0).put((byte) 0);
    }

    private static void create(NullConnection client, int xid, ByteBuffer input, int start, boolean isSequential) {
        int pathBytes = input.getInt(start + PATH_LENGTH_OFFSET);
        int digits = isSequential ? LoadPaths.DIGITS : 0;
        ByteBuffer output = header(client, xid, 0, 4 + pathBytes + digits).putInt(pathBytes + digits);
        skip(output.put(output.position(), input, start + PATH_OFFSET, pathBytes), pathBytes);
        for (int digit = 0; digit < digits; digit++) {
            output.put((byte) '0');
        }
    }

    private static void multi(NullConnection client, int xid) {
        ByteBuffer output = header(client, xid, 0, Workload.MULTI.replyBodyBytes(0));
        for (int result = 0; result < Workload.MULTI.znodes(); result++) {
            skip(output.putInt(SET_DATA).put((byte) 0).putInt(0), STAT_BYTES);
        }
        output.putInt(-1).put((byte) 1).putInt(-1);
    }

    private void list(NullConnection client, int xid, int children) {
        ByteBuffer body = listings.get(children);
        if (body == null) {
            if (listings.size() == MAX_CACHED_LISTINGS) {
                listings.clear();
            }
            body = ByteBuffer.allocateDirect(ListedDirectory.bodyBytes(children))
                    .putInt(0, children);
            listings.put(children, body);
        }
        if (body.limit() < SHARED_LISTING_BYTES) {
            header(client, xid, 0, body.limit()).put(body.duplicate());
        } else {
            client.output(4 + HEADER_BYTES)
                    .putInt(HEADER_BYTES + body.limit())
                    .putInt(xid)
                    .putLong(0)
                    .putInt(0);
            client.share(body);
        }
    }

    /** Parses the decimal digits that end at {@code end}. */
    private static int trailingNumber(ByteBuffer input, int end) {
        int number = 0;
        for (int index = end - 1, unit = 1; Character.isDigit(input.get(index)); index--, unit *= 10) {
            number += unit * (input.get(index) - '0');
        }
        return number;
    }

    private static ByteBuffer header(NullConnection client, int xid, int error, int bodyBytes) {
        ByteBuffer output = client.output(4 + HEADER_BYTES + bodyBytes);
        return output.putInt(HEADER_BYTES + bodyBytes).putInt(xid).putLong(0).putInt(error);
    }

    /** Advances the output position without writing. Used for fields that the load driver does not inspect. */
    private static void skip(ByteBuffer output, int bytes) {
        output.position(output.position() + bytes);
    }

    /** The connections that have a watch of one kind. All of them watch the same path. */
    private static final class Watchers {
        private final int eventType;
        private final List<NullConnection> connections = new ArrayList<>();
        private byte[] path = {};

        Watchers(int eventType) {
            this.eventType = eventType;
        }

        void addIfRequested(NullConnection client, ByteBuffer input, int start, int end) {
            if (input.get(end - 1) == 0) {
                return;
            }
            int pathBytes = input.getInt(start + PATH_LENGTH_OFFSET);
            if (path.length != pathBytes) {
                path = new byte[pathBytes];
            }
            input.get(start + PATH_OFFSET, path);
            connections.add(client);
        }

        /** Sends the event to each watcher, and returns whether there was one. */
        boolean trigger() {
            boolean isWatched = false;
            for (NullConnection client : connections) {
                if (client.isOpen()) {
                    isWatched = true;
                    ByteBuffer output = header(client, NOTIFICATION_XID, 0, 3 * Integer.BYTES + path.length);
                    output.putInt(eventType)
                            .putInt(SYNC_CONNECTED)
                            .putInt(path.length)
                            .put(path);
                }
            }
            connections.clear();
            return isWatched;
        }
    }
}
