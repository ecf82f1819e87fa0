package io.zookit.simulator.mutant;

import java.util.List;
import java.util.Map;

/** The source edits of the mutants that implement ClickHouse Keeper's operations incorrectly. */
public final class KeeperMutants {
    private static final Map<Mutant, List<Edit>> EDITS = Map.of(
            Mutant.TRY_REMOVE_IGNORES_THE_VERSION,
            List.of(new Edit("protocol-keeper", "TryRemove", "version == stat.version()", "true")),
            Mutant.FILTERED_LIST_SETS_NO_WATCH,
            List.of(new Edit("protocol-keeper", "FilteredList", "tree.watchChildren(path)", "ErrorCode.OK")),
            Mutant.RECURSIVE_REMOVE_MISSES_PROPOSED_CHILDREN,
            List.of(new Edit("operation", "ExpansionView", "addExisting(path, changed, names);", "")));

    private KeeperMutants() {}

    /** Returns whether a mutant is detected only by seeds that use Keeper's operations. */
    public static boolean has(Mutant mutant) {
        return EDITS.containsKey(mutant);
    }

    static Map<Mutant, List<Edit>> edits() {
        return EDITS;
    }
}
