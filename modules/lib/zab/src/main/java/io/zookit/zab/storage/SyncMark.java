package io.zookit.zab.storage;

import io.zookit.model.Check;
import io.zookit.wire.Unsynced;

/**
 * A durable marker which records that this server has not yet been fully synchronized by a leader. The marker is saved
 * before synchronization stores any data, and removed when synchronization completes. Without it, a server that
 * restarts during synchronization could not detect that its data is incomplete. The marker has three values:
 *
 * <ul>
 *   <li>{@link Unsynced#DAMAGED}: like {@code YES}, but the server still holds data that it cannot trust. It sets that data
 *       aside before it follows a leader.
 *   <li>{@link Unsynced#YES}: the server may have lost transactions that it once acknowledged, so its vote is
 *       unreliable. The server is treated as down until it receives UPTODATE from a leader that a quorum has accepted.
 *   <li>{@link Unsynced#PART}: the server has lost nothing, but started with an empty log and has received only part of
 *       the leader's data. The server cannot become the leader and does not vote for a server without data.
 * </ul>
 *
 * <p><b>Safety.</b> Suppose that most voters lose their data and restart while the one server with data is unreachable.
 * Without the marker, they could elect a leader that has only a partial copy of the data, and the rest of the data
 * would be lost.
 *
 * <p><b>Liveness.</b> The marker prevents an election only if a majority has lost data. Otherwise every quorum contains
 * a server that acknowledged the last committed transaction, and the marked servers can vote for that server. That
 * server is not marked, because a server removes its marker before it acknowledges anything.
 *
 * <p>In the discovery phase, a marked server counts toward the quorum but reports current epoch 0. The leader therefore
 * never steps down because a partial history appears newer than its own.
 */
public final class SyncMark {
    private final StorageEffects effects;
    private Unsynced marker;

    /** Whether an operator has confirmed that the server may continue with the data that it has. */
    private boolean overruled;

    /** The number of saves that the storage has not confirmed yet. */
    private int pendingSaves;

    SyncMark(StoredState stored, StorageEffects effects) {
        this.effects = effects;
        this.marker = stored.unsynced();
        this.overruled = stored.emptyVote() == EmptyVote.ALWAYS && marker != Unsynced.NO;
    }

    /** Saves a marker if it is more restrictive than the current one. */
    public void raise(Unsynced unsynced) {
        if (unsynced.compareTo(marker) > 0) {
            save(unsynced);
        }
    }

    /**
     * Removes a {@link Unsynced#PART} marker, even one that an operator has overruled, because this server has the
     * whole initial history of an epoch. The removal must be durable before the server acknowledges
     * that history, because after the acknowledgement the server's log counts as a complete history of that epoch.
     */
    public void complete() {
        if (marker == Unsynced.PART) {
            remove();
        }
    }

    public void remove() {
        overruled = false;
        if (marker != Unsynced.NO) {
            save(Unsynced.NO);
        }
    }

    private void save(Unsynced unsynced) {
        marker = unsynced;
        pendingSaves++;
        effects.saveUnsynced(unsynced);
    }

    public void saved(Unsynced unsynced) {
        Check.state(pendingSaves > 0, "the storage saved a mark that was not requested");
        pendingSaves--;
        Check.state(pendingSaves > 0 || unsynced == marker, "the storage saved a different mark than was requested");
    }

    /** Returns whether this server has received only part of the committed data, without having lost any. */
    public boolean isPart() {
        return marker == Unsynced.PART && !overruled;
    }

    /** Returns whether the current marker would survive a crash. */
    public boolean isDurable() {
        return pendingSaves == 0;
    }

    public boolean isDamaged() {
        return marker == Unsynced.DAMAGED;
    }

    /** Records the marker that {@link StorageEffects#setDataAside} stores. */
    void dataSetAside() {
        marker = Unsynced.YES;
        overruled = false;
    }
}
