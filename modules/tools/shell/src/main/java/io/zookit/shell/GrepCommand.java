package io.zookit.shell;

import io.zookit.model.Utf8;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code grep} command, which searches the data of znodes. */
@Command(name = "grep", description = "Searches the data of znodes, line by line. Exits with 1 if nothing matches.")
final class GrepCommand extends ExtendedCommand {
    @Parameters(index = "0", paramLabel = "pattern", description = "A Java regular expression.")
    String pattern = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "path", description = "The root of the subtree.")
    String path = "";

    @Option(names = "-i", description = "Ignore case.")
    boolean anyCase;

    @Option(names = "-F", description = "Treat the pattern as plain text.")
    boolean plain;

    @Option(names = "-l", description = "Print only the paths.")
    boolean pathsOnly;

    @Override
    void run(Shell shell) {
        Pattern wanted = compiled();
        boolean found = false;
        SubtreeWalk walk = SubtreeWalk.over(
                shell.client(), shell.path(path.isEmpty() ? shell.currentPath() : path), SubtreeWalk.Content.DATA);
        while (walk.hasNext()) {
            SubtreeWalk.Node node = walk.next();
            String text = node.data() == null ? null : Utf8.decode(node.data()).orElse(null);
            BoundedPattern search = new BoundedPattern(wanted, BoundedPattern.READS_MAX, node.path());
            if (text != null && search.isFoundIn(text)) {
                found = true;
                print(shell, node.path(), text, search);
            }
            printError(shell, node);
        }
        if (!found) {
            throw CommandException.failed("");
        }
    }

    private Pattern compiled() {
        int flags = Pattern.MULTILINE | (anyCase ? Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE : 0);
        try {
            return Pattern.compile(plain ? Pattern.quote(pattern) : pattern, flags);
        } catch (PatternSyntaxException wrong) {
            throw CommandException.failed(String.valueOf(wrong.getMessage()));
        }
    }

    private void print(Shell shell, String where, String text, BoundedPattern search) {
        if (pathsOnly) {
            shell.out().println(json ? Json.text(where) : where);
            return;
        }
        text.lines().filter(search::isFoundIn).forEach(line -> {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            fields.put("path", where);
            fields.put("line", line);
            shell.out().println(json ? Json.text(fields) : where + ": " + line);
        });
    }
}
