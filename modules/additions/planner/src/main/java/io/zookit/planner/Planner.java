package io.zookit.planner;

import static io.zookit.planner.RemedyAction.ALIGN_SETTINGS;
import static io.zookit.planner.RemedyAction.MOVE_DATA;
import static io.zookit.planner.RemedyAction.START;
import static io.zookit.planner.RemedyAction.STOP;
import static io.zookit.planner.RemedyAction.WAIT;
import static io.zookit.planner.RunningMembers.without;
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
import static io.zookit.wire.WaitReason.STORAGE_STALLED;
import static io.zookit.wire.WaitReason.SYNCHRONIZING;
import static io.zookit.wire.WaitReason.VOTERS_ABSTAIN;

import io.zookit.health.EnsembleStatus;
import io.zookit.health.EnsembleStatus.Member;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.MemberState;
import io.zookit.wire.Endpoint;
import io.zookit.wire.JoinFailure;
import io.zookit.wire.WaitReason;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Selects the remedies that can work in an observed state, and puts those that lose no writes first. It does no I/O. */
public final class Planner {
    private final EnsembleStatus status;
    private final RunningMembers members;
    private final DataPlans dataPlans;

    /** @param side the side of a split brain to keep, or an empty list */
    private Planner(EnsembleStatus status, List<Endpoint> side) {
        this.status = status;
        this.members = new RunningMembers(status, side);
        this.dataPlans = new DataPlans(members);
    }

    /** Returns the plan and then its alternatives. Returns none unless a server waits, has lost its role or has a second instance. */
    public static List<Plan> plans(EnsembleStatus status) {
        if (!status.splitBrain()) {
            Planner planner = new Planner(status, List.of());
            return planner.combine(planner.problems());
        }
        return asChoices(status.sides().stream()
                .flatMap(side -> new Planner(status, side).keepSide(side).stream())
                .toList());
    }

    private static Member serverAt(EnsembleStatus status, Endpoint address) {
        return status.members().stream()
                .filter(server -> address.equals(server.address()))
                .findFirst()
                .orElseThrow();
    }

    /** Marks plans that each keep another history as equal choices. Neither zxids nor znodes show which history has more writes. */
    static List<Plan> asChoices(List<Plan> plans) {
        return plans.size() < 2 ? plans : plans.stream().map(Plan::asChoice).toList();
    }

    /** Returns the plan that resolves a split brain in favor of one side. */
    private List<Plan> keepSide(List<Endpoint> side) {
        Member leader = serverAt(status, side.getFirst());
        // Servers that wait with other lines could form a quorum of their own once their ids are free.
        List<Long> losers = members.ids(server -> server.state() == MemberState.SERVING
                ? !side.contains(server.address())
                : hasConflict(server)
                        || RunningMembers.isStandalone(server)
                        || server.report().hasOtherLinesThan(leader.report()));
        return combine(List.of(
                duplicates(),
                members.ids(server -> side.getFirst().equals(server.address())).stream()
                        .map(id -> dataPlans.keepLeader(id, losers))
                        .toList()));
    }

    /** Returns the alternative plans for each independent problem, in the order in which they must be solved. */
    private List<List<Plan>> problems() {
        List<List<Plan>> problems = new ArrayList<>(List.of(duplicates()));
        List<Member> refused = status.members().stream()
                .filter(server -> AdmissionPlans.isRefused(server, status))
                .toList();
        refused.forEach(server -> problems.add(List.of(new AdmissionPlans(status, members).admit(server))));
        if (members.ids(server -> server.report().waiting() != null).isEmpty()
                && members.standalone().isEmpty()) {
            status.members().forEach(server -> problems.add(forShadow(server)));
            return problems;
        }
        problems.add(forStorage(members.waitingFor(STORAGE_STALLED), members.waitingFor(REPAIR_BLOCKED)));
        List<Long> serving = members.ids(RunningMembers::serves);
        Optional<Long> leader = status.leader()
                .map(Member::id)
                .filter(serving::contains)
                .or(() -> serving.stream().findFirst());
        if (leader.isPresent()) {
            problems.addAll(plansWithLeader(leader.get()));
        } else if (refused.stream().noneMatch(Member::voter)) {
            Optional.ofNullable(status.config())
                    .or(() -> members.ids().stream()
                            .flatMap(id -> members.membership(id).stream())
                            .findFirst())
                    .ifPresent(known -> problems.add(omitPlansWithUnknownLoss(plansWithoutLeader(known))));
        }
        return problems;
    }

