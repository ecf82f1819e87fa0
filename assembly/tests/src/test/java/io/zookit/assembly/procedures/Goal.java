package io.zookit.assembly.procedures;

/**
 * What the operator expects of a step.
 *
 * @param layout the servers that run, and their roles
 * @param promised whether the manual promises this result, even if ZooKeeper has another
 */
record Goal(Layout layout, boolean promised) {
    boolean isReachedIn(Observation seen) {
        return seen.healthy()
                && (seen.voters().containsValue("standalone")
                        ? seen.voters().keySet().equals(layout.voterHosts().keySet())
                        : seen.voters().equals(layout.voterHosts()));
    }
}
