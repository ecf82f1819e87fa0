package io.zookit.cli.common;

import io.zookit.config.Problem;
import io.zookit.integrity.Damage;
import io.zookit.integrity.InspectedData;
import io.zookit.integrity.IntegrityCheck;
import io.zookit.integrity.IntegrityOptions;
import io.zookit.server.repair.DirectoryState;
import io.zookit.server.repair.IntegritySettings;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs the server's {@link IntegrityCheck} for a tool. It reads through the storage's read-only view, so nothing changes and
 * a server may be running. A storage without such a view is locked.
 */
public final class DataCheck implements AutoCloseable {
    /** A running server may purge a file while it is read, so damage counts only if it is found this many times. */
    private static final int READS = 3;

    private final IntegrityOptions options;
    private final List<Damage> found = new ArrayList<>();
    private final Runnable closer;
    private final InspectedData data;

    /** Opens the storage, and checks the values and the end of the log. */
    public DataCheck(DataLocation place, ToolContext context) {
        options = IntegritySettings.of(place.config());
        Storage files = place.loadForReading(context);
        closer = files.readOnlyView().isPresent()
                ? files::close
                : new DataLocation.Opened(files, CreatedFiles.since(place.directories()))::close;
        try {
            data = InspectedData.unlocked(files, options);
            found.addAll(data.findings());
        } catch (RuntimeException failure) {
            closer.run();
            throw failure;
        }
    }

    /** Returns what a startup would report about the files that it needs. A storage without a read-only view is not checked. */
    public static List<Problem> run(DataLocation place, ToolContext context) {
        if (DirectoryState.ifPartlyMoved(place.config()).orElse(null)
                instanceof DirectoryState.InterruptedRepair repair) {
            return List.of(Problem.warning(DataLocation.describe(repair)));
        }
        if (!place.hasFolder() || place.loadForReading(context).readOnlyView().isEmpty()) {
            return List.of();
        }
        List<Problem> result = read(place, context);
        for (int read = 1; read < READS && !result.isEmpty(); read++) {
            result = read(place, context);
        }
        return result;
    }

    private static List<Problem> read(DataLocation place, ToolContext context) {
        try (DataCheck data = new DataCheck(place, context)) {
            data.readState();
            return data.found.stream()
                    .map(damage -> data.stopsStartup(damage)
                            ? Problem.error(data.advice(damage))
                            : Problem.warning(data.advice(damage)))
                    .toList();
        } catch (StorageException unreadable) {
            return List.of(Problem.error(String.valueOf(unreadable.getMessage())));
        }
    }

    /** Returns the storage, unless damage prevents opening it. */
    public Optional<Storage> storage() {
        return data.storage();
    }

    /** Returns whether there is no data, and no sign that there has been any. */
    public boolean isEmpty() {
        return found.isEmpty() && data.isEmpty();
    }

    /** Reads the files that a restart needs, without building a tree, and adds any damage to the {@link #findings}. */
    public void readState() {
        if (!hasLostState()) {
            found.addAll(new IntegrityCheck(data.requireStorage(), options).state(() -> {}));
        }
    }

    /** Recovers the state as a server would. If that fails, adds the damage to the {@link #findings}. */
    public Optional<RecoveredState> loadState() {
        try {
            return storage().map(RecoveredState::of);
        } catch (StorageException failure) {
            found.add(Damage.of(Damage.Cost.STATE, failure));
            return Optional.empty();
        }
    }

    public List<Damage> findings() {
        return List.copyOf(found);
    }

    public boolean hasLostState() {
        return found.stream().anyMatch(damage -> damage.cost() == Damage.Cost.STATE);
    }

    public boolean stopsStartup(Damage damage) {
        return damage.cost() == Damage.Cost.STATE && !options.hasPeers(data.values());
    }

    /** Returns the damage, its cost and any remedy. */
    public String advice(Damage damage) {
        return damage.text() + (damage.cost() == Damage.Cost.STATE ? ". " + options.remedy(data.values()) : "") + ".";
    }

    @Override
    public void close() {
        try {
            data.close();
        } finally {
            closer.run();
        }
    }
}
