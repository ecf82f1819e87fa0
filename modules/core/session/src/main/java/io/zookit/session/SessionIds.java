package io.zookit.session;

/**
 * Generates session ids in ZooKeeper's format: the server id in the high byte, then the startup time, then a counter.
 * This keeps ids unique across servers and across restarts of one server.
 *
 * <p>A <em>tag</em> replaces the high byte of the time, and marks a session that an {@link EnsembleSecret} protects. ZooKeeper takes the time from the
 * machine's uptime, so its ids have such a byte only after 11 to 13 years without a reboot. The date has one in the years 2050 to 2052.
 *
 * <p>Not thread-safe.
 */
public final class SessionIds {
    /** The result of {@link #tagOf} for an id without a tag. */
    public static final int NO_TAG = -1;

    /** The number of tags, which start at 0. */
    static final int TAGS = 16;

    private static final long SERVER_SHIFT = 56;
    private static final int TAG_SHIFT = 48;
    private static final int FIRST_TAG_BYTE = 0x50;

    private final long serverByte;
    private long next;

    /**
     * Creates a generator for one run of a server.
     *
     * @param serverId the server id, 0 to 255; 1 for a standalone server
     * @param wallMillis the startup time in milliseconds since the Unix epoch
     */
    public SessionIds(long serverId, long wallMillis) {
        next = (serverId << SERVER_SHIFT) | ((wallMillis << 24) >>> 8);
        serverByte = next >>> SERVER_SHIFT;
    }

    /** Returns the high byte of the ids that this server issues, 0 to 255. */
    public int serverByte() {
        return (int) serverByte;
    }

    /** Returns whether a session id has this server's high byte. */
    public boolean isOurs(long sessionId) {
        return sessionId >>> SERVER_SHIFT == serverByte;
    }

    /**
     * Returns the next session id. Skips 0, which requests a new session, and {@link Long#MIN_VALUE}, which marks
     * container znodes.
     */
    public long next() {
        long id = next++;
        if (tagOf(id) != NO_TAG) {
            return id | (0x80L << TAG_SHIFT);
        }
        return id == 0 || id == Long.MIN_VALUE ? next() : id;
    }

    /** Returns the next session id, with a tag or {@link #NO_TAG}. */
    public long next(int tag) {
        return tag == NO_TAG ? next() : (next() & ~(0xFFL << TAG_SHIFT)) | ((long) (FIRST_TAG_BYTE + tag) << TAG_SHIFT);
    }

    /** Returns the tag of a session id, or {@link #NO_TAG}. */
    public static int tagOf(long sessionId) {
        int tag = (int) ((sessionId >>> TAG_SHIFT) & 0xFF) - FIRST_TAG_BYTE;
        return tag >= 0 && tag < TAGS ? tag : NO_TAG;
    }
}
