package io.zookit.health;

import io.zookit.health.EnsembleStatus.Member;
import io.zookit.memberstatus.Alarm;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.memberstatus.MemberStatus.Digest;
import io.zookit.memberstatus.MemberStatus.Integrity;
import io.zookit.memberstatus.MemberStatus.Role;
import io.zookit.memberstatus.WriteCheck;
import io.zookit.model.Zxid;
import io.zookit.wire.JoinFailure;
import io.zookit.wire.MembershipRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Lists the problems of one member that need an operator's attention. */
public final class Findings {
    private static final long LAG_MAX = 10_000;

    /** The default {@code syncLimit}. A log that is stalled for less time is treated as slow. */
    private static final long STALLED_MILLIS = 10_000;

    private Findings() {}

    /** Returns whether a member can no longer acknowledge transactions. */
    static boolean isStalled(Member member) {
        return member.report().service().logStallMillis() >= STALLED_MILLIS;
    }

    /** Returns whether a member serves, could rejoin after another one's failure, and commit writes to correct data. */
    public static boolean isReliable(Member member, @Nullable MemberStatus leader, @Nullable EnsembleConfig config) {
        MemberStatus report = member.report();
        return member.inQuorum()
                && !member.diverged()
                && !member.isRevoked()
                && !isUndersized(member, leader)
                && ServerLineCheck.differences(member, leader, config).isEmpty()
                && !isAtRisk(report)
                && report.checks().write() != WriteCheck.Result.TIMED_OUT
                && report.service().logStallMillis() == 0
                && !report.raises(Alarm.DISK_FULL)
                && !report.raises(Alarm.SAVE_FAILING)
                && !report.hasUnusableQuorumCertificate();
    }

    /** Returns whether the leader reports that a voter cannot hold the data. */
    private static boolean isUndersized(Member member, @Nullable MemberStatus leader) {
        Long id = member.id();
        return id != null && leader != null && leader.conditions().undersized().contains(id);
    }

    /** Returns whether a server only appears to add redundancy, as when it is rebuilt with its old lines after {@code force-quorum}. */
    private static boolean isMissingVoter(Member member, @Nullable EnsembleConfig config) {
        return config != null
                && config.voters().size() == 1
                && !member.voter()
                && member.report().role() == Role.FOLLOWER;
    }

    /** Returns whether a server keeps its data in a database. Other servers can then only be its standbys. */
    static boolean isOnDatabase(@Nullable MemberStatus report) {
        return report != null && report.details().database() != null;
    }

    private static boolean isAtRisk(MemberStatus report) {
        return report.data().integrity() == Integrity.AT_RISK;
    }

    private static String describeLeaderless(MemberStatus report) {
        String state = report.role() == Role.STANDALONE
                ? "runs standalone, without its server.N entries"
                : "is running but has no leader";
        if (isOnDatabase(report)) {
            state = "has no lease of its database. Its log has the cause";
        } else if (report.awaitsRepair()) {
            Long readable = report.data().readableZxid();
            state = (report.data().integrity() == Integrity.DAMAGED ? "has corrupt data" : "has diverged data")
                    + (readable == null ? "" : ", readable up to zxid " + Zxid.text(readable) + ",")
                    + " and serves no clients";
        } else if (report.data().integrity() == Integrity.COPYING) {
            state = "has incomplete data, and serves no clients until it has copied a leader's";
        }
        MemberStatus.Waiting waiting = report.waiting();
        return waiting == null || waiting.diagnosis() == null
                ? state
                : state + ". " + waiting.diagnosis() + ". See " + waiting.code() + " in docs/runbook.md";
    }

    /** Returns where to continue for an absent member of an ensemble that has a leader. Without a leader, there is a plan. */
    private static String nextStep(Member member, @Nullable EnsembleConfig config, boolean connected) {
        Long id = member.id();
        if (member.state() == MemberState.STARTING
                || (config != null && (id == null || !config.servers().containsKey(id)))) {
            return "";
        }
        if (connected) {
            return ". Check that its process is not frozen, and that its client port can be reached";
        }
        return (member.state() == MemberState.DOWN
                        ? ". Find the cause in its log, and start it again"
                        : ". Check its host and the network, and restart it if its process is frozen")
                + ". If it is lost for good, see \"Replace a failed server\" in docs/operate/membership.md";
    }

    private static Optional<String> pluginOrCertificateWarning(MemberStatus report) {
        if (!report.raises(Alarm.PLUGIN_WARNING)) {
            return certificateWarning(report);
        }
        String details = report.details().pluginWarnings();
        return Optional.of(certificateWarning(report).orElse("has a warning from a plugin")
                + (details == null ? "; see its log" : ": " + details));
    }

    private static Optional<String> certificateWarning(MemberStatus report) {
        Long secondsLeft = report.details().certificateSeconds();
        if (report.raises(Alarm.QUORUM_CERTIFICATE_EXPIRED)) {
            return Optional.of("has an expired quorum certificate, and cannot rejoin after an election or a restart");
        }
        if (report.raises(Alarm.QUORUM_CERTIFICATE_REJECTED)) {
            return Optional.of("has a quorum certificate that other members reject");
        }
        if (report.raises(Alarm.CERTIFICATE_EXPIRED)) {
            return Optional.of("has an expired certificate, so new TLS connections fail");
        }
        if (report.raises(Alarm.CERTIFICATE_PROBLEM)) {
            return Optional.of("has a certificate problem");
        }
        if (!report.raises(Alarm.CERTIFICATE_EXPIRING)) {
            return Optional.empty();
        }
        if (secondsLeft == null) {
            return Optional.of("has a certificate that expires soon");
        }
        Duration time = Duration.ofSeconds(secondsLeft);
        return Optional.of("has a certificate that expires in "
                + (time.toDays() > 1
                        ? time.toDays() + " days"
                        : time.toHours() > 1 ? time.toHours() + " hours" : time.toMinutes() + " min"));
    }

