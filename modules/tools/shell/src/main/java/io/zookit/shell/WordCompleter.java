package io.zookit.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;
import picocli.CommandLine;

/** Completes the word at the cursor to a command, an option or a znode path. */
final class WordCompleter implements Completer {
    /** The time limit for listing children, while the user waits for the completion. */
    private static final int TIMEOUT_MILLIS = 2_000;

    private static final int SHOWN_MAX = 1_000;

    private final Shell shell;

    WordCompleter(Shell shell) {
        this.shell = shell;
    }

    @Override
    public void complete(LineReader reader, ParsedLine line, List<Candidate> candidates) {
        String word = line.word().substring(0, line.wordCursor());
        if (line.wordIndex() == 0) {
            commands().forEach(name -> candidates.add(new Candidate(name)));
        } else if (word.startsWith("-")) {
            options(line.words().get(0)).forEach(option -> candidates.add(new Candidate(option)));
        } else if (line.words().get(0).equals("help")) {
            commands().forEach(name -> candidates.add(new Candidate(name)));
        } else {
            // Append no space, because the user may continue with a child.
            paths(word)
                    .forEach(path -> candidates.add(new Candidate(
                            path, path.substring(path.lastIndexOf('/') + 1), null, null, null, null, false)));
        }
    }

    private List<String> commands() {
        List<String> names = new ArrayList<>(shell.commands().keySet());
        names.addAll(Shell.EXTENDED_COMMANDS);
        return names;
    }

    private List<String> options(String name) {
        Command command = shell.commands().get(name);
        if (command != null) {
            List<String> options = new ArrayList<>();
            command.flags().forEach(flag -> options.add("-" + flag));
            command.valued().forEach(option -> options.add("-" + option));
            return options;
        }
        if (!Shell.EXTENDED_COMMANDS.contains(name)) {
            return List.of();
        }
        return new CommandLine(ExtendedCommands.make(name))
                .getCommandSpec().options().stream()
                        .flatMap(option -> List.of(option.names()).stream())
                        .toList();
    }

    /**
     * Returns a bounded, sorted selection of the names that start with a prefix. The selection always includes the last
     * match, so that it has the same common prefix as the full list of matches.
     */
    static List<String> offered(List<String> names, String prefix) {
        List<String> matching = new ArrayList<>(
                names.stream().filter(name -> name.startsWith(prefix)).sorted().toList());
        if (matching.size() > SHOWN_MAX) {
            matching.subList(SHOWN_MAX - 1, matching.size() - 1).clear();
        }
        return matching;
    }

    /** Returns the paths that complete a word, keeping the part already typed, whether relative or absolute. */
    private List<String> paths(String word) {
        int slash = word.lastIndexOf('/');
        String typed = word.substring(0, slash + 1);
        String beginning = word.substring(slash + 1);
        try {
            List<String> names = shell.client()
                    .children(Shell.resolve(shell.currentPath(), typed), null)
                    .get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                    .names();
            // Prepend "./" to a relative path that starts with a dash, which would otherwise be parsed as an option.
            return offered(names, beginning).stream()
                    .map(name -> (typed.isEmpty() && name.startsWith("-") ? "./" : typed) + name)
                    .toList();
        } catch (ExecutionException | TimeoutException | CommandException unknown) {
            // Offer nothing; running the command will report the error.
            return List.of();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }
}
