package io.zookit.cli.data;

import static io.zookit.cli.common.EnsembleAccess.refusal;

import io.zookit.cli.common.ConfiguredLines;
import io.zookit.cli.common.ToolException;
import io.zookit.config.Config;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.Network;
import io.zookit.memberstatus.ProbeException;
import io.zookit.model.ZnodePath;
import io.zookit.tree.Znode;
import io.zookit.wire.Endpoint;
import io.zookit.wire.ServerLine;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The membership of a stopped member whose quorum is lost.
 *
 * @param self the member's own line in its configuration
 * @param others the other voters of the configured and the stored memberships
 */
record Survivor(ServerLine self, List<ServerLine> others) {

    static Survivor read(Config config, ReadableData data) {
        long id = ConfiguredLines.serverId(config);
        String configured = ConfiguredLines.text(config).replace(" ", "");
        ServerLine self = lines(configured)
                .filter(line -> line.id() == id)
                .findFirst()
                .orElseThrow(
                        () -> new ToolException("The configuration has no entry server." + id + " for this server."));
        Znode logged = data.state().tree().find(ZnodePath.CONFIG);
        List<ServerLine> others = Stream.of(
                        configured,
                        data.values().membership(),
                        logged == null || logged.dataLength() <= 0
                                ? ""
                                : new String(
                                        logged.content(),
                                        logged.dataOffset(),
                                        logged.dataLength(),
                                        StandardCharsets.UTF_8))
                .flatMap(Survivor::lines)
                .filter(line -> line.voter() && line.id() != id)
                .distinct()
                .toList();
        return new Survivor(self, others);
    }

    static Stream<ServerLine> lines(String members) {
        return EnsembleConfig.parse(members).stream().flatMap(config -> config.servers().values().stream());
    }

    /** Refuses to continue if another voter accepts a connection. */
    void requireAlone(Network network) {
        String running = others.stream()
                .flatMap(other ->
                        responding(network, other)
                                .map(address -> "server " + other.id() + " responds at " + address)
                                .stream())
                .distinct()
                .collect(Collectors.joining(", "));
        if (!running.isEmpty()) {
            throw refusal(
                    "Refusing to force a quorum: " + running + ". Nothing was changed. If a majority of the"
                            + " voters can run, start it. Otherwise stop all voters, and run this command on the one with the highest zxid.");
        }
    }

    private static Optional<Endpoint> responding(Network network, ServerLine member) {
        return member.listeningAddresses().stream()
                .filter(address -> accepts(network, address))
                .findFirst();
    }

    private static boolean accepts(Network network, Endpoint address) {
        try {
            network.connect(address);
            return true;
        } catch (ProbeException gone) {
            return false;
        }
    }
}
