package io.zookit.status;

import static io.zookit.status.RunningMembers.without;

import io.zookit.status.MemberStatus.Field;
import io.zookit.wire.Remedy;
import io.zookit.wire.Remedy.Servers;
import io.zookit.wire.RemedyAction;
import io.zookit.wire.ServerLine;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Builds the plans that keep the data of one member, and make the other running members copy it. */
record DataPlans(RunningMembers members) {
    /** Returns the plan in which some members discard their data, and join a serving ensemble. */
    Plan keepLeader(long leader, List<Long> losers) {
        String summary = "Keep the data of the leader, " + members.describeData(leader) + ".";
        return join(new PlanBuilder(Remedy.KEEP_LEADER, summary).keeping(List.of(leader)), leader, losers);
    }

    Plan repair(long leader, List<Long> damaged) {
        String purpose = "let " + Plan.names(damaged) + " copy the leader's data";
        return join(PlanBuilder.conditional(Remedy.REPAIR, purpose), leader, damaged);
    }

    private Plan join(PlanBuilder plan, long leader, List<Long> joining) {
        List<Long> serving = without(members.ids(Observation::serves), joining);
        EnsembleConfig target =
                members.membership(leader).map(this::withAddresses).orElse(null);
        // Without digests, resync cannot check the leader's copy, and refuses.
        boolean canResync = target == null
                || target.faultTolerance(Set.copyOf(serving.stream()
                                .filter(id ->
                                        "ok".equals(members.get(id).report().text(Field.DIGEST)))
                                .toList()))
                        .isPresent();
        plan.connectingTo(members.addresses(serving))
                .add(RemedyAction.STOP, joining)
                .add(canResync ? RemedyAction.RESYNC : RemedyAction.MOVE_DATA, joining);
        if (target == null) {
            return plan.add(RemedyAction.START, joining).build();
        }
        List<Long> outside = without(joining, target.servers().keySet());
        List<Long> listed = without(joining, outside);
        MemberStatus reference = members.get(leader).report();
        plan.setLines(
                        listed.stream()
                                .filter(id ->
                                        ServerLineCheck.differ(members.get(id).report(), reference))
                                .toList(),
                        target)
                .add(RemedyAction.START, listed);
        if (!listed.isEmpty() && !outside.isEmpty()) {
            plan.add(RemedyAction.WAIT, listed);
        }
        enlarge(plan, target, without(members.ids(), outside), outside, members.reconfigEnabled(leader));
        return plan.build();
    }

    /** Returns the plan in which all other members discard their data. */
    Plan keepMember(long id) {
        String summary = "Keep the data of " + members.describeData(id) + ".";
        MemberStatus report = members.get(id).report();
        // Emptied Apache members, which report no integrity, would not wait for a member that has stored a conflict.
        boolean canBeElected = members.canLead(id)
                && members.ids(other -> other.report().text(Field.INTEGRITY) == null)
                        .isEmpty()
                && !members.isDamaged(id)
                && absentVoters(id).isEmpty()
                && members.ids(other -> ServerLineCheck.differ(report, other.report()))
                        .isEmpty();
        if (!canBeElected) {
            return force(new PlanBuilder(Remedy.FORCE_MEMBER, summary), id);
        }
        return new PlanBuilder(Remedy.EMPTY_OTHERS, summary)
                .remedySteps(Map.of(Servers.THIS, List.of(id), Servers.OTHERS, without(members.ids(), List.of(id))))
                .build();
    }

    /** Returns the plan that forces a quorum on the member with the highest zxid, or none if no member has data. */
    List<Plan> forceNewest() {
        return members.withData().stream()
                .limit(1)
                .map(id -> force(
                        PlanBuilder.conditional(Remedy.FORCE_NEWEST, "continue with " + members.describeData(id)), id))
                .toList();
    }

    /** The other running members then rejoin. If they kept their data, a majority of them would form a second ensemble. */
    private Plan force(PlanBuilder plan, long id) {
        List<Long> survivor = List.of(id);
        List<Long> others = without(members.ids(), survivor);
        plan.add(RemedyAction.KEEP_STOPPED, absentVoters(id))
                .remedySteps(Map.of(Servers.ALL, members.ids(), Servers.THIS, survivor, Servers.NEWEST, survivor))
                .add(RemedyAction.MOVE_DATA, others)
                .connectingTo(members.addresses(survivor));
        ServerLine own = members.line(id).orElse(null);
        if (own == null) {
            return plan.build();
        }
        boolean reconfigEnabled = members.reconfigEnabled(id);
        EnsembleConfig alone = new EnsembleConfig(new TreeMap<>(Map.of(id, own.withVote(true))), Map.of(), Map.of(), 0);
        EnsembleConfig enlarged = enlarge(plan, alone, survivor, others, reconfigEnabled);
        if (!own.voter() && enlarged.voters().size() > 1) {
            if (reconfigEnabled) {
                plan.reconfigure(RemedyAction.CHANGE_MEMBER, own);
            } else {
                plan.add(RemedyAction.WAIT, members.ids())
                        .add(RemedyAction.STOP, members.ids())
                        .setLines(members.ids(), enlarged.with(own))
                        .add(RemedyAction.START, members.ids());
            }
        }
        return plan.build();
    }

    /**
     * Adds stopped servers without data to an ensemble, and returns its new membership. A majority of empty servers starts an ensemble of
     * its own unless a member with data contacts it. They therefore start one at a time, or after the members know their addresses.
     */
    private EnsembleConfig enlarge(
            PlanBuilder plan, EnsembleConfig before, List<Long> present, List<Long> added, boolean reconfigEnabled) {
        List<ServerLine> lines = added.stream()
                .flatMap(id -> members.line(id).stream())
                .sorted(Comparator.comparing(line -> !line.voter()))
                .toList();
        EnsembleConfig after = before;
        for (ServerLine line : lines) {
            after = after.with(line);
        }
        if (reconfigEnabled) {
            plan.setLines(added, after);
            lines.forEach(line ->
                    plan.add(RemedyAction.START, List.of(line.id())).reconfigure(RemedyAction.ADD_MEMBER, line));
        } else if (!lines.isEmpty()) {
            plan.add(RemedyAction.STOP, present)
                    .setLines(members.ids(), after)
                    .add(RemedyAction.START, present)
                    .add(RemedyAction.START, added);
        }
        return after;
    }

    /** Replaces the wildcard address by which a member may name itself. */
    private EnsembleConfig withAddresses(EnsembleConfig config) {
        EnsembleConfig result = config;
        for (ServerLine line : config.servers().values()) {
            if (line.quorumAddress().isWildcard()) {
                result = result.with(members.line(line.id()).orElse(line).withVote(line.voter()));
            }
        }
        return result;
    }

    private Collection<Long> absentVoters(long id) {
        return members.absent(members.membership(id).map(EnsembleConfig::voters).orElse(List.of()));
    }
}
