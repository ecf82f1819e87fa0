package io.zookit.planner;

import static io.zookit.planner.RemedyAction.CHECK_CREDENTIALS;
import static io.zookit.planner.RemedyAction.FORCE_QUORUM;
import static io.zookit.planner.RemedyAction.KEEP_STOPPED;
import static io.zookit.planner.RemedyAction.MOVE_DATA;
import static io.zookit.planner.RemedyAction.RESYNC;
import static io.zookit.planner.RemedyAction.START;
import static io.zookit.planner.RemedyAction.STOP;
import static io.zookit.planner.RemedyAction.WAIT;
import static io.zookit.planner.RunningMembers.without;

import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.MemberStatus.Digest;
import io.zookit.memberstatus.MemberStatus.Integrity;
import io.zookit.wire.ServerLine;
import java.util.ArrayList;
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
        String summary = "If the disk is healthy, let " + Plan.names(damaged) + " copy the leader's data.";
        return rejoinPlan(new PlanBuilder(Remedy.REPAIR, summary), leader, damaged);
    }

    /**
     * Completes a plan in which some servers stop, discard their data and rejoin the leader. Servers that may have been removed on
     * purpose or replaced stay stopped, and other servers that the membership lacks are added to it.
     */
    private Plan rejoinPlan(PlanBuilder plan, long leader, List<Long> stopped) {
        List<Long> serving = without(members.ids(RunningMembers::serves), stopped);
        EnsembleConfig target =
                members.membership(leader).map(members::withAddresses).orElse(null);
        List<Long> removed = target == null ? List.of() : members.removedFrom(target, stopped);
        List<Long> elsewhere = target == null ? List.of() : members.elsewhere(target, stopped);
        List<Long> joining = without(stopped, Plan.concat(removed, elsewhere));
        List<Long> agreeing = serving.stream()
                .filter(id -> members.get(id).report().data().digest() == Digest.OK)
                .toList();
        // Without matching digests, resync refuses, because nothing shows that the leader's copy is correct. It also
        // needs server lines.
        boolean canResync = joining.stream().noneMatch(members.standalone()::contains)
                && (target == null
                        ? !agreeing.isEmpty()
                        : target.faultTolerance(Set.copyOf(agreeing)).isPresent());
        if (!canResync) {
            plan.keeping(List.of(leader));
        }
        List<Long> unlisted =
                target == null ? List.of() : without(joining, target.servers().keySet());
        plan.connectingTo(members.addresses(serving));
        boolean reconfigures = !unlisted.isEmpty() && members.reconfigEnabled(leader);
        plan.on(reconfigures ? List.of(leader) : List.of(), CHECK_CREDENTIALS);
        elsewhere.forEach(id -> plan.stopDuplicate(members.get(id)));
        plan.on(without(stopped, elsewhere), STOP)
                .on(removed, KEEP_STOPPED)
                .on(joining, canResync ? RESYNC : MOVE_DATA);
        if (target == null) {
            // The leader withholds the membership, which an emptied server no longer stores.
            boolean needsLines = !canResync && members.reconfigEnabled(leader);
            List<Long> withoutLines = joining.stream()
                    .filter(id -> needsLines || members.standalone().contains(id))
                    .toList();
            return plan.on(withoutLines, RemedyAction.ALIGN_SETTINGS)
                    .on(joining, START)
                    .build();
        }
        List<Long> listed = without(joining, unlisted);
        List<Long> outdated = !canResync && members.wereReconfigured()
                ? listed
                : listed.stream().filter(id -> needsLinesOf(id, leader)).toList();
        plan.setLines(outdated, target, members).on(listed, START).on(unlisted.isEmpty() ? List.of() : listed, WAIT);
        EnsembleConfig enlarged = enlarged(target, unlisted);
        if (reconfigures) {
            plan.setLines(unlisted, enlarged, members);
            linesOf(unlisted).forEach(line -> plan.on(List.of(line.id()), START).addMember(line));
        } else {
            restartWith(plan, enlarged, unlisted, canResync ? List.of() : members.neededVoters(enlarged, unlisted));
        }
        return buildWithRemovalNote(removed, plan);
    }

    private boolean needsLinesOf(long id, long reference) {
        return members.standalone().contains(id)
                || members.get(id)
                        .report()
                        .hasOtherLinesThan(members.get(reference).report());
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
        List<Long> others = without(members.ids(), List.of(id));
        // Emptied Apache members would not wait for a member that has stored a conflict.
        boolean canBeElected = members.canLead(id)
                && others.stream().allMatch(members::votesWhenEmptied)
                && !members.isDamaged(id)
                && absentVoters(id).isEmpty()
                && members.ids().stream().noneMatch(other -> needsLinesOf(other, id));
        if (!canBeElected) {
            return withRestoreNote(force(new PlanBuilder(Remedy.FORCE_MEMBER, summary), id));
        }
        PlanBuilder plan = new PlanBuilder(Remedy.EMPTY_OTHERS, summary)
                .keeping(List.of(id))
                .on(others, STOP, MOVE_DATA);
        if (members.wereReconfigured()) {
            members.membership(id)
                    .map(members::withAddresses)
                    .ifPresent(lines -> plan.setLines(
                            others.stream()
                                    .filter(other -> lines.servers().containsKey(other))
                                    .toList(),
                            lines,
                            members));
        }
        return plan.on(others, START).build();
    }

    /**
     * Returns the plan that forces a quorum on the member with the longest log, or none if no member has data. Each member whose history has forked
     * gets a plan of its own.
     */
    List<Plan> forceNewest() {
        List<Long> forked = members.ids(RunningMembers::hasForked);
        List<Long> unforked = without(members.withData(), forked);
        List<Long> histories =
                members.withData(Plan.concat(unforked.stream().limit(1).toList(), forked));
        // The highest zxid is the newest only if the others have no more in their logs.
        List<Long> unsure = unforked.stream()
                .skip(1)
                .filter(id -> !members.isDamaged(id)
                        && members.get(id).report().data().loggedZxid() == null)
                .toList();
        List<Plan> plans = new ArrayList<>();
        for (long id : histories) {
            String summary =
                    "If no majority with intact data can start, continue with " + members.describeData(id) + ".";
            Plan plan = withRestoreNote(force(new PlanBuilder(Remedy.FORCE_NEWEST, summary), id));
            if (!unsure.isEmpty()) {
                plan = plan.withUnknown(
                        "It is not known whether " + Plan.names(unsure) + " logged later writes."
                                + " To compare the logs, stop the members, and run zkTool.sh force-quorum CONFIG --dry-run on each.");
            }
            plans.add(plan);
        }
        return Planner.asChoices(plans);
    }

    /** A restored copy of a running server is reported as corrupt, and needs no forced quorum. */
    private Plan withRestoreNote(Plan plan) {
        List<Long> corrupt = members.ids(server -> server.report().data().integrity() == Integrity.DAMAGED);
        return corrupt.isEmpty()
                ? plan
                : plan.withNote("Only if the files of " + Plan.names(corrupt) + " are a restored copy of a running"
                        + " server, accept them instead with zkTool.sh salvage --restored CONFIG.");
    }

    /**
     * Returns the plan that forces a quorum from the data of one member. The other running members then rejoin. If they kept their data, a majority
     * of them would form a second ensemble. No step needs credentials, which could not be checked without a quorum.
     */
    private Plan force(PlanBuilder plan, long id) {
        List<Long> survivor = List.of(id);
        List<Long> removed = members.membership(id)
                .map(own -> members.removedFrom(own, without(members.ids(), survivor)))
                .orElse(List.of());
        List<Long> remaining = without(members.ids(), removed);
        List<Long> others = without(remaining, survivor);
        plan.keeping(survivor).on(absentVoters(id), KEEP_STOPPED).on(members.ids(), STOP);
        if (members.standalone().contains(id)) {
            members.membership(id).ifPresent(lines -> plan.setLines(survivor, members.withAddresses(lines), members));
        }
        plan.on(survivor, FORCE_QUORUM, START).on(removed, KEEP_STOPPED).on(others, MOVE_DATA);
        ServerLine own = members.line(id).orElse(null);
        if (own == null) {
            return buildWithRemovalNote(removed, plan);
        }
        EnsembleConfig forced =
                new EnsembleConfig(new TreeMap<>(Map.of(id, own.withVote(true))), Map.of(), Map.of(), 0);
        EnsembleConfig enlarged = enlarged(forced, others);
        restartWith(plan, enlarged, others, members.neededVoters(enlarged, others));
        // The survivor was an observer, and force-quorum has made it a voter. Restore its role now that there are other
        // voters.
        if (!own.voter() && enlarged.voters().size() > 1) {
            plan.on(remaining, WAIT, STOP).setLines(remaining, enlarged.with(own), members);
            replaceMembership(plan, remaining).on(remaining, START);
        }
        return buildWithRemovalNote(removed, plan);
    }

    /** Returns the lines of some servers, those of voters first. */
    private List<ServerLine> linesOf(List<Long> ids) {
        return ids.stream()
                .flatMap(id -> members.line(id).stream())
                .sorted(Comparator.comparing(line -> !line.voter()))
                .toList();
    }

    private EnsembleConfig enlarged(EnsembleConfig before, List<Long> added) {
        EnsembleConfig after = before;
        for (ServerLine line : linesOf(added)) {
            after = after.with(line);
        }
        return after;
    }

    /**
     * Restarts an ensemble with some stopped servers without data. No majority of empty servers starts together, because it could form an
     * ensemble of its own.
     *
     * @param voting those that must vote although they are empty. After {@code resync}, a server votes for a member with data by itself
     */
    private void restartWith(PlanBuilder plan, EnsembleConfig after, List<Long> added, List<Long> voting) {
        if (!linesOf(added).isEmpty()) {
            List<Long> all = members.ids().stream()
                    .filter(after.servers().keySet()::contains)
                    .toList();
            List<Long> present = without(all, added);
            plan.on(present, STOP).setLines(all, after, members);
            replaceMembership(plan, present).startInOrder(present, voting, added);
        }
    }

    /** With {@code reconfigEnabled}, the stored membership would override the new lines. */
    private PlanBuilder replaceMembership(PlanBuilder plan, List<Long> ids) {
        return plan.on(ids.stream().filter(members::reconfigEnabled).toList(), RemedyAction.REPLACE_MEMBERSHIP);
    }

    private List<Long> absentVoters(long id) {
        return members.absent(members.membership(id).map(EnsembleConfig::voters).orElse(List.of()));
    }
}
