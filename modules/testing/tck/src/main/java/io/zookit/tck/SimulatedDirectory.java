package io.zookit.tck;

import io.zookit.disk.UnfinishedFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The visible and the durable entries of a directory of a {@link SimulatedDisk}. Guarded by the disk's lock. */
final class SimulatedDirectory {
    /** An entry that was added, or removed if {@code file} is null. A rename also carries the old name. */
    record Change(
            Path name,
            @Nullable SimulatedFile file,
            @Nullable Path from) {
        private void applyTo(Map<Path, SimulatedFile> names) {
            if (from != null) {
                names.remove(from);
            }
            if (file == null) {
                names.remove(name);
            } else {
                names.put(name, file);
            }
        }
    }

    private final Map<Path, SimulatedFile> current;
    private final Map<Path, SimulatedFile> durable;

    /** The changes that have reached the disk but were not forced. */
    private final List<Change> changes = new ArrayList<>();

    SimulatedDirectory() {
        this(Map.of(), Map.of());
    }

    private SimulatedDirectory(Map<Path, SimulatedFile> current, Map<Path, SimulatedFile> durable) {
        this.current = new LinkedHashMap<>(current);
        this.durable = new LinkedHashMap<>(durable);
    }

    /** Returns the files by name, in the order in which the names were assigned. */
    Map<Path, SimulatedFile> files() {
        return current;
    }

    /** Changes an entry as the process sees it. The change reaches the disk only when {@link #reached} is called. */
    void change(Change change) {
        change.applyTo(current);
    }

    void reached(Change change) {
        changes.add(change);
    }

    /** Makes the changes that have reached the disk durable. */
    void force() {
        changes.forEach(change -> change.applyTo(durable));
        changes.clear();
    }

    /**
     * Returns whether the names and contents of all files, except unfinished ones, are certain to survive power loss.
     */
    boolean isForced() {
        return changes.stream().allMatch(change -> isUnfinished(change.name()))
                && durable.entrySet().stream()
                        .allMatch(entry -> entry.getValue().isForced() || isUnfinished(entry.getKey()));
    }

    private static boolean isUnfinished(Path name) {
        return UnfinishedFiles.isOne(String.valueOf(name.getFileName()));
    }

    /**
     * Returns the directory as the next process would find it.
     *
     * @param copies maps each file to its copy
     */
    SimulatedDirectory afterKill(UnaryOperator<SimulatedFile> copies) {
        SimulatedDirectory copy = afterPowerLoss(0, new Random(0), copies);
        for (Change change : changes) {
            SimulatedFile file = change.file();
            Change copied = new Change(change.name(), file == null ? null : copies.apply(file), change.from());
            copy.change(copied);
            copy.reached(copied);
        }
        return copy;
    }

    /**
     * Returns a possible state after power loss.
     *
     * @param keep the probability that each change survives
     * @param survivors maps each file to its surviving content
     */
    SimulatedDirectory afterPowerLoss(double keep, Random random, UnaryOperator<SimulatedFile> survivors) {
        Map<Path, SimulatedFile> names = new LinkedHashMap<>(durable);
        for (Change change : changes) {
            if (random.nextDouble() < keep) {
                change.applyTo(names);
            }
        }
        names.replaceAll((name, file) -> survivors.apply(file));
        return new SimulatedDirectory(names, names);
    }
}
