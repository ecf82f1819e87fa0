package io.zookit.session;

import io.zookit.session.EnsembleSecret.Stage;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides on the leader how the {@link EnsembleSecret} changes. Each member sends a {@link Report} when it joins and when the {@link Decision}
 * changes, and adopts the decision. The leader stores nothing beyond its own member's copy, so a new leader starts from the reports.
 *
 * <table>
 * <caption>The changes of the stage</caption>
 * <tr><th>from<th>to<th>when
 * <tr><td>none, proposed<td>proposed (standby)<td>a quorum and all connected members have reported, and all of them are founders
 * <tr><td>proposed<td>active<td>a quorum of founders has stored that very version
 * <tr><td>none, standby, retired<td>standby<td>all members have reported the default configuration, and none has joined for the stable period
 * <tr><td>standby<td>active<td>all members have stored that very version
 * <tr><td>active<td>standby<td>a legacy member is connected
 * <tr><td>active, standby<td>retired<td>all members accept public passwords for every session
 * </table>
 *
 * <p>The first two changes protect the first session of a new ensemble, which serves before all members have started. They are one round of Paxos,
 * with the epoch as the ballot: a leader proposes the key of the latest version that a quorum reports, or a new one if there is none. Once a quorum
 * has stored a key, every later leader therefore proposes the same key, although a minority may still store another one.
 *
 * <p>The next two changes apply to all other ensembles. A <em>legacy member</em> runs Apache ZooKeeper or Zookit 1.x. It sends no report, and neither
 * does a member that is down, so both prevent these changes. The stable period leaves time to undo the last step of a migration or an upgrade.
 *
 * <p>The secret travels on the member channel, because the log and the snapshots must stay readable by ZooKeeper, and backups copy them.
 *
 * <p>Not thread-safe.
 */
public final class SecretCoordinator {
    /**
     * The state of one member.
     *
     * @param joined whether this is the member's first report since it has synchronized with the leader
     * @param founder whether the member has the default configuration, had no data or only that of an offline restore whenever it joined a
     *     leader, and has seen no legacy member
     * @param stored whether the secret is durable
     * @param verifies whether the member has {@code quorum.verifyMembers}, and has a secret or is a founder
     */
    public record Report(
            long serverId,
            SecretUse use,
            boolean joined,
            boolean founder,
            @Nullable EnsembleSecret secret,
            boolean stored,
            boolean verifies) {}

    /**
     * The state of the ensemble.
     *
     * @param fileRequired whether some member accepts no public password
     * @param pending whether another decision is imminent, for which connect requests should wait
     */
    public record Decision(@Nullable EnsembleSecret secret, boolean fileRequired, boolean pending) {}

    /**
     * What the consensus reports about the members, which excludes the observers of observer masters.
     *
     * @param listed all members, including observers
     * @param quorum returns whether a set of members contains a quorum
     * @param connected the listed members that are synchronized with the leader
     * @param uses the last known configuration of each listed member, except legacy members
     */
    public record Members(
            Set<Long> listed, Predicate<Set<Long>> quorum, Set<Long> connected, Map<Long, SecretUse> uses) {
        boolean isLegacy(long id) {
            return connected.contains(id) && !uses.containsKey(id);
        }

        /** Returns whether a legacy member is connected. */
        public boolean hasLegacy() {
            return connected.stream().anyMatch(this::isLegacy);
        }
    }

    private final long stableMillis;
    private final Supplier<byte[]> keys;
    private final Map<Long, Report> reports = new TreeMap<>();
    private @Nullable EnsembleSecret secret;

    /** The version that becomes active once all members have stored it. */
    private @Nullable EnsembleSecret proposal;

    private long epoch;
    private long lastJoinMillis;
    private long deadlineMillis = Long.MAX_VALUE;

    /** @param keys returns {@link EnsembleSecret#KEY_BYTES} random bytes */
    public SecretCoordinator(long stableMillis, Supplier<byte[]> keys) {
        this.stableMillis = stableMillis;
        this.keys = keys;
    }

    /** Starts an epoch, and forgets the reports of the earlier one. */
    public void reset(long nextEpoch) {
        epoch = nextEpoch;
        reports.clear();
        secret = null;
        proposal = null;
        deadlineMillis = Long.MAX_VALUE;
    }

    /** Records a report, unless its sender is not a member. */
    public void reported(Report report, Members members, long nowMillis) {
        if (!members.listed().contains(report.serverId())) {
            return;
        }
        if (reports.put(report.serverId(), report) == null || report.joined()) {
            lastJoinMillis = nowMillis;
            proposal = null;
        }
        secret = EnsembleSecret.merge(secret, report.secret());
    }

