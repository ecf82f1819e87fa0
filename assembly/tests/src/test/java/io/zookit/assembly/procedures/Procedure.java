package io.zookit.assembly.procedures;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A sequence of an operator's steps. The first one starts the servers. */
record Procedure(String name, Set<Option> options, List<Step> steps) {
    /** A property of the deployment that no step changes. */
    enum Option {
        QUORUM_TLS,
        CLIENT_PORT_IN_LINES,
        STANDALONE_DISABLED,
        SEPARATE_LOG_DIRECTORY,
        FREQUENT_SNAPSHOTS,
        /** Each start overwrites {@code zoo.cfg}, as in a container. */
        REGENERATED_AT_EACH_START
    }

    interface Action {
        void applyTo(Deployment deployment) throws Exception;
    }

    /**
     * An operation after which the operator expects a working ensemble.
     *
     * @param differences the documented differences that the step may show
     * @param goal a result that needs no comparison with ZooKeeper
     */
    record Step(String description, Set<KnownDifference> differences, Optional<Goal> goal, Action action) {
        Step(String description, Set<KnownDifference> differences, Action action) {
            this(description, differences, Optional.empty(), action);
        }
    }
}
