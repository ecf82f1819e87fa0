package io.zookit.assembly.procedures;

import io.zookit.assembly.procedures.Layout.Line;
import io.zookit.assembly.procedures.Procedure.Action;
import io.zookit.assembly.procedures.Procedure.Option;
import io.zookit.assembly.procedures.Procedure.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Generates procedures that edit, reconfigure, restart, wipe, copy and restore the members of an ensemble. */
final class MembershipProcedures {
    private static final int GENERATED_STEPS = 4;
    private static final int SERVERS_MAX = 5;

    private final Choices choices;
    private final List<Step> steps = new ArrayList<>();
    private final List<Layout> beforeReconfigurations = new ArrayList<>();

    /** The source of each regenerated {@code zoo.cfg}. */
    private Layout configured;

    /** The servers that run. It differs from {@link #configured} after a reconfiguration that the operator has not recorded there. */
    private Layout running;

    private List<Integer> backedUp = List.of();
    private boolean writeProtected;
    private boolean followsRollingEdit;

    private MembershipProcedures(Choices choices) {
        this.choices = choices;
        int voters = choices.any(List.of(1, 1, 3, 3, 3, 3, 3, 5));
        configured = Layout.of(voters, voters == 3 && choices.oneIn(4) ? 1 : 0, !choices.oneIn(4));
        running = configured;
    }

    static Procedure generate(long seed) {
        Choices choices = new Choices(seed);
        Set<Option> options = choices.options();
        return new Procedure("membership " + seed, options, new MembershipProcedures(choices).steps());
    }

    private List<Step> steps() {
        Layout first = configured;
        add("start " + first, deployment -> {
            deployment.configure(first.ids(), first);
            deployment.start(first.ids());
        });
        while (steps.size() <= GENERATED_STEPS) {
            choices.any(possibleSteps()).run();
        }
        killMinority();
        return steps;
    }

    /** A step that is listed more often is more likely. */
    private List<Runnable> possibleSteps() {
        List<Runnable> possible = new ArrayList<>(Collections.nCopies(5, () -> deploy("edit", edited())));
        possible.add(() -> deploy("toggle reconfigEnabled", running.withReconfigToggled()));
        possible.add(() -> deploy("regenerate zoo.cfg", configured));
        possible.addAll(List.of(this::restartOne, this::restartAll, this::toggleWriteProtection));
        if (running.reconfigEnabled() && running.voters().size() > 1) {
            possible.addAll(Collections.nCopies(4, this::reconfigure));
        }
        if (running.voters().size() > 2) {
            possible.addAll(List.of(this::wipeOne, this::copyData));
            if (!Collections.disjoint(backedUp, running.ids())) {
                possible.addAll(Collections.nCopies(2, this::restoreOne));
            }
        }
        if (!backedUp.isEmpty()) {
            possible.addAll(Collections.nCopies(2, this::restoreAll));
        }
        return possible;
    }

    private Layout edited() {
        int voters = running.voters().size();
        int voter = choices.any(running.voters());
        List<Integer> unused = unusedIds();
        Layout allMoved = running;
        for (int id : running.ids()) {
            allMoved = allMoved.with(id, running.line(id).moved());
        }
        List<Layout> edits = new ArrayList<>(List.of(allMoved));
        if (running.ids().size() + 2 <= SERVERS_MAX) {
            Layout grown = running.with(unused.get(0), Line.VOTER).with(unused.get(1), Line.VOTER);
            edits.addAll(Collections.nCopies(voters == 1 ? 5 : 2, grown));
        }
        if (voters > 1) {
            edits.add(running.with(voter, running.line(voter).moved()));
            edits.addAll(List.of(changedByOne(), changedByOne()));
        }
        if (voters > 2) {
            Layout smaller = running.without(voter);
            edits.add(smaller.with(unused.get(0), Line.VOTER));
            if (voters > 3 || running.observers().isEmpty()) {
                edits.addAll(Collections.nCopies(voters - 2, smaller.without(choices.any(smaller.voters()))));
            }
        }
        return choices.any(edits);
    }

    /** Adds, removes, promotes or demotes one server. */
    private Layout changedByOne() {
        List<Layout> changes = new ArrayList<>();
        if (running.ids().size() < SERVERS_MAX) {
            int id = unusedIds().get(0);
            changes.addAll(List.of(running.with(id, Line.VOTER), running.with(id, Line.OBSERVER)));
        }
        List<Integer> dispensable = new ArrayList<>(running.observers());
        if (running.voters().size() > 2) {
            dispensable.add(choices.any(running.voters()));
        }
        for (int id : dispensable) {
            changes.add(running.without(id));
            changes.add(running.with(id, running.line(id).withOtherRole()));
        }
        return choices.any(changes);
    }

    /** A server that has been removed keeps its data, and returns with it. */
    private List<Integer> unusedIds() {
        return IntStream.rangeClosed(1, Layout.ID_MAX)
                .filter(id -> !running.ids().contains(id))
                .boxed()
                .toList();
    }

