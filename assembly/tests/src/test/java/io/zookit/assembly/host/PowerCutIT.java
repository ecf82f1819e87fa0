package io.zookit.assembly.host;

import static io.zookit.assembly.host.PowerCutScenario.RECORDED;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.host.PowerCutScenario.Activity;
import io.zookit.assembly.host.WriteLog.Cut;
import io.zookit.spi.storage.StorageException;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Records a server's block writes on ext4 in a guest, and restarts the server on what power cuts would have left of them.
 *
 * <p>The property {@code zookit.powerCuts.count} is the number of power cuts for each scenario, and 1000 checks all. {@code .scenarios} is
 * a regular expression for the scenarios to replay, such as {@code PURGE-files.*}. {@code .seed} selects the cuts and their surviving
 * blocks. {@code .directory} is an absolute path that keeps the recordings, so that the next run needs no guest.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(1800)
class PowerCutIT {
    private static final int CUTS_MIN = 10;
    private static final int CUTS_PER_SCENARIO = Integer.getInteger("zookit.powerCuts.count", 15);
    private static final long SEED = Long.getLong("zookit.powerCuts.seed", new Random().nextLong());

    private final URLClassLoader plugins;
    private Path directory = Path.of("");

    PowerCutIT() throws IOException {
        plugins = PowerCutServers.loadPlugins();
    }

    private interface Check {
        void run(PowerCutServers servers, int acknowledged) throws Exception;
    }

    @BeforeAll
    @Timeout(3600)
    void record(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path temporary) throws Exception {
        directory = Path.of(System.getProperty("zookit.powerCuts.directory", temporary.toString()));
        if (Files.exists(recordings())) {
            return;
        }
        Files.createDirectories(home());
        Path log = sparseFile("log.img", PowerCutScenario.all().size() * LoggedDisk.LOG_BYTES);
        try (Guest guest = Guest.boot(directory, sparseFile("disk.img", LoggedDisk.DISK_BYTES), log)) {
            Distribution.built().copyTo(guest.share().resolve("zookit"));
            String ownClassPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
            List<String> classPath = new ArrayList<>();
            for (String entry : ownClassPath.split(File.pathSeparator, -1)) {
                if (!entry.isEmpty() && Files.exists(Path.of(entry))) {
                    String copy = "classes/" + classPath.size();
                    Distribution.copy(Path.of(entry), guest.share().resolve(copy));
                    classPath.add("/share/" + copy);
                }
            }
            guest.run("""
                    modprobe dm-log-writes
                    mount --mkdir -t tmpfs none '%1$s'
                    /usr/lib/jvm/java-25/bin/java -XX:TieredStopAtLevel=1 -Dzookit.distribution=/share/zookit -cp %2$s %3$s '%1$s'
                    """.formatted(home(), String.join(":", classPath), PowerCutRecorder.class.getName()));
        }
        Files.move(log, recordings());
    }

    @AfterAll
    void closePlugins() throws IOException {
        plugins.close();
    }

    static Stream<PowerCutScenario> scenarios() {
        return PowerCutScenario.all().stream()
                .filter(scenario -> scenario.activity() != Activity.WITHOUT_FSYNC)
                .filter(scenario ->
                        scenario.toString().matches(System.getProperty("zookit.powerCuts.scenarios", ".*")));
    }

