package io.zookit.cli.history;

import io.zookit.backup.RestoreTarget;
import io.zookit.cli.backup.TerminalProgress;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolException;
import io.zookit.history.DeletedSubtree;
import io.zookit.history.HistoryText;
import io.zookit.history.Moment;
import io.zookit.history.PastSubtree;
import io.zookit.model.ZnodePath;
import io.zookit.subtree.Action;
import io.zookit.subtree.LiveSubtree;
import io.zookit.subtree.Plural;
import io.zookit.subtree.Report;
import io.zookit.subtree.SubtreeRecovery;
import io.zookit.subtree.ZnodeSession;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Base class of the commands that read an earlier state of znodes from the history and write it to a running
 * ensemble. They always begin with a dry run.
 */
abstract class LiveRestoreCommand extends HistoryQueryCommand {
    /** The part of the help that explains the output. */
    static final String RESULTS =
            "The command labels each znode that it does not restore, and exits with 1. different: the znode exists with"
                    + " other content. conflict: another client changed it after the dry run began. skip: its parent is ephemeral or missing."
                    + " denied: a permission is missing. rejected: any other refusal, such as a quota. It also exits with 1 if the history may"
                    + " hold only a part of the mistake. The dry run checks permissions, but not quotas. Its test writes change nothing, and"
                    + " appear as failures in the audit log. With --data, the command writes to --server, by default the server of a zoo.cfg in"
                    + " --data, or else ZK_SERVER.";

    private static final int LISTED_MAX = 20;

    @Option(names = "--dry-run", description = "Print the changes and check the permissions, but change nothing.")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "Write the changes without asking for confirmation.")
    private boolean yes;

    @Option(
            names = {"-v", "--verbose"},
            description = "List every change instead of the first " + LISTED_MAX + ".")
    private boolean verbose;

    @Override
    final boolean writes() {
        return true;
    }

    @Override
    boolean checksLag() {
        return true;
    }

    /** Runs a task in a session with the running servers, and returns its exit code. */
    final int connected(RestoreTarget.Task<Integer> task) throws IOException {
        return RestoreTarget.run(connection(), "Run the command again: it continues where it stopped.", task);
    }

    /** Returns a sentence if the history lacks changes of a subtree up to a moment; {@code null} is the present. */
    final Optional<String> historyLag(HistorySource source, ZnodeSession session, String path, @Nullable Moment until) {
        String problem = ZnodePath.problem(path);
        if (problem != null) {
            throw new ToolException(HistoryText.printable(path) + ": " + problem, ExitCodes.INVALID);
        }
        long appliedZxid = session.sync();
        return source.query(
                history -> history.awaitLog(until, appliedZxid, () -> LiveSubtree.lastChangeZxid(session, path)));
    }

    /** The amounts that are added to the data version and the sequence counter of a recreated znode. */
    record Margins(int version, int counter) {}

    /** Restores deleted znodes. The result is incomplete if the history may hold only a part of the mistake. */
    final int restore(
            ZnodeSession session,
            DeletedSubtree deleted,
            Optional<String> lag,
            SubtreeRecovery.Mode mode,
            Margins margins,
            PrintWriter out)
            throws IOException {
        int exitCode =
                printNotes(Stream.concat(lag.stream(), deleted.notes().stream()).toList(), out);
        return Math.max(exitCode, restore(session, deleted.subtree(), mode, margins, out));
    }

    /** Prints the dry run, and writes the changes once they are confirmed. Returns the exit code. */
    final int restore(
            ZnodeSession session, PastSubtree subtree, SubtreeRecovery.Mode mode, Margins margins, PrintWriter out)
            throws IOException {
        if (subtree.ephemerals() > 0) {
            out.println("note: "
                    + Plural.of(
                            subtree.ephemerals(),
                            "ephemeral znode is not restored. Its owner must create it again.",
                            "ephemeral znodes are not restored. Their owners must create them again."));
        }
        SubtreeRecovery recovery =
                new SubtreeRecovery(session, subtree.source(margins.version()), mode, margins.counter());
        TerminalProgress checked = new TerminalProgress(err(), context().properties(), "znodes checked");
        Report plan = printingReport(action -> verbose || !isKept(action), checked, out);
        List<String> notes = run(recovery, true, plan, checked);
        boolean skipsPrompt = yes && !dryRun;
        out.println((skipsPrompt ? "Writing to " : "Dry run on ") + servers() + ": "
                + summary(plan, "to create", "to update", "to delete"));
        if (!skipsPrompt) {
            int exitCode = printNotes(notes, out);
            if (dryRun) {
                return exitCode;
            }
            if (plan.changes() == 0) {
                out.println(notes.isEmpty() ? "Nothing to restore." : "Nothing was changed.");
                return exitCode;
            }
            if (!context().confirms("Write these changes?", out)) {
                out.println("Nothing was changed. Add --yes to write the changes.");
                return ExitCodes.FINDINGS;
            }
        }
        // Run even without changes, because an interrupted run may have left the sequence counters too low.
        TerminalProgress written = new TerminalProgress(err(), context().properties(), "znodes written");
        Report done = printingReport(action -> !isKept(action) && !action.isChange(), written, out);
        notes = run(recovery, false, done, written);
        out.println(
                plan.changes() + done.changes() == 0 && notes.isEmpty()
                        ? "Nothing to restore."
                        : "Restored: " + summary(done, "created", "updated", "deleted"));
        recovery.warnings().forEach(warning -> out.println("warning: " + HistoryText.printable(warning)));
        return printNotes(notes, out);
    }

    private static List<String> run(
            SubtreeRecovery recovery, boolean dryRun, Report report, TerminalProgress progress) {
        try {
            return recovery.run(dryRun, report);
        } finally {
            progress.erase();
        }
    }

    private static int printNotes(List<String> notes, PrintWriter out) {
        notes.forEach(note -> out.println("note: " + HistoryText.printable(note)));
        return notes.isEmpty() ? ExitCodes.NORMAL : ExitCodes.FINDINGS;
    }

    private static boolean isKept(Action action) {
        return action == Action.KEEP || action == Action.KEEP_NEWER;
    }

    /** Returns a report that prints the first znodes with a selected action. */
    private Report printingReport(Predicate<Action> selected, TerminalProgress progress, PrintWriter out) {
        AtomicLong listed = new AtomicLong();
        return new Report((action, path) -> {
            progress.step();
            if (!selected.test(action) || (!verbose && listed.incrementAndGet() > LISTED_MAX + 1)) {
                return;
            }
            progress.erase();
            out.println(
                    listed.get() > LISTED_MAX
                            ? "  ... (--verbose lists all)"
                            : "  " + action.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " "
                                    + HistoryText.printable(path));
        });
    }

    private static String summary(Report report, String created, String updated, String deleted) {
        BiFunction<Action, String, String> count =
                (action, label) -> report.count(action) > 0 ? ", " + report.count(action) + " " + label : "";
        return Plural.znodes(report.count(Action.CREATE)) + " " + created + count.apply(Action.UPDATE, updated)
                + count.apply(Action.DELETE, deleted) + count.apply(Action.KEEP, "existing left unchanged")
                + count.apply(Action.DIFFERENT, "different and not restored")
                + count.apply(Action.CONFLICT, "changed by other clients")
                + count.apply(Action.KEEP_NEWER, "newer left in place") + count.apply(Action.SKIP, "skipped")
                + count.apply(Action.DENIED, "denied") + count.apply(Action.REJECTED, "rejected") + ".";
    }
}
