package io.zookit.integrity;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.ValueStore;
import io.zookit.wire.MemberRecord;
import io.zookit.wire.MemberRecordStore;
import io.zookit.wire.StoredValue;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the values of a storage that may be damaged. A corrupt value counts as absent. */
public final class StoredValues {
    private StoredValues() {}

    /**
     * Reads every {@link StoredValue}, in their order, and lists the corrupt ones in {@link MemberRecord#problems}.
     *
     * @throws StorageException if a value cannot be read for a reason other than damage
     */
    public static MemberRecord read(ValueStore store, String location) {
        Map<String, byte[]> readable = new TreeMap<>();
        Map<String, String> problems = new TreeMap<>();
        for (StoredValue value : StoredValue.values()) {
            try {
                byte[] stored = store.get(value.key());
                if (stored != null && value.isWellFormed(new String(stored, UTF_8).strip())) {
                    readable.put(value.key(), stored);
                } else if (stored != null) {
                    problems.put(value.key(), location + ": the value " + value.key() + " is malformed");
                }
            } catch (StorageException failure) {
                problems.put(value.key(), Damage.of(Damage.Cost.NONE, failure).description());
            }
        }
        return new MemberRecordStore(readable::get, store::put, malformed -> {}).read(problems);
    }

    /** Returns the reader and writer of single values. */
    public static MemberRecordStore recordIn(ValueStore store) {
        return new MemberRecordStore(key -> ifIntact(store, key), store::put, malformed -> {});
    }

    /** Returns the values of a storage that need not be open, or none if the storage cannot read them in that state. */
    public static ValueStore withoutOpening(Storage storage) {
        return storage.archive()
                .flatMap(StorageArchive::values)
                .orElseGet(() -> new EmptyStorage("", Map.of()).values());
    }

    /** Returns a value, or {@code null} if it is absent or corrupt. */
    public static byte @Nullable [] ifIntact(ValueStore store, String name) {
        try {
            return store.get(name);
        } catch (StorageException failure) {
            if (!failure.isDamage()) {
                throw failure;
            }
            return null;
        }
    }
}
