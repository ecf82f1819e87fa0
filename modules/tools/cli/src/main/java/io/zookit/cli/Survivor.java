package io.zookit.cli;

import static io.zookit.cli.EnsembleAccess.refusal;

import io.zookit.config.Config;
import io.zookit.kernel.StoredExtent;
import io.zookit.model.ZnodePath;
import io.zookit.spi.storage.Storage;
import io.zookit.status.EnsembleConfig;
import io.zookit.status.Network;
import io.zookit.status.ProbeException;
import io.zookit.tree.Znode;
import io.zookit.wire.Endpoint;
import io.zookit.wire.ServerLine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored data and the membership of a stopped member whose quorum is lost.
 *
 * @param self the member's own line in its configuration
 * @param others the other voters of the configured and the stored memberships
 * @param values the stored values that a new ensemble keeps
 * @param incomplete whether the member was still receiving the data from a leader
 */
record Survivor(
        ServerLine self,
        List<ServerLine> others,
        StoredState state,
        StoredExtent extent,
        Map<String, byte[]> values,
        boolean incomplete) {
    private static final List<String> KEPT_VALUES = List.of("sessionSecret", SnapshotConversion.FORMAT);

    static Survivor read(Config config, Storage storage) {
        long id = serverId(config);
        String configured = MembersCommand.configured(config).replace(" ", "");
        ServerLine self = lines(configured)
                .filter(line -> line.id() == id)
                .findFirst()
                .orElseThrow(
                        () -> new ToolException("The configuration has no line server." + id + " for this server."));
        StoredState state = StoredState.of(storage);
        Znode logged = state.tree().find(ZnodePath.CONFIG);
        List<ServerLine> others = Stream.of(
                        configured,
                        text(storage.values().get(MembersCommand.STORED_AS)),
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
        Map<String, byte[]> values = new TreeMap<>();
        KEPT_VALUES.forEach(name -> values.computeIfAbsent(name, storage.values()::get));
        return new Survivor(
                self,
                others,
                state,
                StoredExtent.of(storage),
                values,
                List.of("yes", "part").contains(text(storage.values().get("unsynced"))));
    }

    private static long serverId(Config config) {
        try {
            return config.serverId().isPresent()
                    ? config.serverId().getAsLong()
                    : Long.parseLong(Files.readString(config.myidFile()).strip());
        } catch (IOException | NumberFormatException unreadable) {
            throw new ToolException("Cannot read the server id from " + config.myidFile() + ": " + unreadable);
        }
    }

    private static String text(byte @Nullable [] value) {
        return value == null ? "" : new String(value, StandardCharsets.UTF_8);
    }

    private static Stream<ServerLine> lines(String members) {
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
