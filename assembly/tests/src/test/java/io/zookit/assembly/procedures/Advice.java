package io.zookit.assembly.procedures;

import io.zookit.assembly.fixture.Documents;
import io.zookit.planner.Remedy;
import io.zookit.planner.RemedyAction;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One of the plans in {@code status --json}.
 *
 * @param kept the servers whose writes remain; empty if no write is lost
 */
record Advice(Remedy remedy, String summary, List<Step> steps, List<Integer> kept) {
    record Step(RemedyAction action, List<Integer> servers, List<String> command, List<String> lines, String text) {}

    /** Returns the plan and its alternatives. */
    static List<Advice> in(Map<String, Object> status) {
        return Documents.list(status, "plans").stream()
                .map(plan -> new Advice(
                        Remedy.valueOf(constant(plan.get("remedy"))),
                        Documents.text(plan, "summary"),
                        Documents.list(plan, "steps").stream().map(Advice::step).toList(),
                        list(plan.get("keeps_only_writes_of"), Integer.class)))
                .toList();
    }

    private static Step step(Map<String, Object> fields) {
        return new Step(
                RemedyAction.valueOf(constant(fields.get("action"))),
                list(fields.get("servers"), Integer.class),
                list(fields.get("command"), String.class),
                list(fields.get("lines"), String.class),
                Documents.text(fields, "text"));
    }

    private static String constant(Object code) {
        return code.toString().toUpperCase(Locale.ROOT);
    }

    private static <T> List<T> list(Object json, Class<T> type) {
        return json == null
                ? List.of()
                : ((List<?>) json).stream().map(type::cast).toList();
    }

    /** Returns the servers that the steps with an action name. */
    List<Integer> servers(RemedyAction action) {
        return steps.stream()
                .filter(step -> step.action() == action)
                .flatMap(step -> step.servers().stream())
                .toList();
    }

    @Override
    public String toString() {
        return summary
                + steps.stream()
                        .map(step -> "\n      " + step.text() + " " + String.join(" ", step.lines()))
                        .collect(Collectors.joining());
    }
}
