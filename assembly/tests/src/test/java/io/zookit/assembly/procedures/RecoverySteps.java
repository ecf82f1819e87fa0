package io.zookit.assembly.procedures;

import io.zookit.assembly.procedures.Procedure.Step;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Generates the steps with which an operator replaces lost hosts, or serves without them. They need three voters. */
record RecoverySteps(Choices choices, Plan plan) {
    void addAny() {
        List<Runnable> possible = List.of(
                this::replaceAtNewAddress,
                this::runSomeStandalone,
                this::loseMajority,
                this::rebuildFromSurvivor,
                this::forceQuorum);
        choices.any(possible).run();
    }

    private void replaceAtNewAddress() {
        int id = choices.any(plan.running.voters());
        Layout next = plan.running.with(id, plan.running.line(id).moved());
        List<Integer> others = choices.shuffled(next.without(id).ids());
        plan.running = next;
        plan.configured = next;
        plan.add(
                "replace " + id + " at a new address, "
                        + (next.reconfigEnabled() ? "reconfig" : "rolling edit of " + others),
                deployment -> {
                    deployment.host(id).kill();
                    deployment.awaitService("after the failure");
                    deployment.host(id).wipe();
                    if (next.reconfigEnabled()) {
                        deployment.reconfigure(next);
                        others.forEach(other -> deployment.host(other).setTemplate(next));
                    } else {
                        deployment.reload(others, next);
                    }
                    deployment.start(List.of(id), next);
                    deployment.awaitService("after the replacement");
                    for (int other : next.reconfigEnabled() ? List.<Integer>of() : others) {
                        deployment.restart(other, next, stopped -> stopped.configure(List.of(other), next));
                    }
                });
    }

    /** An election cannot detect a fork, so the manual says to return such members while the others have a leader. */
    private void runSomeStandalone() {
        Layout layout = plan.running;
        boolean writes = choices.oneIn(2);
        int voters = layout.voters().size();
        int minority = layout.grouped() ? 1 : (voters - 1) / 2;
        List<Integer> ids =
                choices.shuffled(layout.voters()).subList(0, writes ? minority : choices.any(List.of(2, voters)));
        plan.add(
                "run " + ids + " standalone " + (writes ? "with" : "without") + " writes",
                Plan.forkIf(writes),
                deployment -> {
                    deployment.stopInTurn(ids, layout);
                    deployment.runStandalone(ids, writes ? ids : List.of());
                    deployment.start(ids, layout);
                });
    }

    private void loseMajority() {
        Layout layout = plan.running;
        int survivor = choices.any(layout.voters());
        List<Integer> others = choices.shuffled(layout.without(survivor).voters());
        List<Integer> replaced = others.subList(0, choices.any(List.of(0, others.size() - 1, others.size())));
        plan.ended = replaced.size() < others.size();
        plan.add(
                "lose " + others + ", start " + replaced + " empty",
                Set.of(KnownDifference.EMPTY_MEMBER_WAITS_FOR_ALL_VOTERS),
                deployment -> {
                    deployment.stopInTurn(others, layout);
                    deployment.lost().addAll(others.subList(replaced.size(), others.size()));
                    deployment.wipe(others);
                    deployment.start(replaced, layout);
                });
    }

    private void rebuildFromSurvivor() {
        Layout layout = plan.running;
        List<Integer> survivor = List.of(choices.any(layout.voters()));
        List<Integer> others = layout.without(survivor.get(0)).ids();
        boolean seeded = !choices.oneIn(3);
        plan.configured = layout;
        plan.backedUp = List.of();
        plan.add(
                "run the survivor " + survivor + " standalone, start the others "
                        + (seeded ? "with its older backup" : "empty"),
                deployment -> {
                    Host host = deployment.host(survivor.get(0));
                    deployment.stopInTurn(others, layout);
                    deployment.stopAll();
                    deployment.runStandalone(survivor, survivor);
                    host.backUp();
                    deployment.runStandalone(survivor, survivor);
                    deployment.start(survivor, layout);
                    deployment.wipe(others);
                    for (int id : others) {
                        if (seeded) {
                            deployment.host(id).restoreBackupOf(host);
                        }
                        deployment.start(List.of(id), layout);
                    }
                });
    }

    /** On ZooKeeper, the operator removes the other lines instead. */
    private void forceQuorum() {
        Layout old = plan.configured;
        int id = choices.any(plan.running.voters());
        boolean restoresLines = old.reconfigEnabled() && plan.steps.size() == 1;
        Layout previous = plan.running;
        Layout alone = previous.withOnly(id);
        plan.running = alone;
        plan.configured = alone;
        plan.backedUp = List.of();
        plan.add("force a quorum on " + id, deployment -> {
            Host host = deployment.host(id);
            deployment.stopInTurn(previous.without(id).ids(), previous);
            deployment.stopAll();
            deployment.wipe(IntStream.rangeClosed(1, Layout.ID_MAX)
                    .filter(other -> other != id)
                    .boxed()
                    .toList());
            host.setTemplate(alone);
            if (deployment.isReference()) {
                host.generateConfiguration();
            } else {
                host.runTool("force-quorum", host.member().configuration().toString(), "--yes")
                        .expect(0);
            }
            host.editConfiguration(UnaryOperator.identity());
            deployment.start(List.of(id));
        });
        plan.removed.clear();
        plan.beforeReconfigurations.add(old);
        if (restoresLines) {
            plan.ended = true;
            plan.steps.add(new Step(
                    "restore the old lines", Set.of(), Optional.of(new Goal(alone, Goal.Kind.PROMISED)), deployment -> {
                        deployment.stopAll();
                        deployment.start(List.of(id), old);
                    }));
        }
    }
}
