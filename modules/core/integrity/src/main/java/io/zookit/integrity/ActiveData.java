package io.zookit.integrity;

import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** An open storage with the state that belongs to its files. A repair replaces them together. */
record ActiveData(Storage storage, CachedValues values, PositionRecorder position) {
    /** See {@link CachedValues} for the parameters. */
    static ActiveData of(
            Storage storage, Set<String> ignoredValues, LongConsumer onOrigin, Consumer<StorageException> onDeferred) {
        AtomicBoolean failing = new AtomicBoolean();
        CachedValues values = new CachedValues(
                storage.values(), ignoredValues, onOrigin, onDeferred.andThen(failure -> failing.set(true)));
        // The state thread reads these values from the cache.
        var _ = values.record().unsynced();
        var _ = values.record().forkMarker();
        return new ActiveData(storage, values, new PositionRecorder(values, failing));
    }

    static ActiveData empty(String location, Map<String, byte[]> values) {
        return of(new EmptyStorage(location, values), Set.of(), origin -> {}, failure -> {});
    }
}
