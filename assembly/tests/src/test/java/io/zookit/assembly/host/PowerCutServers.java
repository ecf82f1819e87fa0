package io.zookit.assembly.host;

import static io.zookit.assembly.host.PowerCutScenario.RECORDED;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.host.PowerCutScenario.Activity;
import io.zookit.kernel.PluginSource;
import io.zookit.localserver.LocalServer;
import io.zookit.ports.Ports;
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
import java.util.stream.Stream;

/** The servers of a scenario, in the guest or after a cut. They run in this JVM, because a process for each would take many times longer. */
final class PowerCutServers implements AutoCloseable {
    /** Automatic repair is off, because it would hide that a cut has damaged a member. */
    private static final String SETTINGS = """
            admin.enableServer=false
            initLimit=30
            syncLimit=30
            preAllocSize=16
            txnLogSizeLimitInKb=16
            snapCount=12
            history.retentionHours=0
            limits.freeSpaceFloorBytes=0
            repair.auto=false
            """;

    private final PowerCutScenario scenario;
    private final Path home;
    private final ClassLoader plugins;
    private final List<String> settings = new ArrayList<>(SETTINGS.lines().toList());
    private final Map<Integer, LocalServer> running = new HashMap<>();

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
        LocalServer server =
                LocalServer.stopped(dataDir(id), PluginSource.services(plugins)).set("dataLogDir", dataLogDir(id));
        Stream.concat(settings.stream(), Stream.of(more))
                .map(line -> line.split("=", 2))
                .forEach(line -> server.set(line[0], line[1]));
        running.put(id, server.start());
    }

    /** Waits until all running servers serve, and connects to one. */
    Client connect(int id) throws Exception {
        running.values().forEach(LocalServer::awaitServing);
        return Client.connect(Objects.requireNonNull(running.get(id)).connectString(), 40_000);
    }

    /** Converts the recorded server's data to the other storage. */
    void convert() throws Exception {
        String directories = ":" + dataDir(RECORDED) + "," + dataLogDir(RECORDED);
        String target = scenario.storage().equals("files") ? "mapdb" : "files";
        Map<String, String> environment =
                Map.of("JVMFLAGS", "-Dzookeeper.preAllocSize=16 -Dzookeeper.txnLogSizeLimitInKb=16");
        ToolRun.tool(home, environment, "convert", scenario.storage() + directories, target + directories)
                .expect(0);
    }

    void stop(int id) {
        Objects.requireNonNull(running.remove(id)).close();
    }

    void stopAll() {
        running.values().forEach(LocalServer::close);
        running.clear();
    }

    @Override
    public void close() {
        stopAll();
    }
}
