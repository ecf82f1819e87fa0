package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.keys.NetworkKey;
import io.zookit.jobs.JobRunner;
import java.io.File;
import java.nio.file.Files;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Stops a shadow long before its volume is full, because a member may share that volume. A shadow cannot refuse the leader's snapshot or
 * transactions, so the free space is polled.
 */
final class ShadowSpaceGuard implements JobRunner.Job {

    private static final long FLOOR_BYTES_MIN = 256 << 20;
    private static final long INTERVAL_MILLIS = 100;
    private static final int POLLS_PER_SIZE = 10;

    private final Config config;
    private final LongSupplier freeBytes;
    private final Consumer<RuntimeException> full;
    private final LongSupplier usedBytes;
    private long floorBytes;
    private int polls;

    ShadowSpaceGuard(Config config, Consumer<RuntimeException> full) {
        this(
                config,
                config.dataDir().toFile()::getUsableSpace,
                () -> size(config.dataDir().toFile()),
                full);
    }

    /**
     * @param full stops the server
     * @throws DataDirectoryException if there is too little space already
     */
    ShadowSpaceGuard(Config config, LongSupplier freeBytes, LongSupplier usedBytes, Consumer<RuntimeException> full) {
        this.usedBytes = usedBytes;
        this.config = config;
        this.freeBytes = freeBytes;
        this.full = full;
        long bytes = measure();
        if (bytes < floorBytes) {
            throw tooLittle(bytes);
        }
    }

    @Override
    public long work() {
        long bytes = measure();
        if (bytes < floorBytes) {
            full.accept(tooLittle(bytes));
            return JobRunner.OVER;
        }
        return INTERVAL_MILLIS;
    }

    /** Updates the floor, and returns the free space. A member needs about as much space as the shadow. */
    private long measure() {
        if (polls++ % POLLS_PER_SIZE == 0) {
            floorBytes = NetworkKey.LIMITS_FREE_SPACE_FLOOR_BYTES.isSet(config)
                    ? NetworkKey.LIMITS_FREE_SPACE_FLOOR_BYTES.number(config)
                    : Math.max(FLOOR_BYTES_MIN, usedBytes.getAsLong());
        }
        return freeBytes.getAsLong();
    }

    /** A file that is deleted meanwhile counts as empty. */
    private static long size(File file) {
        File[] children = Files.isSymbolicLink(file.toPath()) ? null : file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(ShadowSpaceGuard::size).sum();
    }

    private DataDirectoryException tooLittle(long bytes) {
        return new DataDirectoryException("the volume of " + config.dataDir() + " has " + (bytes >> 20)
                + " MB free, and a shadow leaves " + (floorBytes >> 20)
                + " MB for other programs. Use another volume with --dir, or set "
                + NetworkKey.LIMITS_FREE_SPACE_FLOOR_BYTES.key() + " with --set");
    }
}
