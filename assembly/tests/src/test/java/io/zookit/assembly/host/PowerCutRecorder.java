package io.zookit.assembly.host;

import static io.zookit.assembly.host.PowerCutScenario.RECORDED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Waiting;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;

/** Runs each {@link PowerCutScenario} on a {@link LoggedDisk}, inside the guest. */
final class PowerCutRecorder {
    private static final String PURGING = "autopurge.purgeInterval=1";
    private static final int BACKLOG_SNAPSHOTS = 90;
    private static final int WRITES_MAX = 2_000;

    private final PowerCutServers servers;
    private final LoggedDisk disk;
    private int acknowledged;
    private boolean isMarking;

    private PowerCutRecorder(PowerCutServers servers, LoggedDisk disk) {
        this.servers = servers;
        this.disk = disk;
    }

    /** Takes the directory for the servers. Leaves the final data of the other members in {@code /share/SCENARIO}. */
    public static void main(String[] arguments) throws Exception {
        Path home = Path.of(arguments[0]);
        List<PowerCutScenario> all = PowerCutScenario.all();
        try (URLClassLoader plugins = PowerCutServers.loadPlugins()) {
            for (PowerCutScenario scenario : all) {
                System.out.println("Recording " + scenario);
                Path peers = Files.createDirectories(home.resolve("peers"));
                LoggedDisk disk = new LoggedDisk(home, all.indexOf(scenario));
                try (PowerCutServers servers = new PowerCutServers(scenario, home, plugins)) {
                    new PowerCutRecorder(servers, disk).run(scenario);
                }
                disk.unmount();
                Distribution.copy(peers, Path.of("/share", scenario.toString()));
                Distribution.delete(peers);
            }
        }
    }

    private void run(PowerCutScenario scenario) throws Exception {
        switch (scenario.activity()) {
            case FIRST_START, WITHOUT_FSYNC -> firstStart();
            case PURGE -> purge();
            case CONVERSION -> convert(scenario.storage());
            case LOG_TRANSFER -> catchUp(false);
            case SNAPSHOT_TRANSFER -> catchUp(true);
            case EMPTY_MEMBER -> join();
        }
        write(RECORDED, 4);
    }

    private void firstStart() throws Exception {
        beginCuts();
        servers.start(RECORDED);
        write(RECORDED, 20);
        servers.stopAll();
        servers.start(RECORDED);
    }

    private void purge() throws Exception {
        Path data = servers.dataDir(RECORDED);
        servers.start(RECORDED, "snapCount=2");
        writeUntil(RECORDED, () -> count(data, "snapshot.") >= BACKLOG_SNAPSHOTS);
        servers.stopAll();
        beginCuts();
        servers.start(RECORDED, PURGING);
        writeUntil(RECORDED, () -> count(data, "snapshot.") <= 4);
    }

    private void convert(String storage) throws Exception {
        servers.start(RECORDED, "plugin.storage=" + storage);
        write(RECORDED, 20);
        servers.stopAll();
        beginCuts();
        servers.convert();
        servers.start(RECORDED);
    }

    private void catchUp(boolean needsSnapshot) throws Exception {
        String retention = needsSnapshot ? PURGING : "snapCount=1000";
        servers.start(1, retention);
        servers.start(2);
        servers.start(RECORDED);
        write(RECORDED, 20);
        servers.stop(RECORDED);
        write(2, needsSnapshot ? 100 : 10);
        // The restart also discards the transactions that member 1 keeps in memory.
        servers.stopAll();
        servers.start(1, retention);
        beginCuts();
        servers.start(RECORDED);
        write(1, 4);
        assertEquals(
                needsSnapshot, count(servers.dataLogDir(RECORDED), "history.") > 0, "a snapshot has replaced the log");
    }

    private void join() throws Exception {
        servers.start(1, PURGING);
        servers.start(2, PURGING);
        write(1, 60);
        beginCuts();
        servers.start(RECORDED);
    }

    /** Ends the preparation, in which the power is not cut. */
    private void beginCuts() throws Exception {
        isMarking = true;
        disk.mark(acknowledged);
    }

    private void write(int id, int count) throws Exception {
        int end = acknowledged + count;
        writeUntil(id, () -> acknowledged == end);
    }

    private void writeUntil(int id, Waiting.Condition done) throws Exception {
        try (Client client = servers.connect(id)) {
            while (!done.holds()) {
                assertTrue(acknowledged < WRITES_MAX, "the scenario makes no progress");
                byte[] data = PowerCutScenario.data(acknowledged);
                client.zk()
                        .create(PowerCutScenario.path(acknowledged), data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                acknowledged++;
                if (isMarking) {
                    disk.mark(acknowledged);
                }
            }
        }
    }

    private static long count(Path directory, String prefix) {
        return Stream.of(directory.resolve("version-2"))
                .filter(Files::isDirectory)
                .flatMap(folder -> Distribution.list(folder).stream())
                .filter(file -> file.getFileName().toString().startsWith(prefix))
                .count();
    }
}
