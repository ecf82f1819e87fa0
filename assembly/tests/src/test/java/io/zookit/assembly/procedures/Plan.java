package io.zookit.assembly.procedures;

import io.zookit.assembly.procedures.Procedure.Action;
import io.zookit.assembly.procedures.Procedure.Step;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The steps of a membership procedure so far, and the state in which they leave the ensemble. */
final class Plan {
    final List<Step> steps = new ArrayList<>();
    final List<Layout> beforeReconfigurations = new ArrayList<>();

    /** The source of each regenerated {@code zoo.cfg}. */
    Layout configured;

    /** The servers that run. It differs from {@link #configured} after a reconfiguration that the operator has not recorded there. */
    Layout running;

    List<Integer> backedUp = List.of();

    /** The servers that do not run, and have kept their data. */
    final Set<Integer> removed = new TreeSet<>();

    /** Whether the last step leaves the rest to the {@link Operator}. */
    boolean ended;

    Plan(Layout first) {
        configured = first;
        running = first;
    }

    void add(String description, Action action) {
        add(description, Set.of(), action);
    }

    void add(String description, Set<KnownDifference> ofStep, Action action) {
        add(description, ofStep, Goal.Kind.ASSUMED, action);
    }

    /** Adds a step, during which a client keeps writing. */
    void add(String description, Set<KnownDifference> ofStep, Goal.Kind goal, Action action) {
        Set<KnownDifference> differences = EnumSet.noneOf(KnownDifference.class);
        differences.addAll(ofStep);
        if (configured.reconfigEnabled()) {
            differences.add(KnownDifference.EDIT_NEEDS_THE_OLD_QUORUM);
            differences.add(KnownDifference.UNLISTED_SERVER_WAITS);
        }

        // If these start first, they continue their old data. ZooKeeper then loses the later writes.
        if (Voter.isQuorum(removed, Voter.of(running))) {
            differences.add(KnownDifference.FORKED_MEMBER_WAITS);
        }
        if (!steps.isEmpty()) {
            removed.addAll(
                    steps.get(steps.size() - 1).goal().orElseThrow().layout().ids());
        }
        running.ids().forEach(removed::remove);
        if (beforeReconfigurations.contains(configured)) {
            differences.add(KnownDifference.OLD_LINES_DO_NOT_UNDO_A_RECONFIGURATION);
        }
        steps.add(new Step(
                description,
                differences,
                Optional.of(new Goal(running, goal)),
                deployment -> deployment.whileWriting(action)));
    }

    static Set<KnownDifference> forkIf(boolean forks) {
        return forks ? Set.of(KnownDifference.FORKED_MEMBER_WAITS) : Set.of();
    }
}
