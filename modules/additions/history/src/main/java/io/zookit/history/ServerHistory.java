package io.zookit.history;

import io.zookit.model.ErrorCode;
import io.zookit.model.Zxid;
import io.zookit.pipeline.operator.HistoryJobs;
import io.zookit.spi.ServerClock;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.spi.metrics.HistoryAccess;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.metrics.StateAccess;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.spi.storage.HistoryException;
import io.zookit.spi.storage.HistoryException.Reason;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.subtree.Action;
import io.zookit.subtree.InProcessClient;
import io.zookit.subtree.MemoryLimitException;
import io.zookit.subtree.Report;
import io.zookit.subtree.SubtreeException;
import io.zookit.subtree.SubtreeRecovery;
import io.zookit.subtree.ZnodeSession;
import io.zookit.wire.MemberQuery;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs queries about past znode changes for management plugins and for {@code zkTool.sh}. A query reads the stored files on the caller's thread,
 * so it never blocks request processing. Only one query runs at a time, and its memory is limited. So is its duration, unless it is a job that the tool
 * can cancel. Thread-safe.
 *
 * <p>A query through the client port waits up to a minute for its turn. Three can wait, and further ones fail. Such a
 * query is canceled 15 seconds after the tool stops polling.
 */
final class ServerHistory implements HistoryAccess, HistoryJobs {
    private static final Logger LOG = LoggerFactory.getLogger(ServerHistory.class);

    private static final long QUERY_SECONDS_MAX = 30;
    private static final long WAIT_SECONDS_MAX = 2;
    private static final long JOB_WAIT_SECONDS_MAX = 60;
    private static final String REMEDY =
            "Choose a smaller subtree, or run zkTool.sh with --data on the server's machine.";
    private static final String LOCAL_REMEDY = "Choose a smaller subtree, or stop this server and repeat the command.";
    private static final int CHECKPOINTS_PER_CLOCK_READ = 1024;
    private static final int CHANGES_DEFAULT = 100;
    private static final int CHANGES_MAX = 1_000;
    private static final int PATHS_MAX = 100;
    private static final String RETRY_HINT = "The znodes created so far remain, and the undelete can be repeated.";

    /**
     * The query's memory limit is divided by this number to get the limit for the data in a response. That data is held
     * several times: as Base64 text, as JSON text and as bytes.
     */
    private static final int RESPONSE_DIVISOR = 4;

    private final WatchedServer server;

    private final Supplier<StorageArchive> archives;

    private final Path indexDirectory;
    private final ServerClock clock;
    private final long heapBytesMax;
    private final Semaphore queryPermit = new Semaphore(1, true);

    ServerHistory(
            WatchedServer server,
            Supplier<StorageArchive> archives,
            Path dataDir,
            long heapBytesMax,
            ServerClock clock) {
        this.heapBytesMax = heapBytesMax;
        this.server = server;
        this.archives = archives;
        this.indexDirectory = dataDir.resolve(IndexDirectory.NAME);
        this.clock = clock;
    }

    @Override
    public Map<String, @Nullable Object> range() {
        return query((history, fields) -> fields.putAll(HistoryFields.of(history.range())));
    }

    @Override
    public Map<String, @Nullable Object> changes(Map<String, String> parameters) {
        String path = path(parameters);
        boolean recursive = flag(parameters, "recursive", false);
        Moment before = moment(parameters, "before");
        Moment since = pastMoment(parameters, "since");
        boolean withData = flag(parameters, "data", false);
        int limit = (int) number(parameters, "limit", CHANGES_DEFAULT, CHANGES_MAX);
        return query((history, fields) -> {
            Scope scope = new Scope(path, recursive, false);
            Moment until = before == null ? null : before.previous();
            NewestChanges newest = history.newestChanges(scope, since, until, limit, heapBytesMax / RESPONSE_DIVISOR);
            fields.put("path", path);
            fields.put("range", HistoryFields.of(history.range()));
            fields.put("more", newest.hasOlder());
            fields.put("omitted", newest.omittedOfTransaction());
            fields.put("changes", HistoryFields.newestFirst(newest.changes(), withData));
        });
    }

