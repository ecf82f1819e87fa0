package io.zookit.cli.history;

import io.zookit.backup.RestoreOptions;
import io.zookit.cli.common.Converters;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolException;
import io.zookit.history.DeletedSubtree;
import io.zookit.history.HistoryQueries;
import io.zookit.history.HistoryText;
import io.zookit.history.Moment;
import io.zookit.history.PastSubtree;
import io.zookit.model.Zxid;
import io.zookit.subtree.Plural;
import io.zookit.subtree.SubtreeRecovery;
import io.zookit.subtree.ZnodeSession;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restores a subtree of a running ensemble to its state at a zxid or time. */
@Command(
        name = "recover",
        description = "Restore a subtree of a running ensemble to its state at a zxid or time, after a dry run.",
        footer = {"TIME is " + Moment.FORMS + ".", LiveRestoreCommand.RESULTS},
        mixinStandardHelpOptions = true)
public final class RecoverCommand extends LiveRestoreCommand {
    private static final int CLOCK_SKEW_SECONDS_MAX = 60;

    @Parameters(paramLabel = "PATH", converter = Converters.Znode.class, description = "The root of the subtree.")
    private String path = "";

    @Option(names = "--at", paramLabel = "TIME", description = "The state to restore.")
    private @Nullable String at;

    @Option(
            names = "--before",
            paramLabel = "TIME",
            description = "Instead of --at: the state just before this moment, such as the zxid of a mistake.")
    private @Nullable String before;

    @Option(
            names = "--deleted-since",
            paramLabel = "TIME",
            description = "Instead of --at: recreate every znode that clients have deleted from this moment on.")
    private @Nullable String deletedSince;

    @Option(names = "--missing-only", description = "Only create missing znodes; keep the data of existing ones.")
    private boolean missingOnly;

    @Option(
            names = "--delete-newer",
            description = "Also delete znodes that did not exist then, except ephemeral ones.")
    private boolean deleteNewer;

    @Option(
            names = "--version-margin",
            paramLabel = "COUNT",
            description = "Add this to the data version of each recreated znode that was ever modified, so that its"
                    + " later versions do not repeat (default: ${DEFAULT-VALUE}).")
    private int versionMargin = RestoreOptions.VERSION_MARGIN;

    @Option(
            names = "--counter-margin",
            paramLabel = "COUNT",
            description = "Add this to the sequence counter of each recreated znode that has had children, so that"
                    + " their names do not repeat (default: ${DEFAULT-VALUE}).")
    private int counterMargin = RestoreOptions.COUNTER_MARGIN;

    @Override
    int run(HistorySource source, PrintWriter out) throws IOException {
        if (missingOnly && deleteNewer) {
            throw new ToolException("--missing-only and --delete-newer exclude each other.", ExitCodes.INVALID);
        }
        if (versionMargin < 0 || counterMargin < 0) {
            throw new ToolException("--version-margin and --counter-margin must not be negative.", ExitCodes.INVALID);
        }
        if (Stream.of(at, before, deletedSince).filter(Objects::nonNull).count() != 1
                || (deletedSince != null && deleteNewer)) {
            throw new ToolException(
                    "Specify one of --at, --before and --deleted-since. --delete-newer excludes --deleted-since.",
                    ExitCodes.INVALID);
        }
        Moment since = trusted(source, pastMoment(source, deletedSince));
        if (since != null) {
            return connected(session -> {
                Optional<String> lag = historyLag(source, session, path, null);
                DeletedSubtree deleted = source.query(history -> history.deletedSince(path, since));
                return restore(session, deleted, lag, SubtreeRecovery.Mode.CREATE_MISSING, margins(), out);
            });
        }
        Moment mistake = pastMoment(source, before);
        Moment moment = trusted(source, mistake == null ? pastMoment(source, at) : mistake.previous());
        return connected(session -> recover(source, session, moment, out));
    }

    /** Refuses a time while the leader's clock is ahead. The log then passes that time only once, but too early. */
    private @Nullable Moment trusted(HistorySource source, @Nullable Moment moment) {
        if (moment != null && moment.isTime()) {
            Instant last =
                    Instant.ofEpochMilli(source.query(HistoryQueries::end).timeMillis());
            if (last.isAfter(Instant.now().plusSeconds(CLOCK_SKEW_SECONDS_MAX))) {
                throw new ToolException(
                        "The last transaction is dated " + last
                                + ", so the leader's clock or this machine's is wrong. Specify a zxid instead of a time.",
                        ExitCodes.INVALID);
            }
        }
        return moment;
    }

    private int recover(HistorySource source, ZnodeSession session, @Nullable Moment moment, PrintWriter out)
            throws IOException {
        Optional<String> lag = historyLag(source, session, path, moment);
        if (lag.isPresent()) {
            throw new ToolException(lag.get() + " Nothing was changed.", ExitCodes.FINDINGS);
        }
        PastSubtree subtree = source.query(history -> history.read(path, true, moment));
        subtree.requireZnodes(path);
        out.println(HistoryText.printable(path) + " had "
                + Plural.znodes(subtree.znodes().size()) + " at zxid " + Zxid.text(subtree.zxid()) + ".");
        SubtreeRecovery.Mode mode = deleteNewer ? SubtreeRecovery.Mode.MIRROR : SubtreeRecovery.Mode.OVERWRITE;
        return restore(session, subtree, missingOnly ? SubtreeRecovery.Mode.CREATE_MISSING : mode, margins(), out);
    }

    private Margins margins() {
        return new Margins(versionMargin, counterMargin);
    }
}
