package io.zookit.status;

import io.zookit.wire.Remedy;
import io.zookit.wire.RemedyAction;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Remedy} for the whole ensemble, with server ids and commands.
 *
 * @param remedy the remedy that ends the main problem. Further steps may precede or follow its own
 * @param summary the sentences that say when the plan applies, and what it does
 * @param kept the servers whose writes remain; empty if no write is lost
 */
public record Plan(Remedy remedy, String summary, List<Step> steps, List<Long> kept) {
    private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("[\\w.,:/-]+");

    /**
     * One step, which is complete for all its servers before the next one starts.
     *
     * @param command the program and its arguments, or an empty list. If it has {@link RemedyAction#CONFIG}, it runs on each server
     * @param lines the server lines or the address to which the action refers
     */
    public record Step(RemedyAction action, List<Long> servers, List<String> command, List<String> lines) {
        /** Returns the instruction with its command, but without the {@link #lines}. */
        public String text() {
            String instruction = capitalized(action.describe(names(servers)));
            if (command.isEmpty()) {
                return instruction + (lines.isEmpty() ? "." : ":");
            }
            return instruction + ": " + command.stream().map(Plan::quoted).collect(Collectors.joining(" "));
        }

        private Map<String, Object> fields() {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("action", action.code());
            fields.put("servers", servers);
            fields.put("command", command);
            fields.put("lines", lines);
            fields.put("text", text());
            return fields;
        }
    }

    /** Returns a sentence on the writes that the plan loses. */
    public String loss() {
        return kept.isEmpty() ? "No write is lost." : "Writes that are not on " + names(kept) + " are lost.";
    }

    /** Returns this plan followed by that for an independent problem. If both lose writes, the later one decides which remain. */
    Plan followedBy(Plan next) {
        return new Plan(
                next.remedy,
                summary + " " + next.summary,
                Stream.concat(steps.stream(), next.steps.stream()).toList(),
                next.kept.isEmpty() ? kept : next.kept);
    }

    /** Returns this plan with a further sentence in its summary. */
    Plan withNote(String sentence) {
        return new Plan(remedy, summary + " " + sentence, steps, kept);
    }

    Map<String, @Nullable Object> fields() {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("remedy", remedy.code());
        fields.put("summary", summary);
        fields.put("steps", steps.stream().map(Step::fields).toList());
        fields.put("keeps_only_writes_of", kept.isEmpty() ? null : kept);
        fields.put("loss", loss());
        return fields;
    }

    /** Returns a phrase such as {@code servers 1, 2 and 3}. */
    static String names(Collection<Long> ids) {
        String list = ids.stream().map(String::valueOf).collect(Collectors.joining(", "));
        return (ids.size() == 1 ? "server " : "servers ") + list.replaceFirst(", ([^,]*)$", " and $1");
    }

    static String capitalized(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    /** Quotes an argument for a shell. Server lines come from the network, and may contain any character. */
    private static String quoted(String argument) {
        if (argument.equals(RemedyAction.CONFIG)) {
            return "\"$CONFIG\"";
        }
        return NEEDS_NO_QUOTES.matcher(argument).matches() ? argument : "'" + argument.replace("'", "'\\''") + "'";
    }
}
