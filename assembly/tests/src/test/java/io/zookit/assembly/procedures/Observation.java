package io.zookit.assembly.procedures;

import java.util.Map;
import java.util.Set;

/**
 * What clients see of a deployment.
 *
 * @param leaders the ids of leaders and standalone servers
 * @param serving the ids of all servers that serve clients
 * @param voters the voters that the only leader reports
 * @param fault why the deployment is not healthy, or an empty string
 */
record Observation(Set<Integer> leaders, Set<Integer> serving, Map<Integer, Voter> voters, String fault) {
    static final String VOTERS_DIFFER = "the members count different voters";

    static final String LACKS_WRITES = " acknowledged writes are missing on server ";

    /** Returns whether the result is known, because missing writes do not return. */
    boolean isFinal() {
        return healthy() || fault.contains(LACKS_WRITES);
    }

    /** Returns whether there is one leader that accepts writes, and each serving member has all acknowledged data. */
    boolean healthy() {
        return fault.isEmpty();
    }

    boolean isAsGoodAs(Observation reference) {
        return healthy() && voters.equals(reference.voters) && serving.containsAll(reference.serving);
    }

    @Override
    public String toString() {
        return "leaders " + leaders + ", serving " + serving + ", voters " + voters + (healthy() ? "" : ", " + fault);
    }
}
