package io.zookit.pipeline;

import io.zookit.spi.storage.FreeSpace;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.spi.storage.ValueStore;
import java.util.List;

/** A storage that only says how much room it has. */
public final class NearlyFullStorage implements Storage {
    private long usableBytes;
    private long logBytes = -1;
    private int spaceChecks;

    /** There is no room yet. */
    public NearlyFullStorage() {}

    public void usableBytes(long bytes) {
        usableBytes = bytes;
    }

    /** Moves the log to a volume of its own. */
    public void logBytes(long bytes) {
        logBytes = bytes;
    }

    @Override
    public FreeSpace freeSpace() {
        return logBytes < 0 ? Storage.super.freeSpace() : FreeSpace.separate(usableBytes(), logBytes);
    }

    public int spaceChecks() {
        return spaceChecks;
    }

    @Override
    public long usableBytes() {
        spaceChecks++;
        return usableBytes;
    }

    @Override
    public void open() {}

    @Override
    public List<String> repairs() {
        return List.of();
    }

    @Override
    public String location() {
        return "here";
    }

    @Override
    public TransactionLog log() {
        throw new AssertionError("the log is not to be used");
    }

    @Override
    public SnapshotStore snapshots() {
        throw new AssertionError("snapshots are not to be used");
    }

    @Override
    public ValueStore values() {
        throw new AssertionError("values are not to be used");
    }

    @Override
    public void close() {}
}
