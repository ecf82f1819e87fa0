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
        return rejoinPlan(new PlanBuilder(Remedy.KEEP_LEADER, summary).keeping(List.of(leader)), leader, losers);
    }

    Plan repair(long leader, List<Long> damaged) {
        String purpose = "let " + Plan.names(damaged) + " copy the leader's data";
        return rejoinPlan(PlanBuilder.conditional(Remedy.REPAIR, purpose), leader, damaged);
    }

    /**
     * Completes a plan in which some servers stop, discard their data and rejoin the leader. Servers that may have been removed on
     * purpose stay stopped, and other servers that the membership lacks are added to it.
     */
    private Plan rejoinPlan(PlanBuilder plan, long leader, List<Long> stopped) {
        List<Long> serving = without(members.ids(Observation::serves), stopped);
        EnsembleConfig target =
                members.membership(leader).map(this::withAddresses).orElse(null);
        List<Long> removed = target == null ? List.of() : members.removedFrom(target, stopped);
        List<Long> joining = without(stopped, removed);
        List<Long> agreeing = serving.stream()
                .filter(id -> "ok".equals(members.get(id).report().text(Field.DIGEST)))
                .toList();
        // Without matching digests, resync refuses, because nothing shows that the leader's copy is correct.
        boolean canResync = target == null
                ? !agreeing.isEmpty()
                : target.faultTolerance(Set.copyOf(agreeing)).isPresent();
        if (!canResync) {
            plan.keeping(List.of(leader));
        }
        plan.connectingTo(members.addresses(serving))
                .add(RemedyAction.STOP, stopped)
                .add(RemedyAction.KEEP_STOPPED, removed)
                .add(canResync ? RemedyAction.RESYNC : RemedyAction.MOVE_DATA, joining);
        if (target == null) {
            return plan.add(RemedyAction.START, joining).build();
        }
        List<Long> unlisted = without(joining, target.servers().keySet());
        List<Long> listed = without(joining, unlisted);
        MemberStatus reference = members.get(leader).report();
        plan.setLines(
                        listed.stream()
                                .filter(id ->
                                        ServerLineCheck.differ(members.get(id).report(), reference))
                                .toList(),
                        target,
                        members)
                .add(RemedyAction.START, listed);
        if (!listed.isEmpty() && !unlisted.isEmpty()) {
            plan.add(RemedyAction.WAIT, listed);
        }
        addServers(plan, target, unlisted, !canResync, members.reconfigEnabled(leader));
        return buildWithRemovalNote(removed, plan);
    }

    private static Plan buildWithRemovalNote(List<Long> removed, PlanBuilder plan) {
        return removed.isEmpty()
                ? plan.build()
                : plan.build()
                        .withNote("The membership lacks " + Plan.names(removed)
                                + ". To add members, see docs/operate/membership.md.");
    }

    /** Returns the plan in which all other members discard their data. */
    Plan keepMember(long id) {
        String summary = "Keep the data of " + members.describeData(id) + ".";
        MemberStatus report = members.get(id).report();
        List<Long> others = without(members.ids(), List.of(id));
        // Emptied Apache members would not wait for a member that has stored a conflict.
        boolean canBeElected = members.canLead(id)
                && others.stream().allMatch(members::votesWhenEmptied)
                && !members.isDamaged(id)
                && absentVoters(id).isEmpty()
                && members.ids(other -> ServerLineCheck.differ(report, other.report()))
                        .isEmpty();
        if (!canBeElected) {
            return force(new PlanBuilder(Remedy.FORCE_MEMBER, summary), id);
        }
        return new PlanBuilder(Remedy.EMPTY_OTHERS, summary)
                .remedySteps(Map.of(Servers.THIS, List.of(id), Servers.OTHERS, others))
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

    /**
     * Returns the plan that forces a quorum from the data of one member. The other running members then rejoin. If they kept their data, a majority
     * of them would form a second ensemble.
     */
    private Plan force(PlanBuilder plan, long id) {
        List<Long> survivor = List.of(id);
        List<Long> removed = members.membership(id)
                .map(own -> members.removedFrom(own, without(members.ids(), survivor)))
                .orElse(List.of());
        List<Long> remaining = without(members.ids(), removed);
        List<Long> others = without(remaining, survivor);
        plan.add(RemedyAction.KEEP_STOPPED, absentVoters(id))
                .remedySteps(Map.of(Servers.ALL, members.ids(), Servers.THIS, survivor, Servers.NEWEST, survivor))
                .add(RemedyAction.KEEP_STOPPED, removed)
                .add(RemedyAction.MOVE_DATA, others)
                .connectingTo(members.addresses(survivor));
        ServerLine own = members.line(id).orElse(null);
        if (own == null) {
            return buildWithRemovalNote(removed, plan);
        }
        boolean reconfigEnabled = members.reconfigEnabled(id);
        EnsembleConfig forced =
                new EnsembleConfig(new TreeMap<>(Map.of(id, own.withVote(true))), Map.of(), Map.of(), 0);
        EnsembleConfig enlarged = addServers(plan, forced, others, true, reconfigEnabled);
        // The survivor was an observer, and force-quorum has made it a voter. Restore its role now that there are other
        // voters.
        if (!own.voter() && enlarged.voters().size() > 1) {
            if (reconfigEnabled) {
                plan.reconfigure(RemedyAction.CHANGE_MEMBER, own);
            } else {
                plan.add(RemedyAction.WAIT, remaining)
                        .add(RemedyAction.STOP, remaining)
                        .setLines(remaining, enlarged.with(own), members)
                        .add(RemedyAction.START, remaining);
            }
        }
        return buildWithRemovalNote(removed, plan);
    }

    /**
     * Adds stopped servers without data to an ensemble, and returns its new membership. No majority of empty servers starts together,
     * because it could form an ensemble of its own.
     *
     * @param areEmptied false after {@code resync}, whose servers vote only for a member with data
     */
    private EnsembleConfig addServers(
            PlanBuilder plan, EnsembleConfig before, List<Long> added, boolean areEmptied, boolean reconfigEnabled) {
        List<ServerLine> lines = added.stream()
                .flatMap(id -> members.line(id).stream())
                .sorted(Comparator.comparing(line -> !line.voter()))
                .toList();
        EnsembleConfig after = before;
        for (ServerLine line : lines) {
            after = after.with(line);
        }
        if (reconfigEnabled) {
            plan.setLines(added, after, members);
            lines.forEach(line ->
                    plan.add(RemedyAction.START, List.of(line.id())).reconfigure(RemedyAction.ADD_MEMBER, line));
        } else if (!lines.isEmpty()) {
            List<Long> all = members.ids().stream()
                    .filter(after.servers().keySet()::contains)
                    .toList();
            List<Long> present = without(all, added);
            plan.add(RemedyAction.STOP, present)
                    .setLines(all, after, members)
                    .startInOrder(present, areEmptied ? members.neededVoters(after, added) : List.of(), added);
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