    /** Joins the first plans for independent problems into one. Each alternative replaces one of these parts. */
    private List<Plan> combine(List<List<Plan>> all) {
        List<List<Plan>> problems =
                all.stream().filter(plans -> !plans.isEmpty()).toList();
        List<Plan> first = problems.stream().map(plans -> plans.getFirst()).toList();
        List<Plan> combined = new ArrayList<>();
        first.stream().reduce(Plan::followedBy).ifPresent(combined::add);
        for (int i = 0; i < problems.size(); i++) {
            for (Plan alternative : problems.get(i).subList(1, problems.get(i).size())) {
                List<Plan> parts = new ArrayList<>(first);
                parts.set(i, alternative);
                combined.add(
                        parts.stream().reduce(Plan::followedBy).orElseThrow().withRemedy(alternative.remedy()));
            }
        }
        return combined.stream()
                .map(plan -> Preconditions.addTo(withSeparateWrites(plan), members))
                .toList();
    }

    /** Keeps a plan that discards no data from promising the writes of a standalone run, or those that only a clone has logged. */
    private Plan withSeparateWrites(Plan plan) {
        List<String> servers = Stream.concat(
                        status.members().stream()
                                .filter(RunningMembers::hasForked)
                                .map(Member::name),
                        members.duplicates().stream()
                                .filter(copy -> status.leader().isEmpty())
                                .map(copy -> String.valueOf(copy.address())))
                .toList();
        return servers.isEmpty() || !plan.kept().isEmpty()
                ? plan
                : plan.withUnknown("It is not known whether the ensemble will have the writes that are only on "
                        + String.join(" or ", servers) + ", so run zkTool.sh status again afterwards.");
    }

    /** Returns the plan that applies some actions to some servers, or none if there are no servers. */
    private static List<Plan> planFor(Remedy remedy, String summary, List<Long> servers, RemedyAction... actions) {
        return servers.isEmpty()
                ? List.of()
                : List.of(new PlanBuilder(remedy, summary).on(servers, actions).build());
    }

    private static List<Plan> forStorage(List<Long> stalled, List<Long> blocked) {
        return Stream.of(
                        planFor(
                                Remedy.RESTORE_DISK,
                                "Let the storage complete its writes.",
                                stalled,
                                RemedyAction.RESTORE_DISK),
                        planFor(
                                Remedy.UNBLOCK_REPAIR,
                                "Let the repair proceed.",
                                blocked,
                                RemedyAction.CORRECT_CAUSE,
                                STOP,
                                START))
                .flatMap(List::stream)
                .reduce(Plan::followedBy)
                .stream()
                .toList();
    }

    private static boolean hasConflict(Member server) {
        return server.report().waitsFor(CONFLICT_WITH_LEADER, CONFLICT_WITHOUT_LEADER, REPAIR_WOULD_LOSE_DATA)
                || (RunningMembers.isStandalone(server) && RunningMembers.hasForked(server));
    }

    private List<Plan> duplicates() {
        if (members.duplicates().isEmpty()) {
            return List.of();
        }
        PlanBuilder plan = new PlanBuilder(Remedy.STOP_DUPLICATE, "Stop each second server with the id of a member.");
        members.duplicates().forEach(plan::stopDuplicate);
        return List.of(plan.build());
    }

