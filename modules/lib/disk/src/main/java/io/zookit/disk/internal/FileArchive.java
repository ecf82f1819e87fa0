package io.zookit.disk.internal;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.disk.DiskFile;
import io.zookit.disk.ReadOnlyDisk;
import io.zookit.disk.RetiredLog;
import io.zookit.disk.ValueFiles;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.ValueStore;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The part of an archive that does not depend on the format of its files. Thread-safe. */
public abstract class FileArchive implements StorageArchive {
    protected final DiskCalls disk;
    private final String format;
    private final Path data;
    private final ZxidFiles log;
    private final Set<String> plainValues;

    /**
     * @param format begins the fingerprint of each file that is not retired
     * @param plainValues see {@link ValueFiles}
     */
    protected FileArchive(String format, Path data, ZxidFiles log, Set<String> plainValues) {
        this.disk = log.disk();
        this.format = format;
        this.data = data;
        this.log = log;
        this.plainValues = plainValues;
    }

    /** Returns the directory of the snapshots and values. */
    public final Path data() {
        return data;
    }

    public final ZxidFiles log() {
        return log;
    }

    @Override
    public abstract ListedSnapshots snapshots();

    @Override
    public final Optional<ValueStore> values() {
        return Optional.of(new ValueFiles(new ReadOnlyDisk(disk), data, plainValues));
    }

    protected final RetiredLog retired() {
        return new RetiredLog(disk, log.directory(), snapshots());
    }

    @Override
    public final List<Segment> segments() {
        List<Segment> segments = new ArrayList<>();
        log.logs().forEach((firstZxid, path) -> {
            try (DiskFile file = disk.open(path, DiskCalls.Access.READ)) {
                segments.add(new Segment(firstZxid, format + " " + file.length() + " " + disk.writtenMillis(path)));
            } catch (NoSuchFileException purged) {
                // The file was deleted after the listing.
            } catch (IOException e) {
                throw DiskFailure.ofRead("read", path, e);
            }
        });
        return retired().segments(segments);
    }
}
