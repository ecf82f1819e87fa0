package io.zookit.assembly.procedures;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Release;
import io.zookit.assembly.procedures.Layout.Line;
import io.zookit.assembly.procedures.Procedure.Action;
import io.zookit.assembly.procedures.Procedure.Option;
import io.zookit.assembly.procedures.Procedure.Step;
import java.util.ArrayList;
import java.util.Collections;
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
    private final Set<Option> options;
    private final Plan plan;
    private boolean writeProtected;

    /** The members that still run the previous release. */
    private List<Integer> notUpgraded = List.of();

    private MembershipProcedures(Choices choices, Set<Option> options) {
        this.options = options;
        this.choices = choices;
        int voters = choices.any(List.of(1, 1, 3, 3, 3, 3, 3, 3, 3, 5));
        Layout first = Layout.of(voters, voters == 3 && choices.oneIn(4) ? 1 : 0, !choices.oneIn(3));
        plan = new Plan(choices.oneIn(6) ? first.withGroupsToggled() : first);
    }

    static Procedure generate(long seed) {
        Choices choices = new Choices(seed);
        Set<Option> options = choices.options();
        return new Procedure("membership " + seed, options, new MembershipProcedures(choices, options).steps());
    }

    private List<Step> steps() {
        install();
        while (plan.steps.size() <= GENERATED_STEPS && !plan.ended) {
            choices.any(notUpgraded.isEmpty() ? possibleSteps() : stepsDuringAnUpgrade())
                    .run();
        }
        if (!plan.ended && notUpgraded.isEmpty()) {
            if (choices.oneIn(10) && plan.running.voters().size() > 2) {
                causeRefusal();
            }
            killMinority();
        }
        return plan.steps;
    }

    private void install() {
        Layout first = plan.configured;
        if (first.ids().size() > 1 && choices.oneIn(5)) {
            List<Integer> written = choices.shuffled(first.voters()).subList(0, choices.any(List.of(0, 0, 1, 2)));
            plan.add(
                    "try each server standalone, write on " + written + ", start " + first,
                    Plan.forkIf(written.size() > 1),
                    deployment -> {
                        deployment.protectData();
                        deployment.runStandalone(first.ids(), written);
                        deployment.start(first.ids(), first);
                    });
            return;
        }
        List<Integer> old = choices.oneIn(5)
                ? choices.shuffled(first.ids()).subList(0, first.ids().size() / 2 + 1)
                : List.of();
        notUpgraded = old;
        plan.add("start " + first + (old.isEmpty() ? "" : ", with the previous release on " + old), deployment -> {
            deployment.protectData();
            for (int id : old) {
                deployment.host(id).member().runs(Release.previous().distribution());
            }
            deployment.start(first.ids(), first);
        });
    }

    /** The manual says to finish an upgrade before an edit. */
    private List<Runnable> stepsDuringAnUpgrade() {
        List<Runnable> possible =
                new ArrayList<>(List.of(this::upgrade, this::upgrade, this::restartOne, this::restartAll));
        if (plan.running.voters().size() > 2) {
            possible.add(this::wipeOne);
            if (plan.running.reconfigEnabled()) {
                possible.add(() -> reconfigure(true));
            }
        }
        return possible;
    }

    private void upgrade() {
        List<Integer> all = notUpgraded;
        List<Integer> order = all.stream().filter(plan.running.ids()::contains).toList();
        Layout layout = plan.running;
        notUpgraded = List.of();
        plan.add("upgrade " + order, deployment -> {
            all.forEach(id -> deployment.host(id).member().runs(Distribution.built()));
            for (int id : order) {
                deployment.restart(id, layout, unchanged -> {});
            }
        });
    }

    /** A step that is listed more often is more likely. */
    private List<Runnable> possibleSteps() {
        List<Runnable> possible = new ArrayList<>(Collections.nCopies(5, () -> deploy("edit", edited())));
        possible.add(() -> deploy("toggle reconfigEnabled", plan.running.withReconfigToggled()));
        possible.add(() -> deploy("regenerate zoo.cfg", plan.configured));
        possible.addAll(List.of(this::restartOne, this::restartAll, this::toggleWriteProtection, this::wipeAll));
        if (plan.running.reconfigEnabled() && plan.running.voters().size() > 1) {
            possible.addAll(Collections.nCopies(5, () -> reconfigure(!choices.oneIn(3))));
        }
        if (plan.running.voters().size() > 2) {
            possible.addAll(List.of(this::wipeOne, this::copyData, this::copyLiveData, this::editWithMemberDown));
            possible.addAll(Collections.nCopies(8, new RecoverySteps(choices, plan)::addAny));
            if (!Collections.disjoint(plan.backedUp, plan.running.ids())) {
                possible.addAll(Collections.nCopies(2, this::restoreOne));
            }
        }
        if (!plan.backedUp.isEmpty()) {
            possible.addAll(Collections.nCopies(2, this::restoreAll));
        }
        return possible;
    }

    private Layout edited() {
        int voters = plan.running.voters().size();
        int voter = choices.any(plan.running.voters());
        List<Integer> unused = unusedIds();
        Layout allMoved = plan.running;
        for (int id : plan.running.ids()) {
            allMoved = allMoved.with(id, plan.running.line(id).moved());
        }
        List<Layout> edits = new ArrayList<>(List.of(allMoved));
        if (plan.running.ids().size() + 2 <= SERVERS_MAX) {
            Layout grown = plan.running.with(unused.get(0), Line.VOTER).with(unused.get(1), Line.VOTER);
            edits.addAll(Collections.nCopies(voters == 1 ? 5 : 2, grown));
        }
        if (voters > 1) {
            edits.add(plan.running.with(voter, plan.running.line(voter).moved()));
            edits.addAll(List.of(changedByOne(), changedByOne()));
        }
        if (voters > 2) {
            edits.add(plan.running.withGroupsToggled());
            Layout smaller = plan.running.without(voter);
            edits.add(smaller.with(unused.get(0), Line.VOTER));
            if (voters > 3 || plan.running.observers().isEmpty()) {
                edits.addAll(Collections.nCopies(voters - 2, smaller.without(choices.any(smaller.voters()))));
            }
        }
        return choices.any(edits);
    }

    /** Adds, removes, promotes or demotes one server. */
    private Layout changedByOne() {
        List<Layout> changes = new ArrayList<>();
        if (plan.running.ids().size() < SERVERS_MAX) {
            int id = unusedIds().get(0);
            changes.addAll(List.of(plan.running.with(id, Line.VOTER), plan.running.with(id, Line.OBSERVER)));
        }
        List<Integer> dispensable = new ArrayList<>(plan.running.observers());
        if (plan.running.voters().size() > 2) {
            dispensable.add(choices.any(plan.running.voters()));
        }
        for (int id : dispensable) {
            changes.add(plan.running.without(id));
            changes.add(plan.running.with(id, plan.running.line(id).withOtherRole()));
        }
        return choices.any(changes);
    }

    /** A server that has been removed keeps its data, and returns with it. */
    private List<Integer> unusedIds() {
        return IntStream.rangeClosed(1, Layout.ID_MAX)
                .filter(id -> !plan.running.ids().contains(id))
                .boxed()
                .toList();
    }

    private void deploy(String purpose, Layout next) {
        Layout previous = plan.running;
        plan.configured = next;
        plan.running = next;

        SortedSet<Integer> removed = new TreeSet<>(difference(previous, next));
        boolean needsFullRestart = next.reconfigEnabled() && previous.reconfigEnabled() && !next.equals(previous);
        // The removed servers would continue beside the remaining one, as in ZooKeeper.
        boolean splits = Voter.isQuorum(removed, Voter.of(previous))
                && !(needsFullRestart && options.contains(Option.STANDALONE_DISABLED));
        if (choices.oneIn(3) && !splits) {
            List<Integer> order = choices.shuffled(next.ids());
            plan.add(
                    purpose + ": " + next + ", rolling restart of " + order,
                    Set.of(),
                    needsFullRestart ? Goal.Kind.ATTEMPTED : Goal.Kind.ASSUMED,
                    deployment -> {
                        for (int id : order) {
                            deployment.restart(id, previous, stopped -> stopped.configure(List.of(id), next));
                        }
                        deployment.stop(removed);
                    });
            if (needsFullRestart) {
                // ZooKeeper has overwritten the lines that did not apply, and Zookit must have kept them.
                whileAllAreStopped(
                        "apply the lines",
                        deployment -> deployment.configure(deployment.isReference() ? next.ids() : List.of(), next));
            }
        } else {
            plan.backedUp = previous.ids();
            whileAllAreStopped(purpose + ": " + next, deployment -> {
                deployment.backUp(previous.ids());
                deployment.configure(next.ids(), next);
            });
        }
    }

    /** @param recorded whether the operator also updates the source of {@code zoo.cfg} */
    private void reconfigure(boolean recorded) {
        Layout previous = plan.running;
        Layout next = changedByOne();
        plan.beforeReconfigurations.add(plan.configured);
        plan.running = next;
        plan.configured = recorded ? next : plan.configured;
        List<Integer> joining = difference(next, previous);
        plan.add("reconfig to " + next.lines() + (recorded ? "" : ", leaving the old lines"), deployment -> {
            deployment.configure(joining, next);
            deployment.start(joining);
            deployment.awaitService("before the reconfiguration");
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
        int id = choices.any(plan.running.ids());
        plan.add("kill and start " + id, deployment -> {
            deployment.host(id).kill();
            deployment.start(List.of(id));
        });
    }

    private void restartAll() {
        List<Integer> ids = plan.running.ids();
        plan.backedUp = ids;
        whileAllAreStopped("back up", deployment -> deployment.backUp(ids));
    }

    private void toggleWriteProtection() {
        writeProtected = !writeProtected;
        boolean readOnly = writeProtected;
        Layout layout = plan.configured;
        plan.running = layout;
        whileAllAreStopped("regenerate zoo.cfg, " + (readOnly ? "read-only" : "writable"), deployment -> {
            deployment.configure(layout.ids(), layout);
            deployment.protectConfigurations(readOnly);
        });
    }

    private void wipeOne() {
        int id = choices.any(plan.running.ids());
        whileStopped("wipe " + id, id, deployment -> deployment.host(id).wipe());
    }

    private void copyData() {
        List<Integer> pair = choices.shuffled(plan.running.ids()).subList(0, 2);
        int from = pair.get(0);
        int to = pair.get(1);
        Layout layout = plan.running;
        plan.add("copy the data of " + from + " to " + to, deployment -> {
            deployment.stopInTurn(List.of(to, from), layout);
            deployment.host(to).copyDataOf(deployment.host(from));
            deployment.start(pair);
        });
    }

    private void copyLiveData() {
        List<Integer> pair = choices.shuffled(plan.running.ids());
        plan.backedUp = List.of();
        whileStopped("copy the live data of " + pair.get(0) + " to " + pair.get(1), pair.get(1), deployment -> {
            deployment.host(pair.get(0)).backUp();
            deployment.host(pair.get(1)).restoreBackupOf(deployment.host(pair.get(0)));
        });
    }

    /** Wipes all members, if possible between two reconfigurations, because the kept file then has a version above the new zxids. */
    private void wipeAll() {
        boolean reconfigures =
                plan.running.reconfigEnabled() && plan.running.voters().size() > 1;
        if (reconfigures) {
            reconfigure(true);
        }
        List<Integer> ids = plan.running.ids();
        plan.backedUp = List.of();
        plan.removed.clear();
        plan.add("wipe all, keep zoo.cfg", deployment -> {
            deployment.stopAll();
            deployment.wipe(IntStream.rangeClosed(1, Layout.ID_MAX).boxed().toList());
            deployment.application().expectOnly(Set.of());
            deployment.start(ids);
        });
        if (reconfigures) {
            reconfigure(true);
        }
    }

    private void editWithMemberDown() {
        Layout next = edited();
        int down = choices.any(plan.running.voters().stream()
                .filter(id -> !next.voters().equals(List.of(id)))
                .toList());
        List<Integer> others = next.without(down).ids();
        plan.running = next;
        plan.configured = next;

        plan.add(
                "kill " + down + ", edit: " + next + ", full restart of " + others,
                Set.of(KnownDifference.EMPTY_MEMBER_WAITS_FOR_ALL_VOTERS),
                Goal.Kind.ASSUMED,
                deployment -> {
                    deployment.host(down).kill();
                    deployment.awaitService("after the failure");
                    deployment.stopAllFor(next);
                    deployment.configure(next.ids(), next);
                    deployment.start(others);
                });
        if (next.ids().contains(down)) {
            // A remedy may have started it.
            plan.add(
                    "start " + down,
                    deployment -> deployment.start(deployment.running().contains(down) ? List.of() : List.of(down)));
        }
    }

    private void restoreOne() {
        int id = choices.any(
                plan.backedUp.stream().filter(plan.running.ids()::contains).toList());
        int from = choices.oneIn(2) ? id : choices.any(plan.backedUp);
        whileStopped(
                "restore the backup of " + from + " on " + id,
                id,
                deployment -> deployment.host(id).restoreBackupOf(deployment.host(from)));
    }

    private void restoreAll() {
        Layout layout = plan.configured;
        plan.running = layout;
        whileAllAreStopped("restore " + plan.backedUp + ", wipe the others, regenerate zoo.cfg", deployment -> {
            deployment.restore();
            deployment.configure(layout.ids(), layout);
        });
    }

    private void causeRefusal() {
        Layout layout = plan.running;
        int id = choices.any(layout.ids());
        if (choices.oneIn(2)) {
            whileStopped(
                    "wipe " + id + " with its myid",
                    id,
                    deployment -> deployment.host(id).wipeWithId());
        } else {
            whileStopped(
                    "give " + id + " lines without its own",
                    id,
                    deployment -> deployment.configure(List.of(id), layout.without(id)));
        }
    }

    /** Shows whether the reported voters really vote. */
    private void killMinority() {
        List<Integer> voters = choices.shuffled(plan.running.voters());
        List<Integer> minority = voters.subList(0, (voters.size() - 1) / 2);
        if (!minority.isEmpty()) {
            plan.add("kill " + minority, deployment -> {
                for (int id : minority) {
                    deployment.host(id).kill();
                }
            });
        }
    }

    private void whileStopped(String description, int id, Action action) {
        Layout layout = plan.running;
        plan.add(description, deployment -> deployment.restart(id, layout, action));
    }

    private void whileAllAreStopped(String description, Action action) {
        List<Integer> order = choices.shuffled(plan.running.ids());
        Layout layout = plan.running;
        boolean together = choices.oneIn(2);
        plan.add(description + ", full restart of " + order + (together ? " together" : " in turn"), deployment -> {
            deployment.stopAllFor(layout);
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
}