    private void deploy(String purpose, Layout next) {
        Layout previous = running;
        configured = next;
        running = next;
        followsRollingEdit = false;
        if (choices.oneIn(3)) {
            SortedSet<Integer> removed = new TreeSet<>(previous.ids());
            next.ids().forEach(removed::remove);
            List<Integer> order = choices.shuffled(next.ids());
            add(purpose + ": " + next + ", rolling restart of " + order, deployment -> {
                for (int id : order) {
                    deployment.stop(List.of(id));
                    deployment.configure(List.of(id), next);
                    deployment.start(List.of(id));
                    deployment.awaitService();
                }
                deployment.stop(removed);
            });
            followsRollingEdit = next.reconfigEnabled();
        } else {
            backedUp = previous.ids();
            whileAllAreStopped(purpose + ": " + next, deployment -> {
                deployment.backUp(previous.ids());
                deployment.configure(next.ids(), next);
            });
        }
    }

    private void reconfigure() {
        Layout previous = running;
        Layout next = changedByOne();
        boolean recorded = !choices.oneIn(3);
        beforeReconfigurations.add(configured);
        running = next;
        configured = recorded ? next : configured;
        List<Integer> joining = difference(next, previous);
        add("reconfig to " + next.lines() + (recorded ? "" : ", leaving the old lines"), deployment -> {
            deployment.configure(joining, next);
            deployment.start(joining);
            deployment.awaitService();
            deployment.reconfigure(next);
            deployment.stop(difference(previous, next));
            if (recorded) {
                next.ids().forEach(id -> deployment.host(id).setTemplate(next));
            }
        });
    }

    private static List<Integer> difference(Layout all, Layout excluded) {
        return all.ids().stream().filter(id -> !excluded.ids().contains(id)).toList();
    }

    private void restartOne() {
        int id = choices.any(running.ids());
        add("kill and start " + id, deployment -> {
            deployment.host(id).kill();
            deployment.start(List.of(id));
        });
    }

    private void restartAll() {
        List<Integer> ids = running.ids();
        backedUp = ids;
        whileAllAreStopped("back up", deployment -> deployment.backUp(ids));
    }

    private void toggleWriteProtection() {
        writeProtected = !writeProtected;
        boolean readOnly = writeProtected;
        Layout layout = configured;
        running = layout;
        whileAllAreStopped("regenerate zoo.cfg, " + (readOnly ? "read-only" : "writable"), deployment -> {
            deployment.configure(layout.ids(), layout);
            deployment.protectConfigurations(readOnly);
        });
    }

    private void wipeOne() {
        int id = choices.any(running.ids());
        whileStopped(
                "wipe " + id, List.of(id), deployment -> deployment.host(id).wipe());
    }

    private void copyData() {
        List<Integer> pair = choices.shuffled(running.ids()).subList(0, 2);
        int from = pair.get(0);
        int to = pair.get(1);
        whileStopped("copy the data of " + from + " to " + to, pair, deployment -> deployment
                .host(to)
                .copyDataOf(deployment.host(from)));
    }

    private void restoreOne() {
        int id = choices.any(backedUp.stream().filter(running.ids()::contains).toList());
        whileStopped(
                "restore " + id, List.of(id), deployment -> deployment.host(id).restore());
    }

    private void restoreAll() {
        Layout layout = configured;
        running = layout;
        whileAllAreStopped("restore " + backedUp + ", wipe the others, regenerate zoo.cfg", deployment -> {
            deployment.restore();
            deployment.configure(layout.ids(), layout);
        });
    }

    /** Shows whether the reported voters really vote. */
    private void killMinority() {
        List<Integer> voters = choices.shuffled(running.voters());
        List<Integer> minority = voters.subList(0, (voters.size() - 1) / 2);
        if (!minority.isEmpty()) {
            add("kill " + minority, deployment -> {
                for (int id : minority) {
                    deployment.host(id).kill();
                }
            });
        }
    }

    private void whileStopped(String description, List<Integer> ids, Action action) {
        add(description, deployment -> {
            deployment.stop(ids);
            action.applyTo(deployment);
            deployment.start(ids);
        });
    }

    private void whileAllAreStopped(String description, Action action) {
        List<Integer> order = choices.shuffled(running.ids());
        boolean together = choices.oneIn(2);
        add(description + ", full restart of " + order + (together ? " together" : " in turn"), deployment -> {
            deployment.stopAll();
            action.applyTo(deployment);
            if (together) {
                deployment.start(order);
            } else {
                for (int id : order) {
                    deployment.start(List.of(id));
                }
            }
        });
    }

    private void add(String description, Action action) {
        Set<KnownDifference> differences = EnumSet.noneOf(KnownDifference.class);
        if (configured.reconfigEnabled()) {
            differences.add(KnownDifference.EDIT_NEEDS_THE_OLD_QUORUM);
        }
        if (followsRollingEdit) {
            differences.add(KnownDifference.ROLLING_EDIT_APPLIES_AT_THE_NEXT_FULL_RESTART);
        }
        if (beforeReconfigurations.contains(configured)) {
            differences.add(KnownDifference.OLD_LINES_DO_NOT_UNDO_A_RECONFIGURATION);
        }
        steps.add(new Step(description, differences, action));
    }
}