    static Stream<PowerCutScenario> controls() {
        return PowerCutScenario.all().stream().filter(scenario -> scenario.activity() == Activity.WITHOUT_FSYNC);
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void acknowledgedWritesSurvive(PowerCutScenario scenario) throws Exception {
        List<Cut> cuts = cutsOf(scenario);
        int checked = replay(
                scenario,
                cuts,
                i -> cuts.get(i).acknowledged() >= 0,
                (servers, acknowledged) -> checkRecovery(scenario, servers, acknowledged));
        assertTrue(checked >= Math.min(CUTS_MIN, CUTS_PER_SCENARIO), "the recording is incomplete");
    }

    @ParameterizedTest
    @MethodSource("controls")
    void writesAreLostWithoutFsync(PowerCutScenario scenario) throws Exception {
        List<Integer> losses = new ArrayList<>();
        List<Cut> cuts = cutsOf(scenario);
        IntPredicate followsWrite =
                i -> i > 0 && cuts.get(i).acknowledged() > cuts.get(i - 1).acknowledged();
        replay(scenario, cuts, followsWrite, (servers, acknowledged) -> {
            servers.start(RECORDED);
            try (Client client = servers.connect(RECORDED)) {
                losses.add(acknowledged - countWrites(client));
            }
        });
        assertTrue(Collections.max(losses) > 0, "the replay cannot detect a missing fsync");
    }

    private List<Cut> cutsOf(PowerCutScenario scenario) throws IOException {
        return WriteLog.read(recordings(), PowerCutScenario.all().indexOf(scenario));
    }

    /** Runs a check after each cut in a random sample of the candidates. Returns the size of the sample. */
    private int replay(PowerCutScenario scenario, List<Cut> cuts, IntPredicate isCandidate, Check check)
            throws Exception {
        List<Integer> candidates = IntStream.range(0, cuts.size())
                .filter(isCandidate)
                .boxed()
                .collect(Collectors.toCollection(ArrayList::new));
        Random random = new Random(SEED + scenario.toString().hashCode());
        Collections.shuffle(candidates, random);
        List<Integer> sample = candidates.subList(0, Math.min(CUTS_PER_SCENARIO, candidates.size()));

        ReplayedDisk disk = new ReplayedDisk(directory.resolve("replay"));
        for (int i = 0; i < cuts.size(); i++) {
            Cut cut = cuts.get(i);
            disk.apply(cut.durable());
            if (sample.contains(i)) {
                Distribution.delete(home());
                Distribution.copy(directory.resolve("share/" + scenario), home().resolve("peers"));
                disk.extract(cut.survivors(random), home());
                try (PowerCutServers servers = new PowerCutServers(scenario, home(), plugins)) {
                    assertDoesNotThrow(
                            () -> check.run(servers, cut.acknowledged()),
                            "cut %d of %s with -Dzookit.powerCuts.directory=%s -Dzookit.powerCuts.seed=%d"
                                    .formatted(i, scenario, directory, SEED));
                }
            }
        }
        System.out.printf("%s: checked %d of %d cuts%n", scenario, sample.size(), candidates.size());
        return sample.size();
    }

    private void checkRecovery(PowerCutScenario scenario, PowerCutServers servers, int acknowledged) throws Exception {
        boolean isFiles = scenario.storage().equals("files") && scenario.activity() != Activity.CONVERSION;
        // A member may lack writes that the others have.
        checkWithZooKeeper(servers, isFiles, scenario.peers().isEmpty() ? acknowledged : 0);

        restart(scenario, servers);
        int found;
        try (Client client = servers.connect(RECORDED)) {
            found = countWrites(client);
            assertTrue(found >= acknowledged, "found " + found + " of " + acknowledged + " acknowledged writes");
            client.zk().create("/after", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }

        // What the recovery has left must be valid too.
        servers.stop(RECORDED);
        checkWithZooKeeper(
                servers, Files.notExists(servers.dataDir(RECORDED).resolve("version-2/value.layout")), found);
        servers.start(RECORDED);
        try (Client client = servers.connect(RECORDED)) {
            assertEquals(found, countWrites(client));
            assertNotNull(client.zk().exists("/after", false));
        }
    }

    /** Only an interrupted conversion may need an operator, who does what the error specifies. */
    private static void restart(PowerCutScenario scenario, PowerCutServers servers) throws Exception {
        for (int peer : scenario.peers()) {
            servers.start(peer);
        }
        try {
            servers.start(RECORDED);
        } catch (StorageException refused) {
            if (!String.valueOf(refused.getMessage())
                    .matches("zkTool.sh convert was interrupted.*Repeat that command.*")) {
                throw refused;
            }
            System.out.println(scenario + ": repeating the interrupted conversion");
            servers.convert();
            servers.start(RECORDED);
        }
    }

    /** Returns the number of writes before the first missing one, and checks their data. */
    private static int countWrites(Client client) throws Exception {
        List<String> names = client.zk().getChildren("/", false);
        int count = 0;
        for (; names.contains(PowerCutScenario.path(count).substring(1)); count++) {
            assertArrayEquals(
                    PowerCutScenario.data(count), client.zk().getData(PowerCutScenario.path(count), false, null));
        }
        return count;
    }

    /** ZooKeeper must load the storage {@code files}. It may refuse other data, but must not serve a part of it. */
    private void checkWithZooKeeper(PowerCutServers servers, boolean isFiles, int writes) throws Exception {
        Path copy = directory.resolve("zookeeper");
        for (String volume : List.of("volume-0", "volume-1")) {
            Distribution.copy(home().resolve(volume), copy.resolve(volume));
        }
        File data = copy.resolve(home().relativize(servers.dataDir(RECORDED))).toFile();
        File log = copy.resolve(home().relativize(servers.dataLogDir(RECORDED))).toFile();
        try {
            ZKDatabase database = new ZKDatabase(new FileTxnSnapLog(log, data));
            database.loadDataBase();
            database.close();
            for (int write = 0; write < writes; write++) {
                assertNotNull(database.getNode(PowerCutScenario.path(write)), "ZooKeeper lacks write " + write);
            }
        } catch (IOException refused) {
            if (isFiles) {
                throw refused;
            }
        } finally {
            Distribution.delete(copy);
        }
    }

    private Path home() {
        return directory.resolve("servers");
    }

    private Path recordings() {
        return directory.resolve("recordings.img");
    }

    private Path sparseFile(String name, long bytes) throws IOException {
        try (RandomAccessFile file =
                new RandomAccessFile(directory.resolve(name).toFile(), "rw")) {
            file.setLength(bytes);
        }
        return directory.resolve(name);
    }
}
