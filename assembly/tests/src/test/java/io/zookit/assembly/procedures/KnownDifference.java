package io.zookit.assembly.procedures;

import io.zookit.wire.WaitReason;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** An intended difference from ZooKeeper. The page "Compatibility" lists each. */
enum KnownDifference {
    OLD_LINES_DO_NOT_UNDO_A_RECONFIGURATION {
        @Override
        boolean explains(Observation reference, Observation actual, Deployment deployment) {
            return actual.healthy()
                    && actual.voters().equals(deployment.previousVoters())
                    && !actual.voters().equals(reference.voters());
        }
    },

    EDIT_NEEDS_THE_OLD_QUORUM {
        @Override
        boolean explains(Observation reference, Observation actual, Deployment deployment) {
            Set<Integer> remaining = deployment.running();
            remaining.retainAll(reference.voters().keySet());
            return !deployment.previousVoters().isEmpty()
                    && !Voter.isQuorum(remaining, deployment.previousVoters())
                    && actual.serving().isEmpty()
                    && deployment.anyWaitsFor(WaitReason.NO_PREVIOUS_QUORUM);
        }
    },

    UNLISTED_SERVER_WAITS {
        @Override
        boolean explains(Observation reference, Observation actual, Deployment deployment) throws Exception {
            Set<Integer> listed = new TreeSet<>(reference.serving());
            listed.removeIf(id -> !actual.voters().containsKey(id)
                    && deployment.host(id).waitReason().equals(Optional.of(WaitReason.NOT_ADMITTED)));
            return !listed.equals(reference.serving())
                    && deployment.observe(listed).healthy();
        }
    },

    FORKED_MEMBER_WAITS {
        @Override
        boolean explains(Observation reference, Observation actual, Deployment deployment) throws Exception {
            return deployment.anyWaitsFor(WaitReason.CONFLICT_WITH_LEADER, WaitReason.CONFLICT_WITHOUT_LEADER)
                    && deployment.waitingWithoutFork().isEmpty();
        }
    },

    EMPTY_MEMBER_WAITS_FOR_ALL_VOTERS {
        @Override
        boolean explains(Observation reference, Observation actual, Deployment deployment) {
            return deployment.anyWaitsFor(WaitReason.MISSING_DATA)
                    && !deployment.running().containsAll(reference.voters().keySet());
        }
    };

    /** Returns whether the situation is the documented one, and Zookit behaves as documented. */
    abstract boolean explains(Observation reference, Observation actual, Deployment deployment) throws Exception;
}
