package io.zookit.assembly.procedures;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.procedures.Procedure.Step;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;

/**
 * Runs a procedure on Zookit. A step that misses its goal or interrupts the service must be as good as on ZooKeeper. If it leaves
 * a member that waits or refuses to start, the {@link Operator} must be able to correct that.
 */
final class Comparison {
    private final Procedure procedure;
    private final Deployment deployment;
    private final ReferenceRun reference;
    private final StringJoiner report = new StringJoiner("\n", "", "\n");

    private Comparison(Procedure procedure, Deployment deployment, ReferenceRun reference) {
        this.procedure = procedure;
        this.deployment = deployment;
        this.reference = reference;
    }

    /** Runs the steps as long as the later ones apply, and returns a report. */
    static String run(Procedure procedure, Path directory) throws Exception {
        try (Deployment apache = new Deployment(directory.resolve("apache"), Member.Kind.APACHE, procedure.options());
                Deployment zookit =
                        new Deployment(directory.resolve("zookit"), Member.Kind.OURS, procedure.options())) {
            return new Comparison(procedure, zookit, new ReferenceRun(procedure, apache)).runSteps();
        }
    }

    private String runSteps() {
        report.add(procedure.name() + " " + procedure.options());
        try {
            for (int i = 0; i < procedure.steps().size(); i++) {
                if (!runStep(i)) {
                    break;
                }
            }
        } catch (Exception | AssertionError failure) {
            throw new AssertionError(report + failure.toString() + "\n" + deployment.logs(), failure);
        }
        return report.toString();
    }

    /** Returns whether the procedure can continue. */
    private boolean runStep(int index) throws Exception {
        Step step = procedure.steps().get(index);
        report.add("  " + step.description());
        step.action().applyTo(deployment);
        Set<String> outages = deployment.takeOutages();
        Observation actual = deployment.observeUntil(Running.PATIENCE, deployment.started(), Observation::isFinal);
        report.add("    Zookit:    " + describe(actual, outages));
        assertNotEquals(Observation.VOTERS_DIFFER, actual.fault());
        if (!actual.healthy()) {
            deployment.shareKnownWrites(actual);
            assertEquals(Set.of(), deployment.waitingWithoutFork(), "Members wait without a write of their own");
        }
        boolean reached = step.goal().filter(goal -> goal.isReachedIn(actual)).isPresent();
        assertTrue(reached || !hasGoal(step, Goal.Kind.PROMISED), "The manual promises another result");
        if (!outages.isEmpty()) {
            reference.after(index).ifPresent(expected -> compareOutages(outages, expected));
        }
        boolean isAsGood =
                reached || lacksQuorum(step, actual) || matchesReference(step, actual, reference.after(index));
        if (step.goal().isEmpty()) {
            deployment.stepEnded(actual);
            return isAsGood;
        }
        Observation result = actual.healthy() ? actual : followAdvice(index);
        deployment.stepEnded(result);
        return step.goal().get().isReachedIn(result) || (actual.healthy() && hasGoal(step, Goal.Kind.ATTEMPTED));
    }

    /** Returns whether too few of the old and of the new voters were started, so that ZooKeeper cannot serve either. */
    private boolean lacksQuorum(Step step, Observation actual) {
        Set<Integer> started = deployment.started();
        return actual.serving().isEmpty()
                && !Voter.isQuorum(started, deployment.previousVoters())
                && step.goal()
                        .filter(goal -> !Voter.isQuorum(started, Voter.of(goal.layout())))
                        .isPresent();
    }

    private static boolean hasGoal(Step step, Goal.Kind kind) {
        return step.goal().filter(goal -> goal.kind() == kind).isPresent();
    }

    private void compareOutages(Set<String> outages, ReferenceRun.Result expected) {
        report.add("    ZooKeeper: " + describe(expected.observation(), expected.outages()));
        assertTrue(
                !expected.observation().healthy() || expected.outages().containsAll(outages),
                "Zookit has an outage that ZooKeeper lacks");
    }

    /** Fails if Zookit is worse without a known reason. Returns whether both deployments are healthy and in the same state. */
    private boolean matchesReference(Step step, Observation actual, Optional<ReferenceRun.Result> result)
            throws Exception {
        if (result.isEmpty()) {
            report.add("    ZooKeeper has failed at an earlier step");
            assertTrue(actual.healthy() || !actual.serving().containsAll(deployment.started()), actual.fault());
            return false;
        }
        Observation expected = result.get().observation();
        report.add("    ZooKeeper: " + expected);
        if (!expected.healthy()) {
            assertTrue(actual.leaders().size() <= Math.max(1, expected.leaders().size()), "Zookit has more leaders");
            return false;
        }
        Observation current = deployment.observe(expected.serving());
        if (current.isAsGoodAs(expected)) {
            return true;
        }
        for (KnownDifference difference : step.differences()) {
            if (difference.explains(expected, current, deployment)) {
                report.add("    known difference: " + difference);
                return false;
            }
        }
        throw new AssertionError("Zookit differs from ZooKeeper: " + current);
    }

    private Observation followAdvice(int index) throws Exception {
        int previous = Math.max(0, index - 1);
        if (hasGoal(procedure.steps().get(previous), Goal.Kind.ATTEMPTED)) {
            previous--;
        }
        Operator operator = new Operator(deployment, layoutAfter(previous), layoutAfter(index), report);
        return operator.recover(procedure.name().hashCode());
    }

    private Layout layoutAfter(int index) {
        return procedure.steps().get(index).goal().orElseThrow().layout();
    }

    private static String describe(Observation seen, Set<String> outages) {
        return seen + (outages.isEmpty() ? "" : ", outages " + outages);
    }
}
