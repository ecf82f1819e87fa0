package io.zookit.monitoring.fourletter;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The {@code dump} command, which lists the expiry times of sessions and connections and the ephemeral znodes of each
 * session.
 */
final class DumpCommand {
    private DumpCommand() {}

    static Stream<String> dump(ServerFacts facts) {
        return Stream.concat(sessions(facts), Stream.concat(ephemerals(facts), connections(facts)));
    }

    private static Stream<String> sessions(ServerFacts facts) {
        Map<Long, List<Long>> local = facts.localSessionsByExpiry();
        Map<Long, List<Long>> watched = facts.sessionsByExpiry();
        Stream<String> head = Stream.of("SessionTracker dump:\n");
        Stream<String> ofThisServer = local == null ? Stream.empty() : sessionSets("Local Session Sets", local);
        Stream<String> ofAll = watched == null
                ? timeouts(facts.sessionTimeouts())
                : sessionSets(local == null ? "Session Sets" : "Global Session Sets", watched);
        return Stream.concat(head, Stream.concat(ofThisServer, ofAll));
    }

    private static Stream<String> sessionSets(String title, Map<Long, List<Long>> byExpiry) {
        return sets(title, byExpiry, id -> "\t" + TextFormats.session(id) + "\n");
    }

    /** Lists the session timeouts. Used when another server tracks session expiry. */
    private static Stream<String> timeouts(Map<Long, Integer> bySession) {
        Stream<String> lines = bySession.entrySet().stream()
                .map(session -> TextFormats.session(session.getKey()) + "\t" + session.getValue() + "ms\n");
        return Stream.concat(Stream.of("Global Sessions(" + bySession.size() + "):\n"), lines);
    }

    private static Stream<String> ephemerals(ServerFacts facts) {
        Set<Long> owners = facts.ephemeralOwners();
        Stream<String> head =
                Stream.of("ephemeral nodes dump:\n", "Sessions with Ephemerals (" + owners.size() + "):\n");
        Stream<String> paths = owners.stream()
                .flatMap(owner -> Stream.concat(
                        Stream.of(TextFormats.session(owner) + ":\n"),
                        facts.ephemerals(owner).stream().map(path -> "\t" + path + "\n")));
        return Stream.concat(head, paths);
    }

    private static Stream<String> connections(ServerFacts facts) {
        Stream<String> sets = sets(
                "Connections Sets",
                facts.connectionsByExpiry(),
                connection -> "\tip: " + connection.address() + " sessionId: "
                        + TextFormats.session(connection.sessionId()) + "\n");
        return Stream.concat(Stream.of("Connections dump:\n"), sets);
    }

    /** Lists items grouped by expiry time, earliest first. */
    private static <T> Stream<String> sets(String title, Map<Long, List<T>> byExpiry, Function<T, String> line) {
        int members = byExpiry.values().stream().mapToInt(List::size).sum();
        Stream<String> head = Stream.of(title + " (" + byExpiry.size() + ")/(" + members + "):\n");
        Stream<String> sets = byExpiry.entrySet().stream()
                .flatMap(set -> Stream.concat(
                        Stream.of(set.getValue().size() + " expire at " + TextFormats.date(set.getKey()) + ":\n"),
                        set.getValue().stream().map(line)));
        return Stream.concat(head, sets);
    }
}
