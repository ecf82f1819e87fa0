package io.zookit.shell;

import io.zookit.model.Stat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code find} command, which selects znodes by name and stat. */
@Command(name = "find", description = "Finds znodes by name, type or size.")
final class FindCommand extends ExtendedCommand {
    @Parameters(arity = "0..1", paramLabel = "path", description = "The root of the subtree.")
    String path = "";

    @Option(
            names = {"-n", "--name"},
            paramLabel = "pattern",
            description = "Match names against a pattern; * matches any characters and ? matches one.")
    @Nullable
    String name;

    @Option(
            names = {"-e", "--ephemeral"},
            description = "Match only ephemeral znodes.")
    boolean ephemeral;

    @Option(
            names = "--larger",
            paramLabel = "bytes",
            description = "Match only znodes with more than this many bytes of data.")
    int larger = -1;

    @Override
    void run(Shell shell) {
        SubtreeWalk walk = SubtreeWalk.over(
                shell.client(), shell.path(path.isEmpty() ? shell.currentPath() : path), SubtreeWalk.Content.NONE);
        while (walk.hasNext()) {
            SubtreeWalk.Node node = walk.next();
            boolean nameMatches = name == null || matches(name, node.name());
            if (nameMatches && matchesStat(node.stat())) {
                shell.out().println(json ? Json.text(node.path()) : node.path());
            }
            printError(shell, node);
        }
    }

    private boolean matchesStat(@Nullable Stat stat) {
        if (stat == null) {
            return !ephemeral && larger < 0;
        }
        return (!ephemeral || TextFormats.isEphemeral(stat)) && stat.dataLength() > larger;
    }

    /** Matches a name against a pattern with {@code *} and {@code ?}. It backtracks only to the last star, so the time is at most the product of the lengths. */
    static boolean matches(String pattern, String name) {
        int[] wanted = pattern.codePoints().toArray();
        int[] text = name.codePoints().toArray();
        int inPattern = 0;
        int inText = 0;
        int star = -1;
        int starEnd = 0;
        while (inText < text.length) {
            if (inPattern < wanted.length && wanted[inPattern] == '*') {
                star = inPattern++;
                starEnd = inText;
            } else if (inPattern < wanted.length && (wanted[inPattern] == '?' || wanted[inPattern] == text[inText])) {
                inPattern++;
                inText++;
            } else if (star >= 0) {
                inPattern = star + 1;
                inText = ++starEnd;
            } else {
                return false;
            }
        }
        while (inPattern < wanted.length && wanted[inPattern] == '*') {
            inPattern++;
        }
        return inPattern == wanted.length;
    }
}
