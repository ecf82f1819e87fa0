package io.zookit.assembly.procedures;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.assembly.procedures.Procedure.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.Predicate;

/** Runs a procedure on ZooKeeper, and requires Zookit to be as good after each step. */
final class Comparison {
    /** Longer than {@code initLimit}. If ZooKeeper needs more time, the comparison ends at that step. */
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(30);

    private Comparison() {}

    /** Returns the result of each step, up to the first that leaves ZooKeeper unhealthy. */
    static List<Observation> runReference(Procedure procedure, Deployment deployment) throws Exception {
        List<Observation> results = new ArrayList<>();
        for (Step step : procedure.steps()) {
            step.action().applyTo(deployment);
            Observation result = observeRecovery(deployment);
            results.add(result);
            if (!result.healthy()) {
                break;
            }
        }
        assertTrue(results.get(0).healthy(), () -> "ZooKeeper does not start\n" + deployment.logs());
        return results;
    }

    /** Runs the same steps on Zookit, up to the first known difference, and returns a report. */
    static String compare(Procedure procedure, List<Observation> reference, Deployment deployment) {
        StringJoiner report = new StringJoiner("\n", "", "\n").add(procedure.name() + " " + procedure.options());
        try {
            for (int i = 0; i < reference.size(); i++) {
                if (!compareStep(procedure.steps().get(i), reference.get(i), deployment, report)) {
                    break;
                }
            }
        } catch (Exception | AssertionError failure) {
            throw new AssertionError(report + failure.toString() + "\n" + deployment.logs(), failure);
        }
        return report.toString();
    }

    /** Returns whether both deployments are in the same state afterwards. */
    private static boolean compareStep(Step step, Observation expected, Deployment deployment, StringJoiner report)
            throws Exception {
        report.add("  " + step.description()).add("    ZooKeeper: " + expected);
        step.action().applyTo(deployment);
        if (!expected.healthy()) {
            Observation actual = observeRecovery(deployment);
            report.add("    Zookit:    " + actual);
            assertTrue(actual.leaders().size() <= Math.max(1, expected.leaders().size()), "Zookit has more leaders");
            return false;
        }
        Function<Observation, Optional<KnownDifference>> explanation = seen -> step.differences().stream()
                .filter(difference -> difference.explains(expected, seen, deployment))
                .findFirst();
        Observation actual = observeUntil(
                deployment,
                Running.PATIENCE,
                expected.serving(),
                seen -> seen.isAsGoodAs(expected) || explanation.apply(seen).isPresent());
        report.add("    Zookit:    " + actual);
        if (actual.isAsGoodAs(expected)) {
            deployment.stepEnded(actual);
            return true;
        }
        KnownDifference difference =
                explanation.apply(actual).orElseThrow(() -> new AssertionError("Zookit differs from ZooKeeper"));
        report.add("    known difference: " + difference);
        return false;
    }

    private static Observation observeRecovery(Deployment deployment) throws Exception {
        Observation result = observeUntil(deployment, RECOVERY_TIMEOUT, deployment.running(), Observation::healthy);
        return result.healthy() ? result : deployment.observe(Set.of());
    }

    /** Returns the first accepted observation, or the last one. */
    private static Observation observeUntil(
            Deployment deployment, Duration timeout, Set<Integer> required, Predicate<Observation> accepted)
            throws Exception {
        Observation[] last = new Observation[1];
        Waiting.within(timeout, () -> {
            last[0] = deployment.observe(required);
            return accepted.test(last[0]);
        });
        return last[0];
    }
}
