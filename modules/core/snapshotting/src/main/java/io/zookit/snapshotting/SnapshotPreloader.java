package io.zookit.snapshotting;

import io.zookit.integrity.IntegrityCheck;
import io.zookit.integrity.SnapshotDigestCheck;
import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.tree.BrokenSnapshotException;
import io.zookit.tree.TreeOptions;
import io.zookit.wire.LeafRecord;
import io.zookit.wire.WireFormatException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads a leader's snapshot while it arrives, and keeps the result for the next {@link Recovery}. Only a member without
 * data does this: any other must keep its state until the snapshot is stored, and its heap may not hold both. Thread-safe.
 */
public final class SnapshotPreloader {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotPreloader.class);

    /** The queued blocks keep the load busy while the receiver waits for an fsync. They are smaller than their znodes. */
    private static final int QUEUED_BYTES_MAX = 4 << 20;

    private final Storage storage;
    private final TreeOptions options;
    private final ThreadFactory threads;
    private final AtomicReference<@Nullable SnapshotLoad> completed = new AtomicReference<>();

    /** Creates the preloader. Only a large snapshot uses threads. */
    public SnapshotPreloader(Storage storage, TreeOptions options, ThreadFactory threads) {
        this.storage = storage;
        this.options = options;
        this.threads = threads;
    }

    /** See {@link io.zookit.spi.consensus.EnsembleReplica#preload}. */
    public Optional<SnapshotWriter> begin(long zxid) {
        return IntegrityCheck.isEmpty(storage) ? Optional.of(new Writer(zxid)) : Optional.empty();
    }

    /** Returns the completed load, if there is one, and forgets it. */
    @Nullable
    SnapshotLoad take() {
        return completed.getAndSet(null);
    }

    private final class Writer implements SnapshotWriter {
        private final RecoveryApplier queue = new RecoveryApplier(threads, QUEUED_BYTES_MAX);

        /** {@code null} once the writer is closed. */
        private @Nullable SnapshotLoad load;

        Writer(long zxid) {
            load = new SnapshotLoad(zxid, options, new RecoveryProgress(), threads, SnapshotDigestCheck.rejecting());
        }

        @Override
        public void session(long id, int timeoutMillis) {
            attempt(current -> current.session(id, timeoutMillis));
        }

        /** Records may be fuzzy, which only the storage can report, so recovery reads them from there. */
        @Override
        public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
            close();
        }

        @Override
        public boolean acceptsBlocks() {
            return true;
        }

        @Override
        public void block(ByteBuffer block) {
            int bytes = block.remaining();
            ByteBuffer copy = ByteBuffer.allocate(bytes).put(block.duplicate()).flip();
            attempt(current -> queue.add(() -> current.block(copy), bytes / LeafRecord.HEADER_BYTES, bytes));
        }

        @Override
        public void end(@Nullable Long digest) {
            attempt(current -> {
                queue.finish();
                current.end(digest);
                current.finish();
                completed.set(current);
            });
        }

        private void attempt(Consumer<SnapshotLoad> step) {
            SnapshotLoad current = load;
            if (current == null) {
                return;
            }
            try {
                step.accept(current);
            } catch (CorruptStorageException | BrokenSnapshotException | WireFormatException corrupt) {
                LOG.warn(
                        "Cannot load the snapshot of zxid {} while it arrives: {}. It will be read from the storage",
                        Zxid.text(current.zxid),
                        corrupt.getMessage());
                close();
            }
        }

        @Override
        public void close() {
            SnapshotLoad current = load;
            if (current != null) {
                load = null;
                queue.close();
                current.close();
            }
        }
    }
}
