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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code du} command, which shows the znode count and data size of subtrees. */
@Command(name = "du", description = "Shows the number of znodes and bytes in each subtree.")
final class DiskUsageCommand extends ExtendedCommand {
    /** The approximate heap of a znode or of its totals, without the path. */
    private static final int ZNODE_BYTES = 100;

    @Parameters(arity = "0..1", paramLabel = "path", description = "The root of the subtree.")
    String path = "";

    @Option(names = "-d", paramLabel = "depth", description = "The maximum depth to show.")
    int depth = 1;

    @Option(names = "-n", paramLabel = "count", description = "List the largest znodes instead.")
    int largest;

    /** The heap for the totals. Beyond it, the smallest subtrees are omitted. */
    long heapBytesMax = heapForTotals(Runtime.getRuntime().maxMemory());

    private long unreadable;
    private long omitted;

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
            omitted = 0;
            if (largest > 0) {
                printLargest(shell, walk);
            } else {
                printTotals(shell, walk);
            }
        });
        List<String> gaps = new ArrayList<>();
        if (omitted > 0) {
            gaps.add("The list omits " + Plural.of(omitted, "small subtree", "small subtrees")
                    + ", which the totals include. Lower -d, or raise ZK_CLIENT_HEAP.");
        }
        if (unreadable > 0) {
            gaps.add("The sizes are incomplete: " + Plural.of(unreadable, "znode and its", "znodes and their")
                    + " descendants could not be read. Authenticate with ZK_AUTH or addauth.");
        }
        if (!gaps.isEmpty()) {
            throw CommandException.failed(String.join("\n", gaps));
        }
    }

    private void countError(Shell shell, SubtreeWalk.Node node) {
        unreadable += node.error() == null ? 0 : 1;
        printError(shell, node);
    }

    private void printTotals(Shell shell, SubtreeWalk walk) {
        PriorityQueue<Totals> complete =
                new PriorityQueue<>(Comparator.comparingLong(sum -> sum.bytes + ZNODE_BYTES * sum.znodes));
        List<Totals> above = new ArrayList<>();
        long heapBytes = 0;
        while (walk.hasNext()) {
            SubtreeWalk.Node node = walk.next();
            while (above.size() > node.depth()) {
                complete.add(above.removeLast());
            }
            while (heapBytes > heapBytesMax && !complete.isEmpty()) {
                heapBytes -= heapBytes(complete.remove().path);
                omitted++;
            }
            if (node.depth() <= depth) {
                above.add(new Totals(node.path(), node.depth()));
                heapBytes += heapBytes(node.path());
            }
            for (Totals sum : above) {
                sum.znodes++;
                sum.bytes += length(node.stat());
            }
            countError(shell, node);
        }
        Stream.concat(complete.stream(), above.stream())
                .sorted(Comparator.<Totals>comparingInt(sum -> sum.depth)
                        .reversed()
                        .thenComparingLong(sum -> -sum.bytes)
                        .thenComparing(sum -> sum.path))
                .forEach(sum -> print(shell, sum.path, sum.bytes, sum.znodes));
    }

    /** Leaves room for the pages of the walk, and for garbage. */
    private static long heapForTotals(long heapBytes) {
        return Math.max(heapBytes / 2, heapBytes - heapBytes / 16 - (8 << 20));
    }

    private static long heapBytes(String path) {
        long bytesPerChar = path.chars().allMatch(each -> each <= 0xff) ? 1 : 2;
        return ZNODE_BYTES + bytesPerChar * path.length();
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
