package io.zookit.status;

import io.zookit.model.Zxid;
import io.zookit.status.EnsembleStatus.Member;
import io.zookit.status.MemberStatus.Field;
import io.zookit.status.MemberStatus.PeerField;
import io.zookit.wire.MembershipRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Lists the problems of one member that need an operator's attention. */
final class Findings {
    private static final long LAG_MAX = 10_000;

    /** The default {@code syncLimit}. A log that is stalled for less time is treated as slow. */
    private static final long STALLED_MILLIS = 10_000;

    private Findings() {}

    /** Returns whether a member can no longer acknowledge transactions. */
    static boolean isStalled(Member member) {
        return Objects.requireNonNullElse(member.report().number(Field.LOG_STALL_MILLIS), 0L) >= STALLED_MILLIS;
    }

    /** Returns whether a member serves, could rejoin after another one's failure, and commit writes to correct data. */
    static boolean isReliable(Member member, @Nullable MemberStatus leader, @Nullable EnsembleConfig config) {
        MemberStatus report = member.report();
        return member.inQuorum()
                && !member.diverged()
                && !member.isRevoked()
                && !isUndersized(member, leader)
                && ServerLineCheck.differences(member, leader, config).isEmpty()
                && !isAtRisk(report)
                && !"timed_out".equals(report.text(Field.WRITE))
                && Objects.requireNonNullElse(report.number(Field.LOG_STALL_MILLIS), 0L) == 0
                && !Alarm.DISK_FULL.isRaised(report)
                && !report.hasUnusableQuorumCertificate();
    }

    /** Returns whether the leader reports that a voter cannot hold the data. */
    private static boolean isUndersized(Member member, @Nullable MemberStatus leader) {
        Long id = member.id();
        return id != null && leader != null && leader.peer(id, PeerField.UNDERSIZED) != null;
    }

    /** Returns whether a server only appears to add redundancy, as when it is rebuilt with its old lines after {@code force-quorum}. */
    private static boolean isMissingVoter(Member member, @Nullable EnsembleConfig config) {
        return config != null
                && config.voters().size() == 1
                && !member.voter()
                && "follower".equals(member.report().text(Field.ROLE));
    }

    private static boolean isAtRisk(MemberStatus report) {
        return "at_risk".equals(report.text(Field.INTEGRITY));
    }

    private static String describeLeaderless(MemberStatus report) {
        String integrity = String.valueOf(report.text(Field.INTEGRITY));
        String diagnosis = report.text(Field.WAIT_DIAGNOSIS);
        // The plan replaces the member's own remedy, which takes no account of the other members.
        String advice = diagnosis == null
                ? report.text(Field.WAIT_ADVICE)
                : diagnosis + ". See " + report.text(Field.WAIT_REASON) + " in docs/runbook.md";
        String state =
                switch (integrity) {
                    case "damaged", "diverged" -> describeAwaitingRepair(report, integrity);
                    case "copying" -> "has incomplete data, and serves no clients until it has copied a leader's";
                    default -> "is running but has no leader";
                };
        return advice == null ? state : state + ". " + advice;
    }

    /** Returns the advice for an absent member of an ensemble that has a leader. Without a leader, the plan gives the advice. */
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

    private static String describeAwaitingRepair(MemberStatus report, String integrity) {
        Long readable = report.number(Field.READABLE_ZXID);
        // Members up to 1.2.0 send no advice.
        String obstacle = report.text(Field.WAIT_ADVICE) != null
                ? ""
                : ". Its repair is waiting because " + report.text(Field.REPAIR_OBSTACLE)
                        + ". See \"Corruption\" in the runbook";
        return "has " + (integrity.equals("damaged") ? "corrupt" : integrity) + " data"
                + (readable == null ? "" : ", readable up to zxid " + Zxid.text(readable) + ",")
                + " and serves no clients" + obstacle
                + (integrity.equals("damaged")
                        ? ". Only if its files are a restored copy of a running server, stop it and run zkTool.sh salvage --restored CONFIG"
                        : "");
    }

    private static Optional<String> pluginOrCertificateWarning(MemberStatus report) {
        if (!Alarm.PLUGIN_WARNING.isRaised(report)) {
            return certificateWarning(report);
        }
        String details = report.text(Field.PLUGIN_WARNINGS);
        return Optional.of(certificateWarning(report).orElse("has a warning from a plugin")
                + (details == null ? "; see its log" : ": " + details));
    }

