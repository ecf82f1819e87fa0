package io.zookit.simulator.storage;

/** Receives a server's storage changes before they are durable. */
public interface StorageListener {
    /** Called before a truncation. If the truncation fails, some transactions after the zxid may be gone. */
    void cutBegins(long zxid);

    /** Called after a truncation, with the new last zxid or 0 if the history is empty. */
    void cutAfter(long zxid);

    /** Called after a block of a snapshot is written. */
    void blockStored();

    /** Called after any value is saved. */
    void valueSaved();

    /** Called after the current epoch is saved. */
    void epochSaved(long currentEpoch);

    /** Called after the server is marked as fully synchronized. */
    void synced();
}
