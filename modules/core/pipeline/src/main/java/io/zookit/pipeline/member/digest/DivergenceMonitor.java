package io.zookit.pipeline.member.digest;

import io.zookit.integrity.DataRepair;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.model.Zxid;
import io.zookit.pipeline.member.peer.ConfigNodeUpdater;
import io.zookit.pipeline.member.peer.DigestReports;
import io.zookit.pipeline.member.state.MemberAttributes;
import io.zookit.pipeline.member.state.MemberContext;
import io.zookit.spi.consensus.ConsensusEvent;
import io.zookit.spi.consensus.MemberReport;
import io.zookit.tree.DataTree;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether this member's data has diverged. A mismatch with the leader's digest does not show which of the two is
 * wrong. While any member has a mismatch or is unconfirmed, all members therefore publish {@link DigestSamples} as member
 * attributes. A member gives up its data only on the {@link DigestEvidence} of a quorum, which can continue without it. An
 * Apache ZooKeeper leader distributes no attributes, so there is never such evidence.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class DivergenceMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(DivergenceMonitor.class);

    private static final String SAMPLES = "digest.samples";
    private static final String MISMATCH = "digest.mismatchZxid";
    private static final String UNCONFIRMED = DigestReports.UNCONFIRMED;
    private static final String REQUESTED = "digest.requested";

    private static final long MISMATCH_INTERVAL_MILLIS = 100;
    private static final long CONFIRMATION_INTERVAL_MILLIS = 1_000;
    private static final long NOT_OUTVOTED = -1;

    private final MemberContext server;
    private final long serverId;
    private final MemberAttributes attributes;
    private final LeaderDigests digests;
    private final DataRepair repair;
    private final ConfigNodeUpdater configNode;
    private final Runnable onDiverged;
    private final ComparisonRequests requests;

    private List<DigestEvidence.Member> others = List.of();
    private int term = -1;

    /** The last result of {@code DigestComparison.mismatchZxid}. */
    private long observedMismatchZxid;

    /** The first mismatch that no quorum has decided yet, or 0. */
    private long mismatchZxid;

    private long nextPublicationMillis = Long.MIN_VALUE;
    private long publishedZxid;
    private boolean inputsChanged;
    private boolean samplesPublished;
    private boolean requestedHere;
    private boolean requestedElsewhere;
    private boolean transferRequested;

    /** The number of repairs when a quorum outvoted this member, or {@link #NOT_OUTVOTED} once it is confirmed again. */
    private long repairsWhenOutvoted = NOT_OUTVOTED;

    private boolean faultyDigestReported;

    public DivergenceMonitor(
            MemberContext server,
            long serverId,
            MemberAttributes attributes,
            LeaderDigests digests,
            DataRepair repair,
            ConfigNodeUpdater configNode,
            Runnable onDiverged,
            ComparisonRequests requests) {
        this.requests = requests;
        this.server = server;
        this.serverId = serverId;
        this.attributes = attributes;
        this.digests = digests;
        this.repair = repair;
        this.configNode = configNode;
        this.onDiverged = onDiverged;
        this.observedMismatchZxid = digests.comparison().mismatchZxid();
        this.mismatchZxid = observedMismatchZxid;
        if (mismatchZxid != 0) {
            // The log does not show whether that transaction came from its own leader or from a later, wrong one.
            repair.unconfirmed(true);
        }
        attributes.onReports(this::onReports);
    }

    private void onReports(List<MemberReport> reports) {
        others = reports.stream()
                .filter(report -> report.connected() && report.id() != serverId)
                .map(DivergenceMonitor::parse)
                .toList();
        inputsChanged = true;
        requestedElsewhere = reports.stream()
                .anyMatch(report -> report.connected()
                        && report.id() != serverId
                        && report.attributes().containsKey(REQUESTED));
    }

    private static DigestEvidence.Member parse(MemberReport report) {
        String mismatch = report.attributes().getOrDefault(MISMATCH, "");
        return new DigestEvidence.Member(
                report.id(),
                report.voter(),
                DigestSamples.parse(report.attributes().getOrDefault(SAMPLES, "")),
                mismatch.matches("[0-7]?[0-9a-f]{1,15}") ? HexFormat.fromHexDigitsToLong(mismatch) : 0,
                report.attributes().containsKey(UNCONFIRMED));
    }

    public void run(long nowMillis) {
        boolean newTerm = term != server.role().term();
        if (newTerm) {
            beginTerm();
        }
        if (!server.role().serves()) {
            return;
        }
        observeMismatch(newTerm);
        if (requestedHere != requests.isRequested(nowMillis)) {
            requestedHere = !requestedHere;
            publish(REQUESTED, requestedHere, "true");
            inputsChanged = true;
        }
        if (inputsChanged || nowMillis >= nextDeadlineMillis(nowMillis)) {
            inputsChanged = false;
            compare(nowMillis);
            boolean inDoubt = mismatchZxid != 0 || repair.isUnconfirmed();
            boolean lacksSamples = inDoubt
                    && others.stream().allMatch(member -> member.samples().isEmpty());
            requests.update(lacksSamples, nowMillis);
        }
    }

    /** Withdraws the samples, because a synchronization may replace the data, and a fuzzy snapshot gives wrong digests at first. */
    private void beginTerm() {
        term = server.role().term();
        digests.samples().clear();
        attributes.remove(SAMPLES);
        samplesPublished = false;
        faultyDigestReported = false;
        inputsChanged = true;
    }

    private void observeMismatch(boolean newTerm) {
        long observed = digests.comparison().mismatchZxid();
        if (observed == observedMismatchZxid) {
            return;
        }
        observedMismatchZxid = observed;
        inputsChanged = true;
        if (observed != 0 && mismatchZxid == 0) {
            mismatchZxid = observed;
            if (newTerm && observed < server.role().epochZxid()) {
                // The transaction came from the log of a later leader, so this member may only repeat that leader's
                // error.
                repair.unconfirmed(true);
            }
        }
    }

    /**
     * Evaluates the evidence and publishes this member's samples, or withdraws them if no member needs a comparison.
     */
    private void compare(long nowMillis) {
        boolean mismatch = mismatchZxid != 0
                || requestedHere
                || requestedElsewhere
                || others.stream().anyMatch(member -> member.mismatchZxid() != 0);
        if (!mismatch && !repair.isUnconfirmed() && others.stream().noneMatch(DigestEvidence.Member::unconfirmed)) {
            samplesPublished = false;
            attributes.remove(SAMPLES);
            return;
        }
        DataTree tree = server.state().tree();
        NavigableMap<Long, Long> samples = digests.samples().with(tree.lastZxid(), tree.digest());
        EnsembleConfig.parse(Objects.requireNonNullElse(configNode.text(), ""))
                .ifPresent(config -> decide(config, samples));
        // The samples come last, so that no member takes those of an unconfirmed copy for evidence.
        publish(MISMATCH, mismatchZxid != 0, Long.toHexString(mismatchZxid));
        publish(UNCONFIRMED, repair.isUnconfirmed(), "true");
        if (!samplesPublished || nowMillis >= nextPublicationMillis) {
            attributes.put(SAMPLES, DigestSamples.format(samples));
            publishedZxid = tree.lastZxid();
            nextPublicationMillis = nowMillis + (mismatch ? MISMATCH_INTERVAL_MILLIS : CONFIRMATION_INTERVAL_MILLIS);
        }
        samplesPublished = true;
    }

    private void publish(String key, boolean present, String value) {
        if (present) {
            attributes.put(key, value);
        } else {
            attributes.remove(key);
        }
    }

    private void decide(EnsembleConfig config, NavigableMap<Long, Long> samples) {
        DigestEvidence evidence = new DigestEvidence(
                new DigestEvidence.Member(
                        serverId, config.voters().contains(serverId), samples, mismatchZxid, repair.isUnconfirmed()),
                others,
                ids -> config.faultTolerance(ids).isPresent());
        Set<Long> against = evidence.quorumAgainstSelf();
        if (!against.isEmpty()) {
            outvotedBy(against);
        } else if (evidence.confirmsSelf(config.voters())) {
            onConfirmed(evidence);
        } else if (server.role().leads() && !transferRequested) {
            evidence.betterLeader().ifPresent(this::transferTo);
        }
    }

    private void onConfirmed(DigestEvidence evidence) {
        repair.unconfirmed(false);
        repairsWhenOutvoted = NOT_OUTVOTED;
        // Keep the comparison running while the leader of this epoch, or another member, may still have to be outvoted.
        boolean leaderMayDiffer = observedMismatchZxid > server.role().epochZxid();
        if (!evidence.hasConflict() && !leaderMayDiffer && mismatchZxid != 0) {
            mismatchZxid = 0;
            observedMismatchZxid = 0;
            transferRequested = false;
            digests.comparison().restart(true, 0);
        }
    }

    private void outvotedBy(Set<Long> quorum) {
        if (faultyDigestReported || repairsWhenOutvoted == repair.repairCount()) {
            // This verdict has been logged, or the repair that it has started is still pending.
            return;
        }
        if (repairsWhenOutvoted != NOT_OUTVOTED) {
            faultyDigestReported = true;
            LOG.error(
                    "The digest of this server differs from that of the servers {} even after a repair, so the digest itself may be faulty."
                            + " Continuing to serve; compare the data with zkCli.sh diff",
                    quorum);
            return;
        }
        LOG.error(
                "The data of this server has diverged: the servers {} are a quorum with another digest. Serving no clients until it is repaired",
                quorum);
        repairsWhenOutvoted = repair.repairCount();
        onDiverged.run();
        server.ensemble().handle(new ConsensusEvent.DataDiverged());
    }

    private void transferTo(long successor) {
        transferRequested = true;
        LOG.warn(
                "This leader has had a digest mismatch since zxid {}, and no quorum agrees on a digest. Transferring the leadership to server {}",
                Zxid.text(mismatchZxid),
                successor);
        server.ensemble()
                .transferLeadership(
                        successor, result -> LOG.info("Leader transfer to server {}: {}", successor, result));
    }

    public long nextDeadlineMillis(long nowMillis) {
        if (!samplesPublished || !server.role().serves()) {
            return Long.MAX_VALUE;
        }
        boolean outdated = publishedZxid != server.state().tree().lastZxid();
        return Math.min(outdated ? nextPublicationMillis : Long.MAX_VALUE, requests.nextDeadlineMillis());
    }
}
