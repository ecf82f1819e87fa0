package io.zookit.disk;

import io.zookit.spi.storage.StorageInventory;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * The {@link StorageInventory} of a file-based storage of any format. Thread-safe.
 *
 * @param log lists the log files by their first zxid
 * @param snapshots returns the files of the snapshot with a zxid
 * @param deletion deletes the snapshot with a zxid
 */
public record DiskInventory(
        DiskCalls disk,
        Supplier<Map<Long, Path>> log,
        RetiredLog retired,
        LongFunction<List<Path>> snapshots,
        LongConsumer deletion)
        implements StorageInventory {

    @Override
    public List<Long> logFiles() {
        return List.copyOf(allLogFiles().keySet());
    }

    @Override
    public List<Long> logBytes(List<Long> firstZxids) {
        Map<Long, Path> files = allLogFiles();
        return firstZxids.stream()
                .map(files::get)
                .map(file -> file == null ? 0 : length(file))
                .toList();
    }

    private NavigableMap<Long, Path> allLogFiles() {
        NavigableMap<Long, Path> files = new TreeMap<>(log.get());
        retired.addTo(files);
        return files;
    }

    @Override
    public long snapshotBytes(long zxid) {
        return snapshots.apply(zxid).stream().mapToLong(this::length).sum();
    }

    @Override
    public void deleteSnapshot(long zxid) {
        deletion.accept(zxid);
    }

    private long length(Path path) {
        try (DiskFile file = disk.open(path, DiskCalls.Access.READ)) {
            return file.length();
        } catch (NoSuchFileException purged) {
            return 0;
        } catch (IOException e) {
            throw DiskFailure.ofRead("read", path, e);
        }
    }
}
