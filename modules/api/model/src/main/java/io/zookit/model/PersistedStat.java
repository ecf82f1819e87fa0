package io.zookit.model;

import java.nio.ByteBuffer;

/**
 * The metadata of a znode as stored in snapshots (ZooKeeper's {@code StatPersisted} record).
 *
 * <p>Two fields differ from {@link Stat}: {@code cversion} counts only child creations, and {@code ephemeralOwner} is
 * the raw value, which also marks containers and TTL znodes (see {@link EphemeralOwner}).
 *
 * @param czxid the zxid of the transaction that created the znode
 * @param mzxid the zxid of the last data change
 * @param ctime the creation time, in milliseconds since 1970
 * @param mtime the time of the last data change, in milliseconds since 1970
 * @param version the number of data changes
 * @param cversion the number of children ever created, which is also the next sequence number
 * @param aversion the number of ACL changes
 * @param ephemeralOwner the raw owner value
 * @param pzxid the zxid of the last creation or deletion of a child
 */
public record PersistedStat(
        long czxid,
        long mzxid,
        long ctime,
        long mtime,
        int version,
        int cversion,
        int aversion,
        long ephemeralOwner,
        long pzxid) {

    /** The length of the encoded record. */
    public static final int BYTES = 60;

    /**
     * Reads the fields in the order of their declaration, which is ZooKeeper's encoding if the buffer is big-endian.
     *
     * @throws java.nio.BufferUnderflowException if fewer than {@link #BYTES} bytes remain
     */
    public static PersistedStat read(ByteBuffer in) {
        return new PersistedStat(
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getInt(),
                in.getInt(),
                in.getInt(),
                in.getLong(),
                in.getLong());
    }

    /**
     * Writes the encoding that {@link #read} accepts.
     *
     * @throws java.nio.BufferOverflowException if fewer than {@link #BYTES} bytes remain
     */
    public void write(ByteBuffer out) {
        out.putLong(czxid).putLong(mzxid).putLong(ctime).putLong(mtime);
        out.putInt(version).putInt(cversion).putInt(aversion);
        out.putLong(ephemeralOwner).putLong(pzxid);
    }

    /** Returns the stat that clients see. The caller supplies the two values that are not stored in this record. */
    public Stat visible(int dataLength, int numChildren) {
        return new Stat(
                czxid,
                mzxid,
                ctime,
                mtime,
                version,
                2 * cversion - numChildren,
                aversion,
                EphemeralOwner.isSession(ephemeralOwner) ? ephemeralOwner : 0,
                dataLength,
                numChildren,
                pzxid);
    }
}
