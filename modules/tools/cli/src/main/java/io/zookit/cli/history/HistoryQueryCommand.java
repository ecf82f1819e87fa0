package io.zookit.cli.history;

import io.zookit.backup.ConnectionSettings;
import io.zookit.cli.backup.TerminalProgress;
import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.EnsembleAccess;
import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.LocalAddress;
import io.zookit.cli.common.ServerOptions;
import io.zookit.cli.common.ToolCommand;
import io.zookit.cli.common.ToolException;
import io.zookit.history.HistoryQueries;
import io.zookit.history.Moment;
import io.zookit.history.QueryLimits;
import io.zookit.json.JsonWriter;
import io.zookit.model.Escapes;
import io.zookit.spi.storage.HistoryException;
import io.zookit.wire.Endpoint;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Base class of the commands that read past transactions and states. A command reads them through a running ensemble if the user names servers and no
 * files, and otherwise from local files. It takes no lock on the files, so a server may be running.
 */
abstract class HistoryQueryCommand extends ToolCommand {
    @Mixin
    private HistoryOptions files = new HistoryOptions();

    @Mixin
    private ServerOptions credentials = new ServerOptions();

    @Option(
            names = "--member",
            paramLabel = "ID",
            description =
                    "With --server, which requires the superuser: read the history of this member (default: the most complete one).")
    private @Nullable Long member;

    private @Nullable ConnectionSettings connection;
    private @Nullable TerminalProgress progress;

    /**
     * Runs the command and returns its exit code. It must finish its queries before its first write, because it is run again with local files if the
     * ensemble cannot answer one.
     */
    abstract int run(HistorySource source, PrintWriter out) throws IOException;

    @Override
    public final Integer call() throws IOException {
        PrintWriter out = out();
        try {
            boolean namesServers = credentials.named(context().properties()).isPresent();
            return (namesServers && !files.isSpecified(context())) ? runRemotely(out) : runLocally(out);
        } catch (HistoryException failure) {
            throw new ToolException(
                    Escapes.controls(String.valueOf(failure.getMessage())),
                    switch (failure.reason()) {
                        case INVALID -> ExitCodes.INVALID;
                        case NOT_FOUND -> ExitCodes.FINDINGS;
                        default -> ExitCodes.NO_DATA_ACCESS;
                    });
        } finally {
            out.flush();
            err().flush();
        }
    }

    private int runLocally(PrintWriter out) throws IOException {
        if (member != null) {
            throw new ToolException(
                    "--member requires --server, and excludes the options for local files.", ExitCodes.INVALID);
        }
        if (credentials.option().isPresent() && !writes()) {
            throw new ToolException(
                    "--server excludes local files, such as those of --data or of a shadow.", ExitCodes.INVALID);
        }
        return runWithProgress(new LocalHistory(), out);
    }

    /** Returns whether the command also writes to the servers. It may then take the history from local files. */
    boolean writes() {
        return false;
    }

    /** Returns whether the command itself finds out if the history lacks the changes that it needs. */
    boolean checksLag() {
        return false;
    }

    /** Returns whether the command prints during its queries, so that a line of progress would disturb its output. */
    boolean printsDuringQueries() {
        return false;
    }

    private int runWithProgress(HistorySource source, PrintWriter out) throws IOException {
        return run(
                new HistorySource() {
                    @Override
                    public <T> T query(Function<HistoryQueries, T> query) {
                        return source.query(history -> {
                            try {
                                return query.apply(history);
                            } finally {
                                progress().erase();
                            }
                        });
                    }
                },
                out);
    }

    private TerminalProgress progress() {
        if (progress == null) {
            progress = new TerminalProgress(err(), context().properties(), "records read");
        }
        return progress;
    }

    /** Leaves a third of the heap for writing the subtree, and for the garbage collector. */
    private QueryLimits limits() {
        return new QueryLimits(
                Runtime.getRuntime().maxMemory() / 3 * 2,
                "Raise the tool's heap with ZK_SERVER_HEAP, or choose a smaller subtree.",
                printsDuringQueries() ? () -> {} : progress()::step);
    }

