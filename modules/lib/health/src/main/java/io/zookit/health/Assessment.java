package io.zookit.health;

import io.zookit.health.EnsembleStatus.Health;
import io.zookit.health.EnsembleStatus.Member;
import io.zookit.memberstatus.Alarm;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.memberstatus.MemberStatus.Checks;
import io.zookit.memberstatus.MemberStatus.Digest;
import io.zookit.memberstatus.MemberStatus.Note;
import io.zookit.memberstatus.MemberStatus.Role;
import io.zookit.memberstatus.MemberStatusCodec;
import io.zookit.memberstatus.WriteCheck;
import io.zookit.model.Zxid;
import io.zookit.wire.JoinFailure;
import io.zookit.wire.WaitReason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Derives the status of an ensemble from the results of probing its servers. If the membership is unknown, every probed
 * server is assumed to be a member.
 */
final class Assessment {
    /** Without the membership, fewer servers than this are not taken for the whole ensemble. */
    private static final int ASSUMED_MEMBERS_MIN = 3;

    private static final String OUTSIDE_NOTE = "not in the membership; add it with zkTool.sh member add, or stop it";

    private final @Nullable EnsembleConfig config;
    private final List<Observation> observations;
    private final @Nullable Long self;
    private final @Nullable Observation leader;
    private final List<List<Observation>> sides;

    Assessment(@Nullable EnsembleConfig config, List<Observation> all, @Nullable Long self) {
        this.config = config;
        this.self = self;
        List<Observation> servers = ServerIds.distinct(ServerIds.withStandaloneMembers(all), config);
        this.sides = SplitBrain.sides(servers);
        Optional<Observation> witness = leader(servers)
                .or(() -> servers.stream().filter(Observation::serves).findFirst());
        this.observations = ServerIds.withUniqueIds(servers).stream()
                .map(server -> withWaitCause(server, servers))
                .map(server ->
                        witness.isPresent() ? inferState(server, witness.get().report()) : server)
                .toList();
        this.leader = leader(observations)
                .or(() -> observations.stream()
                        .filter(server -> server.hasRole(Role.STANDALONE) && !isEnsemble())
                        .findFirst())
                .orElse(null);
    }

    /** Adds the cause to the report of a member that cannot join, unless it has one. */
    private static Observation withWaitCause(Observation server, List<Observation> all) {
        MemberStatus report = server.report();
        if (!report.waitsFor(WaitReason.CANNOT_JOIN) || report.checks().waitCause() != null) {
            return server;
        }
        JoinFailure cause = leader(all).map(List::of).orElse(all).stream()
                        .anyMatch(other -> report.hasOtherLinesThan(other.report()))
                ? JoinFailure.SERVER_LINES_DIFFER
                : Objects.requireNonNull(report.waiting()).joinFailure();
        return cause == null ? server : server.with(cause);
    }

    /** Returns whether any server is known to be a member, even if it withholds the membership. */
    private boolean isEnsemble() {
        return config != null
                || observations.stream().anyMatch(server -> server.report().id() != null);
    }

    /** Returns the leader with the highest epoch. A deposed leader may not have noticed its successor yet. */
    static Optional<Observation> leader(List<Observation> all) {
        return all.stream()
                .filter(server -> server.hasRole(Role.LEADER))
                .max(Comparator.comparingLong(Assessment::epoch));
    }

    static long epoch(Observation server) {
        Long epoch = server.report().epoch();
        return epoch != null
                ? epoch
                : Zxid.epoch(Objects.requireNonNullElse(server.report().data().zxid(), 0L));
    }

    /**
     * Returns the number of transactions by which a member is behind the leader. If their last zxids are in different
     * epochs, only the transactions of the leader's last epoch are counted.
     */
    static Optional<Long> lag(Observation member, Observation leader) {
        Long own = member.report().data().zxid();
        Long newest = leader.report().data().zxid();
        if (own == null || newest == null) {
            return Optional.empty();
        }
        if (own >= newest) {
            return Optional.of(0L);
        }
        return Optional.of(Zxid.epoch(own) == Zxid.epoch(newest) ? newest - own : Zxid.counter(newest));
    }

