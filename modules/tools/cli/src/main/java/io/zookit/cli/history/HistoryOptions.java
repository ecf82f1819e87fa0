package io.zookit.cli.history;

import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.LocalServer;
import io.zookit.cli.common.ServerOptions;
import io.zookit.cli.common.StorageCopy;
import io.zookit.cli.common.ToolContext;
import io.zookit.cli.common.ToolException;
import io.zookit.config.Config;
import io.zookit.config.ToolTarget;
import io.zookit.config.keys.BasicKey;
import io.zookit.config.keys.EnsembleKey;
import io.zookit.history.History;
import io.zookit.history.HistoryQueries;
import io.zookit.history.HistoryText;
import io.zookit.history.IndexDirectory;
import io.zookit.history.QueryLimits;
import io.zookit.history.RemoteHistory;
import io.zookit.kernel.StartException;
import io.zookit.server.data.DataDirectory;
import io.zookit.server.data.FileOwner;
import io.zookit.spi.storage.SortedTables;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.StorageAdapters;
import io.zookit.storagehost.layout.StorageOwnership;
import io.zookit.storagehost.layout.StoredData;
import io.zookit.wire.MemberQuery;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command-line options that locate the data and index files for commands that query past transactions. */
final class HistoryOptions {

    /** The storage plugin that provides the format of the indexes, also for the files of other storages. */
    private static final String INDEX_STORAGE = "mapdb";

    private static final String ADVICE =
            "Specify a running server with --server, or a server's zoo.cfg or data directory with --data.";

    @Option(
            names = "--data",
            paramLabel = "LOCATION",
            description = "Read the history from local files: " + DataLocation.HELP
                    + " (default without --server and ZK_SERVER: the zoo.cfg that zkServer.sh uses).")
    private @Nullable String data;

    @Option(
            names = "--index-dir",
            paramLabel = "DIR",
            description = "The directory for the indexes (default: " + IndexDirectory.NAME + " in the data directory).")
    private @Nullable Path indexDirectory;

    @Option(names = "--no-index", description = "Scan the log, and write no file.")
    private boolean withoutIndex;

    /** Runs a query, and then prints its warnings. */
    <T> T query(ToolContext context, PrintWriter err, QueryLimits limits, Function<HistoryQueries, T> query) {
        DataLocation location = resolveLocation(context);
        try (Storage storage = location.directory().load()) {
            Optional<StorageArchive> archive = storage.archive();
            if (archive.isEmpty()) {
                Optional<LocalServer> server = LocalServer.of(location);
                if (server.isPresent()) {
                    return run(history(server.get(), limits), err, query);
                }
                return StorageCopy.read(
                        location, true, copy -> run(StorageAdapters.archive(copy), null, limits, err, query));
            }
            if (!location.directory().hasFolder()
                    && (StorageOwnership.isStandard(location.storage())
                            || !storage.paths().isEmpty())) {
                throw new ToolException(
                        location.text() + " has no data of the storage engine " + location.storage() + ". " + ADVICE);
            }
            return run(
                    archive.get(),
                    withoutIndex ? null : indexes(context, location, archive.get(), err),
                    limits,
                    err,
                    query);
        } finally {
            err.flush();
        }
    }

    private static HistoryQueries history(LocalServer server, QueryLimits limits) {
        return new RemoteHistory(
                (path, request, response) ->
                        server.run(new MemberQuery(MemberQuery.Kind.HISTORY, 0, path, request), response),
                EnsembleHistory.PAGE_BYTES,
                limits);
    }

    private static <T> T run(
            StorageArchive archive,
            @Nullable IndexDirectory indexes,
            QueryLimits limits,
            PrintWriter err,
            Function<HistoryQueries, T> query) {
        T result = run(new History(archive, indexes, Long.MAX_VALUE, limits), err, query);
        if (indexes != null) {
            indexes.failure().ifPresent(failure -> err.println("warning: " + failure + ". Use --index-dir."));
        }
        return result;
    }

