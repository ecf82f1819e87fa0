package io.zookit.cli.rollout;

import io.zookit.model.Zxid;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The loop that replaces the server of one member at a time. It selects each member from a new status, so the leader is last even if the leadership
 * moves.
 *
 * @param <S> the status of the ensemble
 * @param describe explains a status after a timeout
 * @param timeoutMillis the limit of each wait
 */
record Rollout<S>(Supplier<S> query, Function<S, String> describe, Terminal terminal, long timeoutMillis) {
    /** The order of the members. With the leader last, the leadership changes only once. */
    enum Rank {
        /** The ensemble cannot rely on the member, so its replacement costs no fault tolerance. */
        IMPAIRED,
        OBSERVER,
        FOLLOWER,
        LEADER;

        static Rank of(boolean votes, boolean leads) {
            return leads ? LEADER : votes ? FOLLOWER : OBSERVER;
        }
    }

    /** The steps in which the commands differ. A value of {@code M} identifies a member. */
    interface Procedure<S, M> {
        /** Waits until the ensemble is ready for the next step. */
        S awaitReady() throws StepException;

        /** Returns the members that remain to be replaced, by {@link Rank}. */
        List<M> pending(S status);

        /** Replaces a member's server, and returns the highest zxid in the ensemble once the new one serves. */
        long replace(M member, S before) throws StepException;

        /** Returns the last zxid of a member, or {@code null} if it is not serving. */
        @Nullable
        Long zxid(M member, S status);

        /** Completes the step of a member that has caught up. */
        void finish(M member, S before) throws StepException;

        /** Returns the name of a member in messages. */
        String name(M member);
    }

    /** Replaces all pending members, and stops at the first failure. */
    <M> void run(Procedure<S, M> procedure) throws StepException {
        while (true) {
            S before = procedure.awaitReady();
            List<M> pending = procedure.pending(before);
            if (pending.isEmpty()) {
                return;
            }
            M member = pending.get(0);
            long newest = procedure.replace(member, before);
            await(
                    procedure.name(member) + " has synchronized",
                    status -> hasReached(procedure.zxid(member, status), newest));
            procedure.finish(member, before);
        }
    }

    /**
     * Returns whether a member has reached a zxid. Until the first write of an epoch, the leader reports the counter 0, while a synchronized follower may
     * report the last zxid of the previous epoch.
     */
    static boolean hasReached(@Nullable Long own, long zxid) {
        return own != null && (Zxid.counter(zxid) == 0 || Long.compareUnsigned(own, zxid) >= 0);
    }

    /** Queries the status until it meets a condition, and returns it. */
    S await(String goal, Predicate<S> condition) throws StepException {
        long end = terminal.nowMillis() + timeoutMillis;
        while (true) {
            S status = query.get();
            if (condition.test(status)) {
                return status;
            }
            if (terminal.nowMillis() >= end) {
                throw new StepException(
                        "timed out waiting until " + goal + "; current status:\n" + describe.apply(status));
            }
            terminal.pause();
        }
    }
}
