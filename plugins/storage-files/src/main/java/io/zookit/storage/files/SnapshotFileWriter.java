package io.zookit.storage.files;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.disk.DiskFile;
import io.zookit.disk.UnfinishedFiles;
import io.zookit.model.Acl;
import io.zookit.model.Check;
import io.zookit.model.PersistedStat;
import io.zookit.snapshotformat.SnapshotEncoder;
import io.zookit.snapshotformat.SnapshotEncoder.Session;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.StorageException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes a snapshot under a temporary name. On completion it syncs the file, renames it and syncs the directory.
 *
 * <p>The ACL table precedes the znodes, so the writer starts with the ACLs of the previous snapshot (see
 * {@link SnapshotAcls}). If a znode has any other ACL, the writer ends by copying all znodes into a second file that
 * starts with the complete table. The consensus plugin may have to wait for this copy. Not thread-safe.
 */
final class SnapshotFileWriter implements SnapshotWriter {
    private static final int COPY_BYTES = 1 << 16;

    private final DiskCalls disk;
    private final Path target;
    private final long zxid;
    private final List<List<Acl>> expected;
    private final Consumer<SnapshotAcls> written;
    private final Runnable closed;
    private final Path firstPath;
    private final DiskFile first;
    private final OutputStream stream;
    private final SnapshotEncoder content;
    private final List<Session> sessions = new ArrayList<>();
    private final SnapshotAcls lists;
    /** Temporary files to delete on close. */
    private final List<Path> unfinished = new ArrayList<>();

    private boolean hasHead;
    private boolean ended;
    private boolean isClosed;

    /**
     * Creates the temporary file.
     *
     * @param target the final path of the snapshot; its suffix selects the compression
     * @param expected the ACLs that the znodes are expected to have
     * @param written receives the actual ACLs when the snapshot is complete
     * @param closed runs once when the writer is closed
     */
    SnapshotFileWriter(
            DiskCalls disk,
            Path target,
            long zxid,
            List<List<Acl>> expected,
            Consumer<SnapshotAcls> written,
            Runnable closed) {
        this.disk = disk;
        this.target = target;
        this.zxid = zxid;
        this.expected = expected;
        this.lists = new SnapshotAcls(expected);
        this.written = written;
        this.closed = closed;
        this.firstPath = UnfinishedFiles.of(target);
        try {
            first = create(firstPath);
            stream = output(first);
        } catch (IOException e) {
            throw DiskFailure.of("write", firstPath, e);
        }
        content = new SnapshotEncoder(stream);
    }

    private DiskFile create(Path path) throws IOException {
        DiskFile file = disk.open(path, DiskCalls.Access.CREATE);
        unfinished.add(path);
        return file;
    }

    private OutputStream output(DiskFile file) throws IOException {
        return SnapshotCompression.compress(target.toString(), DiskStreams.output(file));
    }

    @Override
    public void session(long id, int timeoutMillis) {
        Check.state(!hasHead && !ended, "sessions must be written before znodes");
        sessions.add(new Session(id, timeoutMillis));
    }

    @Override
    public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
        Check.state(!ended, "the snapshot has already ended");
        try {
            writeHead();
            content.node(path, data, lists.numberOf(acl), stat);
        } catch (IOException e) {
            throw DiskFailure.of("write", firstPath, e);
        }
    }

    private void writeHead() throws IOException {
        if (!hasHead) {
            hasHead = true;
            content.head(sessions, lists.numbers());
        }
    }

    @Override
    public void end(@Nullable Long digest) {
        Check.state(!ended, "the snapshot has already ended");
        boolean isWhole = lists.areAsExpected();
        Path path = isWhole ? firstPath : UnfinishedFiles.of(target.resolveSibling("copy." + target.getFileName()));
        try {
            writeHead();
            try (DiskFile file = isWhole ? first : create(path)) {
                writeFile(file, digest);
                file.force();
            }
            disk.rename(path, target);
            unfinished.remove(path);
            ended = true;
            disk.forceDirectory(Objects.requireNonNull(target.getParent()));
        } catch (IOException e) {
            throw DiskFailure.of("complete", target, e);
        }
        written.accept(lists);
    }

    private void writeFile(DiskFile file, @Nullable Long digest) throws IOException {
        if (file == first) {
            writeEnd(content, digest);
            stream.close();
            return;
        }
        content.flush();
        stream.close();
        try (OutputStream out = output(file)) {
            SnapshotEncoder copy = new SnapshotEncoder(out);
            copy.head(sessions, lists.numbers());
            copyNodes(copy);
            writeEnd(copy, digest);
        }
    }

    private void writeEnd(SnapshotEncoder snapshot, @Nullable Long digest) throws IOException {
        if (digest == null) {
            snapshot.end();
        } else {
            snapshot.end(zxid, digest);
        }
    }

    private void copyNodes(SnapshotEncoder copy) throws IOException {
        try (InputStream in = SnapshotCompression.decompress(target.toString(), DiskStreams.input(first))) {
            in.skipNBytes(firstHeadBytes());
            byte[] buffer = new byte[COPY_BYTES];
            int count;
            while ((count = in.read(buffer)) > 0) {
                copy.nodes(ByteBuffer.wrap(buffer, 0, count));
            }
        }
    }

    /**
     * Returns the number of bytes that precede the znodes in the first temporary file, which was written with the
     * expected ACLs.
     */
    private int firstHeadBytes() throws IOException {
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        SnapshotEncoder again = new SnapshotEncoder(head);
        again.head(sessions, new SnapshotAcls(expected).numbers());
        again.flush();
        return head.size();
    }

    @Override
    public void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        try {
            first.close();
            for (Path path : unfinished) {
                disk.delete(path);
            }
        } catch (IOException e) {
            if (ended) {
                throw new StorageException("cannot delete " + unfinished, e);
            }
            // Do not mask the original failure. The files are deleted when the storage is next opened.
        } finally {
            closed.run();
        }
    }
}
