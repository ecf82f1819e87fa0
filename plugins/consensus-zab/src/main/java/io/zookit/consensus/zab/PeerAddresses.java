package io.zookit.consensus.zab;

import io.zookit.consensus.zab.Sockets.Target;
import io.zookit.wire.ServerLine;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.membership.MembershipStatus;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Looks up the addresses of servers in the latest known membership. Thread-safe. */
final class PeerAddresses {
    private final EnsembleSettings settings;
    private final Supplier<MembershipStatus> status;
    private final PeerResolver resolver = new PeerResolver(InetAddress::getByName, this::hosts);

    PeerAddresses(EnsembleSettings settings, Supplier<MembershipStatus> status) {
        this.settings = settings;
        this.status = status;
    }

    PeerResolver resolver() {
        return resolver;
    }

    MembershipStatus status() {
        return status.get();
    }

    /** Returns a server's election addresses, the preferred one first; empty for an unknown server. */
    List<Target> election(long serverId) {
        return targets(serverId, ServerLine.Address::electionPort);
    }

    /** Returns a server's quorum addresses. */
    List<Target> quorum(long serverId) {
        return targets(serverId, ServerLine.Address::quorumPort);
    }

    /** Returns the addresses at which a server serves observers. All members must use the same port. */
    List<Target> observerMaster(long serverId) {
        return targets(serverId, address -> settings.observerMasterPort());
    }

    /**
     * Returns a server's addresses in the active membership, followed by those in the proposed membership. During a
     * reconfiguration the server may be listening on either.
     */
    private List<Target> targets(long serverId, ToIntFunction<ServerLine.Address> port) {
        MembershipStatus now = status.get();
        Membership proposed = now.proposed();
        Set<Target> targets = new LinkedHashSet<>();
        add(targets, now.membership().member(serverId), port);
        add(targets, proposed == null ? null : proposed.member(serverId), port);
        return new ArrayList<>(targets);
    }

    private static void add(Set<Target> targets, @Nullable ServerLine member, ToIntFunction<ServerLine.Address> port) {
        if (member != null) {
            for (ServerLine.Address address : member.addresses()) {
                targets.add(new Target(address.host(), port.applyAsInt(address)));
            }
        }
    }

    /** Returns the hosts in a server's {@code server.N} lines, or those of all members if the server is unknown. */
    List<String> hosts(long serverId) {
        List<String> hosts = hostsOf(election(serverId));
        return hosts.isEmpty() ? hosts() : hosts;
    }

    /** Returns the hosts of the active, the proposed and the configured membership. */
    List<String> hosts() {
        MembershipStatus now = status.get();
        Set<String> hosts = new LinkedHashSet<>();
        addHosts(hosts, now.membership());
        addHosts(hosts, now.proposed());
        addHosts(hosts, settings.membership());
        return List.copyOf(hosts);
    }

    private static void addHosts(Set<String> hosts, @Nullable Membership membership) {
        if (membership != null) {
            membership
                    .members()
                    .values()
                    .forEach(member -> member.addresses().forEach(address -> hosts.add(address.host())));
        }
    }

    /** Returns this server's hosts. */
    List<String> ownHosts() {
        return hostsOf(election(settings.serverId()));
    }

    private static List<String> hostsOf(List<Target> targets) {
        return targets.stream().map(Target::host).distinct().toList();
    }

    /** Returns this server's entry in the active membership, or in its configuration if it is not a member. */
    @Nullable
    ServerLine self() {
        ServerLine self = status.get().membership().member(settings.serverId());
        return self != null ? self : settings.membership().member(settings.serverId());
    }

    /** Returns the addresses on which this server listens for one kind of port. An empty host means all addresses. */
    Set<Target> listening(ToIntFunction<ServerLine.Address> port) {
        Set<Target> targets = new LinkedHashSet<>();
        ServerLine self = self();
        if (self != null) {
            for (ServerLine.Address address : self.addresses()) {
                targets.add(
                        new Target(settings.listenOnAllAddresses() ? "" : address.host(), port.applyAsInt(address)));
            }
        }
        return targets;
    }
}
