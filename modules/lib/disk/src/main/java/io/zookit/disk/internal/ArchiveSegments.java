package io.zookit.disk.internal;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.disk.DiskFile;
import io.zookit.spi.storage.StorageArchive.Segment;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** Lists log files for a read-only archive. */
public final class ArchiveSegments {
    private ArchiveSegments() {}

    /** Returns the segment of a file, or empty if it was deleted after the directory was listed. */
    public static Optional<Segment> of(DiskCalls disk, String format, long firstZxid, Path path) {
        try (DiskFile file = disk.open(path, DiskCalls.Access.READ)) {
            return Optional.of(new Segment(firstZxid, format + " " + file.length() + " " + disk.writtenMillis(path)));
        } catch (NoSuchFileException purged) {
            return Optional.empty();
        } catch (IOException e) {
            throw DiskFailure.ofRead("read", path, e);
        }
    }
}
