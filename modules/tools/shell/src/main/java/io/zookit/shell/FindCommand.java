package io.zookit.shell;

import io.zookit.model.EphemeralOwner;
import io.zookit.model.Stat;
import io.zookit.subtree.Wildcards;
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
            boolean nameMatches = name == null || Wildcards.matches(name, node.name());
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
        return (!ephemeral || EphemeralOwner.isSession(stat.ephemeralOwner())) && stat.dataLength() > larger;
    }
}