    /** Selects the remedies that change only the shadow. Call only if no member waits. */
    private List<Plan> forShadow(Member server) {
        Long id = server.id();
        WaitReason reason = server.report().waitReason();
        if (id == null || reason == null || AdmissionPlans.isRefused(server, status)) {
            return List.of();
        }
        List<Long> shadow = List.of(id);
        List<Long> serving = members.ids(RunningMembers::serves);
        return switch (reason) {
            case ELECTING, SYNCHRONIZING -> waitPlan(shadow);
            case STORAGE_STALLED -> forStorage(shadow, List.of());
            case REPAIR_BLOCKED -> forStorage(List.of(), shadow);
            case REPAIR_NOT_AUTOMATIC ->
                List.of(new PlanBuilder(Remedy.REPAIR, "If the disk is healthy, let the shadow copy the leader's data.")
                        .connectingTo(members.addresses(serving))
                        .on(shadow, STOP, serving.isEmpty() ? MOVE_DATA : RemedyAction.RESYNC, START)
                        .build());
            default ->
                Plan.concat(
                        planFor(
                                Remedy.CHECK_SHADOW,
                                "If the shadow is not pausing, connect it to the leader.",
                                shadow,
                                RemedyAction.CHECK_ACCESS),
                        planFor(
                                Remedy.EMPTY_SHADOW,
                                "If the ensemble was restored or replaced, let the shadow copy the leader's data.",
                                shadow,
                                STOP,
                                MOVE_DATA,
                                START));
        };
    }

    /**
     * Returns the plans for an ensemble that has a leader. No plan for a lost quorum is offered, because it would start a second ensemble beside the
     * leader's.
     */
    private List<List<Plan>> plansWithLeader(long leader) {
        Optional<EnsembleConfig> current = members.membership(leader);
        List<Long> unrepaired = members.waitingFor(REPAIR_NOT_AUTOMATIC);
        List<Long> removed =
                current.map(lines -> members.removedFrom(lines, unrepaired)).orElse(List.of());
        List<Long> damaged = without(unrepaired, removed);
        List<Long> disconnected = Plan.concat(
                members.waitingFor(
                        CANNOT_JOIN, NO_QUORUM, NO_PREVIOUS_QUORUM, VOTERS_ABSTAIN, MISSING_DATA, REPAIR_NEEDS_LEADER),
                members.standalone());
        // A member from before a forced quorum may get no vote from the leader, and then cannot detect the conflict.
        List<Long> former = current.map(lines -> without(
                        without(disconnected, lines.servers().keySet()),
                        members.removedFrom(lines, without(disconnected, members.withData()))))
                .orElse(List.of());
        // With its storage restored, a member with other voters could start a second ensemble.
        List<Long> separate = members.waitingFor(STORAGE_STALLED, REPAIR_BLOCKED).stream()
                .filter(id -> current.isPresent()
                        && members.membership(id)
                                .filter(own ->
                                        !own.voters().equals(current.get().voters()))
                                .isPresent())
                .toList();
        List<Long> conflicting = members.ids(server -> hasConflict(server)
                || removed.contains(server.id())
                || separate.contains(server.id())
                || former.contains(server.id()));
        return List.of(
                waitPlans(members.waitingFor(ELECTING, SYNCHRONIZING)),
                damaged.isEmpty() ? List.of() : List.of(dataPlans.repair(leader, damaged)),
                reconnect(leader, without(disconnected, conflicting)),
                conflictPlans(leader, conflicting));
    }

    private static List<Plan> waitPlan(List<Long> joining) {
        return planFor(Remedy.WAIT, "Let the election and the synchronization end.", joining, WAIT);
    }

    private List<Plan> waitPlans(List<Long> joining) {
        List<Long> leaderLast = members.waitingFor(SYNCHRONIZING).isEmpty()
                ? List.of()
                : members.ids().stream()
                        .sorted(Comparator.comparing(id -> members.get(id).leads()))
                        .toList();
        String summary = "If the transfer restarts repeatedly, give it more time.";
        return Plan.concat(
                waitPlan(joining),
                planFor(
                        Remedy.RAISE_INIT_LIMIT,
                        summary,
                        leaderLast,
                        RemedyAction.RAISE_INIT_LIMIT,
                        RemedyAction.RESTART));
    }

