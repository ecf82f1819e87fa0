package io.zookit.cli.history;

import io.zookit.cli.common.Converters;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.HexConverter;
import io.zookit.cli.common.Timestamps;
import io.zookit.cli.common.ToolException;
import io.zookit.history.DeletedSubtree;
import io.zookit.history.Deletion;
import io.zookit.history.History;
import io.zookit.history.HistoryQueries;
import io.zookit.history.HistoryRange;
import io.zookit.history.HistoryText;
import io.zookit.history.Moment;
import io.zookit.history.RankedDeletions;
import io.zookit.model.Zxid;
import io.zookit.subtree.Plural;
import io.zookit.subtree.SubtreeRecovery;
import io.zookit.subtree.ZnodeSession;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Finds the last deletion of a subtree and recreates its znodes in a running ensemble. */
@Command(
        name = "undelete",
        description = "Find the last deletion of a subtree and recreate its znodes, after a dry run.",
        footer = {
            "TIME is " + Moment.FORMS + ".",
            "The log records a recursive delete as separate deletes. The command finds the last delete of PATH, and searches backward for"
                    + " deletes of its descendants by the same session. It stops at a pause, or at any other write of that session in the"
                    + " subtree. A deleted ancestor is recreated without its other children. If corruption follows the last readable"
                    + " deletion, --deletion is required, because a later one may be hidden.",
            LiveRestoreCommand.RESULTS
        },
        mixinStandardHelpOptions = true)
public final class UndeleteCommand extends LiveRestoreCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "PATH",
            converter = Converters.Znode.class,
            description = "The root of the deleted subtree.")
    private String path = "";

    @Option(
            names = "--list",
            description = "List the deletions below PATH (default: /), whole subtrees first, and restore nothing.")
    private boolean list;

    @Option(names = "--ungrouped", description = "With --list: list the newest deletions individually, oldest first.")
    private boolean ungrouped;

    @Option(
            names = "--deletion",
            paramLabel = "ZXID",
            converter = HexConverter.class,
            description = "Undo this deletion, as --list identifies it.")
    private @Nullable Long chosen;

    @Option(names = "--before", paramLabel = "TIME", description = "Ignore deletions from this moment on.")
    private @Nullable String before;

    @Option(
            names = "--pause",
            paramLabel = "DURATION",
            converter = Converters.Seconds.class,
            description = "The longest pause between the deletes of one deletion (default: ${DEFAULT-VALUE}s).")
    private int pauseSeconds = (int) (History.PAUSE_MILLIS / 1000);

    @Option(names = "--overwrite", description = "Also replace the data and ACLs of znodes that were created again.")
    private boolean overwrite;

    @Override
    int run(HistorySource source, PrintWriter out) throws IOException {
        if (pauseSeconds < 0) {
            throw new ToolException("--pause must not be negative.", ExitCodes.INVALID);
        }
        Moment limit = moment(source, before);
        long pauseMillis = TimeUnit.SECONDS.toMillis(pauseSeconds);
        if (list) {
            return list(source, path.isEmpty() ? "/" : path, limit, pauseMillis, out);
        }
        if (ungrouped) {
            throw new ToolException("--ungrouped requires --list.", ExitCodes.INVALID);
        }
        if (path.isEmpty() && chosen == null) {
            throw new ToolException("Specify a PATH, or use --list.", ExitCodes.INVALID);
        }
        path = path.isEmpty() ? "/" : path;
        return connected(session -> undelete(source, session, limit, pauseMillis, out));
    }

    @Override
    boolean checksLag() {
        return !list;
    }

    private int list(HistorySource source, String top, @Nullable Moment limit, long pauseMillis, PrintWriter out) {
        RankedDeletions found = source.query(history -> {
            RankedDeletions ranked = history.rankedDeletions(top, limit, pauseMillis);
            if (!ungrouped) {
                return ranked;
            }
            List<Deletion> newest = history.deletions(top, limit, pauseMillis);
            return new RankedDeletions(newest, List.of(), ranked.total() - newest.size());
        });
        HistoryRange range = source.query(HistoryQueries::range);
        for (Deletion each : found.deletions()) {
            out.println(Timestamps.format(each.firstTime()) + " deletion " + Zxid.text(each.lastZxid())
                    + " session 0x" + Long.toHexString(each.sessionId()) + " " + Plural.znodes(each.znodes()) + " "
                    + HistoryText.printable(each.root()));
        }
        for (RankedDeletions.Group group : found.groups()) {
            out.println(group.deletions() + " more deletions of " + Plural.znodes(group.znodes()) + " below "
                    + HistoryText.printable(group.parent()) + " (--ungrouped lists them)");
        }
        out.println(found.total() + (found.total() == 1 ? " deletion. " : " deletions. ") + range);
        if (found.omitted() > 0) {
            out.println("note: The list is truncated, and lacks " + found.omitted()
                    + " deletions. Specify a deeper PATH, or use --before.");
            return ExitCodes.FINDINGS;
        }
        return ExitCodes.NORMAL;
    }

    private int undelete(
            HistorySource source, ZnodeSession session, @Nullable Moment limit, long pauseMillis, PrintWriter out)
            throws IOException {
        Long lastZxid = chosen;
        Optional<String> lag = historyLag(source, session, path, limit == null ? null : limit.previous());
        if (lag.isPresent() && lastZxid == null) {
            throw new ToolException(
                    lag.get()
                            + " Nothing was restored. To undo a deletion that this history contains, use --list and --deletion.",
                    ExitCodes.FINDINGS);
        }
        DeletedSubtree deleted = source.query(history -> lastZxid == null
                ? history.lastDeletion(path, limit, pauseMillis)
                : history.deletion(path, lastZxid, pauseMillis));
        Deletion deletion = deleted.deletion();
        String who = deletion.sessionId() == 0 ? "The server" : "Session 0x" + Long.toHexString(deletion.sessionId());
        // A deletion ends with the top of its subtree, so none of it can then be missing from a log that lags.
        boolean whole = deleted.subtree().znodes().containsKey(path);
        String where = whole ? " of " : " below ";
        out.println(who + " deleted " + Plural.znodes(deletion.znodes()) + where + HistoryText.printable(path) + " at "
                + Timestamps.format(deletion.firstTime()) + " (zxid " + Zxid.text(deletion.firstZxid()) + " to "
                + Zxid.text(deletion.lastZxid()) + ").");

        SubtreeRecovery.Mode mode = overwrite ? SubtreeRecovery.Mode.OVERWRITE : SubtreeRecovery.Mode.CREATE_MISSING;
        // The znodes have their last versions and counters, so no later value has been issued.
        return restore(session, deleted, whole ? Optional.empty() : lag, mode, new Margins(0, 0), out);
    }
}
