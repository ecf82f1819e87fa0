package io.zookit.pipeline.member.digest;

import io.zookit.memberstatus.MemberStatus.Digest;
import io.zookit.model.Zxid;
import io.zookit.pipeline.connection.PendingTxn;
import io.zookit.snapshotting.DigestComparison;
import io.zookit.tree.DataTree;
import io.zookit.wire.LoggedTxn;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the tree digest with those that the leader has recorded, and logs an error if this server diverges.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class LeaderDigests {

    private static final long DIFFERENCE_INTERVAL = 1024;

    private static final Logger LOG = LoggerFactory.getLogger(LeaderDigests.class);

    private final boolean enabled;

    private final DigestComparison comparison;
    private final DigestSamples samples = new DigestSamples();
    private final LongConsumer differenceListener;
    private long reportedDifference;
    private long reportedEpoch;

    /**
     * Creates the comparison.
     *
     * @param enabled whether the tree maintains a digest
     * @param exact whether the tree is known to match the recorded one initially
     * @param differenceListener receives this server's digest minus the leader's, which is 0 while they match
     */
    public LeaderDigests(boolean enabled, boolean exact, LongConsumer differenceListener) {
        this.differenceListener = differenceListener;
        this.enabled = enabled;
        this.comparison = new DigestComparison(exact);
    }

    /** Returns the recent digests that members compare with one another. */
    public DigestSamples samples() {
        return samples;
    }

    /** Samples the digest after a transaction, and compares it with the one that the leader has recorded, if any. */
    public void applied(PendingTxn write, DataTree tree) {
        long zxid = write.header().zxid();
        if (zxid % DigestSamples.INTERVAL == 0 && enabled) {
            samples.add(zxid, tree.digest());
        }
        LoggedTxn.Digest recorded = write.leaderDigest();
        if (recorded != null) {
            compare(zxid, recorded, tree.digest());
        }
    }

    /**
     * Reports a changed difference. It can change with every write, so it is sampled at the same zxids on every
     * server, unless a mismatch or an epoch begins or ends.
     */
    private void report(long zxid, long difference) {
        boolean newEpoch = Zxid.epoch(zxid) != reportedEpoch;
        boolean due = difference == 0 || reportedDifference == 0 || zxid % DIFFERENCE_INTERVAL == 0;
        if (newEpoch || (due && difference != reportedDifference)) {
            reportedDifference = difference;
            reportedEpoch = Zxid.epoch(zxid);
            differenceListener.accept(difference);
        }
    }

    /** Compares this server's digest with the leader's digest at the same zxid. */
    void compare(long zxid, LoggedTxn.Digest recorded, long digest) {
        if (enabled && recorded.version() == LoggedTxn.Digest.CURRENT_VERSION) {
            report(zxid, digest - recorded.value());
        }
        if (enabled && comparison.diverges(zxid, recorded, digest)) {
            LOG.error(
                    "Digest mismatch at zxid {}: local {}, leader {}. One of the two servers returns"
                            + " incorrect data. If a quorum agrees on the digest, the other server repairs itself."
                            + " Otherwise see \"Digest mismatch\" in the runbook",
                    Zxid.text(zxid),
                    Long.toUnsignedString(digest),
                    Long.toUnsignedString(recorded.value()));
        }
    }

    /** Returns the state of the comparison with the leader. */
    public DigestComparison comparison() {
        return comparison;
    }

    /**
     * Returns the result of the comparison, or {@code null} if it is unknown. The leader's digest is the reference, so the leader always
     * reports ok. If the leader itself has diverged, all followers report a mismatch.
     */
    public @Nullable Digest status(boolean leads) {
        if (!enabled) {
            return null;
        } else if (leads || comparison.isInStep()) {
            return Digest.OK;
        }
        return comparison.differs() ? Digest.MISMATCH : null;
    }
}
