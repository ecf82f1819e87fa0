package io.zookit.pipeline.memory.monitor;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zookit.integrity.StoredValues;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.ValueStore;
import io.zookit.wire.StoredValue;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the memory that this server's clients need in the value {@code clientDemand}, as a decimal number of bytes. After a restart, the data
 * then leaves room for their watches.
 *
 * <p>Not thread-safe; used while the pipeline is built, and then only by the state thread.
 */
public final class StoredDemand {
    private static final Logger LOG = LoggerFactory.getLogger(StoredDemand.class);

    private final ValueStore values;
    private final Executor background;
    private long bytes;

    /**
     * Reads the stored demand. A damaged value counts as 0.
     *
     * @param background runs the writes, in order
     */
    public StoredDemand(ValueStore values, Executor background) {
        this.values = values;
        this.background = background;
        byte[] stored = StoredValues.ifIntact(values, StoredValue.CLIENT_DEMAND.key());
        String text = stored == null ? "" : new String(stored, UTF_8);
        bytes = text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
    }

    long bytes() {
        return bytes;
    }

    /** Stores the demand, unless it is unchanged. */
    void save(long current) {
        if (current != bytes) {
            bytes = current;
            background.execute(() -> write(current));
        }
    }

    private void write(long current) {
        try {
            values.put(StoredValue.CLIENT_DEMAND.key(), Long.toString(current).getBytes(UTF_8));
        } catch (StorageException failure) {
            LOG.warn(
                    "Cannot store the memory demand of the clients: {}. After a restart, writes may take the memory of their watches",
                    failure.getMessage());
        }
    }
}
