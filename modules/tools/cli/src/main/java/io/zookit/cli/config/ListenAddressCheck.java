package io.zookit.cli.config;

import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.config.Ensemble;
import io.zookit.config.Mode;
import io.zookit.config.Problem;
import io.zookit.config.keys.EnsembleKey;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks that a server can bind its addresses on this machine. It uses none of the server's ports, so the server may be running. */
final class ListenAddressCheck {
    private static final String USE_ALL =
            "Use an address of this machine that the other members can reach, or set quorumListenOnAllIPs=true.";

    private ListenAddressCheck() {}

    /** Returns the problems of a configuration that is otherwise valid. */
    static List<Problem> run(Config config) {
        List<Problem> problems = new ArrayList<>();
        Ensemble.Member self = config.mode() == Mode.QUORUM
                ? config.ensemble().members().get(config.serverId().orElse(-1))
                : null;
        List<String> clientHosts = new ArrayList<>();
        if (self != null) {
            clientHosts.add(config.clientAddress(self.id()).host());
        } else {
            config.clientPortAddress().ifPresent(clientHosts::add);
        }
        if (config.secureClientPort().isPresent()) {
            config.secureClientPortAddress().ifPresent(clientHosts::add);
        }
        for (String host : clientHosts) {
            bindFailure(new InetSocketAddress(host, 0))
                    .ifPresent(
                            reason -> problems.add(
                                    Problem.error(
                                            "the client address " + host + " cannot be bound on this machine (" + reason
                                                    + "). Correct clientPortAddress, secureClientPortAddress or this server's server.N entry.")));
        }
        if (self != null && !EnsembleKey.QUORUM_LISTEN_ON_ALL_IPS.flag(config)) {
            self.addresses()
                    .forEach(address ->
                            checkMemberHost(config, self, address.host()).ifPresent(problems::add));
        }
        return problems;
    }

    private static Optional<Problem> checkMemberHost(Config config, Ensemble.Member self, String host) {
        ConfigEntry line = self.entry();
        InetSocketAddress own = new InetSocketAddress(host, 0);
        if (own.isUnresolved()) {
            return Optional.of(Problem.warning(
                    line, host + " does not resolve. The server cannot join its ensemble until it does."));
        }
        if (own.getAddress().isLoopbackAddress() && hasRemoteMember(config.ensemble())) {
            return Optional.of(Problem.warning(
                    line,
                    host + " resolves to the loopback address "
                            + own.getAddress().getHostAddress()
                            + ", but other members are on other machines. Check /etc/hosts. " + USE_ALL));
        }
        return bindFailure(own)
                .map(reason -> Problem.error(
                        line, host + " cannot be bound on this machine (" + reason + "). Check myid. " + USE_ALL));
    }

    private static boolean hasRemoteMember(Ensemble ensemble) {
        return ensemble.members().values().stream()
                .flatMap(member -> member.addresses().stream())
                .anyMatch(address ->
                        bindFailure(new InetSocketAddress(address.host(), 0)).isPresent());
    }

    private static Optional<String> bindFailure(InetSocketAddress address) {
        try (Socket probe = new Socket()) {
            probe.bind(address);
            return Optional.empty();
        } catch (IOException failure) {
            return Optional.of(String.valueOf(failure.getMessage()));
        }
    }
}
