package io.zookit.session;

import io.zookit.session.EnsembleSecret.Stage;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides on the leader how the {@link EnsembleSecret} changes. Each member sends a {@link Report} when it joins and when the {@link Decision}
 * changes, and adopts the decision. The leader stores nothing beyond its own member's copy, so a new leader starts from the reports.
 *
 * <table>
 * <caption>The changes of the stage</caption>
 * <tr><th>from<th>to<th>when
 * <tr><td>none, standby, retired<td>standby<td>all members have reported the default configuration, and none has joined for the stable period
 * <tr><td>standby<td>active<td>all members have stored that very version
 * <tr><td>active<td>standby<td>a legacy member is connected
 * <tr><td>active, standby<td>retired<td>all members accept public passwords for every session
 * </table>
 *
 * <p>A <em>legacy member</em> runs Apache ZooKeeper or Zookit 1.x. It sends no report, and neither does a member that is down, so both prevent the
 * first two changes. A key is therefore generated only if no member has one. The stable period leaves time to undo the last step of a migration or
 * an upgrade, and a new ensemble needs none.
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
     * @param founder whether the member has started without data, and has not seen a legacy member since
     * @param stored whether the secret is durable
     */
    public record Report(
            long serverId,
            SecretUse use,
            boolean joined,
            boolean founder,
            @Nullable EnsembleSecret secret,
            boolean stored) {}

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
     * @param connected the listed members that are synchronized with the leader
     * @param uses the last known configuration of each listed member, except legacy members
     */
    public record Members(Set<Long> listed, Set<Long> connected, Map<Long, SecretUse> uses) {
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

    private long lastJoinMillis;
    private long deadlineMillis = Long.MAX_VALUE;

    /** @param keys returns {@link EnsembleSecret#KEY_BYTES} random bytes */
    public SecretCoordinator(long stableMillis, Supplier<byte[]> keys) {
        this.stableMillis = stableMillis;
        this.keys = keys;
    }

    /** Forgets the reports of an earlier epoch. */
    public void reset() {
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
        } else if (allReport(members, report -> report.use() == SecretUse.GENERATED)) {
            advance(members, tagInUse, nowMillis);
        } else {
            proposal = null;
        }
        boolean fileRequired = members.uses().containsValue(SecretUse.REQUIRE)
                || reports.values().stream().anyMatch(report -> report.use() == SecretUse.REQUIRE);
        return new Decision(secret, fileRequired, isPending(members));
    }

    private void advance(Members members, IntPredicate tagInUse, long nowMillis) {
        EnsembleSecret proposed = proposal;
        if (proposed != null && proposed.equals(secret)) {
            if (allReport(members, report -> report.stored() && proposed.equals(report.secret()))) {
                secret = proposed.next(Stage.ACTIVE);
            }
        } else if (allReport(members, Report::founder) || nowMillis >= lastJoinMillis + stableMillis) {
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
                    ? new EnsembleSecret(HexFormat.of().formatHex(keys.get()), 0, tag, Stage.STANDBY)
                    : new EnsembleSecret(current.key(), current.version() + 1, tag, Stage.STANDBY);
        }
        secret = proposal;
    }

    private boolean isPending(Members members) {
        if (members.connected().isEmpty()) {
            // The consensus has not described the members yet.
            return true;
        } else if (secret == null) {
            // The report that is about to arrive may contain the secret, or complete a new ensemble.
            return members.connected().stream().anyMatch(id -> !members.isLegacy(id) && !reports.containsKey(id));
        }
        return Objects.equals(secret, proposal) && allReport(members, Report::founder);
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
