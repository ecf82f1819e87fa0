package io.zookit.cli.rollout;

import static io.zookit.cli.common.EnsembleAccess.refusal;

import io.zookit.model.Zxid;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The loop that replaces the server of one member at a time. It selects each member from a new status, so the leader is last even if the leadership
 * moves.
 *
 * @param <S> the status of the ensemble
 * @param describe explains a status after a timeout
 * @param timeoutMillis the limit of each wait
 */
record Rollout<S>(Supplier<S> query, Function<S, String> describe, Terminal terminal, long timeoutMillis) {
    /** The steps in which the commands differ. A value of {@code M} identifies a member. */
    interface Procedure<S, M> {
        /** Waits until the ensemble is ready for the next step. */
        S awaitReady();

        /** Returns the members that remain to be replaced, in order. With the leader last, the leadership changes only once. */
        List<M> pending(S status);

        /** Replaces a member's server, and returns once the new one serves. */
        void replace(M member, S before);

        /** Returns the last zxid of each member that is serving. */
        Map<M, Long> zxids(S status);

        /** Completes the step of a member that has caught up. */
        void finish(M member, S before);
    }

    /** Replaces all pending members, and stops at the first failure, which is a {@code ToolException}. */
    <M> void run(Procedure<S, M> procedure) {
        S before = procedure.awaitReady();
        while (!procedure.pending(before).isEmpty()) {
            M member = procedure.pending(before).getFirst();
            procedure.replace(member, before);
            awaitCatchUp("the restarted member has caught up", procedure, List.of(member));
            procedure.finish(member, before);
            before = procedure.awaitReady();
        }
    }

    /**
     * Waits until some members have reached the highest zxid that the ensemble has now. Until the first write of an epoch, the leader reports the counter
     * 0, while a synchronized follower may report the last zxid of the previous epoch.
     */
    <M> S awaitCatchUp(String goal, Procedure<S, M> procedure, List<M> members) {
        long newest = procedure.zxids(query.get()).values().stream()
                .max(Long::compareUnsigned)
                .orElse(0L);
        return await(
                goal,
                status -> members.stream()
                        .map(procedure.zxids(status)::get)
                        .allMatch(own ->
                                own != null && (Zxid.counter(newest) == 0 || Long.compareUnsigned(own, newest) >= 0)));
    }

    /** Queries the status until it meets a condition, and returns it. */
    S await(String goal, Predicate<S> condition) {
        long end = terminal.nowMillis() + timeoutMillis;
        while (true) {
            S status = query.get();
            if (condition.test(status)) {
                return status;
            }
            if (terminal.nowMillis() >= end) {
                throw refusal("timed out waiting until " + goal + "; current status:\n" + describe.apply(status));
            }
            terminal.pause();
        }
    }
}
