package io.zookit.status;

import static io.zookit.status.RunningMembers.without;
import static io.zookit.wire.WaitReason.CANNOT_JOIN;
import static io.zookit.wire.WaitReason.CONFLICT_WITHOUT_LEADER;
import static io.zookit.wire.WaitReason.CONFLICT_WITH_LEADER;
import static io.zookit.wire.WaitReason.ELECTING;
import static io.zookit.wire.WaitReason.MISSING_DATA;
import static io.zookit.wire.WaitReason.NO_PREVIOUS_QUORUM;
import static io.zookit.wire.WaitReason.NO_QUORUM;
import static io.zookit.wire.WaitReason.REPAIR_BLOCKED;
import static io.zookit.wire.WaitReason.REPAIR_NEEDS_LEADER;
import static io.zookit.wire.WaitReason.REPAIR_NOT_AUTOMATIC;
import static io.zookit.wire.WaitReason.REPAIR_WOULD_LOSE_DATA;
import static io.zookit.wire.WaitReason.SHADOW_WITHOUT_LEADER;
import static io.zookit.wire.WaitReason.STORAGE_STALLED;
import static io.zookit.wire.WaitReason.SYNCHRONIZING;
import static io.zookit.wire.WaitReason.VOTERS_ABSTAIN;

import io.zookit.status.MemberStatus.Field;
import io.zookit.wire.Remedy;
import io.zookit.wire.Remedy.Servers;
import io.zookit.wire.RemedyAction;
import io.zookit.wire.WaitReason;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Selects the remedies that can work in an observed state, and orders them, the safest first. It does no I/O. */
final class Planner {
    private final List<Observation> all;
    private final RunningMembers members;
    private final DataPlans dataPlans;

    private Planner(List<Observation> all) {
        this.all = all;
        this.members = new RunningMembers(all);
        this.dataPlans = new DataPlans(members);
    }

    /**
     * Returns the plan and then its alternatives. Returns none unless a server waits or there is a split brain.
     *
     * @param config the membership, or {@code null} if all members withhold it
     * @param all at most one observation for each id, after {@link JoinFailure#explain}
     */
    static List<Plan> plans(@Nullable EnsembleConfig config, List<Observation> all) {
        return new Planner(all).select(config);
    }

    private List<Plan> select(@Nullable EnsembleConfig config) {
        List<Observation> leaders = SplitBrain.leaders(all);
        if (leaders.size() > 1) {
            return leaders.stream().map(this::keepSide).toList();
        }
        List<Long> waiting = members.ids(server -> server.report().waitReason().isPresent());
        if (waiting.isEmpty()) {
            return combine(Stream.concat(Stream.of(duplicates()), all.stream().map(this::forShadow))
                    .toList());
        }
        Optional<Long> leader = Assessment.leader(all)
                .map(Observation::id)
                .filter(members.ids()::contains)
                .or(() -> members.ids(Observation::serves).stream().findFirst());
        List<List<Plan>> problems = new ArrayList<>(List.of(
                duplicates(),
                planFor(
                        Remedy.RESTORE_DISK,
                        "let the storage complete its writes",
                        members.waitingFor(STORAGE_STALLED)),
                planFor(Remedy.UNBLOCK_REPAIR, "let the repair proceed", members.waitingFor(REPAIR_BLOCKED))));
        if (leader.isPresent()) {
            problems.addAll(plansWithLeader(leader.get()));
        } else {
            Optional.ofNullable(config)
                    .or(() -> members.membership(waiting.get(0)))
                    .ifPresent(known -> problems.add(omitPlansWithUnknownLoss(plansWithoutLeader(known))));
        }
        return combine(problems);
    }

    /** Joins the first plans for independent problems into one. The other plans become its alternatives. */
    private static List<Plan> combine(List<List<Plan>> problems) {
        Optional<Plan> first =
                problems.stream().flatMap(plans -> plans.stream().limit(1)).reduce(Plan::followedBy);
        return Stream.concat(first.stream(), problems.stream().flatMap(plans -> plans.stream()
                        .skip(1)))
                .toList();
    }

    /** Returns the plan that applies a remedy to some servers, or none if there are no servers. */
    private static List<Plan> planFor(Remedy remedy, String purpose, List<Long> servers) {
        return servers.isEmpty() ? List.of() : List.of(PlanBuilder.of(remedy, purpose, Map.of(Servers.THIS, servers)));
    }

    /**
     * Returns the plan that resolves a split brain in favor of one leader. The side with the highest epoch comes first, because its clients refuse
     * servers with a lower zxid.
     */
    private Plan keepSide(Observation leader) {
        List<Long> losers = members.ids(server -> server.serves() ? !follows(server, leader) : hasConflict(server));
        return dataPlans.keepLeader(Objects.requireNonNull(leader.id()), losers);
    }

