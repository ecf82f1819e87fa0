package io.zookit.cli;

import io.zookit.integrity.Damage;
import io.zookit.integrity.IntegrityCheck;
import io.zookit.integrity.StoredValues;
import io.zookit.model.Zxid;
import io.zookit.server.repair.IntegritySettings;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.ForwardingStorage;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.spi.storage.ValueStore;
import io.zookit.storage.StoredExtent;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * What can still be read of a stopped server's data, which may be damaged.
 *
 * @param state the state up to the first damage
 * @param keptValues the values that data which is rebuilt from this state starts with
 * @param lostState the damage that would keep a server from using the data
 */
record ReadableData(
        StoredState state,
        StoredExtent extent,
        StoredValues values,
        Map<String, byte[]> keptValues,
        List<String> lostState) {
    /** Reads the data under the storage's lock. */
    static ReadableData read(DataLocation place, Main tools, PrintWriter out) {
        return with(place, tools, (storage, damage) -> {
            Console.printRepairs(storage, out);
            Map<String, byte[]> kept = new TreeMap<>();
            kept.computeIfAbsent(StoredValues.SESSION_SECRET, storage.values()::get);
            kept.put(StoredValues.SNAPSHOT_FORMAT, StoredValues.snapshotFormat(storage.values()));
            List<String> lost = new ArrayList<>(damage);
            StoredState state =
                    StoredState.upToDamage(storage, failure -> lost.add(String.valueOf(failure.getMessage())));
            return new ReadableData(
                    state,
                    StoredExtent.of(storage),
                    new StoredValues(storage.values(), storage.location()),
                    kept,
                    lost.stream().distinct().toList());
        });
    }

    /** Refuses to continue if a server has used the data since it was read. */
    void requireUnchanged(DataLocation place, Main tools) {
        if (!with(place, tools, (storage, damage) -> StoredExtent.of(storage)).equals(extent)) {
            throw EnsembleAccess.refusal("The data has changed, so the server has run meanwhile. Nothing was changed.");
        }
    }

    /** Returns the latest epoch that the data shows. */
    long epoch() {
        return Math.max(
                Math.max(extent.epoch(), values.highestEpoch()),
                Zxid.epoch(Math.max(state.zxid(), values.durableZxid())));
    }

    private static <T> T with(DataLocation place, Main tools, BiFunction<Storage, List<String>, T> reader) {
        place.requireDirectories();
        try (DataLocation.Opened opened =
                new DataLocation.Opened(place.load(tools), CreatedFiles.since(place.directories()))) {
            Storage files = opened.storage();
            IntegrityCheck check = new IntegrityCheck(files, IntegritySettings.of(place.config()));
            Optional<String> unopened = check.open().map(Damage::description);
            if (unopened.isPresent()) {
                StorageArchive archive = files.archive().orElseThrow(() -> new CorruptStorageException(unopened.get()));
                return reader.apply(
                        new Parts(
                                files,
                                new UnopenedLog(archive),
                                archive.snapshots(),
                                new IntactValues(StoredValues.withoutOpening(files))),
                        List.of(unopened.get()));
            }
            List<String> lost = check.values().stream()
                    .filter(damage -> damage.cost() == Damage.Cost.STATE)
                    .map(Damage::description)
                    .toList();
            if (lost.isEmpty() && opened.isEmpty()) {
                opened.undo();
                throw place.noData();
            }
            return reader.apply(
                    new Parts(files, files.log(), files.snapshots(), new IntactValues(files.values())), lost);
        }
    }

    private record Parts(Storage wrapped, TransactionLog log, SnapshotStore snapshots, ValueStore values)
            implements ForwardingStorage {}

    /** Treats corrupt values as absent. */
    private record IntactValues(ValueStore stored) implements ValueStore {

        @Override
        public byte @Nullable [] get(String name) {
            return StoredValues.ifIntact(stored, name);
        }

        @Override
        public void put(String name, byte[] value) {
            stored.put(name, value);
        }
    }
}
