package io.zookit.cli.files;

import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.RecoveredState;
import io.zookit.cli.common.ToolCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Prints the znode count and data size of each subtree in a snapshot. Implements
 * {@code zkSnapshotRecursiveSummaryToolkit.sh}.
 */
@Command(
        name = "subtree",
        description = "Count the znodes and bytes below each znode of one snapshot file.",
        mixinStandardHelpOptions = true)
public final class SubtreeCommand extends ToolCommand {
    @Parameters(index = "0", paramLabel = "FILE", description = "The file, such as version-2/snapshot.100000001.")
    private String file = "";

    @Parameters(index = "1", paramLabel = "PATH", description = "The root of the subtree.")
    private String start = "/";

    @Parameters(
            index = "2",
            paramLabel = "DEPTH",
            description = "The number of levels to print; 0 for all. This does not affect the totals.")
    private int levels = 0;

    @Override
    public Integer call() throws IOException {
        PrintWriter out = out();
        RecoveredState state = SnapshotFileCommand.read(file, context(), ExitCodes.FINDINGS);
        int top = SubtreeSizes.depthOf(start);
        new SubtreeSizes(state.tree(), start).forEach((path, sum) -> {
            int level = sum.depth() - top;
            if (level == 0 || (sum.descendants() > 0 && (levels == 0 || level <= levels))) {
                String dashes = "--".repeat(level);
                for (String line :
                        List.of(" " + path, "   children: " + sum.descendants(), "   data: " + sum.bytes())) {
                    out.println(dashes + line);
                }
            }
        });
        out.println();
        out.flush();
        return ExitCodes.NORMAL;
    }
}
