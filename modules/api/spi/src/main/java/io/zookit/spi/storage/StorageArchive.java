package io.zookit.spi.storage;

import java.util.List;
import java.util.Optional;

/**
 * Read-only access to the snapshots and log files of a storage, for history queries. The archive takes no lock and
 * changes no file, so a server in this or another process may append, truncate and purge at the same time. Thread-safe.
 * The caller's context class loader is left unchanged.
 */
public interface StorageArchive {
    /**
     * One log file.
     *
     * @param firstZxid the zxid of its first record
     * @param fingerprint a text that changes when the file is modified or replaced, such as its length and modification time
     */
    record Segment(long firstZxid, String fingerprint) {}

    /**
     * A cursor over the records of one segment. {@link #next} throws {@link CorruptStorageException} even for a record
     * that is only partly written. If a {@link StorageCodec} cannot decode an intact record, for example because its key
     * is missing, {@link #record} throws a plain {@link StorageException}, and {@link #next} may be called again.
     */
    interface SegmentReader extends LogReader {
        /** Returns the zxid of the record before this segment, or 0 if it is unknown. */
        long previousZxid();

        /**
         * Returns a position for {@link #seek}. Reading from that position reaches the current record, possibly after
         * some earlier records. Neighboring records may share a position.
         */
        long position();

        /** Continues at a position that {@link #position} returned for a segment with the same fingerprint. */
        void seek(long position);
    }

    /** Returns the snapshots. Only the methods that read may be called. */
    SnapshotStore snapshots();

    /**
     * Returns the values, which are readable even if {@link Storage#open} fails because other data is corrupt. Only
     * {@link ValueStore#get} may be called. Empty by default.
     */
    default Optional<ValueStore> values() {
        return Optional.empty();
    }

    /**
     * Lists the log files, oldest first, including {@linkplain TransactionLog#retire retired} ones. Only the last one
     * may still grow.
     *
     * @throws StorageException if the directory cannot be read
     */
    List<Segment> segments();

    /**
     * Divides a large segment into consecutive parts, which {@link #read} accepts and history queries index separately. When
     * the segment grows, only the fingerprint of its last part changes. By default, the segment is its only part.
     */
    default List<Segment> parts(Segment segment) {
        return List.of(segment);
    }

    /**
     * Opens a segment.
     *
     * @return empty if the file has been deleted since it was listed
     * @throws StorageException if it cannot be read
     */
    Optional<SegmentReader> read(Segment segment);

    /** Returns the file format in which indexes of the segments can be stored, if this plugin has one. */
    default Optional<SortedTables> sortedTables() {
        return Optional.empty();
    }

    /**
     * Returns whether tools may write indexes in another plugin's format if {@link #sortedTables} is empty. Such indexes
     * contain znode paths in plaintext.
     */
    default boolean allowsPlaintextIndexes() {
        return false;
    }
}