    private List<Plan> reconnect(long leader, List<Long> ids) {
        if (ids.isEmpty()) {
            return List.of();
        }
        // A member that withholds its lines may be connecting to a wrong address.
        List<Long> blocked =
                members.ids(server -> server.report().checks().waitCause() == JoinFailure.LEADER_UNREACHABLE
                        && server.report().config().isPresent());
        List<Long> otherLines = members.ids(server -> ids.contains(server.id())
                && (RunningMembers.isStandalone(server)
                        || server.report().hasOtherLinesThan(members.get(leader).report())));
        List<Long> misconfigured = without(ids, blocked);
        PlanBuilder plan = new PlanBuilder(Remedy.RECONNECT_MEMBER, "Connect " + Plan.names(ids) + " to the leader.")
                .requiringOpenPorts(without(ids, otherLines))
                .on(misconfigured, STOP);
        Optional<EnsembleConfig> lines = members.get(leader).report().config().map(members::withAddresses);
        List<Long> elsewhere = lines.map(known -> members.elsewhere(known, ids)).orElse(List.of());
        List<Long> listed = without(otherLines, elsewhere).stream()
                .filter(id -> lines.isPresent() && lines.get().servers().containsKey(id))
                .toList();
        lines.ifPresent(known -> plan.setLines(listed, known, members));
        plan.on(without(misconfigured, listed), ALIGN_SETTINGS)
                .on(misconfigured, START)
                .on(without(ids, misconfigured), WAIT);
        String summary = "If an address in the server.N entries of server " + leader
                + " is outdated, correct it on all members.";
        List<Plan> plans = List.of(plan.build(), reconnectAll(summary, List.of()));
        if (elsewhere.isEmpty()) {
            return plans;
        }
        PlanBuilder stop = new PlanBuilder(
                Remedy.STOP_DUPLICATE,
                "If the leader has the right address for " + Plan.names(elsewhere) + ", stop the copy.");
        elsewhere.forEach(id -> stop.stopDuplicate(members.get(id)));
        return Plan.concat(plans, List.of(stop.build()));
    }

    /** With {@code reconfigEnabled}, a member that keeps running would spread its old lines to those that restart. */
    private Plan reconnectAll(String summary, List<Long> absent) {
        String note = members.ids().stream().anyMatch(members::reconfigEnabled)
                ? " With reconfigEnabled=true, new entries apply only if all members stop first."
                : "";
        Set<Long> all = new TreeSet<>(Plan.concat(members.ids(), absent));
        return new PlanBuilder(Remedy.RECONNECT_ALL, summary + note)
                .requiringOpenPorts(all)
                .on(all, ALIGN_SETTINGS, STOP, START)
                .build();
    }

    /** Returns the alternative plans for members whose data conflicts with the leader's. */
    private List<Plan> conflictPlans(long leader, List<Long> conflicting) {
        if (conflicting.isEmpty()) {
            return List.of();
        }
        return histories(dataPlans.keepLeader(leader, conflicting), conflicting);
    }

    /** Returns the plan that keeps the ensemble's data, and those that keep the data of a conflicting member. */
    private List<Plan> histories(Plan keepEnsemble, List<Long> conflicting) {
        // force-quorum needs the server's own line.
        List<Long> candidates = members.withData(conflicting).stream()
                .filter(id -> members.line(id).isPresent())
                .toList();
        List<Plan> plans = new ArrayList<>(List.of(keepEnsemble));
        for (long id : candidates) {
            Plan plan = dataPlans.keepMember(id);
            plans.add(
                    members.get(id).report().waitsFor(CONFLICT_WITH_LEADER)
                            ? plan.withNote(
                                    "Choose this if each member was restored from its own volume snapshot or copy, and this one is the newest.")
                            : plan);
        }
        // A member that reports no conflict was removed or left behind by an operator, who has thereby chosen already.
        return candidates.stream().map(members::get).anyMatch(Planner::hasConflict) ? asChoices(plans) : plans;
    }

