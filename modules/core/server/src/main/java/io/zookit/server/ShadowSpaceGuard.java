package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.persistence.JobRunner;
import io.zookit.pipeline.thread.Workers;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Stops a shadow long before its volume is full, because a member may share that volume. A shadow cannot refuse the leader's snapshot or
 * transactions, so the free space is polled.
 */
final class ShadowSpaceGuard implements JobRunner.Job {
    private static final String KEY = "limits.freeSpaceFloorBytes";
    private static final long FLOOR_BYTES_MIN = 256 << 20;
    private static final long INTERVAL_MILLIS = 100;

    private final Config config;
    private final LongSupplier freeBytes;
    private final Consumer<RuntimeException> full;
    private final long floorBytes;
    private volatile JobRunner.@Nullable Worker worker;
    private volatile boolean stopped;

    ShadowSpaceGuard(Config config, Consumer<RuntimeException> full) {
        this(config, config.dataDir().toFile()::getUsableSpace, full);
    }

    /**
     * @param full stops the server
     * @throws DataDirectoryException if there is too little space already
     */
    ShadowSpaceGuard(Config config, LongSupplier freeBytes, Consumer<RuntimeException> full) {
        this.config = config;
        this.freeBytes = freeBytes;
        this.full = full;
        long bytes = freeBytes.getAsLong();
        floorBytes = config.entry(KEY).isPresent() ? config.number(KEY) : Math.max(FLOOR_BYTES_MIN, bytes / 2);
        if (bytes < floorBytes) {
            throw tooLittle(bytes);
        }
    }

    void start(Workers workers) {
        worker = workers.begin("shadow-space", this);
    }

    void stop() {
        stopped = true;
        JobRunner.Worker current = worker;
        if (current != null) {
            current.wake();
            current.join();
        }
    }

    @Override
    public long work() {
        long bytes = freeBytes.getAsLong();
        if (stopped) {
            return JobRunner.OVER;
        } else if (bytes < floorBytes) {
            full.accept(tooLittle(bytes));
            return JobRunner.OVER;
        }
        return INTERVAL_MILLIS;
    }

    private DataDirectoryException tooLittle(long bytes) {
        return new DataDirectoryException("the volume of " + config.dataDir() + " has " + (bytes >> 20)
                + " MB free, and a shadow leaves " + (floorBytes >> 20)
                + " MB for other programs. Use another volume with --dir, or set " + KEY + " with --set");
    }
}
