package io.zookit.storagehost;

import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.ByteStorage;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.framed.FramedStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The readable half of a {@link ByteStorage} that fails to open. One call opens both of its directories, so the damaged one is
 * replaced by an empty temporary directory.
 */
record IntactStore(FramedStorage storage, Path substitute) implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(IntactStore.class);

    /** Opens the snapshots and values or, if they are damaged, the log. Returns {@code null} if neither can be opened. */
    static @Nullable IntactStore open(Supplier<ByteStorage> engines, Path data, Path log, ServerClock clock) {
        try {
            for (Path intact : List.of(data, log)) {
                Path empty = Files.createTempDirectory("zookit-store");
                boolean isData = intact.equals(data);
                IntactStore store = new IntactStore(
                        new FramedStorage(engines.get(), isData ? data : empty, isData ? empty : log, clock), empty);
                try {
                    store.storage.openForReading();
                    return store;
                } catch (StorageException failure) {
                    LOG.debug("Cannot open {} on its own: {}", intact, failure.getMessage());
                    store.close();
                }
            }
        } catch (IOException failure) {
            LOG.warn(
                    "Cannot read the intact part of {}, which needs a temporary directory: {}",
                    data,
                    failure.toString());
        }
        return null;
    }

    @Override
    public void close() {
        try {
            storage.close();
        } finally {
            try {
                Directories.delete(substitute);
            } catch (IOException failure) {
                LOG.warn("Cannot delete the temporary directory {}: {}", substitute, failure.toString());
            }
        }
    }
}
