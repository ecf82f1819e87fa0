package io.zookit.pipeline.stage.log;

/**
 * Counts the transactions and bytes logged since the snapshot from which the server recovered. Not thread-safe; used
 * only by the state thread.
 */
public final class LogGrowthCounter {
    private long transactions;
    private long bytes;

    /**
     * Creates a counter that starts with the transactions replayed at startup.
     *
     * @param transactions the number of replayed transactions
     * @param bytes their total size
     */
    public LogGrowthCounter(long transactions, long bytes) {
        this.transactions = transactions;
        this.bytes = bytes;
    }

    public void add(int recordBytes) {
        transactions++;
        bytes += recordBytes;
    }

    public long transactions() {
        return transactions;
    }

    public long bytes() {
        return bytes;
    }
}