    private final class LocalHistory implements HistorySource {
        @Override
        public <T> T query(Function<HistoryQueries, T> query) {
            return files.query(context(), err(), limits(), query);
        }
    }

    /** Runs the command with the ensemble's history, or again with local files if that is unavailable. */
    private int runRemotely(PrintWriter out) throws IOException {
        try (EnsembleHistory remote = openEnsemble()) {
            int exitCode = runWithProgress(remote, out);
            if (remote.lags() && !checksLag()) {
                err().println("warning: The log of that member lacks the newest changes. Its disk may be stalled.");
                return Math.max(exitCode, ExitCodes.FINDINGS);
            }
            return exitCode;
        } catch (EnsembleHistory.UnavailableException failure) {
            err().println(failure.getMessage() + " Reading the history in "
                    + localFallback(failure).text() + " instead.");
            err().flush();
            return runWithProgress(new LocalHistory(), out);
        }
    }

    private EnsembleHistory openEnsemble() {
        try {
            return new EnsembleHistory(
                    new EnsembleAccess(connection(), EnsembleCommand.PROBE_MILLIS, Duration.ZERO),
                    member,
                    limits(),
                    err());
        } catch (IllegalArgumentException invalid) {
            throw new ToolException(String.valueOf(invalid.getMessage()), ExitCodes.INVALID);
        }
    }

    /**
     * Returns the files of the member on this machine. Only a command that writes falls back to them, and only without {@code --member}.
     *
     * @throws ToolException if there is no fallback
     */
    private DataLocation localFallback(EnsembleHistory.UnavailableException failure) {
        String hint =
                writes() && !failure.hasAdvice ? " To read the history from a member's files instead, add --data." : "";
        return files.localData(context())
                .filter(place -> writes() && member == null)
                .filter(place -> LocalAddress.belongTo(place.config(), Endpoint.parseAll(servers())))
                .orElseThrow(() -> new ToolException(failure.getMessage() + hint));
    }

    /** Parses the value of an option that limits a query. */
    final @Nullable Moment moment(HistorySource source, @Nullable String text) {
        return text == null
                ? null
                : Moment.parse(
                        text,
                        Instant.now(),
                        ZoneId.systemDefault(),
                        moment -> source.query(history -> history.contains(moment)));
    }

    /** Parses a moment that must not be in the future, and prints how a time was interpreted. */
    final @Nullable Moment pastMoment(HistorySource source, @Nullable String text) {
        Moment moment = moment(source, text);
        if (moment != null && moment.isTime()) {
            err().println("The time is "
                    + Instant.ofEpochMilli(moment.value()).atZone(ZoneId.systemDefault()) + " (" + moment
                    + ").");
            err().flush();
        }
        return moment == null ? null : moment.requirePast(Instant.now());
    }

    /** Returns the servers that the user has named, or else the one on this machine. */
    final String servers() {
        return connection().servers();
    }

    final ConnectionSettings connection() {
        if (connection == null) {
            // If the user names a configuration, ignore the servers of the environment. They may belong to another
            // ensemble than the history.
            Optional<String> named = files.namesConfiguration(context())
                    ? credentials.option()
                    : credentials.named(context().properties());
            if (named.filter(servers -> servers.contains("/")).isPresent()) {
                throw new ToolException(
                        "--server takes no chroot, because the history has absolute paths. Put the chroot before PATH.",
                        ExitCodes.INVALID);
            }
            connection = named.isPresent()
                    ? credentials.connection(context().properties(), commandLine())
                    : credentials.connect(files.ownServer(context(), credentials), commandLine());
        }
        return connection;
    }

    /** Returns one line of JSON that is safe to print on a terminal. */
    static String json(Object fields) {
        return JsonWriter.text(fields, JsonWriter.Style.ASCII);
    }
}
