package io.zookit.consensus.zab;

import io.zookit.apacheserver.ApacheProcess;
import io.zookit.ports.Ports;
import io.zookit.spi.PeerSockets;
import io.zookit.spi.consensus.Role;
import io.zookit.storage.memory.MemoryStorageProvider;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Starts up to four members, each either this plugin or Apache ZooKeeper, and stops them after each test. */
abstract class MixedEnsembleFixture {
    @TempDir
    Path directory;

    final MemoryStorageProvider memory = new MemoryStorageProvider();
    final List<AutoCloseable> open = new ArrayList<>();
    /** The quorum, election and client port of each member. */
    final int[] ports = IntStream.generate(Ports::free).limit(12).toArray();

    private final List<ApacheProcess> apaches = new ArrayList<>();
    private final boolean reconfigEnabled;

    MixedEnsembleFixture(boolean reconfigEnabled) {
        this.reconfigEnabled = reconfigEnabled;
    }

    @AfterEach
    void closeAll() throws Exception {
        for (int i = open.size() - 1; i >= 0; i--) {
            open.get(i).close();
        }
    }

    ApacheClient client(ApacheProcess server) {
        ApacheClient client = new ApacheClient(server);
        open.add(client);
        return client;
    }

    TinyServer ours(int id, String members) {
        ServerSurroundings surroundings = new ServerSurroundings(
                Path.of("server-" + id),
                Map.of(
                        "members",
                        members,
                        "serverId",
                        String.valueOf(id),
                        "tickTime",
                        "200",
                        "initLimit",
                        "50",
                        "syncLimit",
                        "15",
                        "reconfigEnabled",
                        Boolean.toString(reconfigEnabled)));
        TinyServer server = new TinyServer(memory.create(surroundings), surroundings, PeerSockets.plain());
        open.add(server);
        server.start();
        return server;
    }

    void awaitRole(TinyServer server, Role role) {
        Waiting.until(
                () -> server.role() == role,
                () -> "ours, " + server.role() + ", is " + role + " among " + server.members() + " "
                        + server.stopReason() + outputs());
    }

    void awaitHas(TinyServer server, String path) {
        Waiting.until(
                () -> server.has(path),
                () -> path + " has reached ours, " + server.role() + " among " + server.members() + " "
                        + server.stopReason() + outputs());
    }

    ApacheProcess apache(int id, String members) {
        String lines = "tickTime=200\ninitLimit=50\nsyncLimit=15\n4lw.commands.whitelist=*\n"
                + (reconfigEnabled ? "reconfigEnabled=true\nskipACL=yes\n" : "");
        ApacheProcess server = new ApacheProcess(
                directory.resolve("apache-" + id),
                id,
                ports[3 * id - 1],
                lines + members,
                "-Xmx128m",
                "-XX:+UseSerialGC");
        open.add(server);
        apaches.add(server);
        return server;
    }

    String outputs() {
        return apaches.stream()
                .map(server -> "\n---- " + server.connectString() + "\n" + server.output())
                .collect(Collectors.joining());
    }
}