    private static boolean follows(Observation node, Observation leader) {
        Long leaderId = node.hasRole("leader") ? node.id() : node.report().number(Field.LEADER);
        return leaderId == null ? Assessment.epoch(node) == Assessment.epoch(leader) : leaderId.equals(leader.id());
    }

    private static boolean hasConflict(Observation server) {
        return server.waitsFor(CONFLICT_WITH_LEADER, CONFLICT_WITHOUT_LEADER, REPAIR_WOULD_LOSE_DATA);
    }

    private List<Plan> duplicates() {
        return all.stream()
                .filter(JoinFailure.DUPLICATE_ID::isCauseOf)
                .map(server -> new PlanBuilder(Remedy.STOP_DUPLICATE, "Stop a second server with the id of a member.")
                        .add(
                                RemedyAction.STOP_DUPLICATE,
                                Stream.ofNullable(server.report().number(Field.ID))
                                        .toList(),
                                List.of(String.valueOf(server.address())))
                        .build())
                .reduce(Plan::followedBy)
                .stream()
                .toList();
    }

    /** Selects the remedies that change only the shadow. Call only if no member waits. */
    private List<Plan> forShadow(Observation server) {
        Long id = server.id();
        WaitReason reason = server.report().waitReason().orElse(null);
        if (id == null || reason == null) {
            return List.of();
        }
        List<Remedy> local = reason.remedies(true).stream()
                .filter(remedy -> remedy.kept().isEmpty()
                        && remedy.steps().stream().allMatch(step -> step.servers() == Servers.THIS))
                .toList();
        List<Long> serving = members.ids(Observation::serves);
        return (local.isEmpty() ? SHADOW_WITHOUT_LEADER.remedies(true) : local)
                .stream()
                        .map(remedy -> PlanBuilder.conditional(remedy, "let the shadow copy the leader's data")
                                .connectingTo(serving.isEmpty() ? RemedyAction.ADDRESSES : members.addresses(serving))
                                .remedySteps(Map.of(Servers.THIS, List.of(id)))
                                .build())
                        .toList();
    }

    /**
     * Returns the plans for an ensemble that has a leader. No plan for a lost quorum is offered, because it would start a second ensemble beside the
     * leader's.
     */
    private List<List<Plan>> plansWithLeader(long leader) {
        List<Long> unrepaired = members.waitingFor(REPAIR_NOT_AUTOMATIC);
        List<Long> removed = members.membership(leader)
                .map(current -> members.removedFrom(current, unrepaired))
                .orElse(List.of());
        List<Long> damaged = without(unrepaired, removed);
        List<Long> disconnected = members.waitingFor(
                CANNOT_JOIN, NO_QUORUM, NO_PREVIOUS_QUORUM, VOTERS_ABSTAIN, MISSING_DATA, REPAIR_NEEDS_LEADER);
        // A member from before a forced quorum may get no vote from the leader, and then cannot detect the conflict.
        List<Long> former = members.membership(leader)
                .map(current -> without(members.withData(), current.servers().keySet()))
                .orElse(List.of());
        List<Long> conflicting = members.ids(server -> hasConflict(server)
                || removed.contains(server.id())
                || (disconnected.contains(server.id()) && former.contains(server.id())));
        return List.of(
                waitPlans(members.waitingFor(ELECTING, SYNCHRONIZING)),
                damaged.isEmpty() ? List.of() : List.of(dataPlans.repair(leader, damaged)),
                reconnect(leader, without(disconnected, conflicting)),
                conflictPlans(leader, conflicting));
    }

    private List<Plan> waitPlans(List<Long> joining) {
        List<Plan> plans =
                new ArrayList<>(planFor(Remedy.WAIT, "let the election and the synchronization end", joining));
        if (!members.waitingFor(SYNCHRONIZING).isEmpty()) {
            List<Long> leaderLast = members.ids().stream()
                    .sorted(Comparator.comparing(id -> members.get(id).hasRole("leader")))
                    .toList();
            plans.add(PlanBuilder.of(Remedy.RAISE_INIT_LIMIT, "give it more time", Map.of(Servers.ALL, leaderLast)));
        }
        return plans;
    }

