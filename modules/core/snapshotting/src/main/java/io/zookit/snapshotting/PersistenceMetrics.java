package io.zookit.snapshotting;

/** Receives the events that a server reports as metrics. Called by the background jobs. */
public interface PersistenceMetrics {
    /** Records a completed snapshot. */
    void snapshotWritten(long zxid, long tookMillis);

    /** Records a snapshot that could not be written. */
    void snapshotFailed();

    /** Records the time of the oldest state in the history, in milliseconds since 1970, or -1 if it is unknown. */
    void historyStart(long millis);

    /** Records whether purging has failed repeatedly since its last success. */
    void purgeFailing(boolean failing);
}
