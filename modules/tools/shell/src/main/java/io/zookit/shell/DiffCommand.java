package io.zookit.shell;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Command;

/** The {@code diff} command, which lists the differences between two subtrees. */
@Command(
        name = "diff",
        description = "Lists the znodes to create (+), change (~) and delete (-) so that the target matches the source."
                + " Ignores ephemeral znodes. Exits with 1 if there are differences.")
final class DiffCommand extends TransferCommand {
    @Override
    void run(Shell shell, Subtree from, Subtree to) {
        if (from instanceof FileSubtree) {
            checkSource(from);
        }
        AtomicBoolean differs = new AtomicBoolean();
        compare(from, to, (kind, entry, _) -> {
            differs.set(true);
            new ChangePrinter(shell.out(), json).print(kind, entry, List.of());
        });
        if (differs.get()) {
            throw CommandException.failed("");
        }
    }
}