    /** Omits the plans that give up writes if a member may have the newest ones. Apache ZooKeeper reports no zxid without a leader. */
    private List<Plan> omitPlansWithUnknownLoss(List<Plan> plans) {
        List<Long> unknown = members.ids(server -> server.report().data().zxid() == null);
        if (unknown.isEmpty() || plans.stream().allMatch(plan -> plan.kept().isEmpty())) {
            return plans;
        }
        String note = "No plan gives up writes, because the zxid of " + Plan.names(unknown)
                + " is not known; see \"Majority lost for good\" in docs/runbook.md.";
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
                || (server.report().waitsFor(ELECTING, SYNCHRONIZING)
                        && config.voters().contains(server.id())));
        List<Plan> plans = new ArrayList<>(planFor(Remedy.START_VOTERS, "Restore the quorum.", absent, START));
        if (!members.waitingFor(STORAGE_STALLED, REPAIR_BLOCKED).isEmpty()) {
            return plans;
        }
        if (!undecided.isEmpty()) {
            return waitPlans(undecided);
        }
        String reconnect = "If the voters run, but cannot reach one another, correct their configuration.";
        // A standalone server that reports no former id may be any of the absent voters.
        if (!absent.isEmpty()
                && status.members().stream()
                        .anyMatch(server -> RunningMembers.isStandalone(server)
                                && server.report().data().formerId() == null)) {
            return List.of(reconnectAll(reconnect, absent));
        }
        if (!areStopped(absent)) {
            return planFor(Remedy.QUERY_ALL, "Find out the state of all voters first.", absent, RemedyAction.QUERY);
        }
        if (!members.standalone().isEmpty() && members.standalone().containsAll(members.ids(Planner::hasConflict))) {
            return withStandalone(members.withAddresses(config), absent);
        }
        if (!members.waitingFor(NO_PREVIOUS_QUORUM).isEmpty()) {
            return afterMembershipEdit(config, plans);
        }
        if (!members.ids(Planner::hasConflict).isEmpty()) {
            plans.addAll(asChoices(members.withData(members.ids()).stream()
                    .map(dataPlans::keepMember)
                    .toList()));
        } else if (!absent.isEmpty()
                && !isQuorum(config, without(members.ids(), members.elsewhere(config, members.ids())))) {
            plans.add(reconnectAll(reconnect, absent));
            plans.addAll(dataPlans.forceNewest());
        } else {
            boolean disconnected =
                    !members.waitingFor(NO_QUORUM).isEmpty() || isQuorum(config, members.waitingFor(CANNOT_JOIN));
            List<Plan> forData = disconnected ? List.of() : withoutEnoughData(config);
            if (forData.isEmpty()) {
                plans.addFirst(reconnectAll(reconnect, List.of()));
            }
            plans.addAll(forData);
        }
        return plans;
    }

    /** Returns whether none of some voters runs. If the members withhold their addresses, a server that does not respond has no id. */
    private boolean areStopped(List<Long> voters) {
        Predicate<Member> isStopped =
                server -> server.state() == MemberState.DOWN || server.state() == MemberState.UNREACHABLE;
        List<Member> servers = status.members().stream()
                .filter(server -> server.id() == null ? isStopped.test(server) : voters.contains(server.id()))
                .toList();
        return servers.size() >= voters.size() && servers.stream().allMatch(isStopped);
    }

    private static boolean isQuorum(EnsembleConfig config, Collection<Long> ids) {
        return config.faultTolerance(Set.copyOf(ids)).isPresent();
    }

    /**
     * Returns the plans for an ensemble without a leader, some of whose members run standalone. One with writes of its own can join only without
     * its data, so the others must form the quorum.
     */
    private List<Plan> withStandalone(EnsembleConfig config, List<Long> absent) {
        List<Long> forked = members.ids(server -> RunningMembers.isStandalone(server) && hasConflict(server));
        List<Long> intact = members.withData().stream()
                .filter(id -> !members.isDamaged(id) && !RunningMembers.hasForked(members.get(id)))
                .toList();
        List<Long> quorum = Plan.concat(intact, absent).stream().sorted().toList();
        List<Plan> forced = dataPlans.forceNewest();
        if (intact.isEmpty() || !isQuorum(config, quorum)) {
            return forced;
        }
        String summary = "Make " + Plan.names(members.standalone()) + " part of the ensemble again.";
        Plan rejoin = new PlanBuilder(forked.isEmpty() ? Remedy.RECONNECT_MEMBER : Remedy.KEEP_LEADER, summary)
                .keeping(forked.isEmpty() ? List.of() : quorum)
                .on(members.standalone(), STOP)
                .setLines(members.standalone(), config, members)
                .on(Plan.concat(without(members.standalone(), forked), absent), START)
                .on(forked.isEmpty() ? List.of() : quorum, WAIT)
                .on(forked, MOVE_DATA, START)
                .build();
        return Plan.concat(
                histories(rejoin, forked),
                forced.stream().filter(plan -> !forked.containsAll(plan.kept())).toList());
    }

    /** Returns the plans for members whose edited server lines wait for a quorum of the previous membership. */
    private List<Plan> afterMembershipEdit(EnsembleConfig config, List<Plan> startPlans) {
        // Before the ensemble's first write, members without data have a stored membership too.
        Optional<EnsembleConfig> previous = (members.withData().isEmpty() ? members.ids() : members.withData())
                .stream()
                        .flatMap(id -> members.get(id).report().previousMembership().stream())
                        .map(members::withAddresses)
                        .findFirst();
        List<Plan> plans = new ArrayList<>();
        if (previous.isEmpty() || isQuorum(previous.get(), config.voters())) {
            plans.addAll(startPlans);
        }
        previous.ifPresent(before ->
                plans.add(new PlanBuilder(Remedy.UNDO_EDIT, "If the previous voters can start, undo the edit.")
                        .on(members.ids(), STOP)
                        .setLines(RemedyAction.RESTORE_LINES, before.servers().keySet(), before, members)
                        .on(before.servers().keySet(), START)
                        .build()));
        if (isQuorum(config, members.ids()) && members.withData().stream().anyMatch(config.voters()::contains)) {
            List<Long> empty = without(members.ids(), members.withData());
            List<Long> withData = without(members.ids(), empty);
            String summary = "If the previous voters are lost for good, apply the edit without them.";
            plans.add(new PlanBuilder(Remedy.APPLY_EDIT, summary)
                    .keeping(withData)
                    .on(members.ids(), STOP)
                    .on(withData, RemedyAction.REPLACE_MEMBERSHIP)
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
        boolean canBeElected = config.voters().containsAll(newest)
                && newest.stream().allMatch(members::canLead)
                && (members.withData().size() < 2
                        || members.ids(RunningMembers::hasForked).isEmpty());
        if (config.voters().stream().anyMatch(id -> members.ids().contains(id) && members.isDamaged(id))
                || (!empty.isEmpty() && !canBeElected)) {
            return dataPlans.forceNewest();
        }
        List<Long> completing = members.neededVoters(config, empty);
        List<Long> needed = completing.isEmpty() ? empty.stream().limit(1).toList() : completing;
        String source = newest.isEmpty() ? "an empty tree" : members.describeData(newest.getFirst());
        return needed.isEmpty()
                ? List.of()
                : List.of(new PlanBuilder(
                                Remedy.VOTE_WITHOUT_DATA,
                                "If no further voter can start, continue with " + source + ".")
                        .keeping(newest.isEmpty() ? needed : newest)
                        .on(needed, STOP, RemedyAction.CREATE_INITIALIZE, START)
                        .build());
    }
}
