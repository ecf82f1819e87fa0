package io.zookit.disk.internal;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.PurgedFiles;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the files for one reader of a log, while files are added and purged.
 *
 * @param files supplies the current files, oldest first
 * @param whenPurged called with a file that another process has purged
 */
public record LogFileSequence<F extends LogFiles.Metadata>(
        DiskCalls disk, Supplier<List<F>> files, Consumer<F> whenPurged) {
    /** Returns the newest file at which the read can start, or else the oldest one. */
    public @Nullable F first(Predicate<F> canStart) {
        return files.get().stream()
                .reduce((older, newer) -> canStart.test(newer) ? newer : older)
                .orElse(null);
    }

    public @Nullable F successorOf(F current) {
        for (F candidate : files.get()) {
            if (candidate.firstZxid() > current.firstZxid()) {
                return candidate;
            }
        }
        return null;
    }

    public boolean contains(F file) {
        return files.get().contains(file);
    }

    /** Drops a missing file if a purge explains it, and otherwise throws a {@link CorruptStorageException}. */
    public void dropPurged(F missing, NoSuchFileException cause) {
        List<F> all = files.get();
        if (all.contains(missing)) {
            if (!PurgedFiles.wasPurged(disk, all.stream().map(F::path).toList(), missing.path())) {
                throw new CorruptStorageException(missing.path() + " is missing", cause);
            }
            whenPurged.accept(missing);
        }
    }

    /** Returns the failure of a read whose next records have left the log. */
    public StorageException changed() {
        return new StorageException("the log was purged or truncated during the read; retry the read", null);
    }
}
