package io.zookit.assembly.procedures;

import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One sentence of a printed remedy.
 *
 * @param server the member for which it was printed
 * @param condition the opening words that say when it applies, or an empty string
 * @param loss the statement after the semicolon, or an empty string
 */
record Advice(int server, String condition, List<String> instructions, String loss) {
    private static final Pattern FINDING =
            Pattern.compile("Server (\\d+) .* Remedy: (.*)\\. See \\w+ in docs/runbook.md");
    private static final Pattern SENTENCE = Pattern.compile("(?:(If [^,]*|To [^,]*|Otherwise),? )?([^;]*)(?:; (.*))?");

    private static final Pattern REFUSAL = Pattern.compile("write this server's id to the file|correct the server lines"
            + "|(zkTool\\.sh \\S+ CONFIG) (continues with the readable data)");

    /** Returns the alternatives for each member in the output of {@code status}. */
    static List<List<Advice>> in(String status) {
        return FINDING.matcher(status)
                .results()
                .map(finding -> Stream.of(finding.group(2).split("\\. "))
                        .map(sentence -> parse(Integer.parseInt(finding.group(1)), sentence))
                        .toList())
                .toList();
    }

    /** Returns the alternatives in the output of a server that has refused to start, or none if it has printed no known instruction. */
    static List<Advice> inRefusal(int server, String output) {
        return REFUSAL.matcher(output)
                .results()
                .map(found -> found.group(1) == null
                        ? new Advice(server, "", List.of("stop this server", found.group(), "start it"), "")
                        : new Advice(
                                server,
                                "",
                                List.of("stop this server", "run " + found.group(1), "start it"),
                                found.group(2)))
                .distinct()
                .toList();
    }

    private static Advice parse(int server, String sentence) {
        MatchResult parts = SENTENCE.matcher(sentence).results().findFirst().orElseThrow();
        String body =
                Character.toLowerCase(parts.group(2).charAt(0)) + parts.group(2).substring(1);
        return new Advice(
                server,
                Objects.toString(parts.group(1), ""),
                List.of(body.split(", (and )?")),
                Objects.toString(parts.group(3), ""));
    }
}
