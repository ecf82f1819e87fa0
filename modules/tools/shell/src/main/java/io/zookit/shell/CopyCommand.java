package io.zookit.shell;

import io.zookit.shell.SubtreeComparison.Kind;
import io.zookit.subtree.Plural;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code cp} command, which copies a subtree. */
@Command(
        name = "cp",
        description = "Copies a subtree, except for ephemeral znodes. Deletes nothing.",
        footer = TransferCommand.COPY_RULES)
final class CopyCommand extends TransferCommand {
    @Option(names = "-f", description = "Overwrite existing znodes.")
    boolean replaces;

    @Override
    void run(Shell shell, Subtree from, Subtree to) {
        if (to instanceof FileSubtree file) {
            shell.err().println(Plural.znodes(file.write(from.entries(), !withoutAcl, shell.err())) + " written");
            return;
        }
        ClusterSubtree cluster = (ClusterSubtree) to;
        checkNoOverlap(from, cluster, true);
        checkSource(from);
        Map<Kind, Integer> counts = count(from, to);
        if (counts.getOrDefault(Kind.CHANGE, 0) > 0 && !replaces) {
            throw CommandException.failed(
                    Plural.of(counts.getOrDefault(Kind.CHANGE, 0), "znode already exists", "znodes already exist")
                            + " with different data or ACLs. Use -f to overwrite.");
        }
        Transfer transfer = new Transfer(from, cluster, replaces, !withoutAcl);
        transfer.copy(false);
        shell.err().println(transfer.finish());
    }
}
