package io.zookit.storagehost.format;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.PersistedStat;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.wire.BlockDecoder;
import io.zookit.wire.WireFormatException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Passes the content of the chunks of a {@link SnapshotSerializer} to a sink. Not thread-safe. */
public final class SnapshotDeserializer {
    /** Creates the exception for a malformed snapshot, which names its location. */
    @FunctionalInterface
    public interface Corruption {
        /** Returns the exception to throw. */
        CorruptStorageException of(String reason, @Nullable Throwable cause);
    }

    private final SnapshotSink sink;
    private final Corruption corruption;
    private final BlockDecoder blocks;
    private List<Acl> currentAcl = Acl.NOBODY;
    private @Nullable Long digest;
    private boolean complete;

    /** Creates a deserializer for one snapshot. */
    public SnapshotDeserializer(SnapshotSink sink, Corruption corruption) {
        this.sink = sink;
        this.corruption = corruption;
        this.blocks = new BlockDecoder(sink::node);
    }

    /** Reads the next chunk, which must be backed by an array. */
    public void read(ByteBuffer chunk) {
        try {
            while (chunk.hasRemaining()) {
                readEntry(chunk);
            }
        } catch (BufferUnderflowException truncated) {
            throw corruption.of("an entry is truncated", truncated);
        } catch (WireFormatException malformed) {
            throw corruption.of(String.valueOf(malformed.getMessage()), malformed);
        }
    }

    /** Ends the sink, provided that the last chunk has been read. */
    public void end() {
        if (!complete) {
            throw corruption.of("its last block is missing", null);
        }
        sink.end(digest);
    }

    private void readEntry(ByteBuffer chunk) {
        if (complete) {
            throw corruption.of("it continues after its end", null);
        }
        switch (chunk.get()) {
            case SnapshotSerializer.SESSION -> sink.session(chunk.getLong(), chunk.getInt());
            case SnapshotSerializer.FUZZY -> sink.mayHoldLater(chunk.getLong());
            case SnapshotSerializer.ACL -> currentAcl = readAcl(chunk);
            case SnapshotSerializer.NODE -> readNode(chunk);
            case SnapshotSerializer.BLOCK -> readBlock(slice(chunk, chunk.getInt()));
            case SnapshotSerializer.END -> {
                digest = chunk.hasRemaining() ? chunk.getLong() : null;
                complete = true;
            }
            default -> throw corruption.of("an entry has an unknown type", null);
        }
    }

    private void readBlock(ByteBuffer block) {
        if (sink.acceptsBlocks()) {
            sink.block(block);
        } else {
            blocks.decode(block);
        }
    }

    private void readNode(ByteBuffer chunk) {
        PersistedStat stat = PersistedStat.read(chunk);
        String path = text(chunk);
        int length = chunk.getInt();
        sink.node(path, length == -1 ? null : slice(chunk, length), currentAcl, stat);
    }

    private static List<Acl> readAcl(ByteBuffer chunk) {
        List<Acl> acl = new ArrayList<>();
        for (int left = chunk.getInt(); left > 0; left--) {
            acl.add(new Acl(chunk.getInt(), new Id(text(chunk), text(chunk))));
        }
        // The tree recognizes the open ACL by identity.
        return acl.equals(Acl.OPEN_UNSAFE) ? Acl.OPEN_UNSAFE : List.copyOf(acl);
    }

    private static String text(ByteBuffer chunk) {
        ByteBuffer text = slice(chunk, chunk.getInt());
        return new String(text.array(), text.arrayOffset(), text.remaining(), StandardCharsets.UTF_8);
    }

    private static ByteBuffer slice(ByteBuffer chunk, int length) {
        if (length < 0 || length > chunk.remaining()) {
            throw new BufferUnderflowException();
        }
        ByteBuffer slice = chunk.slice(chunk.position(), length);
        chunk.position(chunk.position() + length);
        return slice;
    }
}