    @Override
    public Map<String, @Nullable Object> deletions(Map<String, String> parameters) {
        String path = path(parameters);
        Moment before = moment(parameters, "before");
        long pauseMillis = pauseMillis(parameters);
        int limit = (int) number(parameters, "limit", CHANGES_DEFAULT, CHANGES_MAX);
        boolean grouped = flag(parameters, "grouped", false);
        return query((history, fields) -> {
            List<Deletion> deletions = new ArrayList<>();
            if (grouped) {
                RankedDeletions ranked = history.rankedDeletions(path, before, pauseMillis);
                deletions.addAll(ranked.deletions());
                fields.put(
                        "groups",
                        ranked.groups().stream().map(HistoryFields::of).toList());
                fields.put("omitted", ranked.omitted());
            } else {
                deletions.addAll(history.deletions(path, before, pauseMillis));
            }
            deletions.sort(Comparator.comparingLong(Deletion::firstZxid).reversed());
            fields.put("path", path);
            fields.put("range", HistoryFields.of(history.range()));
            fields.put("more", deletions.size() > limit);
            fields.put(
                    "deletions",
                    deletions.stream().limit(limit).map(HistoryFields::of).toList());
        });
    }

    @Override
    public Map<String, @Nullable Object> znodes(Map<String, String> parameters) {
        String path = path(parameters);
        boolean recursive = flag(parameters, "recursive", false);
        Moment at = pastMoment(parameters, "at");
        return query((history, fields) -> {
            PastSubtree subtree = history.read(path, recursive, at);
            subtree.requireZnodes(path);
            long bytes = subtree.znodes().values().stream()
                    .mapToLong(PastZnode::heapBytes)
                    .sum();
            if (bytes > heapBytesMax / RESPONSE_DIVISOR) {
                throw new HistoryException(
                        Reason.TOO_LARGE, "The subtree is too large for a response. Use zkTool.sh export.");
            }
            fields.put("zxid", Zxid.text(subtree.zxid()));
            fields.put(
                    "znodes",
                    subtree.znodes().values().stream().map(HistoryFields::of).toList());
        });
    }

    @Override
    public Map<String, @Nullable Object> undelete(
            Map<String, String> parameters, PeerFacts client, String scheme, byte[] credentials) {
        String path = path(parameters);
        boolean dryRun = flag(parameters, "dryRun", true);
        Moment chosen = moment(parameters, "deletion");
        Moment before = moment(parameters, "before");
        long pauseMillis = pauseMillis(parameters);
        try (InProcessClient session =
                new InProcessClient(server, client, scheme, credentials, heapBytesMax, bytes -> true, () -> {})) {
            long appliedZxid = session.sync();
            return query((history, fields) -> {
                Optional<String> lag = history.awaitLog(before == null ? null : before.previous(), appliedZxid);
                if (lag.isPresent()) {
                    throw new HistoryException(Reason.UNAVAILABLE, lag.get());
                }
                DeletedSubtree deleted = chosen == null
                        ? history.lastDeletion(path, before, pauseMillis)
                        : history.deletion(path, chosen.value(), pauseMillis);
                fields.put("path", path);
                fields.put("dryRun", dryRun);
                restore(session, deleted, dryRun, fields);
            });
        } catch (SubtreeException rejected) {
            if (rejected.code() == ErrorCode.NOT_READ_ONLY) {
                throw new HistoryException(
                        Reason.REJECTED,
                        "This server accepts no writes (NOT_READ_ONLY). On a shadow, run zkTool.sh --config SHADOW_DIR undelete PATH --server MEMBER with your credentials.");
            }
            throw new HistoryException(Reason.REJECTED, "Cannot restore " + rejected.getMessage() + " " + RETRY_HINT);
        } catch (MemoryLimitException tooLarge) {
            throw new HistoryException(Reason.TOO_LARGE, "Use zkTool.sh, because " + tooLarge.getMessage() + ".");
        }
    }

