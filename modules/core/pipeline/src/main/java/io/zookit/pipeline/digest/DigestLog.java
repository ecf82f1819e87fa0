package io.zookit.pipeline.digest;

import io.zookit.model.Zxid;
import io.zookit.monitoring.words.ServerFacts.DigestAt;
import io.zookit.persistence.DigestComparison;
import io.zookit.wire.LoggedTxn;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the tree digest of every 128th zxid for the {@code hash} command; servers with the same history have the same
 * entries. Also compares digests with those that the leader recorded, and logs an error if this server diverges.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class DigestLog {
    /** The zxid interval between entries. It is the same on every server, so that their entries can be compared. */
    private static final long INTERVAL = 128;

    private static final long DIFFERENCE_INTERVAL = 1024;
    private static final int ENTRIES_MAX = 1024;

    private static final Logger LOG = LoggerFactory.getLogger(DigestLog.class);

    private final boolean enabled;
    private final ArrayDeque<DigestAt> entries = new ArrayDeque<>();

    private final DigestComparison comparison;
    private final DigestSamples samples = new DigestSamples();
    private LongConsumer differenceListener = difference -> {};
    private long reportedDifference;
    private long reportedEpoch;

    /**
     * Creates an empty history.
     *
     * @param enabled whether the tree maintains a digest
     * @param exact whether the tree is known to match the recorded one initially
     */
    public DigestLog(boolean enabled, boolean exact) {
        this.enabled = enabled;
        this.comparison = new DigestComparison(exact);
    }

    /** Returns whether the digest at this zxid must be passed to {@link #add}. */
    public boolean keeps(long zxid) {
        return zxid % DigestSamples.INTERVAL == 0 && enabled;
    }

    /** Returns the recent digests that members compare with one another. */
    public DigestSamples samples() {
        return samples;
    }

    public void add(long zxid, long digest) {
        samples.add(zxid, digest);
        if (zxid % INTERVAL != 0) {
            return;
        }
        if (entries.size() == ENTRIES_MAX) {
            entries.poll();
        }
        entries.add(new DigestAt(zxid, digest));
    }

    /** Returns the history, oldest entry first. */
    public List<DigestAt> entries() {
        return List.copyOf(entries);
    }

    /** Sets the receiver of this server's digest minus the leader's, which is 0 while they match. */
    public void onDifference(LongConsumer listener) {
        differenceListener = listener;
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
    public void compare(long zxid, LoggedTxn.Digest recorded, long digest) {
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
}
