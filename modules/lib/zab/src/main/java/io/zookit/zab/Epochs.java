package io.zookit.zab;

import io.zookit.model.Check;

/**
 * Tracks the two epochs that a server must persist. The accepted epoch is the latest epoch that the server has accepted
 * from a prospective leader. The current epoch is the latest in which it has synchronized with a leader. Saving is
 * asynchronous, so this class keeps both the in-memory value and the last durable value of each epoch.
 */
final class Epochs {
    private final ZabEffects effects;
    private long accepted;
    private long current;
    private long durableAccepted;
    private long durableCurrent;

    Epochs(StoredState stored, ZabEffects effects) {
        this.effects = effects;
        this.accepted = stored.acceptedEpoch();
        this.current = stored.currentEpoch();
        this.durableAccepted = accepted;
        this.durableCurrent = current;
    }

    long accepted() {
        return accepted;
    }

    long current() {
        return current;
    }

    long durableAccepted() {
        return durableAccepted;
    }

    long durableCurrent() {
        return durableCurrent;
    }

    boolean areDurable() {
        return durableAccepted == accepted && durableCurrent == current;
    }

    void accept(long epoch) {
        Check.state(epoch > accepted, "promises of epochs only grow");
        accepted = epoch;
        effects.saveEpochs(accepted, current);
    }

    void enter(long epoch) {
        current = epoch;
        accepted = Math.max(accepted, epoch);
        effects.saveEpochs(accepted, current);
    }

    /**
     * Raises the current epoch to that of the last logged transaction, in case a crash or a lost link prevented the
     * epoch from being saved.
     */
    void raiseTo(long epoch) {
        if (current < epoch || accepted < current) {
            enter(Math.max(current, epoch));
        }
    }

    void saved(long acceptedEpoch, long currentEpoch) {
        Check.state(
                acceptedEpoch <= accepted && currentEpoch <= current,
                "the storage saved epochs that were not requested");
        durableAccepted = Math.max(durableAccepted, acceptedEpoch);
        durableCurrent = Math.max(durableCurrent, currentEpoch);
    }
}
