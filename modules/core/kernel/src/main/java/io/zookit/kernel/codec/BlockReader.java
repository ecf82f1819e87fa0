package io.zookit.kernel.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.PersistedStat;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotSink;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Receives a snapshot that {@link BlockWriter} has stored, and passes its content to a sink. Not thread-safe. */
final class BlockReader implements SnapshotSink {
    private final SnapshotSink sink;
    private final Coding coding;
    private final long zxid;
    private long blocks;
    private boolean started;
    private boolean complete;
    private List<Acl> currentAcl = Acl.NOBODY;
    private @Nullable Long digest;

    BlockReader(SnapshotSink sink, Coding coding, long zxid) {
        this.sink = sink;
        this.coding = coding;
        this.zxid = zxid;
    }

    /** Returns whether the snapshot has begun with the root that marks this format. */
    boolean isEncoded() {
        return started;
    }

    @Override
    public void session(long id, int timeoutMillis) {
        throw corrupt("it has a session that is not encoded");
    }

    @Override
    public void mayHoldLater(long later) {
        throw corrupt("it was written by another server implementation");
    }

    @Override
    public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
        if (data == null || complete || (!started && !data.equals(UTF_8.encode(BlockWriter.FORMAT)))) {
            throw corrupt("it is not in the format " + BlockWriter.FORMAT);
        }
        if (started) {
            ByteBuffer block =
                    ByteBuffer.wrap(coding.decode(Coding.bytes(data), BlockWriter.context(zxid, blocks++), this::unit));
            try {
                while (block.hasRemaining()) {
                    readEntry(block);
                }
            } catch (BufferUnderflowException truncated) {
                throw coding.corrupt(unit(), "an entry is truncated", truncated);
            }
        }
        started = true;
    }

    @Override
    public void end(@Nullable Long ofBlocks) {
        if (!complete) {
            throw corrupt("its last block is missing");
        }
        sink.end(digest);
    }

    private void readEntry(ByteBuffer block) {
        switch (block.get()) {
            case BlockWriter.SESSION -> sink.session(block.getLong(), block.getInt());
            case BlockWriter.FUZZY -> sink.mayHoldLater(block.getLong());
            case BlockWriter.ACL -> currentAcl = readAcl(block);
            case BlockWriter.NODE -> readNode(block);
            case BlockWriter.END -> {
                digest = block.hasRemaining() ? block.getLong() : null;
                complete = true;
            }
            default -> throw corrupt("an entry has an unknown type");
        }
    }

    private void readNode(ByteBuffer block) {
        PersistedStat stat = PersistedStat.read(block);
        String path = text(block);
        int length = block.getInt();
        sink.node(path, length == -1 ? null : slice(block, length), currentAcl, stat);
    }

    private static List<Acl> readAcl(ByteBuffer block) {
        List<Acl> acl = new ArrayList<>();
        for (int left = block.getInt(); left > 0; left--) {
            acl.add(new Acl(block.getInt(), new Id(text(block), text(block))));
        }
        // The tree recognizes the open ACL by identity.
        return acl.equals(Acl.OPEN_UNSAFE) ? Acl.OPEN_UNSAFE : List.copyOf(acl);
    }

    private static String text(ByteBuffer block) {
        return new String(Coding.bytes(slice(block, block.getInt())), UTF_8);
    }

    private static ByteBuffer slice(ByteBuffer block, int length) {
        if (length < 0 || length > block.remaining()) {
            throw new BufferUnderflowException();
        }
        ByteBuffer slice = block.slice(block.position(), length);
        block.position(block.position() + length);
        return slice;
    }

    private String unit() {
        return "the snapshot " + Zxid.text(zxid);
    }

    private CorruptStorageException corrupt(String reason) {
        return coding.corrupt(unit(), reason, null);
    }
}
