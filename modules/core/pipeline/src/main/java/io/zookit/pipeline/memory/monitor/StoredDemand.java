package io.zookit.pipeline.memory.monitor;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zookit.integrity.StoredValues;
import io.zookit.spi.storage.ValueStore;
import io.zookit.wire.StoredValue;
import java.util.concurrent.Executor;

/**
 * Keeps the memory that this server's clients need in the value {@code clientDemand}, as a decimal number of bytes. After a restart, the data
 * then leaves room for their watches.
 *
 * <p>Not thread-safe; used while the pipeline is built, and then only by the state thread.
 */
public final class StoredDemand {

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
            background.execute(() -> values.put(
                    StoredValue.CLIENT_DEMAND.key(), Long.toString(current).getBytes(UTF_8)));
        }
    }
}
