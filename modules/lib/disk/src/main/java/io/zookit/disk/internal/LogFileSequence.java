package io.zookit.disk.internal;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.PurgedFiles;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageException;
import java.nio.file.NoSuchFileException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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
public record LogFileSequence<F extends LogOnDisk.Metadata>(
        DiskCalls disk, Supplier<List<F>> files, Consumer<F> whenPurged) {
    /**
     * Returns the file at which a read of the records after a zxid starts.
     *
     * @param canStart tests whether none of those records precedes a file
     */
    public @Nullable F first(long afterZxid, Predicate<F> canStart) {
        List<F> all = files.get();
        int next = Math.max(1, countUpTo(all, afterZxid));
        return all.isEmpty() ? null : all.get(next < all.size() && canStart.test(all.get(next)) ? next : next - 1);
    }

    public @Nullable F successorOf(F current) {
        List<F> all = files.get();
        int next = countUpTo(all, current.firstZxid());
        return next < all.size() ? all.get(next) : null;
    }

    public boolean contains(F file) {
        List<F> all = files.get();
        int next = countUpTo(all, file.firstZxid());
        return next > 0 && all.get(next - 1) == file;
    }

    /** Returns the number of files that start at or before a zxid. */
    private int countUpTo(List<F> all, long zxid) {
        return Zxid.countUpTo(zxid, all.size(), index -> all.get(index).firstZxid());
    }

    /** Drops a missing file if a purge explains it, and otherwise throws a {@link CorruptStorageException}. */
    public void dropPurged(F missing, NoSuchFileException cause) {
        List<F> all = files.get();
        if (all.contains(missing)) {
            if (!PurgedFiles.wasPurged(
                    disk, all.stream().map(LogOnDisk.Metadata::path).toList(), missing.path())) {
                throw new CorruptStorageException(missing.path() + " is missing", cause);
            }
            whenPurged.accept(newestPurged(all, missing));
        }
    }

    /** Finds the end of a purge at once, so that a reader does not list the directory for each purged file. */
    private F newestPurged(List<F> all, F missing) {
        Set<String> names = new HashSet<>(PurgedFiles.names(disk, missing.path().resolveSibling("")));
        return all.subList(0, all.size() - 1).stream()
                .takeWhile(file -> file == missing
                        || !names.contains(String.valueOf(file.path().getFileName())))
                .reduce(missing, (older, newer) -> newer);
    }

    /** Returns a reader's cursor, which is null unless the reader is at a record. */
    public static <C> C requireRecord(@Nullable C cursor) {
        if (cursor == null) {
            throw new IllegalStateException("no current record: next() must return true first");
        }
        return cursor;
    }

    /** Returns the failure of a read whose next records have left the log. */
    public StorageException changed() {
        return new StorageException("the log was purged or truncated during the read; retry the read", null);
    }
}
