package io.zookit.assembly.faults;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.GatewayProcess;
import io.zookit.assembly.fixture.Link;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.ProductionSecurity;
import io.zookit.assembly.fixture.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * A gateway for a {@link FaultRun}, and the check that it is no worse than a direct connection. Each step gets a gateway client for each load, and a
 * direct twin with the same load, timeout, addresses and first member.
 */
final class GatewayTwins implements AutoCloseable {
    private static final int PACE_MILLIS = 1_000;

    /** Limits a connection to about 800 kB/s. */
    private static final int SLOW_LINK_MILLIS = 10;

    private static final int SERVER_ID_SHIFT = 56;

    private record Twins(TwinApplication relayed, TwinApplication direct) {}

    /** The routes to the members that support gateways, by server id. */
    private final Map<Integer, Integer> ports = new TreeMap<>();

    private final List<Link> links = new ArrayList<>();
    private final List<TwinApplication> clients = new ArrayList<>();
    private final List<Twins> pairs = new CopyOnWriteArrayList<>();
    private final Map<String, Integer> counts = new TreeMap<>();
    private final ScheduledExecutorService pacer = Executors.newSingleThreadScheduledExecutor();
    private final GatewayProcess gateway;
    private final Optional<ProductionSecurity> production;

    GatewayTwins(Path directory, Ensemble ensemble, boolean slowLinks) {
        for (Member member : ensemble.members()) {
            if (member.kind() == Member.Kind.OURS) {
                ports.put(member.id(), slowLinks ? slowLinkTo(member) : member.clientPort());
            }
        }
        String servers =
                ports.values().stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        production = ensemble.production();
        gateway = production.isEmpty()
                ? new GatewayProcess(directory, servers, List.of())
                : new GatewayProcess(
                        directory,
                        servers,
                        production.get().properties().entrySet().stream()
                                .map(each -> each.getKey() + "=" + each.getValue())
                                .toList(),
                        "--share-certificate");
        pacer.scheduleWithFixedDelay(
                () -> twins().forEach(TwinApplication::sendBatch), 0, PACE_MILLIS, TimeUnit.MILLISECONDS);
    }

    private int slowLinkTo(Member member) {
        Link link = Link.to(member.clientPort());
        link.delay(SLOW_LINK_MILLIS);
        links.add(link);
        return link.port();
    }

    GatewayProcess gateway() {
        return gateway;
    }

    private Stream<TwinApplication> twins() {
        return pairs.stream().flatMap(pair -> Stream.of(pair.relayed(), pair.direct()));
    }

    /** Connects the twins of a step to a healthy ensemble. */
    void start(FaultStep step) throws Exception {
        // A delayed link between members carries only 80 kB/s, so large values would stop all progress of its member.
        boolean narrow = step.faults().stream().anyMatch(fault -> fault.kind() == Fault.Kind.DELAY);
        for (TwinApplication.Load each : TwinApplication.Load.values()) {
            TwinApplication.Load load =
                    narrow && each == TwinApplication.Load.LARGE_VALUES ? TwinApplication.Load.IDLE : each;
            Waiting.until(() -> addPair(load), () -> "the twins with the load " + load + " are connected");
        }
    }

    /** Returns false if a member closed a connection meanwhile, which can happen while it recovers from the previous step. */
    private boolean addPair(TwinApplication.Load load) throws Exception {
        try {
            TwinApplication relayed = connect(List.of(gateway.port()), new ZKClientConfig(), load);
            List<Integer> order = new ArrayList<>(ports.values());
            Collections.rotate(order, -order.indexOf(ports.get(firstMember(relayed))));
            TwinApplication direct = connect(
                    order, production.map(ProductionSecurity::apacheClient).orElseGet(ZKClientConfig::new), load);
            return firstMember(direct) == firstMember(relayed)
                    && !relayed.hasLostConnection()
                    && pairs.add(new Twins(relayed, direct));
        } catch (KeeperException.ConnectionLossException closed) {
            return false;
        }
    }

    private static int firstMember(TwinApplication client) {
        return (int) (client.sessionId() >>> SERVER_ID_SHIFT);
    }

    private TwinApplication connect(List<Integer> addresses, ZKClientConfig settings, TwinApplication.Load load)
            throws Exception {
        TwinApplication client = new TwinApplication(addresses, settings, load);
        clients.add(client);
        client.prepare();
        return client;
    }

    /** Compares the twins after the ensemble has recovered, and closes them. */
    void compare() throws Exception {
        long since = System.nanoTime();
        for (TwinApplication client : twins().toList()) {
            Waiting.until(() -> client.settle(since), () -> client + " completes a write");
        }
        pairs.forEach(pair -> compare(pair.relayed(), pair.direct()));
        closeClients();
    }

    private void compare(TwinApplication relayed, TwinApplication direct) {
        assertFalse(
                relayed.hasLostSession() && !direct.hasLostSession(),
                () -> "The gateway's " + relayed + " has expired, unlike " + direct);
        boolean worse = relayed.hasLostConnection() && !direct.hasLostConnection();
        // After a move, the twins are on different members, and meet different faults.
        boolean moved = gateway.process().text().contains("Moved session 0x" + Long.toHexString(relayed.sessionId()));
        assertFalse(worse && !moved, () -> "The gateway's " + relayed + " was disconnected, unlike " + direct);
        count("pairs", true);
        count("direct disconnected", direct.hasLostConnection());
        count("direct expired", direct.hasLostSession());
        count("gateway disconnected", relayed.hasLostConnection());
        count("gateway expired", relayed.hasLostSession());
        count("only gateway disconnected, after a move", worse);
    }

    private void count(String outcome, boolean happened) {
        if (happened) {
            counts.merge(outcome, 1, Integer::sum);
        }
    }

    /** Describes the outcomes of all comparisons so far. */
    String summary() {
        return "the gateway made " + gateway.metric("moves_total") + " moves; twins: " + counts;
    }

    private void closeClients() {
        pairs.clear();
        clients.parallelStream().forEach(TwinApplication::close);
        clients.clear();
    }

    @Override
    public void close() throws IOException {
        pacer.shutdownNow();
        try (gateway) {
            closeClients();
        }
        for (Link link : links) {
            link.close();
        }
    }
}
