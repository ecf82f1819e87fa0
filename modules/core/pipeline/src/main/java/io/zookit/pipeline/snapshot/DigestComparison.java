package io.zookit.pipeline.snapshot;

import io.zookit.wire.LoggedTxn;

/**
 * Detects data divergence by comparing the tree digest after each transaction with the digest that the leader recorded
 * in that transaction. Once two trees diverge, all later digests differ too, so only the first mismatch is reported. If
 * the tree may differ initially, for example because a fuzzy snapshot already contains later changes, mismatches are
 * reported only after the first match.
 *
 * <p>Not thread-safe; used only by the thread that modifies the tree.
 */
public final class DigestComparison {
    private boolean inStep;
    private boolean differs;
    private long mismatches;

    /**
     * Creates a comparison.
     *
     * @param exact whether the tree is known to match the recorded one initially
     */
    public DigestComparison(boolean exact) {
        inStep = exact;
    }

    /** Compares the digests after a transaction, and returns whether the tree diverged with this transaction. */
    public boolean diverges(LoggedTxn.Digest recorded, long digest) {
        if (recorded.version() != LoggedTxn.Digest.CURRENT_VERSION) {
            return false;
        }
        boolean same = recorded.value() == digest;
        boolean apart = inStep && !same;
        inStep = same;
        differs = !same;
        mismatches += apart ? 1 : 0;
        return apart;
    }

    /** Restarts the comparison after the tree has been replaced. */
    public void restart(boolean exact) {
        inStep = exact;
        differs = false;
    }

    /**
     * Returns whether the digests differed in the last comparison. This includes a tree that has differed from the
     * start, which {@link #diverges} does not report.
     */
    public boolean differs() {
        return differs;
    }

    /** Returns whether the tree matches the recorded one, as far as the digests show. */
    public boolean isInStep() {
        return inStep;
    }

    /** Returns the number of times that the tree has diverged. */
    public long mismatches() {
        return mismatches;
    }
}
