package io.zookit.pipeline;

import io.zookit.pipeline.replica.Stages;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.tree.DataTree;
import java.util.Set;
import java.util.TreeSet;

/** What a server holds. Only for one who runs its pipeline step by step, between two steps. */
public final class StateView {
    private final ReplicaState state;
    private final Stages stages;

    StateView(ReplicaState state, Stages stages) {
        this.state = state;
        this.stages = stages;
    }

    /** The committed tree; another one after the state was built anew. */
    public DataTree tree() {
        return state.tree();
    }

    /** The sessions that all members know. */
    public Set<Long> sessions() {
        Set<Long> ids = new TreeSet<>();
        state.sessions().forEach(session -> ids.add(session.id()));
        return ids;
    }

    /** How many sessions have a client that is connected here. */
    public int clients() {
        int[] count = {0};
        state.sessions().forEach(session -> count[0] += session.connection() == null ? 0 : 1);
        return count[0];
    }

    /** How many clients wait for the leader's word. */
    public int waiting() {
        return stages.ensemble().learner().waiting() + stages.sessions().moves().waiting();
    }

    /** Since when it has its role, or looks for a leader, in milliseconds of the monotonic clock. */
    public long roleSinceMillis() {
        return stages.role().changes().sinceMillis();
    }

    /** Watches of clients. */
    public long watches() {
        return state.watches().watchCount();
    }
}
