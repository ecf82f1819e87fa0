package io.zookit.zab.storage;

import io.zookit.model.Check;

/**
 * Tracks the two epochs that a server must persist. The accepted epoch is the latest epoch that the server has accepted
 * from a prospective leader. The current epoch is the latest in which it has synchronized with a leader. Saving is
 * asynchronous, so this class keeps both the in-memory value and the last durable value of each epoch.
 */
public final class Epochs {
    private final StorageEffects effects;
    private long accepted;
    private long current;
    private long durableAccepted;
    private long durableCurrent;

    Epochs(StoredState stored, StorageEffects effects) {
        this.effects = effects;
        this.accepted = stored.acceptedEpoch();
        this.current = stored.currentEpoch();
        this.durableAccepted = accepted;
        this.durableCurrent = current;
    }

    public long accepted() {
        return accepted;
    }

    public long current() {
        return current;
    }

    public long durableAccepted() {
        return durableAccepted;
    }

    public long durableCurrent() {
        return durableCurrent;
    }

    boolean areDurable() {
        return durableAccepted == accepted && durableCurrent == current;
    }

    public void accept(long epoch) {
        Check.state(epoch > accepted, "promises of epochs only grow");
        accepted = epoch;
        effects.saveEpochs(accepted, current);
    }

    public void enter(long epoch) {
        current = epoch;
        accepted = Math.max(accepted, epoch);
        effects.saveEpochs(accepted, current);
    }

    /**
     * Raises the current epoch to that of the last logged transaction, in case a crash or a lost link prevented the
     * epoch from being saved.
     */
    public void raiseTo(long epoch) {
        if (current < epoch || accepted < current) {
            enter(Math.max(current, epoch));
        }
    }

    public void saved(long acceptedEpoch, long currentEpoch) {
        Check.state(
                acceptedEpoch <= accepted && currentEpoch <= current,
                "the storage saved epochs that were not requested");
        durableAccepted = Math.max(durableAccepted, acceptedEpoch);
        durableCurrent = Math.max(durableCurrent, currentEpoch);
    }

    /** Forgets the current epoch, which implied a history that this server no longer has. */
    void dataSetAside() {
        current = 0;
        durableCurrent = 0;
    }
}
