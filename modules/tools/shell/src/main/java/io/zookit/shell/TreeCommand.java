package io.zookit.shell;

import io.zookit.model.EphemeralOwner;
import io.zookit.model.Stat;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code tree} command, which draws a subtree. */
@Command(name = "tree", description = "Prints a subtree.")
final class TreeCommand extends ExtendedCommand {
    @Parameters(arity = "0..1", paramLabel = "path", description = "The root of the subtree.")
    String path = "";

    @Option(names = "-d", paramLabel = "depth", description = "The maximum depth to show.")
    int depth = Integer.MAX_VALUE;

    @Option(names = "-s", description = "Also show each znode's version, size and type.")
    boolean withStat;

    /** The number of siblings still to be printed on each level down to the current znode. */
    private final List<Integer> left = new ArrayList<>(List.of(0));

    @Override
    void run(Shell shell) {
        SubtreeWalk walk = SubtreeWalk.over(
                shell.client(),
                shell.path(path.isEmpty() ? shell.currentPath() : path),
                SubtreeWalk.Content.NONE,
                depth);
        while (walk.hasNext()) {
            SubtreeWalk.Node node = walk.next();
            shell.out().println(json ? Json.text(fields(node)) : line(node));
            printError(shell, node);
        }
    }

    private String line(SubtreeWalk.Node node) {
        left.subList(node.depth() + 1, left.size()).clear();
        StringBuilder line = new StringBuilder();
        if (node.depth() > 0) {
            left.set(node.depth(), left.get(node.depth()) - 1);
            for (int level = 1; level < node.depth(); level++) {
                line.append(left.get(level) == 0 ? "   " : "\u2502  ");
            }
            line.append(left.get(node.depth()) == 0 ? "\u2514\u2500 " : "\u251c\u2500 ");
        }
        left.add(node.names().size());
        line.append(node.depth() == 0 ? node.path() : node.name());
        Stat stat = node.stat();
        if (withStat && stat != null) {
            line.append("  [version ").append(stat.version()).append(", ").append(stat.dataLength());
            line.append(EphemeralOwner.isSession(stat.ephemeralOwner()) ? " bytes, ephemeral]" : " bytes]");
        }
        return line.toString();
    }

    private static Map<String, @Nullable Object> fields(SubtreeWalk.Node node) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("path", node.path());
        fields.put("stat", node.stat() == null ? null : Json.stat(node.stat()));
        return fields;
    }
}