    private List<Plan> reconnect(long leader, List<Long> ids) {
        if (ids.isEmpty()) {
            return List.of();
        }
        PlanBuilder plan = new PlanBuilder(Remedy.RECONNECT_MEMBER, "Connect " + Plan.names(ids) + " to the leader.");
        // A member that withholds its lines may be connecting to a wrong address.
        List<Long> blocked = members.ids(server -> JoinFailure.LEADER_UNREACHABLE.isCauseOf(server)
                && server.report().config().isPresent());
        List<Long> misconfigured = without(ids, blocked);
        plan.add(RemedyAction.OPEN_PORTS, without(ids, members.ids(JoinFailure.SERVER_LINES_DIFFER::isCauseOf)))
                .add(RemedyAction.STOP, misconfigured)
                .add(RemedyAction.ALIGN_SETTINGS, misconfigured)
                .add(RemedyAction.START, misconfigured);
        String purpose = "If an address in the server.N entries of server " + leader
                + " is outdated, correct it on all members.";
        return List.of(
                plan.build(), reconnectAll(new PlanBuilder(Remedy.RECONNECT_ALL, purpose + restartNote()), List.of()));
    }

    private Plan reconnectAll(PlanBuilder plan, List<Long> absent) {
        Set<Long> ids = new TreeSet<>(members.ids());
        ids.addAll(absent);
        return plan.remedySteps(Map.of(Servers.ALL, ids)).build();
    }

    private String restartNote() {
        return members.ids().stream().anyMatch(members::reconfigEnabled)
                ? " With reconfigEnabled=true, new entries apply only if all members stop first."
                : "";
    }

    /**
     * Returns the alternative plans for members whose data conflicts with the leader's. The leader's data comes first, because its clients are served
     * meanwhile, unless it looks like that of a rebuilt ensemble.
     */
    private List<Plan> conflictPlans(long leader, List<Long> conflicting) {
        if (conflicting.isEmpty()) {
            return List.of();
        }
        // force-quorum needs the server's own line.
        List<Long> candidates = largestFirst(conflicting).stream()
                .filter(id -> members.line(id).isPresent())
                .toList();
        List<Plan> plans =
                new ArrayList<>(candidates.stream().map(dataPlans::keepMember).toList());
        // A removed member reports no conflict, and may be larger only because znodes have been deleted since.
        boolean looksRebuilt = !candidates.isEmpty()
                && hasConflict(members.get(candidates.get(0)))
                && 2 * members.znodes(leader) < Math.max(1, members.znodes(candidates.get(0)));
        // The plan that keeps the leader's data is the first one, or else follows that for the largest conflicting
        // member.
        plans.add(looksRebuilt ? 1 : 0, dataPlans.keepLeader(leader, conflicting));
        return plans;
    }

    /** Sorts the members with data by their number of znodes, in descending order. The zxids of different histories cannot be compared. */
    private List<Long> largestFirst(Collection<Long> ids) {
        return members.withData().stream()
                .filter(ids::contains)
                .sorted(Comparator.comparing(members::znodes).reversed())
                .toList();
    }

    /** Omits the plans that give up writes if a member may have the newest ones. Apache ZooKeeper reports no zxid without a leader. */
    private List<Plan> omitPlansWithUnknownLoss(List<Plan> plans) {
        List<Long> unknown = members.ids(server -> server.report().number(Field.ZXID) == null);
        if (unknown.isEmpty() || plans.stream().allMatch(plan -> plan.kept().isEmpty())) {
            return plans;
        }
        String note = "No plan gives up writes, because the zxid of " + Plan.names(unknown)
                + " is not known; see \"Follow a plan\" in docs/runbook.md.";
        return plans.stream()
                .filter(plan -> plan.kept().isEmpty())
                .map(plan -> plan.withNote(note))
                .toList();
    }

