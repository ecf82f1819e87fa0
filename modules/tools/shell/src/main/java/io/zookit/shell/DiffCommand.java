package io.zookit.shell;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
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
        compare(from, to, (kind, entry) -> {
            differs.set(true);
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            fields.put("difference", kind.toString().toLowerCase(Locale.ROOT));
            fields.put("path", entry.relativePath());
            shell.out().println(json ? Json.text(fields) : kind.sign + " " + entry.relativePath());
        });
        if (differs.get()) {
            throw CommandException.failed("");
        }
    }
}