    private static Optional<String> certificateWarning(MemberStatus report) {
        Long secondsLeft = report.number(Field.CERTIFICATE_SECONDS);
        if (Alarm.QUORUM_CERTIFICATE_EXPIRED.isRaised(report)) {
            return Optional.of("has an expired quorum certificate, and cannot rejoin after an election or a restart");
        }
        if (Alarm.QUORUM_CERTIFICATE_REJECTED.isRaised(report)) {
            return Optional.of("has a quorum certificate that other members reject");
        }
        if (Alarm.CERTIFICATE_EXPIRED.isRaised(report)) {
            return Optional.of("has an expired certificate, so new TLS connections fail");
        }
        if (Alarm.CERTIFICATE_PROBLEM.isRaised(report)) {
            return Optional.of("has a certificate problem");
        }
        if (!Alarm.CERTIFICATE_EXPIRING.isRaised(report)) {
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
        if (Alarm.LINES_NOT_APPLIED.isRaised(member.report())) {
            return List.of("was started with server.N entries that do not apply. " + MembershipRules.EDIT_REMEDY);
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
                if ("standalone".equals(report.text(Field.ROLE)) && !member.leads()) {
                    problems.add("is a standalone server, not a member");
                } else if (member.voter() && "observer".equals(report.text(Field.ROLE))) {
                    problems.add("is a voter in the leader's membership, but runs as an observer");

                } else if (leader != null && !member.inQuorum()) {
                    problems.add(
                            "leader".equals(report.text(Field.ROLE))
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
            case UNKNOWN -> problems.add("cannot be queried" + detail);
            case STARTING, DOWN, UNREACHABLE ->
                problems.add("is " + member.state().text() + detail
                        + (connected ? ", but still connected to the leader" : "")
                        + (leader == null ? "" : nextStep(member, config, connected)));
        }
        problems.addAll(serverLineProblems(member, leader, config));
        if (member.diverged()) {
            problems.add("has a digest mismatch: its data differs from "
                    + ("mismatch".equals(report.text(Field.DIGEST)) ? "the leader's" : "that of most voters"));
        } else if ("mismatch".equals(report.text(Field.DIGEST))) {
            problems.add("differs from the leader, which has diverged");
        }
        if ("timed_out".equals(report.text(Field.WRITE))) {
            problems.add("did not complete a write in time");
        }
        if (isAtRisk(report)) {
            problems.add("has a corrupt file that a restart needs, and has not replaced it yet");
        }
        pluginOrCertificateWarning(report).ifPresent(problems::add);
        long stall = Objects.requireNonNullElse(report.number(Field.LOG_STALL_MILLIS), 0L);
        if (stall > 0) {
            problems.add("has a transaction log that has made no progress for " + stall + " ms");
        }
        if (Alarm.DISK_LOW.isRaised(report)) {
            problems.add(
                    Alarm.DISK_FULL.isRaised(report) ? "has a full disk and rejects writes" : "has a nearly full disk");
        }
        if (Alarm.PURGE_FAILING.isRaised(report)) {
            problems.add(
                    "cannot purge old snapshots or logs, so its disk may fill; see \"Failed to purge\" in its log");
        }
        if (isUndersized(member, leader)) {
            problems.add("has a heap that is too small for the data, and does not count toward the fault tolerance");
        } else if (Alarm.HEAP_LOW.isRaised(report)) {
            problems.add(Alarm.HEAP_FULL.isRaised(report) ? "has a full heap" : "has a nearly full heap");
        }
        if (report.hasUnreadyPlugin()) {
            String failures = report.text(Field.READINESS_FAILURES);
            // Without a leader, /readyz reports only that.
            String source = member.state() == MemberState.LEADERLESS ? "log" : "/readyz";
            problems.add(failures == null ? "fails a readiness check; see its " + source : "reports that " + failures);
        }
        if (Alarm.SETTINGS_DIFFER.isRaised(report)) {
            problems.add("differs from other members in "
                    + Objects.requireNonNullElse(
                            report.text(Field.DIFFERING_SETTINGS), "settings that must be equal; see its log"));
        }
        Alarm.unrecognized(report).forEach(alarm -> problems.add("reports the alarm " + alarm));
        if (member.draining()) {
            problems.add("is drained and accepts no clients");
        }
        String name = member.id() == null ? member.name() : "Server " + member.id();
        return problems.stream().map(text -> name + " " + text + ".").toList();
    }
}
