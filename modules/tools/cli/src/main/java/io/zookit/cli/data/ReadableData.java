package io.zookit.cli.data;

import io.zookit.cli.common.Console;
import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.EnsembleAccess;
import io.zookit.cli.common.RecoveredState;
import io.zookit.integrity.InspectedData;
import io.zookit.model.Zxid;
import io.zookit.server.data.OpenData;
import io.zookit.server.data.RunningServerGuard;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.Storage;
import io.zookit.storagehost.StoredExtent;
import io.zookit.wire.MemberRecord;
import io.zookit.wire.StoredValue;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What can still be read of a stopped server's data, which may be damaged.
 *
 * @param state the state up to the first damage
 * @param keptValues the values that data which is rebuilt from this state starts with
 * @param lostState the damage that would keep a server from using the data
 * @param isConsistent whether all needed files are intact, so that only the values can contradict the log
 */
record ReadableData(
        RecoveredState state,
        StoredExtent extent,
        MemberRecord values,
        Map<String, byte[]> keptValues,
        List<String> lostState,
        boolean isConsistent) {
    /** Reads the data under the storage's lock. */
    static ReadableData read(DataLocation place, PrintWriter out) {
        RunningServerGuard.requireClosedLog(place.config());
        Optional<String> lostLog = place.directory().lostApacheLog();
        try (OpenData data = open(place)) {
            InspectedData inspected = data.inspected();
            Storage storage = readable(data);
            Console.printPendingRepairs(storage, out);
            Map<String, byte[]> kept = new TreeMap<>();
            Stream.of(StoredValue.values())
                    .filter(StoredValue::survivesRebuild)
                    .forEach(value -> kept.computeIfAbsent(value.key(), storage.values()::get));

            List<String> lost = new ArrayList<>();
            inspected.lostState().forEach(damage -> lost.add(damage.description()));
            lostLog.ifPresent(lost::add);
            int lostBefore = lost.size();
            RecoveredState state =
                    RecoveredState.upToDamage(storage, failure -> lost.add(String.valueOf(failure.getMessage())));
            return new ReadableData(
                    state,
                    StoredExtent.of(storage),
                    inspected.values(),
                    kept,
                    lost.stream().distinct().toList(),
                    inspected.storage().isPresent() && inspected.values().isIntact() && lost.size() == lostBefore);
        }
    }

    /** Refuses to continue if a server has used the data since it was read. */
    void requireUnchanged(DataLocation place) {
        whileUnchanged(place, () -> {});
    }

    /** Like {@link #requireUnchanged}, and then runs an action under the storage's lock. */
    void whileUnchanged(DataLocation place, Runnable action) {
        place.requireStopped();
        try (OpenData data = open(place)) {
            if (!StoredExtent.of(readable(data)).equals(extent)) {
                throw EnsembleAccess.refusal(
                        "The data has changed, so the server has run meanwhile. Nothing was changed.");
            }
            action.run();
        }
    }

    /** Opens the storage for writing, although it may lack what was durable, and stores values. */
    static void putValues(DataLocation place, Map<String, String> values) {
        try (OpenData files = place.directory().open(OpenData.Access.WRITABLE)) {
            // The values may state that the whole log is durable.
            files.storage().log().sync();
            values.forEach((name, value) -> files.storage().values().put(name, value.getBytes(StandardCharsets.UTF_8)));
        }
    }

    List<String> warnings() {
        return Stream.concat(state.warnings().stream(), lostState.stream()).toList();
    }

    /** Returns the latest epoch that the data shows. */
    long epoch() {
        return Math.max(
                Math.max(extent.epoch(), values.highestEpoch()),
                Zxid.epoch(Math.max(state.zxid(), values.durableZxid())));
    }

    private static OpenData open(DataLocation place) {
        place.requireDirectories();
        OpenData data = place.directory().open(OpenData.Access.DAMAGED);
        if (data.inspected().isEmpty() && data.discardIfEmpty()) {
            throw place.noData();
        }
        return data;
    }

    private static Storage readable(OpenData data) {
        return data.inspected()
                .readable()
                .orElseThrow(() -> new CorruptStorageException(
                        data.inspected().lostState().get(0).description()));
    }
}
