package io.zookit.spi.storage;

import io.zookit.model.Zxid;
import java.util.Arrays;

/**
 * Stores transactions in zxid order. A record is opaque to the log, except for its header.
 *
 * <p>Only one thread at a time calls {@link #append}, {@link #sync}, {@link #roll}, {@link #truncateAfter}, {@link #retire} and {@link #leaveFile}: the
 * server's log-writing thread, or the startup thread until the log-writing thread starts. A background thread calls
 * {@link #preallocate} between those calls. {@link #read}, {@link #firstZxid}, {@link #lastZxid} and {@link #purgeBefore} must be thread-safe.
 */
public interface TransactionLog {
    /** The number of log files that the usual cleanup jobs for ZooKeeper keep, and that a restart should therefore need at most. */
    int RESTART_FILES_MAX = 3;

    /** Returns the zxid of the oldest record, or 0 if the log is empty. */
    long firstZxid();

    /**
     * Returns the zxid of the record that directly preceded the oldest record, or 0 if it is unknown, as by default.
     * Recovery refuses a snapshot that is older than this zxid, so the result must never be too high. Thread-safe.
     */
    default long precedingZxid() {
        return 0;
    }

    /**
     * Returns the number of files that a restart from the snapshot with a zxid needs, or 0 if it is unknown, as by default. The server
     * uses it to stay within {@link #RESTART_FILES_MAX}. Thread-safe, and must not wait for I/O.
     */
    default int filesNeededAfter(long snapshotZxid) {
        return 0;
    }

    /** Returns the zxid of the newest durable record, or 0 if the log is empty. */
    long lastZxid();

    /**
     * Returns the zxid of the oldest record from which the log is known to have no gaps, or 0 if the log is empty. A
     * server uses the records from that zxid onward to synchronize other servers, and sends a snapshot to a server that
     * needs older records.
     *
     * <p>A log has a gap if its server received a snapshot from a leader and kept its older files, or if a file was
     * lost. The records that precede a gap can still be replayed onto an older snapshot, and the log can be truncated
     * after any of those records. The result may be later than the true start of the gap-free range, but never earlier.
     *
     * <p>The default implementation reads the whole log and finds the gaps that are visible in the zxids.
     */
    default long unbrokenFrom() {
        long from = 0;
        long previous = 0;
        try (LogReader reader = read(-1)) {
            while (reader.next()) {
                if (from == 0 || !Zxid.follows(reader.zxid(), previous)) {
                    from = reader.zxid();
                }
                previous = reader.zxid();
            }
        }
        return from;
    }

    /**
     * Appends a record. It becomes durable and visible to readers after the next {@link #sync}.
     *
     * @param zxid the zxid, which must be greater than that of every earlier record, or an exception is thrown; if it
     *     does not directly follow the last zxid in the log, {@link #unbrokenFrom} reflects the gap
     * @param record the serialized transaction, starting with its 32-byte header (session id, cxid, zxid, time and
     *     type); the caller never modifies it afterwards
     * @throws StorageException if the record cannot be written
     */
    void append(long zxid, byte[] record);

    /**
     * Like {@link #append(long, byte[])}, for a record in a range of an array. The caller may reuse the array after
     * this method returns. A log that copies records anyway should override this method to avoid an extra copy.
     *
     * @param offset the start of the record in the array
     * @param length the length of the record in bytes
     * @throws StorageException if the record cannot be written
     */
    default void append(long zxid, byte[] bytes, int offset, int length) {
        append(zxid, Arrays.copyOfRange(bytes, offset, offset + length));
    }

    /**
     * Makes all appended records durable as one group. If the storage is configured not to force its writes, this only
     * passes them to the operating system.
     *
     * <p>The first call also writes the records again whose sync an earlier process may not have completed. After a failed
     * fsync, Linux keeps the data readable, but no later fsync stores it. A server therefore calls this method at startup,
     * without appending a record, before it votes or acknowledges anything.
     *
     * @throws StorageException if the sync fails; it is not retried
     */
    void sync();

    /**
     * Opens a reader over the durable records, in zxid order.
     *
     * @param afterZxid the reader starts at the oldest record with a greater zxid
     * @return a reader that sees at least the records that were durable when it was opened; the caller must close it
     */
    LogReader read(long afterZxid);

    /**
     * Durably removes every record with a greater zxid. All appended records must have been synced. If the record to keep
     * is corrupt and a valid snapshot has its zxid, the log may become empty instead.
     *
     * @param zxid the last record to keep, or 0 to empty the log
     * @throws StorageException if the log does not end with that record afterwards, or if that cannot be determined
     *     because the zxid precedes the first record
     */
    void truncateAfter(long zxid);

    /**
     * Durably empties the log because a snapshot from the leader replaces it. The effect on this log, also after a
     * crash, is that of {@code truncateAfter(0)}, which is the default implementation.
     *
     * <p>A storage may keep the committed records as its <em>retired log</em>, which only {@link StorageArchive} shows,
     * and only as long as the snapshot exists. No method of this interface may return a retired record, because
     * transactions may be missing between those records and the snapshot. {@link #purgeBefore} discards retired records
     * like any others.
     *
     * @param committedZxid the zxid up to which the records are known to be committed; later ones must not be kept. No
     *     record need have this zxid, and it is not greater than {@code snapshotZxid}
     * @param snapshotZxid the zxid of the snapshot, which is already durable
     * @throws StorageException if the log cannot be emptied
     */
    default void retire(long committedZxid, long snapshotZxid) {
        truncateAfter(0);
    }

    /**
     * Durably stops using the current file, which may be damaged or deleted, although no record follows yet. A restart must
     * then succeed without reading that file. By default, the log is {@linkplain #retire retired}.
     *
     * @param snapshotZxid the zxid of a valid snapshot that includes all records
     */
    default void leaveFile(long snapshotZxid) {
        retire(snapshotZxid, snapshotZxid);
    }

    /**
     * Preallocates disk space for later records, if the storage does that. By default, does nothing. While the log is
     * idle, a background thread calls this every few seconds, never concurrently with another method that writes.
     *
     * @throws StorageException if the space cannot be written
     */
    default void preallocate() {}

    /** Starts a new file with the next record, if the storage uses files. Called when a snapshot starts. */
    void roll();

    /**
     * Discards records that are no longer needed. Some may remain, because the storage deletes whole files.
     *
     * @param zxid every record with this zxid or a greater one remains readable
     */
    void purgeBefore(long zxid);
}
