package io.zookit.cli.rollout;

import static java.util.Objects.requireNonNull;

import io.zookit.memberstatus.SrvrResponse;
import io.zookit.wire.Endpoint;
import io.zookit.wire.Quorum;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The status of all members at one point in time. A member that did not report its status is treated as not serving.
 */
record Ensemble(List<Endpoint> addresses, Map<Endpoint, SrvrResponse> reports) {
    /** Queries each member once. */
    static Ensemble query(List<Endpoint> addresses, Function<Endpoint, Optional<SrvrResponse>> statusQuery) {
        Map<Endpoint, SrvrResponse> reports = new LinkedHashMap<>();
        addresses.forEach(address -> statusQuery.apply(address).ifPresent(report -> reports.put(address, report)));
        return new Ensemble(addresses, reports);
    }

    Optional<SrvrResponse> report(Endpoint address) {
        return Optional.ofNullable(reports.get(address));
    }

    /** Returns the total number of client connections. */
    int connections() {
        return reports.values().stream()
                .mapToInt(report -> requireNonNull(report.connections()))
                .sum();
    }

    /** Returns the last zxid of each member that is serving. */
    Map<Endpoint, Long> zxids() {
        return reports.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        entry -> requireNonNull(entry.getValue().zxid())));
    }

    /** Returns why no member may be stopped now, or empty if one may. */
    Optional<String> reasonToWait() {
        for (Endpoint address : addresses) {
            SrvrResponse report = reports.get(address);
            if (report == null) {
                return Optional.of(address + " is not serving");
            } else if (!report.isMember()) {
                return Optional.of(address + " reports mode " + report.mode() + " and is not an ensemble member");
            }
        }
        long leaders = reports.values().stream().filter(SrvrResponse::leads).count();
        if (leaders != 1) {
            return Optional.of(leaders + " members report that they are the leader");
        }
        return voters() < 3
                ? Optional.of("the ensemble has " + voters() + " voters; a rolling migration requires at least three")
                : Optional.empty();
    }

    int voters() {
        return (int) reports.values().stream().filter(SrvrResponse::votes).count();
    }

    /** Returns the size of a majority of the voters. */
    int quorum() {
        return Quorum.Majority.size(voters());
    }

    /** Returns the members that are not of the given kind, with the observers first and the leader last. */
    List<Endpoint> toBecome(ServerKind kind) {
        return reports.entrySet().stream()
                .filter(entry -> ServerKind.of(entry.getValue()) != kind)
                .sorted(Map.Entry.comparingByValue(
                        Comparator.comparing(SrvrResponse::leads).thenComparing(SrvrResponse::votes)))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns a human-readable table with one line per member. */
    String table() {
        return addresses.stream()
                .map(address -> "  %-28s %s"
                        .formatted(address, report(address).map(Ensemble::row).orElse("not serving")))
                .collect(Collectors.joining("\n"));
    }

    private static String row(SrvrResponse report) {
        return "%-9s %s, version %s, %d connections"
                .formatted(report.mode(), ServerKind.of(report), report.version(), report.connections());
    }
}
