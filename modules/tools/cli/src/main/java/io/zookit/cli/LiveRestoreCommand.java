package io.zookit.cli;

import io.zookit.backup.Connection;
import io.zookit.backup.SubtreeRestore;
import io.zookit.backup.SubtreeRestore.Action;
import io.zookit.history.DeletedSubtree;
import io.zookit.history.HistoryText;
import io.zookit.history.PastSubtree;
import io.zookit.history.PastZnode;
import io.zookit.model.ZnodePath;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Base class of the commands that read an earlier state of znodes from a server's files and write it to a running
 * ensemble. They always begin with a dry run.
 */
abstract class LiveRestoreCommand extends HistoryQueryCommand {
    private static final int LISTED_MAX = 20;

    @Mixin
    private ServerOptions credentials = new ServerOptions();

    @Option(
            names = "--server",
            paramLabel = "SERVERS",
            description = "The running servers: HOST:PORT[,HOST:PORT...] (default: the client port in the zoo.cfg).")
    private @Nullable String servers;

    @Option(names = "--dry-run", description = "Print the changes, and write nothing.")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "Write the changes without asking for confirmation.")
    private boolean yes;

    @Option(
            names = {"-v", "--verbose"},
            description = "List every change instead of the first " + LISTED_MAX + ".")
    private boolean verbose;

    /** Validates the connection options. Called before the history is read, which can take long. */
    final Connection connection() {
        String target = servers == null ? ownServer() : servers;
        if (target.contains("/")) {
            throw new ToolException(
                    "--server takes no chroot, because the history has absolute paths. Put the chroot before PATH.",
                    Main.EXIT_INVALID);
        }
        return credentials.connection(target, tools().properties(), line());
    }

    /** Restores deleted znodes. The result is incomplete if the history may hold only a part of the mistake. */
    final int restore(
            Connection connection, DeletedSubtree deleted, SubtreeRestore.Mode mode, int versionMargin, PrintWriter out)
            throws IOException {
        deleted.notes().forEach(note -> out.println("note: " + HistoryText.printable(note)));
        int exitCode = restore(connection, deleted.subtree(), mode, versionMargin, out);
        return deleted.notes().isEmpty() ? exitCode : Main.EXIT_FINDINGS;
    }

    /** Prints the dry run, and writes the changes once they are confirmed. Returns the exit code. */
    final int restore(
            Connection connection, PastSubtree subtree, SubtreeRestore.Mode mode, int versionMargin, PrintWriter out)
            throws IOException {
        if (subtree.ephemerals() > 0) {
            out.println("note: " + subtree.ephemerals()
                    + " ephemeral znodes are not restored. Their owners must create them again.");
        }
        List<PastZnode> znodes = new ArrayList<>(subtree.restorable());
        if (subtree.znodes().containsKey(ZnodePath.ROOT) || subtree.znodes().containsKey(ZnodePath.ZOOKEEPER)) {
            // Skip /zookeeper, because the servers maintain the membership and the quota usage themselves.
            znodes.removeIf(znode -> (znode.path() + "/").startsWith(ZnodePath.ZOOKEEPER + "/"));
        }
        SubtreeRestore.Source source = new SubtreeRestore.Source(
                images(znodes), images(subtree.ancestors().values()), subtree.zxid(), versionMargin);
        try (SubtreeRestore restore = new SubtreeRestore(connection)) {
            Tally plan = new Tally(out);
            List<String> notes = restore.run(source, mode, true, plan);
            out.println("Dry run on " + connection.servers() + ": " + plan.text("to create", "to update", "to delete"));
            if (dryRun || (plan.changes > 0 && !yes)) {
                notes.forEach(note -> out.println("note: " + HistoryText.printable(note)));
            }
            if (dryRun) {
                return notes.isEmpty() ? Main.EXIT_NORMAL : Main.EXIT_FINDINGS;
            }
            if (plan.changes > 0 && !yes && !isConfirmed(out)) {
                out.println("Nothing was changed. Add --yes to write the changes.");
                return Main.EXIT_FINDINGS;
            }
            // Run even if nothing has changed, because an interrupted run may have left the sequence counters too low.
            Tally done = new Tally(null);
            notes = plan.changes > 0 || yes ? restore.run(source, mode, false, done) : notes;
            out.println(
                    plan.changes + done.changes == 0 && notes.isEmpty()
                            ? "Nothing to restore."
                            : "Restored: " + done.text("created", "updated", "deleted"));
            notes.forEach(note -> out.println("note: " + HistoryText.printable(note)));
            return notes.isEmpty() ? Main.EXIT_NORMAL : Main.EXIT_FINDINGS;
        }
    }

    private boolean isConfirmed(PrintWriter out) throws IOException {
        if (!"true".equals(tools().properties().get("zookit.screen"))) {
            return false;
        }
        out.print("Write these changes? [y/N] ");
        out.flush();
        String answer = Main.answers().readLine();
        return answer != null && List.of("y", "yes").contains(answer.strip().toLowerCase(Locale.ROOT));
    }

    /** Counts the actions, and lists the first changes. */
    private final class Tally implements BiConsumer<Action, String> {
        private final @Nullable PrintWriter out;
        private final Map<Action, Long> counts = new EnumMap<>(Action.class);
        private long changes;
        private long listed;

        Tally(@Nullable PrintWriter out) {
            this.out = out;
        }

        @Override
        public void accept(Action action, String path) {
            counts.merge(action, 1L, Long::sum);
            boolean isChange = action == Action.CREATE || action == Action.UPDATE || action == Action.DELETE;
            changes += isChange ? 1 : 0;
            boolean isListed = action != Action.KEEP && action != Action.KEEP_NEWER;
            listed += isListed ? 1 : 0;
            if (out == null) {
                return;
            }
            if (verbose || (isListed && listed <= LISTED_MAX)) {
                out.println("  " + action.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " "
                        + HistoryText.printable(path));
            } else if (isListed && listed == LISTED_MAX + 1) {
                out.println("  ... (--verbose lists all)");
            }
        }

        String text(String created, String updated, String deleted) {
            return counts.getOrDefault(Action.CREATE, 0L) + " znodes " + created + count(Action.UPDATE, updated)
                    + count(Action.DELETE, deleted) + count(Action.KEEP, "existing left unchanged")
                    + count(Action.DIFFERENT, "different and not restored")
                    + count(Action.CONFLICT, "changed by other clients")
                    + count(Action.KEEP_NEWER, "newer left in place") + count(Action.SKIP, "skipped") + ".";
        }

        private String count(Action action, String label) {
            return counts.containsKey(action) ? ", " + counts.get(action) + " " + label : "";
        }
    }
}
