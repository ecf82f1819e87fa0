package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.RealDisk;
import io.zookit.disk.internal.LogOptions;
import io.zookit.disk.internal.ZxidFiles;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.Storage;
import io.zookit.tck.SimulatedDisk;
import java.nio.file.Path;
import java.util.Arrays;

/** Creates storages on a simulated disk. */
final class Storages {
    static final Path DATA = Path.of("/data");
    static final Path LOG = Path.of("/log");
    static final int SEGMENT_BYTES = 8 * 1024;
    static final LogOptions OPTIONS = new LogOptions(SEGMENT_BYTES, SEGMENT_BYTES, true, 1_000);

    private Storages() {}

    /** A storage that is not open yet. */
    static MapdbStorage on(DiskCalls disk) {
        return with(disk, OPTIONS);
    }

    static MapdbStorage with(DiskCalls disk, LogOptions options) {
        return new MapdbStorage(
                new MapdbArchive(disk, DATA.resolve(MapdbStorage.DIRECTORY), LOG.resolve(MapdbStorage.DIRECTORY)),
                false,
                options,
                ServerClock.system(),
                42,
                Thread::new);
    }

    static MapdbStorage openOn(DiskCalls disk) {
        MapdbStorage storage = on(disk);
        storage.open();
        return storage;
    }

    /** Returns an unopened storage in a real directory. */
    static Storage inDirectory(Path directory) {
        DiskCalls disk = new RealDisk(true);
        long segmentBytes = 64 * 1024;
        return new MapdbStorage(
                new MapdbArchive(disk, directory, directory),
                true,
                new LogOptions(segmentBytes, segmentBytes, true, 10_000),
                ServerClock.system(),
                1,
                Thread::new);
    }

    /** Makes a segment look as if release 1.2.0 had filled it with zeros in advance. */
    static void preallocate(SimulatedDisk disk, Path file, int bytes) {
        byte[] content = Arrays.copyOf(disk.content(file), bytes);
        try (DiskVolume volume = DiskVolume.open(disk, file, DiskCalls.Access.READ)) {
            SegmentHeader old = SegmentHeader.read(
                    volume, FileNames.zxid(ZxidFiles.LOG, file.getFileName().toString()));
            new SegmentHeader(old.salt(), old.firstZxid(), old.previousZxid(), old.previousSegment(), bytes, 0)
                    .bytes()
                    .get(content, 0, SegmentHeader.BYTES);
        }
        disk.content(file, content);
    }

    /** The path of a log file on the simulated disk. */
    static Path logFile(long zxid) {
        return LOG.resolve(MapdbStorage.DIRECTORY).resolve(FileNames.of(ZxidFiles.LOG, zxid));
    }

    static Path snapshotFile(long zxid) {
        return DATA.resolve(MapdbStorage.DIRECTORY).resolve(FileNames.of(ZxidFiles.SNAPSHOT, zxid));
    }
}
