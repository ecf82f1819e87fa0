package io.zookit.health;

import io.zookit.memberstatus.ActivePlugin;
import io.zookit.memberstatus.CertificateFault;
import io.zookit.memberstatus.Election;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.memberstatus.MemberStatus.Role;
import io.zookit.model.Zxid;
import io.zookit.wire.AdmissionRefusal;
import io.zookit.wire.Endpoint;
import io.zookit.wire.ServerLine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The status of an ensemble at one moment.
 *
 * @param timeMillis the time of collection, in milliseconds since 1970
 * @param summary one sentence on the health
 * @param self the id of the member that collected the status, or {@code null} for a tool
 * @param config the membership, or {@code null} if the server is standalone or no member has reported it
 * @param faultTolerance the number of further failures that the quorum survives, or {@code null} without a quorum
 * @param problems one sentence for each finding
 * @param elections the recent elections, newest first
 * @param sides the client addresses of each side of a split brain, its leader first, or an empty list. The highest epoch comes first
 */
public record EnsembleStatus(
        long timeMillis,
        Health health,
        String summary,
        @Nullable Long self,
        @Nullable EnsembleConfig config,
        @Nullable Integer faultTolerance,
        List<String> problems,
        List<Member> members,
        List<Election> elections,
        List<List<Endpoint>> sides) {
    /** The overall health. */
    public enum Health {
        /** Every member serves, and nothing needs attention. */
        HEALTHY,
        /** The ensemble has a quorum, but there are problems. */
        DEGRADED,
        /** The reachable members have no leader with a quorum that can commit, or several. */
        UNAVAILABLE,
        /** Too few members could be queried, or a missing value may hide a problem. */
        UNKNOWN;

        /** Returns the name used in output. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * One member, or a given address that could not be assigned to a member.
     *
     * @param id the server id, or {@code null} if it is not known, or if another server is the member with that id
     * @param address the client address, or {@code null} if it is not known
     * @param detail an explanation of the state, or {@code null}
     * @param leads whether this is the current leader, or a standalone server
     * @param inQuorum whether the member serves under the current leader
     * @param lag the number of transactions by which it is behind the leader, or {@code null} if that is not known
     * @param diverged whether the member's data is known to differ from that of a majority of the voters or, if no
     *     majority agrees, from the leader's
     * @param report the fields that the member has reported
     */
    public record Member(
            @Nullable Long id,
            @Nullable Endpoint address,
            MemberState state,
            @Nullable String detail,
            CertificateFault certificateFault,
            boolean voter,
            boolean leads,
            boolean inQuorum,
            @Nullable Long lag,
            boolean diverged,
            MemberStatus report) {
        /** Returns this server under an id. */
        public Member withId(long other) {
            return new Member(
                    other, address, state, detail, certificateFault, voter, leads, inQuorum, lag, diverged, report);
        }

        /** Returns whether the member has been drained of clients. */
        public boolean draining() {
            return report.service().drain() == MemberStatus.Drain.DRAINING;
        }

        /** Returns whether the query has rejected the member's certificate as revoked. The member may still serve other clients. */
        public boolean isRevoked() {
            return certificateFault == CertificateFault.REVOKED;
        }

        /** Returns the name used in messages: {@code server 2}, or the address if the id is not known. */
        public String name() {
            return id == null ? String.valueOf(address) : "server " + id;
        }
    }

    /**
     * A server that is connected to a member, and that is unlisted or waits without data. Anyone can cause this, so it does not affect the health.
     *
     * @param refusal the code of an {@link AdmissionRefusal}, or an empty string if the server has joined
     */
    public record Outsider(long id, Member upstream, String refusal) {
        /** Returns a sentence with the cause and the remedy. */
        public String text() {
            return "A host that connects as server " + id
                    + (refusal.isEmpty()
                            ? " is not in the membership, and receives all data from " + upstream.name()
                            : " waits without data at " + upstream.name() + ": "
                                    + AdmissionRefusal.parse(refusal)
                                            .map(AdmissionRefusal::explanation)
                                            .orElse(refusal))
                    + ".";
        }

        private Map<String, Object> fields() {
            return new TreeMap<>(Map.of("id", id, "state", refusal.isEmpty() ? "joined" : refusal, "text", text()));
        }
    }

    /** Returns the outsiders that the members report. */
    public List<Outsider> outsiders() {
        List<Outsider> all = new ArrayList<>();
        members.forEach(member -> new TreeMap<>(member.report().conditions().outsiders())
                .forEach((id, refusal) -> all.add(new Outsider(id, member, refusal))));
        return all;
    }

    /** Returns whether several leaders have a quorum each. */
    public boolean splitBrain() {
        return !sides.isEmpty();
    }

    /** Returns the leader, or the standalone server. */
    public Optional<Member> leader() {
        return members.stream().filter(Member::leads).findFirst();
    }

    /** Returns the member with a server id. */
    public Optional<Member> member(long id) {
        return members.stream()
                .filter(member -> Objects.equals(member.id(), id))
                .findFirst();
    }

    /** Returns the ids of the servers that serve under the current leader, with or without a vote. */
    public Set<Long> serving() {
        return ids(Member::inQuorum);
    }

    /** Returns whether a member counts toward the fault tolerance. */
    public boolean isReliable(Member member) {
        return Findings.isReliable(member, leader().map(Member::report).orElse(null), config);
    }

    /**
     * Returns the ids of the servers that a planned change can rely on: the reliable ones or, if they form no quorum even
     * now, all serving ones, so that the members can be repaired one at a time. Omits drained members, which are about to stop.
     */
    public Set<Long> dependable() {
        boolean suffice =
                config != null && config.faultTolerance(ids(this::isReliable)).isPresent();
        return ids(member -> !member.draining() && (suffice ? isReliable(member) : member.inQuorum()));
    }

    /** Returns whether a connected member may be unable to rejoin after an election, because of its certificate. */
    public boolean electionLosesMember() {
        return members.stream()
                .anyMatch(member -> member.inQuorum()
                        ? member.report().hasUnusableQuorumCertificate() || member.isRevoked()
                        : mayShareExpiredCertificate(member));
    }

    /** Returns whether a connected member has an expired client port certificate, which it usually uses for the quorum too. */
    private boolean mayShareExpiredCertificate(Member member) {
        Long id = member.id();
        MemberStatus leader = leader().map(Member::report).orElse(null);
        return id != null
                && leader != null
                && leader.details().quorumCertificateSeconds() != null
                && Boolean.TRUE.equals(leader.peer(id).connected())
                && member.certificateFault() == CertificateFault.OUT_OF_DATE;
    }

    private Set<Long> ids(Predicate<Member> selected) {
        return members.stream()
                .filter(member -> selected.test(member) && member.id() != null)
                .map(member -> Objects.requireNonNull(member.id()))
                .collect(Collectors.toSet());
    }

    /** Returns whether the server is standalone. */
    public boolean standalone() {
        return leader().filter(leader -> leader.report().role() == Role.STANDALONE)
                .isPresent();
    }

    /** Returns the status as the fields of a JSON object, with the fields of its plans. */
    public Map<String, @Nullable Object> fields(List<Map<String, @Nullable Object>> plans) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("time", timeMillis);
        fields.put("health", health.text());
        fields.put("split_brain", splitBrain());
        fields.put("summary", summary);
        fields.put("standalone", standalone());
        fields.put("self", self);
        fields.put("leader", leader().map(Member::id).orElse(null));
        fields.put("voters", members.stream().filter(Member::voter).count());
        fields.put(
                "serving_voters",
                members.stream().filter(Member::voter).filter(Member::inQuorum).count());
        fields.put("fault_tolerance", faultTolerance);
        fields.put("membership_known", config != null || standalone());
        fields.put("problems", problems);
        fields.put("outsiders", outsiders().stream().map(Outsider::fields).toList());
        fields.put("plans", plans);
        fields.put("members", members.stream().map(this::fields).toList());
        fields.put("elections", elections.stream().map(EnsembleStatus::fields).toList());
        ElectionGaps gaps = ElectionGaps.of(standalone() ? List.of() : members);
        fields.put("elections_incomplete_before", gaps.beforeMillis());
        fields.put("elections_unreported_by", gaps.unreported());
        return fields;
    }

    private Map<String, @Nullable Object> fields(Member member) {
        MemberStatus report = member.report();
        ServerLine line =
                config == null || member.id() == null ? null : config.servers().get(member.id());
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("id", member.id());
        fields.put("address", member.address() == null ? null : member.address().toString());
        fields.put("quorum_address", line == null ? null : line.quorumAddress().toString());
        fields.put("state", member.state().text());
        fields.put("detail", member.detail());
        fields.put("role", MemberStatus.text(report.role()));
        fields.put("voter", member.voter());
        fields.put("draining", member.draining());
        fields.put("zxid", zxid(report.data().zxid()));
        fields.put("logged_zxid", zxid(report.data().loggedZxid()));
        fields.put("lag", member.lag());
        fields.put("version", report.software().version());
        fields.put("commit", report.software().commit());
        fields.put("storage", report.software().storage());
        fields.put("database", report.details().database());
        fields.put("clients", report.service().clients());
        fields.put("znodes", report.data().znodes());
        fields.put("heap_headroom_bytes", report.details().heapHeadroomBytes());
        fields.put("heap_limit_bytes", report.details().heapLimitBytes());
        fields.put("disk_headroom_bytes", report.details().diskHeadroomBytes());
        fields.put("digest", MemberStatus.text(report.data().digest()));
        fields.put("history_seconds", report.details().historySeconds());
        fields.put("diverged", member.diverged());
        fields.put("integrity", MemberStatus.text(report.data().integrity()));
        fields.put("readable_zxid", zxid(report.data().readableZxid()));
        fields.put(
                "wait_reason",
                report.waiting() == null ? null : report.waiting().code());
        fields.put("wait_cause", MemberStatus.text(report.checks().waitCause()));
        fields.put("write", MemberStatus.text(report.checks().write()));
        fields.put("certificate_seconds_left", report.details().certificateSeconds());
        fields.put("quorum_certificate_seconds_left", report.details().quorumCertificateSeconds());
        List<ActivePlugin> plugins = report.details().plugins();
        fields.put(
                "plugins",
                plugins.isEmpty()
                        ? null
                        : plugins.stream().map(ActivePlugin::fields).toList());
        fields.put("console_url", ConsoleUrl.of(report, line).orElse(null));
        return fields;
    }

    private static @Nullable String zxid(@Nullable Long zxid) {
        return zxid == null ? null : Zxid.text(zxid);
    }

    private static Map<String, @Nullable Object> fields(Election election) {
        Election.Result result = election.result();
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("time", election.startMillis());
        fields.put("member", election.member());
        fields.put("reason", election.reason());
        fields.put("duration_millis", result == null ? null : result.durationMillis());
        fields.put("epoch", result == null ? null : result.epoch());
        fields.put("leader", result == null ? null : result.leader());
        return fields;
    }
}