    private static <T> T run(HistoryQueries history, PrintWriter err, Function<HistoryQueries, T> query) {
        T result = query.apply(history);
        history.warnings().forEach(warning -> err.println("warning: " + HistoryText.printable(warning)));
        return result;
    }

    /** Returns whether the user has asked for local files, by an option or with the configuration of a shadow. */
    boolean isSpecified(ToolContext context) {
        return data != null
                || indexDirectory != null
                || withoutIndex
                || localData(context)
                        .filter(location -> EnsembleKey.SHADOW_ENABLED.flag(location.config()))
                        .isPresent();
    }

    /** Returns whether {@code --data} names the configuration of a server that accepts writes. */
    boolean namesConfiguration(ToolContext context) {
        if (data == null) {
            return false;
        }
        Config config = resolveLocation(context).config();
        return BasicKey.CONFIG_FILE.isSet(config) && !EnsembleKey.SHADOW_ENABLED.flag(config);
    }

    /** Returns the data of the server on this machine, if there is any. */
    Optional<DataLocation> localData(ToolContext context) {
        try {
            return Optional.of(resolveLocation(context))
                    .filter(location -> location.directory().hasFolder());
        } catch (ToolException | StartException | StorageException | UncheckedIOException noUsableServer) {
            return Optional.empty();
        }
    }

    private DataLocation resolveLocation(ToolContext context) {
        String text = data != null ? data : context.properties().get(ToolTarget.CONFIG_PROPERTY);
        if (text == null) {
            throw new ToolException(ADVICE, ExitCodes.INVALID);
        }
        // Users often pass the storage directory itself, such as a copy of version-2. Use its parent as the data
        // directory in that case.
        Path directory = text.contains(",") || !Files.isDirectory(Path.of(text))
                ? null
                : Path.of(text).toAbsolutePath();

        return DataLocation.parse(
                directory != null && StoredData.isStandardFolder(directory)
                        ? String.valueOf(StoredData.entryOf(directory).getParent())
                        : text,
                context);
    }

    private @Nullable IndexDirectory indexes(
            ToolContext context, DataLocation location, StorageArchive archive, PrintWriter err) {
        Path dataDirectory = location.config().dataDir();
        Optional<FileOwner> owner = indexDirectory == null ? FileOwner.ofDirectory(dataDirectory) : Optional.empty();
        return archive.sortedTables()
                .or(() ->
                        archive.allowsPlaintextIndexes() ? sortedTables(context, dataDirectory, err) : Optional.empty())
                .map(tables -> new IndexDirectory(
                        indexDirectory != null ? indexDirectory : dataDirectory.resolve(IndexDirectory.NAME),
                        tables,
                        created -> owner.ifPresent(server -> server.take(created))))
                .orElse(null);
    }

    private static Optional<SortedTables> sortedTables(ToolContext context, Path dataDirectory, PrintWriter err) {
        Config config = Config.builder()
                .set(BasicKey.PLUGIN_STORAGE.key(), INDEX_STORAGE)
                .dataDir(dataDirectory)
                .build();
        try (Storage storage = new DataDirectory(config, context.pluginSource()).load()) {
            return storage.archive().flatMap(StorageArchive::sortedTables);
        } catch (StartException notInstalled) {
            err.println("warning: Indexes require the plugin storage-" + INDEX_STORAGE + ". The log is scanned.");
            return Optional.empty();
        }
    }

    /** Returns the server in the configuration file. A plain data directory has none. */
    ToolTarget ownServer(ToolContext context, ServerOptions options) {
        Config config = resolveLocation(context).config();
        if (EnsembleKey.SHADOW_ENABLED.flag(config)) {
            throw new ToolException(
                    "A shadow accepts no writes. Specify the ensemble with --server HOST:PORT, and your credentials with --auth.",
                    ExitCodes.INVALID);
        }
        return ToolTarget.of(config, options.properties(context.properties()))
                .orElseThrow(() ->
                        new ToolException("Specify the running servers with --server HOST:PORT.", ExitCodes.INVALID));
    }
}