    /**
     * Derives the state of a member that is running but cannot be queried from the leader's report of whether that
     * member is connected.
     */
    private Observation inferState(Observation server, MemberStatus witness) {
        Long id = server.id();
        Boolean connected = (id == null || !server.mayServeOthers())
                ? null
                : witness.peer(id).connected();
        if (id == null || connected == null) {
            return server;
        }
        if (!connected) {
            String detail = "not connected to the leader; " + server.detail();
            return new Observation(
                    id, server.address(), MemberState.UNREACHABLE, detail, server.certificateFault(), server.report());
        }
        Role role =
                id.equals(witness.details().leader()) ? Role.LEADER : isVoter(server) ? Role.FOLLOWER : Role.OBSERVER;
        MemberStatus report = MemberStatusCodec.of(null, role, witness.epoch()).with(Checks.NONE.with(Note.INFERRED));
        String detail = "as reported by the leader; " + server.detail();
        return new Observation(id, server.address(), MemberState.SERVING, detail, server.certificateFault(), report);
    }

    private boolean isVoter(Observation server) {
        if (config == null && Findings.isOnDatabase(leader == null ? null : leader.report())) {
            return server.equals(leader);
        } else if (config == null) {
            return server.report().checks().waitCause() != JoinFailure.DUPLICATE_ID
                    && !server.hasRole(Role.OBSERVER)
                    && (!server.hasRole(Role.STANDALONE) || server.equals(leader));
        }
        return server.id() != null && config.voters().contains(server.id());
    }

    /** Returns whether a member serves under the current leader, in the role that the membership gives it. */
    private boolean isInQuorum(Observation server) {
        if (leader == null || !server.serves() || (isVoter(server) && server.hasRole(Role.OBSERVER))) {
            return false;
        }
        if (server.hasRole(Role.LEADER) || server.hasRole(Role.STANDALONE)) {
            return server.equals(leader);
        }
        return server.report().epoch() == null || (epoch(server) == epoch(leader) && server.mayFollow(leader));
    }

    private boolean isInDigestMajority(Observation server) {
        Long id = server.id();
        return id != null
                && leader != null
                && leader.report().conditions().digestMajority().contains(id);
    }

    /**
     * Returns whether a member's data differs from the reference. That is the leader's data, unless the leader reports that a
     * majority of the voters agree on another digest.
     */
    private boolean hasDiverged(Observation server) {
        boolean mismatch = server.report().data().digest() == Digest.MISMATCH;
        if (observations.stream().noneMatch(this::isInDigestMajority)) {
            return mismatch;
        }
        // The leader has diverged. Only voters are listed in the majority, so an observer has diverged if it matches
        // the leader.
        return server.serves() && !isInDigestMajority(server) && (isVoter(server) || !mismatch);
    }

    /**
     * Returns whether the ensemble has a quorum although too few voters have responded: a write has completed on one of its members, or the
     * leader is connected to enough of the silent ones.
     */
    private boolean hasQuorumDespiteTimeouts(List<Member> members) {
        if (members.stream()
                .filter(member -> (member.voter() && member.report().role() != Role.STANDALONE) || member.inQuorum())
                .anyMatch(member -> member.report().checks().write() == WriteCheck.Result.COMPLETED)) {
            return true;
        }
        return faultTolerance(members, member -> member.inQuorum() || isStillConnected(member))
                .isPresent();
    }

    /** Returns whether a member is unreachable for the query, although the leader reports it as connected. */
    private boolean isStillConnected(Member member) {
        Long id = member.id();
        return id != null
                && leader != null
                && member.state() == MemberState.UNREACHABLE
                && Boolean.TRUE.equals(leader.report().peer(id).connected());
    }

