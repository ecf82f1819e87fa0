package io.zookit.cli.common;

import io.zookit.config.Problem;
import io.zookit.integrity.Damage;
import io.zookit.integrity.IntegrityCheck;
import io.zookit.integrity.IntegrityOptions;
import io.zookit.integrity.StoredValues;
import io.zookit.server.repair.IntegritySettings;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import io.zookit.storage.UnchangedStorage;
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
    private final Storage storage;
    private final IntegrityCheck check;
    private final StoredValues values;
    private final boolean open;

    /** Opens the storage, and checks the values and the end of the log. */
    public DataCheck(DataLocation place, ToolContext context) {
        options = IntegritySettings.of(place.config());
        Storage files = place.load(context);
        Optional<Storage> view = files.readOnlyView();
        storage = view.orElseGet(() -> new UnchangedStorage(files));
        closer = view.isPresent()
                ? storage::close
                : new DataLocation.Opened(storage, CreatedFiles.since(place.directories()))::close;
        check = new IntegrityCheck(storage, options);
        try {
            Optional<StoredValues> early = files.archive()
                    .flatMap(StorageArchive::values)
                    .map(store -> new StoredValues(store, files.location()));
            check.open().ifPresent(found::add);
            open = found.isEmpty();
            values = early.isPresent()
                    ? early.get()
                    : new StoredValues(open ? storage.values() : StoredValues.withoutOpening(files), files.location());
            if (open) {
                found.addAll(check.values(values));
            }
        } catch (RuntimeException failure) {
            closer.run();
            throw failure;
        }
    }

    /** What the startup would report about the stored data, and whether the server would then wait for a repair. */
    public record Result(List<Problem> problems, boolean needsRepair) {}

    /**
     * Checks the files that a startup needs.
     *
     * @param mayLock whether to check a storage without a read-only view too
     */
    public static Result run(DataLocation place, boolean mayLock, ToolContext context) {
        Optional<String> interrupted = place.interruptedRepair();
        if (interrupted.isPresent()) {
            return new Result(List.of(Problem.warning(interrupted.get())), true);
        }
        if (!place.hasFolder()
                || (!mayLock && place.load(context).readOnlyView().isEmpty())) {
            return new Result(List.of(), false);
        }
        Result result = read(place, context);
        for (int read = 1; read < READS && !result.problems().isEmpty(); read++) {
            result = read(place, context);
        }
        return result;
    }

    private static Result read(DataLocation place, ToolContext context) {
        try (DataCheck data = new DataCheck(place, context)) {
            data.readState();
            return new Result(
                    data.found.stream()
                            .map(damage -> data.stopsStartup(damage)
                                    ? Problem.error(data.advice(damage))
                                    : Problem.warning(data.advice(damage)))
                            .toList(),
                    data.hasLostState());
        } catch (StorageException unreadable) {
            return new Result(List.of(Problem.error(String.valueOf(unreadable.getMessage()))), false);
        }
    }

    /** Returns the storage, unless damage prevents opening it. */
    public Optional<Storage> storage() {
        return open ? Optional.of(storage) : Optional.empty();
    }

    /** Returns whether there is no data, and no sign that there has been any. */
    public boolean isEmpty() {
        return found.isEmpty()
                && storage.log().lastZxid() == 0
                && storage.snapshots().zxids().isEmpty();
    }

    /** Reads the files that a restart needs, without building a tree, and adds any damage to the {@link #findings}. */
    public void readState() {
        if (!hasLostState()) {
            found.addAll(check.state(() -> {}));
        }
    }

    /** Recovers the state as a server would. If that fails, adds the damage to the {@link #findings}. */
    public Optional<StoredState> loadState() {
        try {
            return storage().map(StoredState::of);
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
        return damage.cost() == Damage.Cost.STATE && !values.hasPeers(options);
    }

    /** Returns the damage, its cost and any remedy. */
    public String advice(Damage damage) {
        return damage.text() + (damage.cost() == Damage.Cost.STATE ? ". " + values.remedy(options) : "") + ".";
    }

    @Override
    public void close() {
        closer.run();
    }
}
