package io.zookit.tck;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.wire.BlockEncoder;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Passes znodes to a writer as blocks, as the server does. */
record BlockEncodingWriter(SnapshotWriter writer, BlockEncoder encoder) implements SnapshotWriter {
    /** Returns a writer that encodes blocks if the given one accepts them, and otherwise the given one. */
    static SnapshotWriter of(SnapshotWriter writer) {
        return writer.acceptsBlocks() ? new BlockEncodingWriter(writer, new BlockEncoder(0, writer::block)) : writer;
    }

    @Override
    public void session(long id, int timeoutMillis) {
        writer.session(id, timeoutMillis);
    }

    @Override
    public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
        encoder.node(path, data, acl, stat);
    }

    @Override
    public void end(@Nullable Long digest) {
        encoder.flush();
        writer.end(digest);
    }

    @Override
    public void close() {
        writer.close();
    }
}