    private static List<String> serverLineProblems(
            Member member, @Nullable MemberStatus leader, @Nullable EnsembleConfig config) {
        if (member.report().raises(Alarm.LINES_NOT_APPLIED)) {
            return List.of("was started with server.N entries that do not apply. " + MembershipRules.EDIT_RULE);
        }
        List<String> differences = member.inQuorum() ? ServerLineCheck.differences(member, leader, config) : List.of();
        return differences.isEmpty()
                ? List.of()
                : List.of("has other server.N entries than the leader (" + String.join("; ", differences)
                        + "). Correct the outdated entries, and restart their members");
    }

    /**
     * Returns one sentence for each problem of a member.
     *
     * @param connected whether the leader reports an unreachable member as connected
     */
    static List<String> of(
            Member member, @Nullable MemberStatus leader, @Nullable EnsembleConfig config, boolean connected) {
        MemberStatus report = member.report();
        List<String> problems = new ArrayList<>();
        String detail = member.detail() == null ? "" : " (" + member.detail() + ")";
        switch (member.state()) {
            case SERVING -> {
                if (report.role() == Role.STANDALONE && !member.leads()) {
                    Long formerId = report.data().formerId();
                    problems.add("is a standalone server, not a member"
                            + (formerId == null ? "" : ". It has the data of server " + formerId));
                } else if (member.voter() && report.role() == Role.OBSERVER) {
                    problems.add("is a voter in the leader's membership, but runs as an observer");
                } else if (leader != null && !member.inQuorum()) {
                    problems.add(
                            report.role() == Role.LEADER
                                    ? "also acts as a leader. If this persists, it is a split brain"
                                    : "does not follow the current leader");
                } else if (isMissingVoter(member, config)) {
                    problems.add(
                            "follows the only voter, but has no vote. Run zkTool.sh member add LINE with its server.N entry");
                } else if (Objects.requireNonNullElse(member.lag(), 0L) > LAG_MAX) {
                    problems.add("is " + member.lag() + " transactions behind the leader");
                }
            }
            case LEADERLESS -> problems.add(describeLeaderless(report));
            case STANDBY -> {
                if (!isOnDatabase(leader)) {
                    problems.add("is a standby, but no listed server has the lease of its database");
                }
            }
            case UNKNOWN -> problems.add("cannot be queried" + detail);
            case STARTING, DOWN, UNREACHABLE ->
                problems.add("is " + member.state().text() + detail
                        + (connected ? ", but still connected to the leader" : "")
                        + (leader == null || isOnDatabase(leader) ? "" : nextStep(member, config, connected)));
        }
        if (report.checks().waitCause() == JoinFailure.DUPLICATE_ID) {
            problems.add("is a second server with the id " + report.id());
        }
        problems.addAll(serverLineProblems(member, leader, config));
        if (member.diverged()) {
            problems.add("has a digest mismatch: its data differs from "
                    + (report.data().digest() == Digest.MISMATCH ? "the leader's" : "that of most voters"));
        } else if (report.data().digest() == Digest.MISMATCH) {
            problems.add("differs from the leader, which has diverged");
        }
        if (report.checks().write() == WriteCheck.Result.TIMED_OUT) {
            problems.add("did not complete a write in time");
        }
        if (isAtRisk(report)) {
            problems.add("has a corrupt file that a restart needs, and has not replaced it yet");
        }
        pluginOrCertificateWarning(report).ifPresent(problems::add);
        long stall = report.service().logStallMillis();
        if (stall > 0) {
            problems.add("has a transaction log that has made no progress for " + stall + " ms");
        }
        if (report.raises(Alarm.DISK_LOW)) {
            problems.add(
                    report.raises(Alarm.DISK_FULL) ? "has a full disk and rejects writes" : "has a nearly full disk");
        }
        if (report.raises(Alarm.SAVE_FAILING)) {
            problems.add(
                    "cannot write to its disk, so it could not take part in an election; see \"Cannot save a value\" in its log");
        }
        if (report.raises(Alarm.PURGE_FAILING)) {
            problems.add(
                    "cannot purge old snapshots or logs, so its disk may fill; see \"Failed to purge\" in its log");
        }
        if (isUndersized(member, leader)) {
            problems.add("has a heap that is too small for the data, and does not count toward the fault tolerance");
        } else if (report.raises(Alarm.HEAP_LOW)) {
            problems.add(report.raises(Alarm.HEAP_FULL) ? "has a full heap" : "has a nearly full heap");
        }
        if (report.raises(Alarm.PLUGIN_NOT_READY)) {
            String failures = report.details().readinessFailures();
            // Without a leader, /readyz reports only that.
            String source = member.state() == MemberState.LEADERLESS ? "log" : "/readyz";
            problems.add(failures == null ? "fails a readiness check; see its " + source : "reports that " + failures);
        }
        if (report.raises(Alarm.SETTINGS_DIFFER)) {
            problems.add("differs from other members in "
                    + Objects.requireNonNullElse(
                            report.details().differingSettings(), "settings that must be equal; see its log"));
        }
        report.conditions().newerAlarms().forEach(alarm -> problems.add("reports the alarm " + alarm));
        if (member.draining()) {
            problems.add("is drained and accepts no clients");
        }
        String name = member.id() == null ? member.name() : "Server " + member.id();
        return problems.stream().map(text -> name + " " + text + ".").toList();
    }
}
