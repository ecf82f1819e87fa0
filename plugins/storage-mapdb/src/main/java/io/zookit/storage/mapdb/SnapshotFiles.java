package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.SnapshotsOnDisk;
import io.zookit.disk.internal.SnapshotListing;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.function.LongSupplier;

/** Stores each snapshot in its own file. A file gets its final name only when it is complete. */
final class SnapshotFiles extends SnapshotsOnDisk {
    private final DiskCalls disk;
    private final Path directory;
    private final LongSupplier loggedZxid;
    private final ThreadFactory threads;
    private final SnapshotListing listing;

    SnapshotFiles(DiskCalls disk, Path directory) {
        this(disk, directory, () -> 0, Thread::new);
    }

    SnapshotFiles(DiskCalls disk, Path directory, LongSupplier loggedZxid, ThreadFactory threads) {
        this.threads = threads;
        this.loggedZxid = loggedZxid;
        this.disk = disk;
        this.directory = directory;
        this.listing = new SnapshotListing(
                disk, directory, action -> FileNames.forEach(disk, directory, FileNames.SNAPSHOT, action));
    }

    @Override
    public List<Long> zxids() {
        return listing.zxids();
    }

    @Override
    public long completedMillis(long zxid) {
        return listing.completedMillis(zxid);
    }

    @Override
    protected SnapshotWriter writeFile(long zxid, Runnable whenOver) {
        listing.expect(name(zxid));
        return new SnapshotFileWriter(disk, path(zxid), zxid, loggedZxid, threads, whenOver);
    }

    @Override
    protected void readFile(long zxid, SnapshotSink sink) {
        DiskVolume volume = DiskVolume.open(disk, path(zxid), DiskCalls.Access.READ);
        try {
            new SnapshotFileReader(volume, zxid, sink).read();
        } finally {
            volume.close();
        }
    }

    @Override
    protected void deleteFiles(long zxid) {
        listing.delete(zxid);
    }

    Path path(long zxid) {
        return directory.resolve(name(zxid).text());
    }

    private static SnapshotListing.Name name(long zxid) {
        return new SnapshotListing.Name(FileNames.of(FileNames.SNAPSHOT, zxid), zxid);
    }
}
