package io.zookit.integrity;

import io.zookit.spi.storage.Storage;
import java.util.Map;
import java.util.Set;

/** An open storage with the state that belongs to its files. A repair replaces them together. */
record ActiveData(Storage storage, CachedValues values, PositionRecorder position) {
    /** @param ignoredValues the names of corrupt values that count as absent */
    static ActiveData of(Storage storage, Set<String> ignoredValues) {
        CachedValues values = new CachedValues(storage.values(), ignoredValues);
        var unused = values.get(StoredValues.UNSYNCED);
        return new ActiveData(storage, values, new PositionRecorder(values));
    }

    static ActiveData empty(String location, Map<String, byte[]> values) {
        return of(new EmptyStorage(location, values), Set.of());
    }
}