    /**
     * Returns the plans for an ensemble without a leader. Plans that give up data are offered only if the state of every voter is
     * known, and no storage fault, blocked repair, startup or election may explain the outage.
     */
    private List<Plan> plansWithoutLeader(EnsembleConfig config) {
        List<Long> absent = members.absent(config.voters());
        List<Long> undecided = members.ids(server -> server.state() == MemberState.STARTING
                || (server.waitsFor(ELECTING, SYNCHRONIZING) && config.voters().contains(server.id())));
        if (!members.waitingFor(STORAGE_STALLED, REPAIR_BLOCKED).isEmpty()) {
            return startVoters(absent);
        }
        if (!undecided.isEmpty()) {
            return waitPlans(undecided);
        }
        PlanBuilder reconnect = new PlanBuilder(
                Remedy.RECONNECT_ALL,
                Remedy.RECONNECT_ALL.condition() + ", correct their configuration." + restartNote());
        if (!absent.isEmpty() && all.stream().anyMatch(server -> server.hasRole("standalone"))) {
            return List.of(reconnectAll(reconnect, absent));
        }
        long notRunning = all.stream()
                .filter(server -> server.id() == null || absent.contains(server.id()))
                .filter(server -> server.state() == MemberState.DOWN || server.state() == MemberState.UNREACHABLE)
                .count();
        if (notRunning < absent.size()) {
            return List.of(PlanBuilder.of(
                    Remedy.QUERY_ALL, "find out the state of all voters first", Map.of(Servers.ALL, absent)));
        }
        List<Plan> plans = new ArrayList<>(startVoters(absent));
        if (!members.waitingFor(NO_PREVIOUS_QUORUM).isEmpty()) {
            return afterMembershipEdit(config, plans);
        }
        if (!members.ids(Planner::hasConflict).isEmpty()) {
            largestFirst(members.ids()).forEach(id -> plans.add(dataPlans.keepMember(id)));
        } else if (!isQuorum(config, members.ids())) {
            plans.add(reconnectAll(reconnect, absent));
            plans.addAll(dataPlans.forceNewest());
        } else {
            boolean disconnected =
                    !members.waitingFor(NO_QUORUM).isEmpty() || isQuorum(config, members.waitingFor(CANNOT_JOIN));
            List<Plan> forData = disconnected ? List.of() : withoutEnoughData(config);
            if (forData.isEmpty()) {
                plans.add(0, reconnectAll(reconnect, List.of()));
            }
            plans.addAll(forData);
        }
        return plans;
    }

    private static List<Plan> startVoters(List<Long> absent) {
        return absent.isEmpty()
                ? List.of()
                : List.of(PlanBuilder.of(Remedy.START_VOTERS, "restore the quorum", Map.of(Servers.DOWN, absent)));
    }

    private static boolean isQuorum(EnsembleConfig config, Collection<Long> ids) {
        return config.faultTolerance(Set.copyOf(ids)).isPresent();
    }

    /** Returns the plans for members whose edited server lines wait for a quorum of the previous membership. */
    private List<Plan> afterMembershipEdit(EnsembleConfig config, List<Plan> startPlans) {
        // Before the ensemble's first write, members without data have a stored membership too.
        Optional<EnsembleConfig> previous = (members.withData().isEmpty() ? members.ids() : members.withData())
                .stream()
                        .flatMap(id -> members.get(id).report().memberIds(Field.PREVIOUS_MEMBER_IDS).stream())
                        .findFirst();
        List<Plan> plans = new ArrayList<>();
        if (previous.isEmpty() || isQuorum(previous.get(), config.voters())) {
            plans.addAll(startPlans);
        }
        previous.ifPresent(before -> plans.add(PlanBuilder.of(
                Remedy.UNDO_EDIT,
                "undo the edit",
                Map.of(
                        Servers.ALL,
                        members.ids(),
                        Servers.PREVIOUS,
                        before.servers().keySet()))));
        if (isQuorum(config, members.ids()) && members.withData().stream().anyMatch(config.voters()::contains)) {
            List<Long> empty = without(members.ids(), members.withData());
            List<Long> withData = without(members.ids(), empty);
            plans.add(PlanBuilder.conditional(Remedy.APPLY_EDIT, "apply the edit without them")
                    .keeping(withData)
                    .add(RemedyAction.STOP, members.ids())
                    .add(RemedyAction.REPLACE_MEMBERSHIP, withData)
                    .startInOrder(withData, members.neededVoters(config, empty), empty)
                    .build());
        } else {
            plans.addAll(dataPlans.forceNewest());
        }
        return plans;
    }

    /** Returns the plan for a quorum that runs, but in which voters abstain. Returns none if none does. */
    private List<Plan> withoutEnoughData(EnsembleConfig config) {
        List<Long> empty = members.waitingFor(MISSING_DATA);
        List<Long> newest = members.withData().stream().limit(1).toList();
        boolean canBeElected =
                config.voters().containsAll(newest) && newest.stream().allMatch(members::canLead);
        if (config.voters().stream().anyMatch(id -> members.ids().contains(id) && members.isDamaged(id))
                || (!empty.isEmpty() && !canBeElected)) {
            return dataPlans.forceNewest();
        }
        List<Long> completing = members.neededVoters(config, empty);
        List<Long> needed = completing.isEmpty() ? empty.stream().limit(1).toList() : completing;
        String source = newest.isEmpty() ? "an empty tree" : members.describeData(newest.get(0));
        return needed.isEmpty()
                ? List.of()
                : List.of(PlanBuilder.of(
                        Remedy.VOTE_WITHOUT_DATA,
                        "continue with " + source,
                        Map.of(Servers.THIS, needed, Servers.WITH_DATA, newest.isEmpty() ? needed : newest)));
    }
}
