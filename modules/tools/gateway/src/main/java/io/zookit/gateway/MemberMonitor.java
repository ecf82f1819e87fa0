package io.zookit.gateway;

import io.zookit.health.AddressPolicy;
import io.zookit.health.EnsembleStatus;
import io.zookit.health.MembershipLookup;
import io.zookit.health.StatusCollector;
import io.zookit.kernel.NamedThreads;
import io.zookit.memberstatus.Alarm;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.SocketNetwork;
import io.zookit.wire.Endpoint;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/** Queries the members periodically and resolves their names. It blocks, so it runs on a thread of its own. */
final class MemberMonitor {
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final int INTERVAL_MILLIS = 5_000;
    private static final int OUTAGE_INTERVAL_MILLIS = 1_000;

    /**
     * The state of one member.
     *
     * @param name identifies the member across queries
     * @param endpoint its host name, which its certificate must match; several members may share one
     * @param address the address of that name at which the member is reached; unresolved if the name has none
     * @param serving whether it accepts sessions
     * @param plain whether it is known to lack gateway support
     * @param diskFull whether it rejects writes for lack of disk space
     * @param text the state for log messages
     */
    record Report(
            String name,
            Endpoint endpoint,
            InetSocketAddress address,
            boolean serving,
            boolean plain,
            boolean diskFull,
            String text) {}

    private final GatewayOptions options;
    private final Consumer<List<Report>> listener;
    private final ServerAddresses servers;
    private final SocketNetwork network;
    private final StatusCollector collector;
    private List<Endpoint> inUse = List.of();
    private boolean outage;

    MemberMonitor(GatewayOptions options, Consumer<List<Report>> listener) {
        this.options = options;
        this.listener = listener;
        this.servers = new ServerAddresses(options.servers());
        this.network = new SocketNetwork(
                options.memberTls(),
                TIMEOUT_MILLIS,
                address -> servers.listed(address).host());
        this.collector = new StatusCollector(
                network,
                MembershipLookup.NONE,
                new NamedThreads("gateway", "probe"),
                System::currentTimeMillis,
                options.discovery() ? AddressPolicy.PREFER_GIVEN : AddressPolicy.KEEP_GIVEN);
    }

    /** Repeats the query until the thread is interrupted. */
    void run() throws InterruptedException {
        while (true) {
            Thread.sleep(outage ? OUTAGE_INTERVAL_MILLIS : INTERVAL_MILLIS);
            try {
                query();
            } catch (RuntimeException failure) {
                LoggerFactory.getLogger(MemberMonitor.class)
                        .warn("Cannot query the members; using their last known state", failure);
            }
        }
    }

    void query() throws InterruptedException {
        List<Endpoint> configured = servers.resolve(network::resolve, inUse);
        EnsembleStatus status = collector.collect(configured);
        inUse = status.members().stream()
                .map(EnsembleStatus.Member::address)
                .filter(Objects::nonNull)
                .toList();
        EnsembleConfig config = status.config();
        List<EnsembleStatus.Member> usable = new ArrayList<>();
        for (EnsembleStatus.Member member : status.members()) {
            Endpoint endpoint = member.address();
            boolean removed =
                    config != null && member.id() != null && !config.servers().containsKey(member.id());
            if (endpoint != null
                    && !removed
                    && !isUnusedAddress(member, endpoint, status)
                    && (options.discovery() || configured.contains(endpoint))) {
                usable.add(member);
            }
        }
        // A member with a plugin that is not ready is better than none: it may serve the clients that do not need it.
        boolean anyReady = usable.stream()
                .anyMatch(member -> acceptsSessions(member) && !member.report().raises(Alarm.PLUGIN_NOT_READY));
        List<Report> reports = usable.stream()
                .map(member -> report(member, anyReady && member.report().raises(Alarm.PLUGIN_NOT_READY)))
                .toList();
        outage = reports.stream().noneMatch(Report::serving);
        listener.accept(reports);
    }

    /** Returns whether only other addresses of the same name lead to a server, as with a name's unused IPv6 address. */
    private boolean isUnusedAddress(EnsembleStatus.Member member, Endpoint address, EnsembleStatus status) {
        return !isIdentified(member)
                && status.members().stream()
                        .filter(MemberMonitor::isIdentified)
                        .map(EnsembleStatus.Member::address)
                        .filter(Objects::nonNull)
                        .anyMatch(other -> servers.listed(other).equals(servers.listed(address)));
    }

    private static boolean isIdentified(EnsembleStatus.Member member) {
        return member.id() != null || member.report().responded();
    }

    static boolean acceptsSessions(EnsembleStatus.Member member) {
        return member.state() == MemberState.SERVING && !member.draining() && !member.isRevoked();
    }

    private Report report(EnsembleStatus.Member member, boolean avoided) {
        Endpoint endpoint = Objects.requireNonNull(member.address());
        boolean serving = acceptsSessions(member) && !avoided;
        boolean plain = serving && !member.report().software().relay();
        String text = (member.draining() ? "draining" : member.state().text())
                + (member.detail() == null ? "" : " (" + member.detail() + ")");
        if (avoided) {
            text += " with a plugin that is not ready";
        }
        if (plain) {
            text += " without gateway support"
                    + (options.allowPlainProxy() ? "" : "; using it requires --allow-plain-proxy");
        }
        // If the name followed the member behind a load balancer, each query would seem to remove a member.
        String name = collector.isShared(endpoint) && !options.discovery() ? endpoint.toString() : member.name();
        Long diskBytes = member.report().details().diskHeadroomBytes();
        boolean diskFull = diskBytes != null && diskBytes <= 0;
        return new Report(name, servers.listed(endpoint), network.address(endpoint), serving, plain, diskFull, text);
    }
}
