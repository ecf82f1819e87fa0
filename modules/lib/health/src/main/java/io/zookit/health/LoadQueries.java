package io.zookit.health;

import io.zookit.memberstatus.Subtrees;
import io.zookit.wire.MemberQuery;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Reports the load and the slow requests of a whole ensemble. Each result names the members that are missing from it. Not thread-safe. */
public final class LoadQueries {
    /** The greatest number of entries in a ranking. */
    public static final int COUNT_MAX = 100;

    /** Every member reports the same value for a znode in these rankings. The values of the others add up. */
    private static final Set<String> REPLICATED = Set.of("paths_by_children", "paths_by_data_bytes");

    /** The rankings that usually show the cause of a load. */
    public static final List<String> FIRST = List.of(
            "subtrees_by_requests_per_second",
            "paths_by_requests_per_second",
            "sessions_by_requests_per_second",
            "users_by_requests_per_second");

    private final ControlChannel channel;

    public LoadQueries(ControlChannel channel) {
        this.channel = channel;
    }

    /** Returns the rankings of the admin command {@code top}, for all members together. */
    public Fields top(int count) throws InterruptedException {
        MemberRound round = new MemberRound(channel);
        Map<String, Map<String, Double>> rankings = new LinkedHashMap<>();
        FIRST.forEach(name -> rankings.put(name, new TreeMap<>()));
        long seconds = 0;
        for (long member : round.ids()) {
            // An entry can lead the sum without leading on any member.
            Fields own = round.ask(member, new MemberQuery(MemberQuery.Kind.TOP, Math.min(COUNT_MAX, 20 + 2 * count)));
            seconds = Math.max(seconds, (long) own.number("seconds"));
            own.map().forEach((name, value) -> {
                if (value instanceof List<?>) {
                    Map<String, Double> ranking = rankings.computeIfAbsent(name, _ -> new TreeMap<>());
                    own.rows(name)
                            .forEach(row -> ranking.merge(
                                    row.text("name"),
                                    row.number("value"),
                                    REPLICATED.contains(name) ? Math::max : Double::sum));
                }
            });
        }
        Fields result = new Fields().put("seconds", seconds);
        rankings.forEach((name, ranking) -> result.putRows(
                name,
                highest(
                        name.startsWith("subtrees_")
                                ? Subtrees.mostSpecific(ranking.entrySet(), Map.Entry::getKey, Map.Entry::getValue)
                                : ranking.entrySet(),
                        count)));
        return round.complete(result);
    }

    private static List<Fields> highest(Collection<Map.Entry<String, Double>> ranking, int count) {
        return ranking.stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(count)
                .map(each ->
                        new Fields().put("name", each.getKey()).put("value", Math.round(10 * each.getValue()) / 10.0))
                .toList();
    }

    /** Returns the newest slow requests, and the slowest recent log write of each member. */
    public Fields slowRequests(int count) throws InterruptedException {
        MemberRound round = new MemberRound(channel);
        List<Fields> requests = new ArrayList<>();
        List<Fields> members = new ArrayList<>();
        for (long member : round.ids().stream().sorted().toList()) {
            Fields own = round.ask(member, new MemberQuery(MemberQuery.Kind.SLOW_REQUESTS, 0));
            if (own.has("requests")) {
                requests.addAll(own.rows("requests"));
                members.add(new Fields().put("member", member).put("slowest_log_write_millis", (long)
                        own.number("slowest_log_write_millis")));
            }
        }
        requests.sort(Comparator.comparingDouble(request -> -request.number("time")));
        return round.complete(new Fields()
                .putRows("requests", requests.subList(0, Math.min(count, requests.size())))
                .putRows("members", members));
    }
}
