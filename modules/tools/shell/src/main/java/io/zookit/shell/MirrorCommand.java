package io.zookit.shell;

import io.zookit.model.ErrorCode;
import io.zookit.model.ZnodePath;
import io.zookit.shell.SubtreeComparison.Kind;
import io.zookit.subtree.CounterAdvance;
import io.zookit.subtree.Plural;
import io.zookit.subtree.Report;
import java.util.List;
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
            description =
                    "Change nothing. List each change with a diff of its text and ACL, and fail if a real run would.")
    boolean dry;

    @Override
    void run(Shell shell, Subtree from, Subtree to) {
        if (to instanceof FileSubtree file && file.isStream()) {
            throw CommandException.failed("Cannot compare with " + target + ", which is not a regular file. Use cp.");
        }
        checkSource(from);
        if (to instanceof ClusterSubtree cluster) {
            checkNoOverlap(from, cluster, !dry);
        }
        if (dry) {
            preview(shell, from, to);
            return;
        }
        Map<Kind, Integer> counts = count(from, to);
        if (to instanceof FileSubtree file) {
            file.write(from.entries(), !withoutAcl, shell.err());
            shell.err().println(text(counts));
        } else {
            int deletions = counts.getOrDefault(Kind.DELETE, 0);
            if (deletions > 0) {
                shell.confirm(text(counts) + " at " + target + ".");
            }
            shell.err()
                    .println(mirror(
                            from, (ClusterSubtree) to, shell.promptsForConfirmation() ? deletions : Long.MAX_VALUE));
        }
    }

    private void preview(Shell shell, Subtree from, Subtree to) {
        ChangePrinter printer = new ChangePrinter(shell.out(), json);
        Map<Kind, Integer> counts = count(from, to, (kind, entry, replaced) -> {
            boolean deletes = kind == Kind.DELETE;
            printer.print(
                    kind, entry, ChangePrinter.diff(deletes ? entry : replaced, deletes ? null : entry, !withoutAcl));
        });
        try {
            if (to instanceof ClusterSubtree cluster) {
                rehearse(from, cluster, printer);
            }
        } finally {
            (json ? shell.err() : shell.out()).println(text(counts));
        }
    }

    /** Takes the steps of a real run without writing, so that it fails where that would. Prints the counters that it would raise. */
    private void rehearse(Subtree from, ClusterSubtree to, ChangePrinter printer) {
        String top = to.top();
        if (!top.equals(ZnodePath.ROOT)
                && to.session().stats(List.of(ZnodePath.parent(top))).next().error() == ErrorCode.NO_NODE) {
            throw CommandException.failed(ErrorMessages.of(ErrorCode.NO_NODE, top));
        }
        CounterAdvance.Preview counters = (path, before, after) -> printer.printCounter(
                ZnodePath.isWithin(path, top) ? ZnodePath.relativize(top, path) : "/..", before, after);
        Transfer transfer = new Transfer(from, to, true, !withoutAcl, new Report(), counters);
        transfer.copy(true);
        transfer.finish();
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
