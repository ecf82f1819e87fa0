package io.zookit.assembly.procedures;

/**
 * What the operator expects of a step.
 *
 * @param layout the servers that run, and their roles
 */
record Goal(Layout layout, Kind kind) {
    enum Kind {
        /** The manual promises this result, even if ZooKeeper has another. */
        PROMISED,
        /** The later steps assume this result. */
        ASSUMED,
        /** The next step reaches this result if this one does not. */
        ATTEMPTED
    }

    boolean isReachedIn(Observation seen) {
        return seen.healthy()
                && (seen.voters().containsValue(Voter.STANDALONE)
                        ? seen.voters().keySet().equals(Voter.of(layout).keySet())
                        : seen.voters().equals(Voter.of(layout)));
    }
}
