package io.zookit.assembly.procedures;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.zookit.assembly.procedures.Procedure.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Runs a procedure on ZooKeeper, but only as far as a comparison needs it. */
final class ReferenceRun {
    /** Longer than {@code initLimit}. If ZooKeeper needs more time, the step counts as failed. */
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(30);

    private final Procedure procedure;
    private final Deployment deployment;
    private final List<Result> results = new ArrayList<>();

    /** @param outages the moments of the step at which a client could not write */
    record Result(Observation observation, Set<String> outages) {}

    ReferenceRun(Procedure procedure, Deployment deployment) {
        this.procedure = procedure;
        this.deployment = deployment;
    }

    /** Returns the result of a step, or empty if an earlier one has left ZooKeeper unhealthy. */
    Optional<Result> after(int step) throws Exception {
        while (results.size() <= step) {
            if (!results.stream().allMatch(result -> result.observation().healthy())) {
                return Optional.empty();
            }
            Step next = procedure.steps().get(results.size());
            next.action().applyTo(deployment);
            Observation seen = deployment.observeUntil(RECOVERY_TIMEOUT, deployment.running(), Observation::isFinal);
            Observation result = seen.isFinal() ? seen : deployment.observe(Set.of());
            assertFalse(
                    results.isEmpty() && result.serving().isEmpty(),
                    () -> "ZooKeeper does not start\n" + deployment.logs());
            results.add(new Result(result, deployment.takeOutages()));
        }
        return Optional.of(results.get(step));
    }
}
