package io.zookit.storage.files;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.disk.DiskFile;
import io.zookit.disk.UnfinishedFiles;
import io.zookit.disk.internal.ListedSnapshots;
import io.zookit.disk.internal.ZxidFiles;
import io.zookit.model.Acl;
import io.zookit.snapshotformat.SnapshotFormatException;
import io.zookit.snapshotformat.SnapshotInput;
import io.zookit.snapshotformat.SnapshotReader;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.StorageException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.ZipException;

/**
 * Stores each snapshot in its own file, optionally compressed. This storage gives a file its final name only when it is
 * complete. A file written by Apache ZooKeeper may be incomplete and is then reported as corrupt when it is read.
 */
final class SnapshotFiles extends ListedSnapshots {
    /** File name suffix of gzip-compressed snapshots. */
    static final String GZIP = ".gz";

    /** File name suffix of Snappy-compressed snapshots. */
    static final String SNAPPY = ".snappy";

    private final String packing;
    /**
     * The ACLs of the last snapshot written or the first one read. The next snapshot probably has the same ACLs, so its
     * ACL table starts with them.
     */
    private volatile List<List<Acl>> lists = List.of();

    /**
     * Creates the store for a directory.
     *
     * @param packing the compression suffix for new files: empty, {@link #GZIP} or {@link #SNAPPY}
     */
    SnapshotFiles(DiskCalls disk, Path directory, String packing) {
        super(FileNames.in(disk, directory));
        this.packing = packing;
    }

    @Override
    protected SnapshotWriter writeFile(long zxid, Runnable whenOver) {
        // If a snapshot with this zxid exists, overwrite it under its current name instead of adding a second file with
        // another compression suffix.
        List<Path> before = paths(zxid);
        String name = before.isEmpty()
                ? FileNames.of(ZxidFiles.SNAPSHOT, zxid) + packing
                : String.valueOf(before.get(0).getFileName());
        expect(new ZxidFiles.Name(name, zxid));
        return new SnapshotFileWriter(disk, directory.resolve(name), zxid, lists, this::remember, whenOver);
    }

    /**
     * Writes the snapshot of the initial state. This works even while another snapshot is being written, because the
     * transaction log needs the initial snapshot and cannot wait for it.
     *
     * @param content writes the state to the given sink
     */
    void writeFresh(Consumer<SnapshotSink> content) {
        Path fresh = UnfinishedFiles.of(directory.resolve("fresh"));
        try (SnapshotWriter writer = new SnapshotFileWriter(disk, fresh, 0, List.of(), this::remember, () -> {})) {
            content.accept(writer);
        }
        Path path = directory.resolve(FileNames.of(ZxidFiles.SNAPSHOT, 0));
        try {
            disk.rename(fresh, path);
            disk.forceDirectory(directory);
        } catch (IOException e) {
            throw DiskFailure.of("complete", path, e);
        }
    }

    /** Returns whether Zookit has written the newest snapshot; false if there is none or its header is unreadable. */
    boolean isNewestOurs() {
        List<ZxidFiles.Name> all = files.list(ZxidFiles.SNAPSHOT);
        if (all.isEmpty()) {
            return false;
        }
        String name = all.getLast().text();
        try (DiskFile file = disk.open(directory.resolve(name), DiskCalls.Access.READ)) {
            return SnapshotReader.readHeader(
                    new SnapshotInput(SnapshotCompression.decompress(name, DiskStreams.input(file))));
        } catch (SnapshotFormatException | EOFException | ZipException corrupt) {
            return false;
        } catch (IOException e) {
            throw DiskFailure.ofRead("read", directory.resolve(name), e);
        }
    }

    private void remember(SnapshotAcls found) {
        lists = found.expectedNext();
    }

    @Override
    protected void readFile(long zxid, SnapshotSink sink) {
        List<Path> found = paths(zxid);
        if (found.isEmpty()) {
            throw new StorageException(directory + " has no snapshot " + FileNames.of(ZxidFiles.SNAPSHOT, zxid), null);
        }
        // The files of a snapshot differ only in compression, and an uncompressed one sorts first.
        Path path = found.get(0);
        AclRecordingSink listed = lists.isEmpty() ? new AclRecordingSink(sink) : null;
        new SnapshotFileReader(disk, path, zxid).read(listed == null ? sink : listed);
        if (listed != null) {
            remember(listed.lists());
        }
    }
}
