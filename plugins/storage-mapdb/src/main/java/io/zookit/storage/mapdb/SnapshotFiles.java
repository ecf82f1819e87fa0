package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.internal.ListedSnapshots;
import io.zookit.disk.internal.ZxidFiles;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotWriter;
import java.nio.file.Path;
import java.util.concurrent.ThreadFactory;
import java.util.function.LongSupplier;

/** Stores each snapshot in its own file. A file gets its final name only when it is complete. */
final class SnapshotFiles extends ListedSnapshots {
    private final LongSupplier loggedZxid;
    private final ThreadFactory threads;

    /** Whether a snapshot at zxid 0 has been started, which the placeholder must not replace. Guarded by this object. */
    private boolean hasStartedAtZero;

    SnapshotFiles(DiskCalls disk, Path directory) {
        this(disk, directory, () -> 0, Thread::new);
    }

    SnapshotFiles(DiskCalls disk, Path directory, LongSupplier loggedZxid, ThreadFactory threads) {
        super(new SnapshotPlaceholder(disk, directory).otherFiles());
        this.threads = threads;
        this.loggedZxid = loggedZxid;
    }

    @Override
    protected synchronized SnapshotWriter writeFile(long zxid, Runnable whenOver) {
        hasStartedAtZero |= zxid == 0;
        expect(name(zxid));
        return new SnapshotFileWriter(disk, path(zxid), zxid, loggedZxid, threads, whenOver);
    }

    /** Writes the {@link SnapshotPlaceholder} unless there is a snapshot. */
    synchronized void writePlaceholder() {
        if (!hasStartedAtZero && zxids().isEmpty()) {
            new SnapshotPlaceholder(disk, directory).write();
        }
    }

    @Override
    protected void readFile(long zxid, SnapshotSink sink) {
        try (DiskVolume volume = DiskVolume.open(disk, path(zxid), DiskCalls.Access.READ)) {
            new SnapshotFileReader(volume, zxid, sink).read();
        }
    }

    private Path path(long zxid) {
        return directory.resolve(name(zxid).text());
    }

    private static ZxidFiles.Name name(long zxid) {
        return new ZxidFiles.Name(FileNames.of(ZxidFiles.SNAPSHOT, zxid), zxid);
    }
}