    private static void restore(
            ZnodeSession session, DeletedSubtree deleted, boolean dryRun, Map<String, @Nullable Object> fields) {
        List<String> paths = new ArrayList<>();
        Report report = new Report((action, path) -> {
            if (action == Action.CREATE && paths.size() < PATHS_MAX) {
                paths.add(path);
            }
        });
        List<String> notes = new ArrayList<>(deleted.notes());
        notes.addAll(new SubtreeRecovery(session, deleted.subtree().source(0), SubtreeRecovery.Mode.CREATE_MISSING)
                .run(dryRun, report));
        Deletion deletion = deleted.deletion();
        long created = report.count(Action.CREATE);
        if (!dryRun) {
            LOG.info(
                    "Undeleted {} znodes at {}, deleted by session 0x{} up to zxid {}",
                    created,
                    deletion.root(),
                    Long.toHexString(deletion.sessionId()),
                    Zxid.text(deletion.lastZxid()));
            if (report.missing() > created) {
                throw new HistoryException(
                        Reason.REJECTED,
                        "Restored " + created + " of " + report.missing() + " missing znodes. "
                                + String.join(" ", notes) + " " + RETRY_HINT);
            }
        }
        fields.put("deletion", HistoryFields.of(deletion));
        fields.put("created", created);
        fields.put("existing", report.total() - report.missing());
        fields.put("ephemeral", deleted.subtree().ephemerals());
        fields.put("paths", paths);
        fields.put("notes", notes);
        fields.put("complete", notes.isEmpty());
    }

    private static long pauseMillis(Map<String, String> parameters) {
        return 1000 * number(parameters, "pause", History.PAUSE_MILLIS / 1000, Integer.MAX_VALUE);
    }

    @Override
    public void run(MemberQuery query, Output output) {
        run(query, output, REMEDY, this::committedZxid);
    }

    @Override
    public void runLocally(MemberQuery query, Output output, LongSupplier loggedZxid) {
        run(query, output, LOCAL_REMEDY, () -> {
            try {
                return committedZxid();
            } catch (ServerBusyException notServing) {
                return loggedZxid.getAsLong();
            }
        });
    }

    private void run(MemberQuery query, Output output, String remedy, LongSupplier lastZxid) {
        exclusively(JOB_WAIT_SECONDS_MAX, output::checkCancelled, () -> {
            StorageArchive archive = archives.get();
            long appliedZxid = lastZxid.getAsLong();
            QueryLimits limits = new QueryLimits(heapBytesMax, remedy, output::checkCancelled);
            History history = new History(archive, indexes(archive), appliedZxid, limits);
            new HistoryResponder(output::write).respond(history, appliedZxid, query.path(), query.payload());
            return true;
        });
    }

    @Override
    public Optional<HistoryAccess> access() {
        return Optional.of(this);
    }

    @Override
    public void deleteOutdatedIndexes() {
        StorageArchive archive = archives.get();
        IndexDirectory indexes = indexes(archive);
        if (indexes != null) {
            indexes.retain(ArchivedLog.segments(archive));
            indexes.failure().ifPresent(warning -> LOG.warn("{}", warning));
        }
    }

    private @Nullable IndexDirectory indexes(StorageArchive archive) {
        return archive.sortedTables()
                .map(tables -> new IndexDirectory(indexDirectory, tables, created -> {}))
                .orElse(null);
    }

