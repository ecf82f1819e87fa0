package io.zookit.planner;

import io.zookit.memberstatus.Alarm;
import io.zookit.memberstatus.MemberStatus.Release;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Derives from the steps of a plan what they need, so that it does not fail after it has set data aside. */
final class Preconditions {
    private static final Set<RemedyAction> EDITS =
            Set.of(RemedyAction.SET_LINES, RemedyAction.RESTORE_LINES, RemedyAction.FORCE_QUORUM);

    private static final String HOW_TO_GET_ADDRESSES =
            " The members withhold their addresses. For a plan that has them, add memb to 4lw.commands.whitelist,"
                    + " restart that member, and run zkTool.sh status again.";

    private Preconditions() {}

    /** Returns a plan with its preconditions, whose checks precede all other steps. */
    static Plan addTo(Plan plan, RunningMembers members) {
        List<Plan.Step> steps = new ArrayList<>(plan.steps());
        List<Long> replaced = servers(steps, step -> step.action().replacesData());
        if (!replaced.isEmpty()) {
            steps.add(new Plan.Step(RemedyAction.CHECK_DISK, replaced, RemedyAction.CHECK_DISK.command(), List.of()));
        }
        plan.steps().stream()
                .filter(step -> step.lines().stream().anyMatch(line -> line.contains(PlanBuilder.UNKNOWN_ADDRESS)))
                .findFirst()
                .map(edit -> new Plan.Step(
                        RemedyAction.CHECK_LINES,
                        edit.servers(),
                        Plan.concat(RemedyAction.CHECK_LINES.command(), edit.lines()),
                        edit.lines()))
                .ifPresent(steps::add);
        steps.sort(Comparator.comparing(step -> !step.action().isCheck()));
        List<String> needs = new ArrayList<>(plan.preconditions());
        members.standalone()
                .forEach(
                        id -> needs.add(
                                "The standalone server at " + members.get(id).address() + " is server " + id
                                        + " of this ensemble, as in its file myid. Otherwise stop it, and run zkTool.sh status again."));
        steps.forEach(step -> condition(step, members).ifPresent(needs::add));
        List<Long> edited = servers(steps, step -> EDITS.contains(step.action()));
        if (!edited.isEmpty()) {
            needs.add("You may change zoo.cfg on " + Plan.names(edited)
                    + ". If it is read-only, a step prints the cp command that completes it.");
        }
        List<Long> withTool =
                servers(steps, step -> step.command().containsAll(List.of("zkTool.sh", RemedyAction.CONFIG)));
        List<Long> foreign = members.ids(server ->
                withTool.contains(server.id()) && server.report().software().release() == Release.OLDER);
        if (!foreign.isEmpty()) {
            needs.add("This release's zkTool.sh is on the PATH on " + Plan.names(foreign)
                    + ", where ZooKeeper or an earlier release runs.");
        }
        List<Long> withConfig = servers(steps, step -> step.command().contains(RemedyAction.CONFIG));
        if (!withConfig.isEmpty()) {
            needs.add("You have set CONFIG to the path of zoo.cfg in your shell on " + Plan.names(withConfig)
                    + " (for example, CONFIG=/etc/zookit/zoo.cfg).");
        }
        return new Plan(plan.remedy(), plan.summary(), needs, steps, plan.kept(), plan.unknowns(), plan.choice());
    }

    /** Returns what the operator must provide for a step, because no member can report it or do it. */
    private static Optional<String> condition(Plan.Step step, RunningMembers members) {
        String servers = Plan.names(step.servers());
        List<Long> full = members.ids(server ->
                server.report().raises(Alarm.DISK_LOW) || server.report().raises(Alarm.SAVE_FAILING));
        boolean withheld = !members.ids(server -> server.report().config().isEmpty()
                        && server.report().membership().isPresent())
                .isEmpty();
        return Optional.ofNullable(
                switch (step.action()) {
                    case QUERY ->
                        "ZK_SERVER has the client addresses of all servers, and you have the TLS settings for "
                                + servers + ".";
                    case RESTORE_DISK -> "You have restored the disk of dataDir and dataLogDir on " + servers + ".";
                    case CORRECT_CAUSE -> "You have corrected the reported cause on " + servers + ".";
                    case ALIGN_SETTINGS ->
                        "The zoo.cfg of " + servers
                                + " has the ensemble's current server.N entries and security settings.";
                    case LIST_SERVER ->
                        "The zoo.cfg of " + servers + " has the waiting server's current server.N entry.";
                    case STOP_VERIFYING ->
                        "You have set quorum.verifyMembers=false in the zoo.cfg of " + servers
                                + ", which lets any host join.";
                    case RAISE_INIT_LIMIT -> "You have raised initLimit in the zoo.cfg of " + servers + ".";
                    case CHECK_ACCESS ->
                        "The ensemble accepts the credentials of " + servers
                                + ", and its connections to the election and quorum ports.";
                    case CHECK_CREDENTIALS ->
                        "ZK_AUTH has the credentials of a superuser; see \"Credentials\" in docs/runbook.md.";
                    case CHECK_LINES ->
                        "You have replaced " + PlanBuilder.UNKNOWN_ADDRESS + " in all steps, and added any client port."
                                + (withheld ? HOW_TO_GET_ADDRESSES : " No member reports these addresses.");
                    case CHECK_DISK ->
                        "A second copy of the data fits on " + servers + ", because the old data is kept."
                                + (full.isEmpty() ? "" : " Free disk space on " + Plan.names(full) + ".");
                    default -> null;
                });
    }

    private static List<Long> servers(List<Plan.Step> steps, Predicate<Plan.Step> selected) {
        return steps.stream()
                .filter(selected)
                .flatMap(step -> step.servers().stream())
                .distinct()
                .sorted()
                .toList();
    }
}
