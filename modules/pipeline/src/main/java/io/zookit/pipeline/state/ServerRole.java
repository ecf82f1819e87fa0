package io.zookit.pipeline.state;

import io.zookit.model.Zxid;
import io.zookit.spi.consensus.Role;
import java.util.Locale;

/**
 * What this server is at the moment. Changed by the owner of the state only; any thread may look. A client belongs to one term of a role;
 * {@code RoleStep} takes it over into the next one where it can.
 */
public final class ServerRole {
    private final boolean alone;
    private volatile Role role = Role.LOOKING;
    private volatile long firstZxid;
    private volatile boolean readOnly;
    private int term;
    private boolean fencesSessions;

    /**
     * @param alone whether there is no ensemble
     */
    public ServerRole(boolean alone) {
        this.alone = alone;
    }

    /**
     * Takes a role on.
     *
     * @param next the role
     * @param epoch the epoch it holds in
     */
    public void become(Role next, long epoch) {
        become(next, epoch, false);
    }

    /**
     * Takes a role on.
     *
     * @param fencing see {@link #fencesSessions}
     */
    public void become(Role next, long epoch, boolean fencing) {
        fencesSessions = fencing;
        term++;
        firstZxid = Zxid.of(epoch, 0);
        readOnly = false;
        role = next;
    }

    /**
     * Returns whether the current leader logs session moves and renews leases. It is false for a standalone server, and under a leader of Apache
     * ZooKeeper or of a Zookit version without this extension. Not thread-safe.
     */
    public boolean fencesSessions() {
        return fencesSessions;
    }

    public Role now() {
        return role;
    }

    /** Whether this server has no ensemble and leads only itself. */
    public boolean isAlone() {
        return alone;
    }

    /** Whether there is a leader, so that clients are served. */
    public boolean serves() {
        return role != Role.LOOKING;
    }

    /** Clients that want to read only are served without a leader, or are not any more. */
    public void readOnly(boolean served) {
        term++;
        readOnly = served;
    }

    /** Counts the roles, and the times of reading only. Asked by the owner of the state. */
    public int term() {
        return term;
    }

    /** Whether there is no leader, but clients that want to read only are served. */
    public boolean readsOnly() {
        return readOnly;
    }

    /** Whether this server orders the writes: standalone, or as the leader of its ensemble. */
    public boolean leads() {
        return role == Role.LEADING;
    }

    /** Whether writes go to another server. */
    public boolean forwards() {
        return role == Role.FOLLOWING || role == Role.OBSERVING;
    }

    /** Whether what arrives now may have to go to another server: as long as no leader is known, it may turn out to be another. */
    public boolean mayForward() {
        return forwards() || (role == Role.LOOKING && !alone);
    }

    /** The role by the word of ZooKeeper for it, {@code leading}. */
    public String word() {
        return role.name().toLowerCase(Locale.ROOT);
    }

    /**
     * How far the state reaches when nothing has been applied in this epoch yet: an ensemble agrees on everything before an epoch
     * before it begins to serve in it, so a client that has seen the beginning of the epoch has seen no more than is here.
     */
    public long epochZxid() {
        return firstZxid;
    }
}
