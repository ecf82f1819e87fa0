package io.zookit.planner;

import io.zookit.health.Alarm;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Derives from the steps of a plan what they need, so that it does not fail after it has set data aside. */
final class Preconditions {
    private Preconditions() {}

    /** Returns a plan with its preconditions, and with a check of the disks before any server is stopped. */
    static Plan addTo(Plan plan, RunningMembers members) {
        List<String> needs = new ArrayList<>();
        List<Plan.Step> steps = new ArrayList<>(plan.steps());
        members.standalone()
                .forEach(id -> needs.add("The standalone server at "
                        + members.get(id).address() + " is server " + id + " of this ensemble, as in its file myid."));
        List<Long> replaced = servers(plan, step -> step.action().replacesData());
        if (!replaced.isEmpty()) {
            List<Long> full = members.ids(server ->
                    server.report().raises(Alarm.DISK_LOW) || server.report().raises(Alarm.SAVE_FAILING));
            needs.add("A second copy of the data fits on " + Plan.names(replaced) + ", because the old data is kept."
                    + (full.isEmpty() ? "" : " Free disk space on " + Plan.names(full) + "."));
            steps.add(
                    firstStop(steps),
                    new Plan.Step(RemedyAction.CHECK_DISK, replaced, RemedyAction.CHECK_DISK.command(), List.of()));
        }
        if (!servers(plan, step -> step.action() == RemedyAction.ADD_MEMBER).isEmpty()) {
            needs.add(
                    "Each zoo.cfg defines a superuser, and ZK_AUTH has its credentials; see \"Credentials\" in docs/runbook.md.");
        }
        List<Long> edited = servers(plan, step -> switch (step.action()) {
            case SET_LINES, RESTORE_LINES, FORCE_QUORUM -> true;
            default -> false;
        });
        if (!edited.isEmpty()) {
            needs.add("You may change zoo.cfg on " + Plan.names(edited)
                    + ". If it is read-only, a step prints the cp command that completes it.");
        }
        if (steps.stream()
                .flatMap(step -> step.command().stream())
                .anyMatch(word -> word.contains(PlanBuilder.UNKNOWN_ADDRESS))) {
            needs.add("You have replaced " + PlanBuilder.UNKNOWN_ADDRESS + " in the steps, and added any client port."
                    + " No member reports these addresses; see \"Member status\" in docs/reference/admin-commands.md.");
        }
        List<Long> withTool =
                servers(plan, step -> step.command().containsAll(List.of("zkTool.sh", RemedyAction.CONFIG)));
        List<Long> foreign = members.ids(server ->
                withTool.contains(server.id()) && server.report().software().instance() == null);
        if (!foreign.isEmpty()) {
            needs.add("This release's zkTool.sh is on the PATH on " + Plan.names(foreign)
                    + ", where ZooKeeper or an earlier release runs.");
        }
        return new Plan(plan.remedy(), plan.summary(), needs, steps, plan.kept(), plan.unknowns());
    }

    private static List<Long> servers(Plan plan, Predicate<Plan.Step> selected) {
        return plan.steps().stream()
                .filter(selected)
                .flatMap(step -> step.servers().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Data is replaced only on a stopped server, so there is such a step. */
    private static int firstStop(List<Plan.Step> steps) {
        return steps.stream().map(Plan.Step::action).toList().indexOf(RemedyAction.STOP);
    }
}
