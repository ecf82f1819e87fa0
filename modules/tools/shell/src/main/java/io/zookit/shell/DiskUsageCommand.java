package io.zookit.shell;

import io.zookit.model.Stat;
import io.zookit.subtree.Plural;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code du} command, which shows the znode count and data size of subtrees. */
@Command(name = "du", description = "Shows the number of znodes and bytes in each subtree.")
final class DiskUsageCommand extends ExtendedCommand {
    @Parameters(arity = "0..1", paramLabel = "path", description = "The root of the subtree.")
    String path = "";

    @Option(names = "-d", paramLabel = "depth", description = "The maximum depth to show.")
    int depth = 1;

    @Option(names = "-n", paramLabel = "count", description = "List the largest znodes instead.")
    int largest;

    private long unreadable;

    /** The totals of one subtree. */
    private static final class Totals {
        private final String path;
        private final int depth;
        private long znodes;
        private long bytes;

        Totals(String path, int depth) {
            this.path = path;
            this.depth = depth;
        }
    }

    @Override
    void run(Shell shell) {
        SubtreeWalk.unordered(shell, shell.path(path.isEmpty() ? shell.currentPath() : path), walk -> {
            unreadable = 0;
            if (largest > 0) {
                printLargest(shell, walk);
            } else {
                printTotals(shell, walk);
            }
        });
        if (unreadable > 0) {
            throw CommandException.failed(
                    "The sizes are incomplete: " + Plural.of(unreadable, "znode and its", "znodes and their")
                            + " descendants could not be read. Authenticate with ZK_AUTH or addauth.");
        }
    }

    private void countError(Shell shell, SubtreeWalk.Node node) {
        unreadable += node.error() == null ? 0 : 1;
        printError(shell, node);
    }

    private void printTotals(Shell shell, SubtreeWalk walk) {
        List<Totals> all = new ArrayList<>();
        List<Totals> above = new ArrayList<>();
        while (walk.hasNext()) {
            SubtreeWalk.Node node = walk.next();
            above.subList(Math.min(node.depth(), above.size()), above.size()).clear();
            if (node.depth() <= depth) {
                Totals sum = new Totals(node.path(), node.depth());
                all.add(sum);
                above.add(sum);
            }
            for (Totals sum : above) {
                sum.znodes++;
                sum.bytes += length(node.stat());
            }
            countError(shell, node);
        }
        all.sort(Comparator.<Totals>comparingInt(sum -> sum.depth)
                .reversed()
                .thenComparing(Comparator.comparingLong(sum -> -sum.bytes))
                .thenComparing(sum -> sum.path));
        all.forEach(sum -> print(shell, sum.path, sum.bytes, sum.znodes));
    }

    private void printLargest(Shell shell, SubtreeWalk walk) {
        PriorityQueue<Totals> most = new PriorityQueue<>(Comparator.comparingLong(sum -> sum.bytes));
        while (walk.hasNext()) {
            SubtreeWalk.Node node = walk.next();
            Totals sum = new Totals(node.path(), 0);
            sum.bytes = length(node.stat());
            sum.znodes = 1;
            most.add(sum);
            if (most.size() > largest) {
                most.remove();
            }
            countError(shell, node);
        }
        most.stream()
                .sorted(Comparator.comparingLong(sum -> -sum.bytes))
                .forEach(sum -> print(shell, sum.path, sum.bytes, sum.znodes));
    }

    private static long length(@Nullable Stat stat) {
        return stat == null ? 0 : stat.dataLength();
    }

    private void print(Shell shell, String where, long bytes, long znodes) {
        if (json) {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            fields.put("path", where);
            fields.put("bytes", bytes);
            fields.put("znodes", znodes);
            shell.out().println(Json.text(fields));
        } else {
            shell.out().println(String.format(Locale.ROOT, "%12d bytes %9d znodes  %s", bytes, znodes, where));
        }
    }
}