    private Member member(Observation server) {
        // In a split brain, only a plan can add a server of the other side.
        boolean isOutsideMembership = sides.isEmpty()
                && config != null
                && server.id() != null
                && !config.servers().containsKey(server.id());
        String note = isVoter(server) ? ServerLineCheck.note(server, config) : null;
        return new Member(
                server.id(),
                server.address(),
                server.state(),
                server.detail() != null ? server.detail() : isOutsideMembership ? OUTSIDE_NOTE : note,
                server.certificateFault(),
                isVoter(server),
                server.equals(leader),
                isInQuorum(server),
                leader == null ? null : lag(server, leader).orElse(null),
                hasDiverged(server),
                server.report());
    }

    /** Returns how many more voters may fail if only the given ones count as running, or empty if those form no quorum. */
    private OptionalInt faultTolerance(List<Member> members, Predicate<Member> running) {
        List<Member> voters = members.stream().filter(Member::voter).toList();
        if (config != null) {
            return config.faultTolerance(voters.stream()
                    .filter(running)
                    .map(voter -> Objects.requireNonNull(voter.id()))
                    .collect(Collectors.toSet()));
        }
        int spare = (int) voters.stream().filter(running).count() - (voters.size() / 2 + 1);
        return spare < 0 ? OptionalInt.empty() : OptionalInt.of(spare);
    }

    EnsembleStatus status(long timeMillis) {
        List<Member> members = observations.stream().map(this::member).toList();
        if (!sides.isEmpty()) {
            return splitBrain(timeMillis, members);
        }
        MemberStatus leaderReport = leader == null ? null : leader.report();
        OptionalInt tolerance = faultTolerance(members, Member::inQuorum);
        // There is a quorum, but not without the members whose logs are stalled.
        boolean stalled = tolerance.isPresent()
                && faultTolerance(members, member -> member.inQuorum() && !Findings.isStalled(member))
                        .isEmpty();
        if (stalled) {
            tolerance = OptionalInt.empty();
        } else if (tolerance.isPresent()) {
            // The quorum exists, but only reliable members count toward surviving a further failure.
            tolerance =
                    OptionalInt.of(faultTolerance(members, member -> Findings.isReliable(member, leaderReport, config))
                            .orElse(0));
        } else if (health(members, tolerance, List.of()) == Health.UNAVAILABLE && hasQuorumDespiteTimeouts(members)) {
            tolerance = OptionalInt.of(0);
        }
        List<String> problems = new ArrayList<>();
        members.forEach(member -> problems.addAll(Findings.of(member, leaderReport, config, isStillConnected(member))));
        problems.addAll(RevocationFindings.of(members));
        if (isDigestUndecided(members)) {
            problems.add("No majority of the voters has the same data, so it is unknown which copy is correct.");
        }
        Health observedHealth = stalled ? Health.UNAVAILABLE : health(members, tolerance, problems);
        Health health = isPartialView() ? Health.UNKNOWN : observedHealth;
        List<String> unknowns = unknowns(members);
        problems.addAll(unknowns);
        return new EnsembleStatus(
                timeMillis,
                health == Health.HEALTHY && !unknowns.isEmpty() ? Health.UNKNOWN : health,
                stalled && health == Health.UNAVAILABLE
                        ? "No write can complete: too many transaction logs are stalled."
                        : summary(health, members, tolerance),
                self,
                config,
                tolerance.isPresent() ? tolerance.getAsInt() : null,
                List.copyOf(problems),
                members,
                ElectionMerge.of(observations, leader != null),
                List.of());
    }

    /** Returns whether the membership is unknown, and the probed servers are too few to be taken for the whole ensemble. */
    private boolean isPartialView() {
        return config == null
                && observations.size() < ASSUMED_MEMBERS_MIN
                && observations.stream().noneMatch(it -> Findings.isOnDatabase(it.report()))
                && (leader == null || !leader.hasRole(Role.STANDALONE));
    }

    /** Omits the other findings, because they compare the members with a single leader. */
    private EnsembleStatus splitBrain(long timeMillis, List<Member> members) {
        String summary = "Split brain: " + sides.size()
                + " leaders accept writes independently. See \"Split brain\" in docs/runbook.md.";
        return new EnsembleStatus(
                timeMillis,
                Health.UNAVAILABLE,
                summary,
                self,
                config,
                null,
                sides.stream().map(SplitBrain::describe).sorted().toList(),
                members,
                ElectionMerge.of(observations, true),
                sides.stream()
                        .map(side -> side.stream()
                                .map(server -> Objects.requireNonNull(server.address()))
                                .toList())
                        .toList());
    }

