package io.zookit.snapshotformat;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.snapshotformat.SnapshotEncoder.Session;
import io.zookit.spi.consensus.StreamedSnapshot;
import io.zookit.spi.storage.SnapshotSink;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Serializes a stored snapshot as a byte stream. The snapshot is read twice. The first pass collects the ACLs, which
 * must precede the znodes in the stream, and computes the length, which the receiver needs in advance.
 */
public final class SnapshotStream {
    private final Consumer<SnapshotSink> content;
    private final long zxid;
    private final List<Session> sessions;
    private final SnapshotAclTable lists = new SnapshotAclTable();
    private final long length;

    /**
     * Reads the snapshot once to collect its sessions and ACLs and to compute its length.
     *
     * @param content writes the same snapshot to each sink that it is given; its exceptions are propagated
     * @param zxid the zxid of the last transaction that the snapshot includes
     */
    public SnapshotStream(Consumer<SnapshotSink> content, long zxid) {
        this.content = content;
        this.zxid = zxid;
        Count count = new Count();
        SnapshotEncoder encoder = new SnapshotEncoder(count);
        try {
            sessions = new Pass(lists::of, encoder, null).over(content).sessions;
            encoder.head(sessions, lists);
            encoder.end(zxid, null);
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot compute the length of the snapshot", failure);
        }
        this.length = count.bytes;
    }

    /** Returns the length of the stream in bytes. */
    public long length() {
        return length;
    }

    /**
     * Reads the snapshot again and writes it to a stream.
     *
     * @throws IOException if writing fails
     */
    public void writeTo(OutputStream out) throws IOException {
        SnapshotEncoder encoder = new SnapshotEncoder(out);
        encoder.head(sessions, lists);
        encoder.end(zxid, new Pass(lists::of, encoder, null).over(content).digest);
    }

    /**
     * Writes a snapshot in the form that follows a SNAP packet, and flushes the stream.
     *
     * @param blocks whether the learner accepts a block transfer; a snapshot that is stored as blocks is then read once
     */
    public static void writeTransfer(Consumer<SnapshotSink> content, boolean blocks, OutputStream out)
            throws IOException {
        SnapshotAclTable table = new SnapshotAclTable();
        ToLongFunction<List<Acl>> numbers = transferNumbers(table);
        Pass first = new Pass(numbers, null, blocks ? out : null).over(content);
        if (first.blocks != null) {
            first.blocks.end(first.digest);
        } else {
            SnapshotEncoder encoder = new SnapshotEncoder(out);
            encoder.beginBody(first.sessions, table);
            new Pass(numbers, encoder, null).over(content);
            encoder.endTransfer();
        }
        out.flush();
    }

    /** Like {@link #writeTransfer(Consumer, boolean, OutputStream)}, for a snapshot that can be read only once. */
    public static void writeStreamed(StreamedSnapshot snapshot, boolean blocks, OutputStream out) throws IOException {
        SnapshotAclTable table = new SnapshotAclTable();
        ToLongFunction<List<Acl>> numbers = transferNumbers(table);
        SnapshotEncoder encoder = new SnapshotEncoder(out);
        Pass pass = new Pass(numbers, encoder, blocks ? out : null);
        if (!blocks) {
            snapshot.acls().stream().filter(acl -> !acl.equals(Acl.OPEN_UNSAFE)).forEach(table::of);
            pass.unwrittenTable = table;
        }
        try {
            snapshot.read(pass);
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
        if (pass.blocks != null) {
            pass.blocks.end(pass.digest);
        } else {
            encoder.endTransfer();
        }
        out.flush();
    }

    private static ToLongFunction<List<Acl>> transferNumbers(SnapshotAclTable table) {
        return acl -> acl.equals(Acl.OPEN_UNSAFE) ? SnapshotLayout.OPEN_ACL : table.of(acl);
    }

    /**
     * One pass over a snapshot. Collects the sessions, numbers the ACLs, and writes the znodes if it has an encoder. If
     * it has a stream for blocks, the first block starts a block transfer.
     */
    private static final class Pass implements SnapshotSink {
        private final ToLongFunction<List<Acl>> numbers;
        private final @Nullable SnapshotEncoder encoder;
        private final List<Session> sessions = new ArrayList<>();
        private final @Nullable OutputStream blockStream;
        private @Nullable BlockTransferWriter blocks;
        private @Nullable Long digest;

        /** Set if this pass must write the sessions and this table before the first znode. */
        private @Nullable SnapshotAclTable unwrittenTable;

        Pass(ToLongFunction<List<Acl>> numbers, @Nullable SnapshotEncoder encoder, @Nullable OutputStream blockStream) {
            this.numbers = numbers;
            this.encoder = encoder;
            this.blockStream = blockStream;
        }

        Pass over(Consumer<SnapshotSink> content) throws IOException {
            try {
                content.accept(this);
                return this;
            } catch (UncheckedIOException failure) {
                throw failure.getCause();
            }
        }

        @Override
        public void session(long id, int timeoutMillis) {
            sessions.add(new Session(id, timeoutMillis));
        }

        @Override
        public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
            long number = numbers.applyAsLong(acl);
            try {
                if (encoder != null) {
                    if (unwrittenTable != null) {
                        encoder.beginBody(sessions, unwrittenTable);
                        unwrittenTable = null;
                    }
                    encoder.node(path, data, number, stat);
                }
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }

        @Override
        public boolean acceptsBlocks() {
            return blockStream != null;
        }

        @Override
        public void block(ByteBuffer block) {
            try {
                if (blocks == null) {
                    blocks = new BlockTransferWriter(Objects.requireNonNull(blockStream), sessions);
                }
                blocks.frame(BlockTransferWriter.BLOCK, block);
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }

        @Override
        public void end(@Nullable Long recorded) {
            digest = recorded;
        }
    }

    /** Counts and discards bytes. */
    private static final class Count extends OutputStream {
        private long bytes;

        @Override
        public void write(int one) {
            bytes++;
        }

        @Override
        public void write(byte[] some, int offset, int count) {
            bytes += count;
        }
    }
}
