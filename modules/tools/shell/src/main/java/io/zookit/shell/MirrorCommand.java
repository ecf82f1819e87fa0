package io.zookit.shell;

import io.zookit.shell.SubtreeComparison.Kind;
import io.zookit.subtree.Plural;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code mirror} command, which makes one subtree equal to another. */
@Command(
        name = "mirror",
        description =
                "Creates, changes and deletes znodes so that the target matches the source. Ignores ephemeral znodes.",
        footer = TransferCommand.COPY_RULES)
final class MirrorCommand extends TransferCommand {
    @Option(
            names = {"-n", "--dry-run"},
            description = "Change nothing, and list each change with a diff of its text and ACL.")
    boolean dry;

    @Override
    void run(Shell shell, Subtree from, Subtree to) {
        if (to instanceof FileSubtree file && file.isStream()) {
            throw CommandException.failed("Cannot compare with " + target + ", which is not a regular file. Use cp.");
        }
        checkSource(from);
        if (dry) {
            preview(shell, from, to);
            return;
        }
        Map<Kind, Integer> counts = count(from, to);
        if (to instanceof FileSubtree file) {
            file.write(from.entries(), !withoutAcl, shell.err());
            shell.err().println(text(counts));
        } else {
            ClusterSubtree cluster = (ClusterSubtree) to;
            checkNoOverlap(from, cluster);
            int deletions = counts.getOrDefault(Kind.DELETE, 0);
            if (deletions > 0) {
                shell.confirm(text(counts) + " at " + target + ".");
            }
            shell.err().println(mirror(from, cluster, shell.promptsForConfirmation() ? deletions : Long.MAX_VALUE));
        }
    }

    private void preview(Shell shell, Subtree from, Subtree to) {
        ChangePrinter printer = new ChangePrinter(shell.out(), json);
        Map<Kind, Integer> counts = count(from, to, (kind, entry, replaced) -> {
            boolean deletes = kind == Kind.DELETE;
            printer.print(
                    kind, entry, ChangePrinter.diff(deletes ? entry : replaced, deletes ? null : entry, !withoutAcl));
            if (deletes && to instanceof ClusterSubtree cluster) {
                cluster.planDeletion(cluster.placed(entry).path());
            }
        });
        (json ? shell.err() : shell.out()).println(text(counts));
        if (to instanceof ClusterSubtree cluster && !cluster.blockedDeletions().isEmpty()) {
            throw CommandException.failed(String.join("\n", cluster.blockedDeletions()));
        }
    }

    /** Makes the target equal to the source, and returns a summary. If more deletions are needed than allowed, nothing is deleted. */
    private String mirror(Subtree from, ClusterSubtree to, long deletionsMax) {
        Transfer transfer = new Transfer(from, to, true, !withoutAcl);
        transfer.copy(true);
        if (transfer.surplusCount() > 0) {
            // The source may have been deleted during the comparison or the confirmation.
            checkSource(from);
        }
        if (transfer.surplusCount() > deletionsMax) {
            throw CommandException.failed(Plural.znodes(transfer.surplusCount()) + " at " + target
                    + (transfer.surplusCount() == 1 ? " is" : " are") + " now missing from " + source + ", but only "
                    + deletionsMax + " deletions were planned. Nothing was deleted.");
        }
        return transfer.finish();
    }
}