    /**
     * Makes the changes that are due. Call after each report, after the members have changed, and at the {@link #deadlineMillis}.
     *
     * @param tagInUse returns whether a live session has a tag
     */
    public Decision decide(Members members, IntPredicate tagInUse, long nowMillis) {
        reports.keySet().removeIf(id -> !members.listed().contains(id) || members.isLegacy(id));
        deadlineMillis = Long.MAX_VALUE;
        if (secret != null && secret.stage() != Stage.RETIRED && allAcceptPublic(members)) {
            secret = secret.next(Stage.RETIRED);
        } else if (secret != null && secret.stage() == Stage.ACTIVE) {
            secret = members.hasLegacy() ? secret.next(Stage.STANDBY) : secret;
        } else if (isNewEnsemble(members)) {
            found(members);
        } else if (allReport(members, report -> report.use() == SecretUse.GENERATED)) {
            advance(members, tagInUse, nowMillis);
        } else {
            proposal = null;
        }
        boolean fileRequired = members.uses().containsValue(SecretUse.REQUIRE)
                || reports.values().stream().anyMatch(report -> report.use() == SecretUse.REQUIRE);
        return new Decision(secret, fileRequired, isPending(members));
    }

    /**
     * Returns whether the members may demand proofs from each other: all of them can give one, or the ensemble is new and has no other member so
     * far. Call after {@link #decide}, and before that decision is sent.
     *
     * @param isEmpty whether the leader has no transaction
     */
    public boolean mayVerifyMembers(Members members, boolean isEmpty) {
        boolean isNew = !members.hasLegacy() && (isEmpty || isNewEnsemble(members)) && !awaitsReport(members);
        return (isNew && quorumReports(members, _ -> true))
                ? reports.values().stream().allMatch(Report::verifies)
                : allReport(members, Report::verifies);
    }

    private boolean isNewEnsemble(Members members) {
        return (secret == null || !secret.isChosen())
                && !members.hasLegacy()
                && reports.values().stream().allMatch(Report::founder);
    }

    private void found(Members members) {
        EnsembleSecret current = secret;
        long version = EnsembleSecret.proposalVersion(epoch);
        if (current != null && current.version() >= version) {
            if (quorumReports(members, report -> report.stored() && current.equals(report.secret()))) {
                secret = current.next(Stage.ACTIVE);
            }
        } else if (quorumReports(members, _ -> true) && !awaitsReport(members)) {
            secret = current == null
                    ? generate(version, 0)
                    : new EnsembleSecret(current.key(), version, current.tag(), Stage.STANDBY);
        }
    }

    private void advance(Members members, IntPredicate tagInUse, long nowMillis) {
        EnsembleSecret proposed = proposal;
        if (proposed != null && proposed.equals(secret)) {
            if (allReport(members, report -> report.stored() && proposed.equals(report.secret()))) {
                secret = proposed.next(Stage.ACTIVE);
            }
        } else if (nowMillis >= lastJoinMillis + stableMillis) {
            propose(tagInUse);
        } else {
            deadlineMillis = lastJoinMillis + stableMillis;
        }
    }

    /** Always creates a new version. Storing it proves that no member has been rolled back since its last report. */
    private void propose(IntPredicate tagInUse) {
        EnsembleSecret current = secret;
        if (current != null && current.stage() == Stage.STANDBY) {
            proposal = current.next(Stage.STANDBY);
        } else {
            int first = current == null ? 0 : current.tag() + 1;
            int tag = IntStream.range(first, first + SessionIds.TAGS)
                    .map(each -> each % SessionIds.TAGS)
                    .filter(tagInUse.negate())
                    .findFirst()
                    .orElse(SessionIds.NO_TAG);
            if (tag == SessionIds.NO_TAG) {
                return;
            }
            proposal = current == null
                    ? generate(0, tag)
                    : new EnsembleSecret(current.key(), current.version() + 1, tag, Stage.STANDBY);
        }
        secret = proposal;
    }

    private EnsembleSecret generate(long version, int tag) {
        return new EnsembleSecret(HexFormat.of().formatHex(keys.get()), version, tag, Stage.STANDBY);
    }

    private boolean isPending(Members members) {
        // Without connected members, the consensus has not described them yet. An awaited report may contain the chosen
        // key.
        return members.connected().isEmpty()
                || isNewEnsemble(members)
                || ((secret == null || !secret.isChosen()) && awaitsReport(members));
    }

    private boolean awaitsReport(Members members) {
        return members.connected().stream().anyMatch(id -> !members.isLegacy(id) && !reports.containsKey(id));
    }

    private boolean quorumReports(Members members, Predicate<Report> condition) {
        return members.quorum()
                .test(reports.values().stream()
                        .filter(condition)
                        .map(Report::serverId)
                        .collect(Collectors.toSet()));
    }

    private boolean allAcceptPublic(Members members) {
        return members.listed().stream()
                .allMatch(id -> members.isLegacy(id) || hasReported(id, report -> report.use() == SecretUse.ACCEPT));
    }

    private boolean allReport(Members members, Predicate<Report> condition) {
        return !reports.isEmpty() && members.listed().stream().allMatch(id -> hasReported(id, condition));
    }

    private boolean hasReported(long id, Predicate<Report> condition) {
        Report report = reports.get(id);
        return report != null && condition.test(report);
    }

    /** Returns when the stable period ends, or {@link Long#MAX_VALUE} if nothing waits for it. */
    public long deadlineMillis() {
        return deadlineMillis;
    }
}
