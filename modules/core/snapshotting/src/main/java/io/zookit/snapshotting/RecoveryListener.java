package io.zookit.snapshotting;

import io.zookit.spi.storage.StorageException;

/** Receives the findings of a {@link Recovery}. Called by one thread at a time. */
public interface RecoveryListener {
    /** An attempt begins. The findings of an earlier one no longer apply. */
    default void begins() {}

    /** A snapshot is skipped in favor of an older one. */
    void skippedSnapshot(StorageException failure);

    /** A snapshot is used although it does not match its digest, because nothing can replace it. */
    void acceptedMismatch(String description);

    /**
     * The tree has been compared with the digest of a transaction.
     *
     * @param diverged whether it had matched until this transaction
     */
    void compared(long zxid, long recorded, long computed, boolean diverged);

    /** The log is damaged. If this method returns, the result is the state before the damage. */
    default void damagedLog(StorageException damage) {
        throw damage;
    }
}