    /** Returns a sentence for each missing value that may hide a problem. */
    private List<String> unknowns(List<Member> members) {
        List<String> unknowns = new ArrayList<>();
        for (Member member : members) {
            if (member.report().has(Note.INFERRED) && !member.isRevoked()) {
                unknowns.add("The disk, heap and certificates of " + member.name()
                        + " were not checked. Run zkTool.sh status with its client address and TLS settings.");
            }
        }
        if (config == null && leader != null && leader.hasRole(Role.LEADER)) {
            unknowns.add(
                    "The membership could not be read, so members may be missing. That takes a new session, with credentials that may read /zookeeper/config.");
        }
        return unknowns;
    }

    /** Returns whether members have diverged, and those with confirmed, matching data form no quorum. */
    private boolean isDigestUndecided(List<Member> members) {
        return leader != null
                && members.stream().anyMatch(Member::diverged)
                && faultTolerance(
                                members,
                                member -> member.inQuorum()
                                        && !member.diverged()
                                        && !member.report().data().unconfirmed())
                        .isEmpty();
    }

    private Health health(List<Member> members, OptionalInt tolerance, List<String> problems) {
        if (tolerance.isPresent()) {
            return problems.isEmpty() ? Health.HEALTHY : Health.DEGRADED;
        }
        if (observations.stream().noneMatch(Observation::responded)) {
            return config == null || count(members, MemberState.DOWN) < members.size()
                    ? Health.UNKNOWN
                    : Health.UNAVAILABLE;
        }
        boolean leaderIsNotListed =
                config == null && leader == null && count(members, MemberState.SERVING) == members.size();
        boolean othersMayServe = count(members, MemberState.UNKNOWN) > 0
                && faultTolerance(
                                members,
                                member ->
                                        member.state() == MemberState.SERVING || member.state() == MemberState.UNKNOWN)
                        .isPresent();
        return leaderIsNotListed || othersMayServe ? Health.UNKNOWN : Health.UNAVAILABLE;
    }

    private static long count(List<Member> members, MemberState state) {
        return members.stream().filter(member -> member.state() == state).count();
    }

    private String summary(Health health, List<Member> members, OptionalInt tolerance) {
        long voters = members.stream().filter(Member::voter).count();
        String assumed = config == null ? ", assuming that all members are listed." : ".";
        if (health == Health.UNKNOWN) {
            return observations.stream().anyMatch(Observation::responded)
                    ? "Too few members could be queried. Run zkTool.sh with the addresses of all members, and the credentials that they require."
                    : "No server responded.";
        }
        if (tolerance.isEmpty()) {
            long responding = observations.stream()
                    .filter(server -> isVoter(server) && server.responded())
                    .count();
            return (leader == null ? "No leader: " : "No quorum: ") + responding + " of " + voters + " voters responded"
                    + assumed;
        }
        List<Member> inQuorum = members.stream().filter(Member::inQuorum).toList();
        if (inQuorum.size() > 1
                && inQuorum.stream().allMatch(member -> member.report().raises(Alarm.DISK_FULL))) {
            return "Writes that add data are rejected: every serving member has a full disk.";
        }
        if (leader != null && leader.hasRole(Role.STANDALONE)) {
            return count(members, MemberState.STANDBY) > 0
                    ? "The server is standalone, and a standby takes over if it fails."
                    : "The server is standalone and tolerates no failure.";
        }
        int spare = tolerance.getAsInt();
        long serving = inQuorum.stream().filter(Member::voter).count();
        return serving + " of " + voters + " voters are serving. The ensemble tolerates "
                + (spare == 0 ? "no further failure" : spare == 1 ? "1 more failure" : spare + " more failures")
                + assumed;
    }
}
