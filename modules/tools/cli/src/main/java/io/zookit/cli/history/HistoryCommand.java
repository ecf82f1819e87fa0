package io.zookit.cli.history;

import io.zookit.cli.common.Converters;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.Timestamps;
import io.zookit.cli.common.ToolException;
import io.zookit.history.HistoryFields;
import io.zookit.history.HistoryQueries;
import io.zookit.history.HistoryRange;
import io.zookit.history.HistoryText;
import io.zookit.history.Moment;
import io.zookit.history.PastZnode;
import io.zookit.history.ZnodeChange;
import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.model.Zxid;
import io.zookit.subtree.DataDiff;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the changes of a znode or subtree, oldest first. */
@Command(
        name = "history",
        description = "Print each change of a znode and its descendants, with a diff of the data.",
        footer = "TIME is " + Moment.FORMS + ".",
        mixinStandardHelpOptions = true)
public final class HistoryCommand extends HistoryQueryCommand {
    private static final int DIFF_LINES = 40;
    private static final String INDENT = "    ";

    @Parameters(
            arity = "0..1",
            paramLabel = "PATH",
            converter = Converters.Znode.class,
            description = "The znode. It need not exist any more.")
    private @Nullable String path;

    @Option(names = "--range", description = "Print only how far back the history reaches.")
    private boolean onlyRange;

    @Option(names = "--no-children", description = "Omit the changes of descendants.")
    private boolean withoutChildren;

    @Option(names = "--since", paramLabel = "TIME", description = "Omit earlier changes.")
    private @Nullable String since;

    @Option(names = "--until", paramLabel = "TIME", description = "Omit later changes.")
    private @Nullable String until;

    @Option(
            names = "--session",
            paramLabel = "ID",
            converter = Converters.Session.class,
            description = "Print only the changes of this session.")
    private @Nullable Long session;

    @Option(names = "--no-diff", description = "Print one line for each change.")
    private boolean withoutDiff;

    @Option(names = "--full", description = "Print whole diffs instead of " + DIFF_LINES + " lines each.")
    private boolean full;

    @Option(names = "--json", description = "Print one JSON object for each change.")
    private boolean json;

    @Override
    boolean printsDuringQueries() {
        return true;
    }

    @Override
    int run(HistorySource source, PrintWriter out) {
        if (onlyRange) {
            HistoryRange range = source.query(HistoryQueries::range);
            out.println(json ? json(HistoryFields.of(range)) : range);
            return ExitCodes.NORMAL;
        }
        String top = path;
        if (top == null) {
            throw new ToolException("Specify a PATH, or use --range.", ExitCodes.INVALID);
        }
        Moment first = moment(source, since);
        if (first != null) {
            first.requirePast(Instant.now());
        }
        Moment last = moment(source, until);
        Printer printer = new Printer(out);
        HistoryRange range = source.query(history -> {
            history.changes(top, !withoutChildren, first, last, printer);
            return history.range();
        });
        (json ? err() : out).println(printer.count + (printer.count == 1 ? " change. " : " changes. ") + range);
        return ExitCodes.NORMAL;
    }

    private final class Printer implements HistoryQueries.Listener {
        private final PrintWriter out;
        private long count;

        Printer(PrintWriter out) {
            this.out = out;
        }

        @Override
        public void gap(long afterZxid, long untilZxid) {
            (json ? err() : out)
                    .println("The changes after " + Zxid.text(afterZxid) + " up to " + Zxid.text(untilZxid)
                            + " are not in this server's log. Another member may have them.");
        }

        @Override
        public void change(ZnodeChange change) {
            if (session != null && session != change.header().sessionId()) {
                return;
            }
            count++;
            DataDiff diff =
                    withoutDiff ? DataDiff.of(null, null, 0) : change.diff(full ? Integer.MAX_VALUE : DIFF_LINES);
            if (json) {
                out.println(json(HistoryFields.of(change, diff)));
                return;
            }
            out.println(Timestamps.format(change.header().timeMillis()) + " "
                    + Zxid.text(change.header().zxid()) + " session 0x"
                    + Long.toHexString(change.header().sessionId()) + " " + change.operation() + " "
                    + HistoryText.printable(change.path()) + details(change));
            if (!withoutDiff) {
                printAcls(change);
            }
            diff.lines().forEach(line -> out.println(INDENT + line));
            if (diff.truncated()) {
                out.println(INDENT + "(shortened; --full prints the whole diff)");
            }
        }

        private void printAcls(ZnodeChange change) {
            PastZnode before = change.before();
            PastZnode after = change.after();
            boolean changed = change.type() == OpCode.SET_ACL;
            if (changed && before != null) {
                printAcl("-", before.acl());
            }
            if (after != null
                    && (changed || (change.isCreation() && !after.acl().equals(Acl.OPEN_UNSAFE)))) {
                printAcl("+", after.acl());
            }
        }

        private void printAcl(String sign, List<Acl> acl) {
            out.println(INDENT + "ACL " + sign + String.join(",", HistoryText.acl(acl)));
        }
    }

    private static String details(ZnodeChange change) {
        PastZnode known = change.after() != null ? change.after() : change.before();
        StringBuilder text = new StringBuilder(" (");
        if (known != null) {
            text.append(known.type().equals("persistent") ? "" : known.type() + ", ");
            text.append("version " + known.stat().version() + ", " + known.dataBytes() + " bytes, ");
        }
        text.append(change.before() == null && !change.isCreation() ? "earlier state unknown, " : "");
        text.append(change.inMulti() ? "in a multi, " : "");
        return text.substring(0, text.length() - 2) + ")";
    }
}
