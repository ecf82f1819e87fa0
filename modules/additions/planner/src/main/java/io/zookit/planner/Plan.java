package io.zookit.planner;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One way to restore an ensemble, as commands for its servers.
 *
 * @param remedy the remedy that ends the main problem. Further steps may precede or follow its own
 * @param summary the sentences that state when the plan applies, and what it does
 * @param preconditions a sentence for each condition that must hold before the first step
 * @param kept the servers whose writes remain; empty if no write is lost
 * @param unknowns a sentence for each thing that the reports do not show, and that may change the result
 * @param choice whether the plan keeps one of several histories, none of which is recommended
 */
public record Plan(
        Remedy remedy,
        String summary,
        List<String> preconditions,
        List<Step> steps,
        List<Long> kept,
        List<String> unknowns,
        boolean choice) {
    private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("[\\w.,:/=-]+");

    /**
     * One step, which is complete for all its servers before the next one starts.
     *
     * @param command the program and its arguments. If it has {@link RemedyAction#CONFIG}, it runs on each server
     * @param lines the server lines to set, or the client address of the duplicate to stop
     */
    public record Step(RemedyAction action, List<Long> servers, List<String> command, List<String> lines) {
        /** Returns what the step does, and on which servers. */
        public String instruction() {
            return action.describe(
                    names(servers) + (action == RemedyAction.STOP_DUPLICATE ? ", at " + lines.getFirst() : ""));
        }

        /** Returns the {@link #instruction} with its {@link #shell} command. */
        public String text() {
            return instruction() + ": " + shell();
        }

        /** Returns the command for a shell in which {@code CONFIG} is the path of the server's {@code zoo.cfg}. */
        public String shell() {
            // Without --config, the scripts would not read the zookeeper-env.sh and java.env beside that file.
            String options = command.contains(RemedyAction.CONFIG) ? " --config \"$(dirname \"$CONFIG\")\"" : "";
            String line = command.getFirst()
                    + options
                    + command.stream().skip(1).map(word -> " " + quoted(word)).collect(Collectors.joining());
            return action == RemedyAction.WAIT ? "until " + line + "; do sleep 1; done" : line;
        }

        private Map<String, @Nullable Object> fields() {
            // A script runs the field "command" once on each of the servers, which would be wrong for these actions.
            boolean needsShell = action == RemedyAction.WAIT || action == RemedyAction.STOP_DUPLICATE;
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            fields.put("action", action.code());
            fields.put("servers", servers);
            fields.put("command", needsShell ? List.of() : command);
            fields.put("shell", shell());
            fields.put("lines", lines);
            fields.put("instruction", instruction());
            fields.put("text", text());
            return fields;
        }
    }

    /** Returns the sentences on the writes that the plan loses. */
    public String loss() {
        if (kept.isEmpty()) {
            return unknowns.isEmpty() ? "No write is lost." : "No data is discarded. " + String.join(" ", unknowns);
        }
        String known = "Writes that are not on " + names(kept) + " are lost.";
        return String.join(" ", concat(List.of(known), unknowns));
    }

    /** Returns this plan followed by that for an independent problem. If both lose writes, the later one decides which remain. */
    Plan followedBy(Plan next) {
        return new Plan(
                next.remedy,
                summary + " " + next.summary,
                concat(preconditions, next.preconditions),
                concat(steps, next.steps),
                next.kept.isEmpty() ? kept : next.kept,
                concat(unknowns, next.unknowns),
                choice || next.choice);
    }

    Plan withRemedy(Remedy main) {
        return new Plan(main, summary, preconditions, steps, kept, unknowns, choice);
    }

    /** Returns this plan with a further sentence in its summary. */
    Plan withNote(String sentence) {
        return new Plan(remedy, summary + " " + sentence, preconditions, steps, kept, unknowns, choice);
    }

    Plan withUnknown(String sentence) {
        return new Plan(remedy, summary, preconditions, steps, kept, concat(unknowns, List.of(sentence)), choice);
    }

    Plan asChoice() {
        return new Plan(remedy, summary, preconditions, steps, kept, unknowns, true)
                .withUnknown(
                        "It is not known which history has more writes of its own, so the order of the choices is no recommendation.");
    }

    Map<String, @Nullable Object> fields() {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("remedy", remedy.code());
        fields.put("summary", summary);
        fields.put("preconditions", preconditions);
        fields.put("steps", steps.stream().map(Step::fields).toList());
        fields.put("keeps_only_writes_of", kept.isEmpty() ? null : kept);
        fields.put("choice", choice);
        fields.put("loss", loss());
        return fields;
    }

    /** Returns a phrase such as {@code servers 1, 2 and 3}. */
    static String names(Collection<Long> ids) {
        String list = ids.stream().map(String::valueOf).collect(Collectors.joining(", "));
        return (ids.size() == 1 ? "server " : "servers ") + list.replaceFirst(", ([^,]*)$", " and $1");
    }

    static <T> List<T> concat(Collection<T> first, Collection<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    /** Quotes an argument for a shell. Server lines come from the network, and may contain any character. */
    private static String quoted(String argument) {
        if (argument.equals(RemedyAction.CONFIG)) {
            return "\"$CONFIG\"";
        }
        return NEEDS_NO_QUOTES.matcher(argument).matches() ? argument : "'" + argument.replace("'", "'\\''") + "'";
    }
}