    private Map<String, @Nullable Object> query(BiConsumer<History, Map<String, @Nullable Object>> query) {
        return exclusively(WAIT_SECONDS_MAX, () -> {}, () -> {
            StorageArchive archive = archives.get();
            IndexDirectory indexes = indexes(archive);
            QueryLimits limits = new QueryLimits(heapBytesMax, REMEDY, new Deadline());
            History history = new History(archive, indexes, committedZxid(), limits);
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            query.accept(history, fields);
            List<String> warnings = new ArrayList<>(history.warnings());
            if (indexes != null) {
                indexes.failure().ifPresent(warnings::add);
            }
            fields.put("warnings", warnings);
            return fields;
        });
    }

    private <T> T exclusively(long waitSecondsMax, Runnable checkCancelled, Supplier<T> work) {
        try {
            for (long seconds = 1; !queryPermit.tryAcquire(1, TimeUnit.SECONDS); seconds++) {
                checkCancelled.run();
                if (seconds == waitSecondsMax) {
                    throw new HistoryException(Reason.UNAVAILABLE, "Another history query is running. Retry later.");
                }
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ServerBusyException("the calling thread was interrupted");
        }
        // A query is never refused for lack of memory, because it may be needed to recover data.
        Optional<StateAccess> state = server.state();
        state.ifPresent(account -> account.chargeMemory(heapBytesMax));
        try {
            return work.get();
        } finally {
            state.ifPresent(account -> account.chargeMemory(-heapBytesMax));
            queryPermit.release();
        }
    }

    /**
     * Returns the last zxid that the server has applied. Queries stop there, because the end of the log may hold
     * proposals that are never committed.
     */
    private long committedZxid() {
        CommandAnswer response = server.run("server_stats", Map.of());
        if (response.facts().get("server_stats") instanceof Map<?, ?> stats
                && stats.get("last_processed_zxid") instanceof Long zxid) {
            return zxid;
        }
        throw new ServerBusyException(String.valueOf(response.error()));
    }

    private final class Deadline implements Runnable {
        private final long endNanos = clock.monotonicNanos() + TimeUnit.SECONDS.toNanos(QUERY_SECONDS_MAX);
        private int calls;

        @Override
        public void run() {
            if (++calls % CHECKPOINTS_PER_CLOCK_READ == 0 && clock.monotonicNanos() - endNanos > 0) {
                throw new HistoryException(
                        Reason.UNAVAILABLE,
                        "The query took longer than " + QUERY_SECONDS_MAX + " seconds. Retry it: the indexes built so"
                                + " far are kept. zkTool.sh has no time limit.");
            }
        }
    }

    private static String path(Map<String, String> parameters) {
        String path = parameters.get("path");
        if (path == null) {
            throw new HistoryException(Reason.INVALID, "The parameter path is required.");
        }
        return path;
    }

    private static boolean flag(Map<String, String> parameters, String name, boolean defaultValue) {
        return switch (parameters.getOrDefault(name, Boolean.toString(defaultValue))) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new HistoryException(Reason.INVALID, "The parameter " + name + " must be true or false.");
        };
    }

    private static long number(Map<String, String> parameters, String name, long defaultValue, long max) {
        String text = parameters.getOrDefault(name, Long.toString(defaultValue));
        long number = text.matches("[0-9]{1,10}") ? Long.parseLong(text) : 0;
        if (number < 1 || number > max) {
            throw new HistoryException(Reason.INVALID, "The parameter " + name + " must be from 1 to " + max + ".");
        }
        return number;
    }

    private boolean isInHistory(Moment moment) {
        return Boolean.TRUE.equals(query((history, fields) -> fields.put("found", history.contains(moment)))
                .get("found"));
    }

    private @Nullable Moment moment(Map<String, String> parameters, String name) {
        String text = parameters.get(name);
        return text == null
                ? null
                : Moment.parse(text, Instant.ofEpochMilli(clock.wallMillis()), ZoneOffset.UTC, this::isInHistory);
    }

    private @Nullable Moment pastMoment(Map<String, String> parameters, String name) {
        Moment moment = moment(parameters, name);
        return moment == null ? null : moment.requirePast(Instant.ofEpochMilli(clock.wallMillis()));
    }
}
