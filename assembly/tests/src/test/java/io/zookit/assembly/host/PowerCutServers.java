package io.zookit.assembly.host;

import static io.zookit.assembly.host.PowerCutScenario.RECORDED;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.host.PowerCutScenario.Activity;
import io.zookit.config.Config;
import io.zookit.kernel.PluginSource;
import io.zookit.ports.Ports;
import io.zookit.server.ZookitServer;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The servers of a scenario, in the guest or after a cut. They run in this JVM, because a process for each would take many times longer. */
final class PowerCutServers implements AutoCloseable {
    private static final String SETTINGS = """
            clientPortAddress=127.0.0.1
            admin.enableServer=false
            initLimit=30
            syncLimit=30
            preAllocSize=16
            snapCount=12
            history.retentionHours=0
            limits.freeSpaceFloorBytes=0
            # A repair would hide that a cut has damaged a member.
            repair.auto=false
            """;

    private final PowerCutScenario scenario;
    private final Path home;
    private final ClassLoader plugins;
    private final List<String> settings = new ArrayList<>(List.of(SETTINGS));
    private final Map<Integer, ZookitServer> running = new HashMap<>();

    /** @param home has the volumes and the directory {@code peers}; stored data records this path */
    PowerCutServers(PowerCutScenario scenario, Path home, ClassLoader plugins) {
        this.scenario = scenario;
        this.home = home;
        this.plugins = plugins;
        if (scenario.activity() == Activity.WITHOUT_FSYNC) {
            settings.add("forceSync=no");
        }
        if (scenario.activity() != Activity.CONVERSION) {
            settings.add("plugin.storage=" + scenario.storage());
        }
        for (int id = 1; id <= RECORDED && !scenario.peers().isEmpty(); id++) {
            settings.add("server." + id + "=127.0.0.1:" + Ports.free() + ":" + Ports.free());
        }
    }

    /** Returns a class loader for the distribution's plugins. */
    static URLClassLoader loadPlugins() throws IOException {
        List<URL> jars = new ArrayList<>();
        for (Path plugin : Distribution.list(Distribution.built().plugins())) {
            for (Path jar : Distribution.list(plugin)) {
                jars.add(jar.toUri().toURL());
            }
        }
        return new URLClassLoader(jars.toArray(URL[]::new), PowerCutServers.class.getClassLoader());
    }

    Path dataDir(int id) {
        return home.resolve(id == RECORDED ? "volume-0/data" : "peers/" + id);
    }

    Path dataLogDir(int id) {
        return id == RECORDED && scenario.hasLogVolume() ? home.resolve("volume-1/log") : dataDir(id);
    }

    /** Starts a server. The further lines of its configuration take precedence. */
    void start(int id, String... more) throws IOException {
        if (!scenario.peers().isEmpty()) {
            // Like zoo.cfg, this file is the operator's, and is not under test.
            Files.writeString(Files.createDirectories(dataDir(id)).resolve("myid"), Integer.toString(id));
        }
        List<String> lines = new ArrayList<>(settings);
        lines.addAll(List.of("dataDir=" + dataDir(id), "dataLogDir=" + dataLogDir(id), "clientPort=" + Ports.free()));
        lines.addAll(List.of(more));
        Config config = Config.parse("zoo.cfg", String.join("\n", lines), Map.of());
        running.put(id, ZookitServer.start(config, PluginSource.services(plugins)));
    }

    /** Waits until all running servers serve, and connects to one. */
    Client connect(int id) throws Exception {
        for (ZookitServer server : running.values()) {
            assertTrue(server.awaitServing(Running.PATIENCE), "a member does not serve");
        }
        return Client.connect(Objects.requireNonNull(running.get(id)).connectString(), 40_000);
    }

    /** Converts the recorded server's data to the other storage. */
    void convert() throws Exception {
        String directories = ":" + dataDir(RECORDED) + "," + dataLogDir(RECORDED);
        String target = scenario.storage().equals("files") ? "mapdb" : "files";
        Map<String, String> environment = Map.of("JVMFLAGS", "-Dzookeeper.preAllocSize=16");
        ToolRun.tool(home, environment, "convert", scenario.storage() + directories, target + directories)
                .expect(0);
    }

    void stop(int id) {
        Objects.requireNonNull(running.remove(id)).close();
    }

    void stopAll() {
        running.values().forEach(ZookitServer::close);
        running.clear();
    }

    @Override
    public void close() {
        stopAll();
    }
}
