package io.zookit.cli.common;

import io.zookit.config.Problem;
import io.zookit.integrity.Damage;
import io.zookit.integrity.InspectedData;
import io.zookit.integrity.IntegrityCheck;
import io.zookit.integrity.IntegrityOptions;
import io.zookit.server.data.DataDirectory;
import io.zookit.server.data.IntegritySettings;
import io.zookit.server.data.OpenData;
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
    private final boolean isInDatabase;
    private final List<Damage> found = new ArrayList<>();
    private final OpenData opened;
    private final InspectedData data;

    /** Opens the storage, and checks the values and the end of the log. */
    public DataCheck(DataDirectory directory) {
        options = IntegritySettings.of(directory.config());
        isInDatabase = directory.database().isPresent();
        opened = directory.open(OpenData.Access.UNLOCKED);
        data = opened.inspected();
        found.addAll(data.findings());
    }

    /** Returns what a startup would report about the files that it needs. A storage without a read-only view is not checked. */
    public static List<Problem> run(DataLocation place) {
        Optional<String> repair = place.directory().interruptedRepair();
        if (repair.isPresent()) {
            return List.of(Problem.warning(repair.get()));
        }
        if (!place.directory().hasFolder() || !place.directory().hasReadOnlyView()) {
            return List.of();
        }
        List<Problem> result = read(place);
        for (int read = 1; read < READS && !result.isEmpty(); read++) {
            result = read(place);
        }
        return result;
    }

    private static List<Problem> read(DataLocation place) {
        try (DataCheck check = new DataCheck(place.directory())) {
            return check.startupProblems();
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

    /** Reads the files that a restart needs, without building a tree. A member with peers starts despite any damage. */
    private List<Problem> startupProblems() {
        if (!hasLostState()) {
            found.addAll(new IntegrityCheck(data.requireStorage(), options).state(() -> {}));
        }
        return found.stream()
                .map(damage -> damage.cost() == Damage.Cost.STATE && !options.hasPeers(data.values())
                        ? Problem.error(advice(damage))
                        : Problem.warning(advice(damage)))
                .toList();
    }

    /** Returns the damage, its cost and any remedy. */
    public String advice(Damage damage) {
        String remedy = damage.cost() == Damage.Cost.STATE ? ". " + options.remedy(data.values(), isInDatabase) : "";
        return damage.text() + remedy + ".";
    }

    @Override
    public void close() {
        opened.close();
    }
}
