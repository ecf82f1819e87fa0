package io.zookit.pipeline.member.state;

import io.zookit.pipeline.state.ServerRole;
import io.zookit.spi.consensus.Role;

/**
 * The role of an ensemble member. Only the state thread changes it; any thread may read it, unless a method states otherwise.
 *
 * <p>When a term ends, {@code ConnectionRetention} moves connections to the next one where possible.
 */
public final class MemberRole extends ServerRole {
    private volatile boolean readOnly;
    private boolean draining;
    private boolean fencesSessions;

    /** Creates the role of a member that has no leader yet. */
    public MemberRole() {}

    /** Changes the role, without session fencing. */
    @Override
    public void become(Role next, long epoch) {
        become(next, epoch, false);
    }

    /**
     * Changes the role.
     *
     * @param fencing see {@link #fencesSessions}
     */
    public void become(Role next, long epoch, boolean fencing) {
        fencesSessions = fencing;
        readOnly = false;
        super.become(next, epoch);
    }

    /**
     * Returns whether the leader uses <em>session fencing</em>: it logs a transaction whenever a session moves to a new connection, and renews
     * the leases under which members respond to clients. See {@code SessionTransitions}. Apache ZooKeeper does not. Not thread-safe.
     */
    public boolean fencesSessions() {
        return fencesSessions;
    }

    @Override
    public boolean isStandalone() {
        return false;
    }

    /** Enters or leaves read-only mode, which starts a term. */
    public void readOnly(boolean served) {
        beginTerm();
        readOnly = served;
    }

    @Override
    public boolean readsOnly() {
        return readOnly;
    }

    /** Starts or ends draining, during which the member accepts only administrative sessions. Draining continues across role changes. */
    public void draining(boolean now) {
        draining = now;
    }

    /** Returns whether the member accepts only administrative sessions. Not thread-safe. */
    public boolean isDraining() {
        return draining;
    }
}
