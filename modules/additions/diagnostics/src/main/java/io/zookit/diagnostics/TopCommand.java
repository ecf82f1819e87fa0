package io.zookit.diagnostics;

import io.zookit.diagnostics.Usage.By;
import io.zookit.diagnostics.Usage.Share;
import io.zookit.memberstatus.Subtrees;
import io.zookit.monitoring.admin.ChunkedResult;
import io.zookit.monitoring.admin.ResponseFields;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.spi.metrics.CommandAnswer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code top} command, which lists the paths, clients and users with the highest load. Apache ZooKeeper has no such
 * command.
 *
 * <p>Each ranking is a field such as {@code paths_by_requests_per_second}. Bytes include requests and responses, and
 * the user {@code world:anyone} represents all unauthenticated clients.
 */
final class TopCommand {
    private static final int COUNT = 10;
    private static final int COUNT_MAX = 100;
    private static final double DECIMALS = 10;

    private final ServerContext server;
    private final UsageSamples samples;
    private final UnaryOperator<String> pathMask;
    private final boolean showsUsers;

    /**
     * @param pathMask hides the names that the caller may not list; paths that become equal are summed
     * @param showsUsers whether to rank the users, and to name those of sessions
     */
    TopCommand(ServerContext server, UsageSamples samples, UnaryOperator<String> pathMask, boolean showsUsers) {
        this.showsUsers = showsUsers;
        this.pathMask = pathMask;
        this.server = server;
        this.samples = samples;
    }

    CommandAnswer top(Map<String, String> parameters) {
        return top(parameters.getOrDefault("count", Integer.toString(COUNT)), false);
    }

    /** Returns a complete response that can be added to other members' responses. */
    CommandAnswer rankings(long count) {
        return ChunkedResult.completed(top(Long.toString(count), true), BooleanSupplier::getAsBoolean);
    }

    private CommandAnswer top(String wanted, boolean allSubtrees) {
        if (!wanted.matches("[1-9][0-9]?|" + COUNT_MAX)) {
            return CommandAnswer.failed("count must be a number from 1 to " + COUNT_MAX);
        }
        int count = Integer.parseInt(wanted);
        long nowNanos = server.clock().monotonicNanos();
        Usage usage = samples.usage();
        ResponseFields fields = new ResponseFields().put("seconds", Math.round(usage.seconds(nowNanos)));
        fields.put("paths_by_requests_per_second", shares(masked(usage.requests(By.PATH, count, nowNanos))))
                .put("paths_by_bytes_per_second", shares(masked(usage.bytes(By.PATH, count, nowNanos))))
                .put("paths_by_watches", pathValues(samples.mostWatches(count)))
                .put("paths_by_children", pathValues(samples.mostChildren(count)))
                .put("paths_by_data_bytes", pathValues(samples.mostData(count)));
        fields.put("clients_by_requests_per_second", shares(usage.requests(By.CLIENT, count, nowNanos)))
                .put("clients_by_bytes_per_second", shares(usage.bytes(By.CLIENT, count, nowNanos)))
                .put("clients_by_watches", watches(count, watcher -> List.of(watcher.address())));
        if (showsUsers) {
            fields.put("users_by_requests_per_second", shares(usage.requests(By.USER, count, nowNanos)))
                    .put("users_by_bytes_per_second", shares(usage.bytes(By.USER, count, nowNanos)))
                    .put("users_by_watches", watches(count, ConnectionWatchCount::users));
        }
        UnaryOperator<List<Share>> selected = all -> allSubtrees
                ? all
                : Subtrees.mostSpecific(all, Share::name, Share::perSecond).stream()
                        .limit(count)
                        .toList();
        fields.put(
                        "subtrees_by_requests_per_second",
                        shares(masked(selected.apply(usage.requests(By.SUBTREE, COUNT_MAX, nowNanos)))))
                .put(
                        "subtrees_by_bytes_per_second",
                        shares(masked(selected.apply(usage.bytes(By.SUBTREE, COUNT_MAX, nowNanos)))))
                .put("sessions_by_requests_per_second", sessions(usage.requests(By.SESSION, count, nowNanos)))
                .put("sessions_by_bytes_per_second", sessions(usage.bytes(By.SESSION, count, nowNanos)));
        return fields.answer();
    }

    /** The name of a session consists of its id, its address and its user. */
    private List<Map<String, @Nullable Object>> sessions(List<Share> sessions) {
        return shares(showsUsers ? sessions : summed(sessions, name -> name.replaceFirst("(?s)^(\\S+ \\S+).*", "$1")));
    }

    private List<Share> masked(List<Share> paths) {
        return summed(paths, pathMask);
    }

    private static List<Share> summed(List<Share> shares, UnaryOperator<String> rename) {
        Map<String, Double> sums = new LinkedHashMap<>();
        shares.forEach(share -> sums.merge(rename.apply(share.name()), share.perSecond(), Double::sum));
        return sums.entrySet().stream()
                .map(sum -> new Share(sum.getKey(), sum.getValue()))
                .sorted(Comparator.comparingDouble(Share::perSecond).reversed())
                .toList();
    }

    private List<Map<String, @Nullable Object>> pathValues(List<Map.Entry<String, Long>> paths) {
        Map<String, Long> sums = new HashMap<>();
        paths.forEach(path -> sums.merge(pathMask.apply(path.getKey()), path.getValue(), Long::sum));
        return values(UsageSamples.most(sums, sums.size()));
    }

    /** Sums watch counts by name. The connections are read in chunks and summed on the requesting thread. */
    private ChunkedResult watches(int count, Function<ConnectionWatchCount, List<String>> names) {
        Stream<ConnectionWatchCount> counts =
                server.connections().stream().map(connection -> samples.watcher(connection, connection.peer()));
        return ChunkedResult.summedUp(counts, watchers -> {
            Map<String, Long> sums = new HashMap<>();
            for (Object each : watchers) {
                ConnectionWatchCount watcher = (ConnectionWatchCount) each;
                if (watcher.watches() > 0) {
                    names.apply(watcher).forEach(name -> sums.merge(name, watcher.watches(), Long::sum));
                }
            }
            return values(UsageSamples.most(sums, count));
        });
    }

    private static List<Map<String, @Nullable Object>> shares(List<Share> shares) {
        return shares.stream()
                .map(share -> row(share.name(), Math.round(share.perSecond() * DECIMALS) / DECIMALS))
                .toList();
    }

    private static List<Map<String, @Nullable Object>> values(List<Map.Entry<String, Long>> values) {
        return values.stream().map(each -> row(each.getKey(), each.getValue())).toList();
    }

    private static Map<String, @Nullable Object> row(String name, Number value) {
        return new ResponseFields().put("name", name).put("value", value).facts();
    }
}
