package io.zookit.snapshotting;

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

    private long mismatches;
    private long matches;
    private long divergedZxid;
    private long mismatchZxid;

    /**
     * Creates a comparison.
     *
     * @param exact whether the tree is known to match the recorded one initially
     */
    public DigestComparison(boolean exact) {
        inStep = exact;
    }

    /** Compares the digests after a transaction, and returns whether the tree diverged with this transaction. */
    public boolean diverges(long zxid, LoggedTxn.Digest recorded, long digest) {
        if (recorded.version() != LoggedTxn.Digest.CURRENT_VERSION) {
            return false;
        }
        boolean same = recorded.value() == digest;
        boolean apart = inStep && !same;
        inStep = same;
        if (same || mismatchZxid == 0) {
            mismatchZxid = same ? 0 : zxid;
        }
        mismatches += apart ? 1 : 0;
        matches += same ? 1 : 0;
        divergedZxid = apart ? zxid : divergedZxid;
        return apart;
    }

    /**
     * Restarts the comparison after the tree has been replaced.
     *
     * @param recoveredMismatchZxid the zxid since which the new tree has differed from the digests in its log, or 0
     */
    public void restart(boolean exact, long recoveredMismatchZxid) {
        inStep = exact;
        mismatchZxid = recoveredMismatchZxid;
        mismatches += mismatchZxid == 0 ? 0 : 1;
    }

    /**
     * Returns whether the digests differed in the last comparison. This includes a tree that has differed from the
     * start, which {@link #diverges} does not report.
     */
    public boolean differs() {
        return mismatchZxid != 0;
    }

    /** Returns the zxid since which the digests have differed, or 0. */
    public long mismatchZxid() {
        return mismatchZxid;
    }

    /** Returns whether the tree matches the recorded one, as far as the digests show. */
    public boolean isInStep() {
        return inStep;
    }

    /** Returns the number of times that the tree has diverged. */
    public long mismatches() {
        return mismatches;
    }

    /**
     * The results of the comparisons since startup.
     *
     * @param matches the number of transactions after which the digests were equal
     * @param divergedZxid the zxid at which the tree last diverged, or 0
     * @param differs whether the digests still differ
     */
    public record Totals(long matches, long divergedZxid, boolean differs) {}

    public Totals totals() {
        return new Totals(matches, differs() ? mismatchZxid : divergedZxid, differs());
    }
}
