package io.zookit.cli.files;

import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolCommand;
import io.zookit.cli.files.SubtreeSizes.Sum;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares the subtree sizes of two snapshot files, level by level. Implements {@code zkSnapshotComparer.sh}. */
@Command(
        name = "compare",
        description = "Compare the znode counts and data sizes of two snapshot files, level by level.",
        mixinStandardHelpOptions = true)
public final class SnapshotCompareCommand extends ToolCommand {
    @Option(
            names = {"-l", "--left"},
            required = true,
            paramLabel = "FILE",
            description = "The one snapshot.")
    private String leftFile = "";

    @Option(
            names = {"-r", "--right"},
            required = true,
            paramLabel = "FILE",
            description = "The other snapshot.")
    private String rightFile = "";

    @Option(
            names = {"-b", "--bytes"},
            required = true,
            paramLabel = "COUNT",
            description = "The threshold for the difference in a subtree's data size, in bytes.")
    private long bytes;

    @Option(
            names = {"-n", "--nodes"},
            required = true,
            paramLabel = "COUNT",
            description =
                    "The threshold for the difference in descendant count. A znode that exceeds either threshold is reported.")
    private int nodes;

    @Option(
            names = {"-d", "--debug"},
            description = "Also list the znodes that are within both thresholds.")
    private boolean debug;

    @Option(
            names = {"-i", "--interactive"},
            description = "Prompt for the level or the znode to show.")
    private boolean interactive;

    @Override
    public Integer call() throws IOException {
        PrintWriter out = out();
        SubtreeSizes left = read(leftFile, out);
        SubtreeSizes right = read(rightFile, out);
        Comparison comparison = new Comparison(left, right, out);
        if (interactive) {
            prompt(comparison, out);
        } else {
            out.println("Printing analysis for nodes difference larger than " + bytes
                    + " bytes or node count difference larger than " + nodes + ".");
            for (int depth = 0; depth < comparison.levels; depth++) {
                comparison.printLevel(depth);
            }
        }
        out.println("All layers compared.");
        out.flush();
        return ExitCodes.NORMAL;
    }

    private SubtreeSizes read(String file, PrintWriter out) throws IOException {
        SubtreeSizes sums = new SubtreeSizes(
                SnapshotFileCommand.read(file, context(), ExitCodes.FINDINGS).tree());
        int levels = sums.countByLevel().size();
        out.println(file);
        out.println("Node count: " + (sums.top().descendants() + 1));
        out.println("Total size: " + sums.top().bytes());
        out.println("Max depth: " + levels);
        for (int depth = 0; depth < levels; depth++) {
            out.println("Count of nodes at depth " + depth + ": "
                    + sums.countByLevel().get(depth));
        }
        out.println();
        return sums;
    }

    private void prompt(Comparison comparison, PrintWriter out) throws IOException {
        BufferedReader input = context().inputReader();
        int depth = 0;
        while (depth < comparison.levels) {
            out.println("Current depth is " + depth);
            out.println("- Press enter to print the current depth layer;");
            out.println("- Type a number to print all nodes at a given depth, and continue from there;");
            out.println("- Enter an ABSOLUTE path to print the children of a node. Path must start with '/'.");
            out.flush();
            String answer = input.readLine();
            if (answer == null) {
                return;
            }
            String wanted = answer.strip();
            if (wanted.startsWith("/")) {
                comparison.printChildren(wanted);
            } else if (wanted.isEmpty() || wanted.matches("[0-9]{1,9}")) {
                depth = wanted.isEmpty() ? depth : Integer.parseInt(wanted);
                comparison.printLevel(depth++);
            } else {
                out.println(wanted + " is neither a number nor a path");
            }
        }
    }

    /** A znode in either tree or both, with the names of the children that are still to be visited. */
    private record Level(@Nullable Sum one, @Nullable Sum other, int pathLength, Iterator<String> names) {
        /**
         * @param last whether the children are the last component of the printed paths. If they are not, each name is
         *     sorted with a trailing slash, so that the full paths come out in string order
         */
        static Level of(@Nullable Sum one, @Nullable Sum other, int pathLength, boolean last) {
            NavigableSet<String> names = new TreeSet<>(Comparator.comparing((String name) -> last ? name : name + "/"));
            if (one != null) {
                names.addAll(one.children().keySet());
            }
            if (other != null) {
                names.addAll(other.children().keySet());
            }
            return new Level(one, other, pathLength, names.iterator());
        }

        static @Nullable Sum child(@Nullable Sum parent, String name) {
            return parent == null ? null : parent.children().get(name);
        }
    }

    private final class Comparison {
        private final SubtreeSizes left;
        private final SubtreeSizes right;
        private final PrintWriter out;
        private final int levels;

        Comparison(SubtreeSizes left, SubtreeSizes right, PrintWriter out) {
            this.left = left;
            this.right = right;
            this.out = out;
            levels = Math.max(left.countByLevel().size(), right.countByLevel().size());
        }

        void printLevel(int depth) {
            out.println("Analysis for depth " + depth);
            if (depth == 0) {
                print("/", left.top(), right.top());
            } else {
                printBelow("/", depth);
            }
        }

        void printChildren(String parent) {
            out.println("Analysis for the children of " + parent);
            printBelow(parent, 1);
        }

        /** Prints the znodes that are a number of levels below a path. */
        private void printBelow(String top, int distance) {
            StringBuilder path = new StringBuilder(top.equals("/") ? "" : top);
            Deque<Level> stack = new ArrayDeque<>();
            stack.push(Level.of(left.find(top), right.find(top), path.length(), distance == 1));
            while (!stack.isEmpty()) {
                Level level = stack.element();
                if (!level.names().hasNext()) {
                    stack.pop();
                    continue;
                }
                String name = level.names().next();
                path.setLength(level.pathLength());
                path.append('/').append(name);
                Sum one = Level.child(level.one(), name);
                Sum other = Level.child(level.other(), name);
                if (stack.size() == distance) {
                    print(path.toString(), one, other);
                } else {
                    stack.push(Level.of(one, other, path.length(), stack.size() + 1 == distance));
                }
            }
        }

        private void print(String path, @Nullable Sum one, @Nullable Sum other) {
            long bytesDelta = (other == null ? 0 : other.bytes()) - (one == null ? 0 : one.bytes());
            int nodesDelta = (other == null ? 0 : other.descendants()) - (one == null ? 0 : one.descendants());
            if (Math.abs(bytesDelta) <= bytes && Math.abs(nodesDelta) <= nodes) {
                if (debug || interactive) {
                    out.println("Filtered node " + path + ", which differs by " + bytesDelta + " bytes");
                }
            } else if (one != null && other != null) {
                out.println("Node " + path + " found in both trees. Delta: " + bytesDelta + " bytes, " + nodesDelta
                        + " descendants");
            } else {
                out.println("Node " + path + " found only in " + (one == null ? "right" : "left")
                        + " tree. Descendant size: " + Math.abs(bytesDelta) + ". Descendant count: "
                        + Math.abs(nodesDelta));
            }
        }
    }
}
