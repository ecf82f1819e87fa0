package io.zookit.pipeline;

import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.tree.DataTree;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Exposes a server's state to simulation tests. Use it only while the simulated pipeline is paused between steps. */
public final class StateView {
    private final ReplicaState state;
    private final MemoryAccount memory;
    private final @Nullable MemberPipeline member;

    StateView(ReplicaState state, MemoryAccount memory, @Nullable MemberPipeline member) {
        this.state = state;
        this.memory = memory;
        this.member = member;
    }

    /** Returns the committed tree. A state reload replaces the instance. */
    public DataTree tree() {
        return state.tree();
    }

    /** Returns the ids of the global sessions. */
    public Set<Long> sessions() {
        Set<Long> ids = new TreeSet<>();
        state.sessions().forEach(session -> ids.add(session.id()));
        return ids;
    }

    /** Returns the number of global sessions that are connected to this server. */
    public int clients() {
        int[] count = {0};
        state.sessions().forEach(session -> count[0] += session.connection() == null ? 0 : 1);
        return count[0];
    }

    /** Returns the number of clients that are waiting for a response from the leader. */
    public int waiting() {
        return member().forwarding.forwarder.waiting() + member().sessions().pendingConnects();
    }

    /** Returns when the current role or election began, in milliseconds of the monotonic clock. */
    public long roleSinceMillis() {
        return member().roles.transitions.sinceMillis();
    }

    /** Returns the number of registered watches. */
    public long watches() {
        return state.watches().watchCount();
    }

    public MemoryAccount memory() {
        return memory;
    }

    private MemberPipeline member() {
        return Objects.requireNonNull(member, "a standalone server has no leader");
    }
}
