package io.zookit.shell;

import io.zookit.shell.SubtreeComparison.Kind;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code mirror} command, which makes one subtree equal to another. */
@Command(
        name = "mirror",
        description =
                "Creates, changes and deletes znodes so that the target matches the source. Ignores ephemeral znodes.")
final class MirrorCommand extends TransferCommand {
    @Option(names = "-n", description = "Dry run: print only the number of affected znodes.")
    boolean dry;

    @Override
    void run(Shell shell, Subtree from, Subtree to) {
        checkSource(from);
        Map<Kind, Integer> counts = count(from, to);
        if (dry) {
            shell.out().println(text(counts));
            return;
        }
        if (to instanceof FileSubtree file) {
            file.write(from.entries(), !withoutAcl);
        } else {
            ClusterSubtree cluster = (ClusterSubtree) to;
            checkNoOverlap(from, cluster);
            int deletions = counts.getOrDefault(Kind.DELETE, 0);
            if (deletions > 0) {
                shell.confirm(text(counts) + " at " + target + ".");
            }
            mirror(from, cluster, shell.promptsForConfirmation() ? deletions : Long.MAX_VALUE);
        }
        shell.err().println(text(counts));
    }
}
