package io.zookit.assembly.procedures;

import io.zookit.wire.WaitReason;
import java.util.Set;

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

    ROLLING_EDIT_APPLIES_AT_THE_NEXT_FULL_RESTART {
        @Override
        boolean explains(Observation reference, Observation actual, Deployment deployment) {
            return actual.healthy()
                    && reference.voters().equals(deployment.previousVoters())
                    && !actual.voters().equals(reference.voters())
                    && actual.leaders().stream()
                            .allMatch(
                                    id -> deployment.host(id).configuredVoters().equals(actual.voters()));
        }
    },

    EDIT_NEEDS_THE_OLD_QUORUM {
        @Override
        boolean explains(Observation reference, Observation actual, Deployment deployment) {
            Set<Integer> oldVoters = deployment.previousVoters().keySet();
            long remaining =
                    oldVoters.stream().filter(reference.voters()::containsKey).count();
            return 2 * remaining <= oldVoters.size()
                    && !oldVoters.isEmpty()
                    && actual.serving().isEmpty()
                    && deployment.logs().contains("stored-membership --replace");
        }
    },

    FORKED_MEMBER_WAITS {
        @Override
        boolean explains(Observation reference, Observation actual, Deployment deployment) {
            return deployment.anyWaitsFor(WaitReason.CONFLICT_WITH_LEADER, WaitReason.CONFLICT_WITHOUT_LEADER);
        }
    },

    EMPTY_MEMBER_WAITS_FOR_ALL_VOTERS {
        @Override
        boolean explains(Observation reference, Observation actual, Deployment deployment) {
            return deployment.anyWaitsFor(WaitReason.MISSING_DATA)
                    && !deployment.lost().isEmpty();
        }
    };

    /** Returns whether the situation is the documented one, and Zookit behaves as documented. */
    abstract boolean explains(Observation reference, Observation actual, Deployment deployment);
}
