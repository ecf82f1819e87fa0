package io.zookit.assembly.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.ToolRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kills a conversion at the renames after its commit. Neither server may then use incomplete data, and repeating it succeeds. */
@EnabledOnOs(OS.LINUX)
@Timeout(900)
class InterruptedConversionIT {
    private static final Distribution DISTRIBUTION = Distribution.built();
    private static final Map<String, String> QUICK = Map.of("JVMFLAGS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");

    @TempDir
    Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource({"files, mapdb, false", "files, mapdb, true", "mapdb, files, false", "mapdb, files, true"})
    void everyStepCanBeInterrupted(String from, String to, boolean isLinked) throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/strace")), "needs strace");
        try (Member server = Member.standalone(
                        DISTRIBUTION,
                        directory,
                        "plugin.storage=" + from,
                        "preAllocSize=64",
                        "dataLogDir=" + directory.resolve("log"));
                Client client = Client.connect(server)) {
            client.zk().create("/kept", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
        Path trial = copy("trial", isLinked);
        convert(trial, from, to, "trace=/^rename").expect(0);
        List<String> calls = Files.readAllLines(trial.resolve("trace")).stream()
                .filter(line -> line.matches("\\d+ +rename.*"))
                .toList();
        // strace counts the calls of each thread separately.
        String thread = calls.get(0).substring(0, calls.get(0).indexOf(' ') + 1);
        List<String> renames =
                calls.stream().filter(line -> line.startsWith(thread)).toList();
        int commit = (int) renames.stream()
                        .takeWhile(line -> !line.contains("swap-journal"))
                        .count()
                + 1;
        assertTrue(commit < renames.size(), renames::toString);

        int interruptedSwaps = 0;
        for (int step = commit; step <= renames.size(); step++) {
            // The test for a mount point renames a file that does not exist. The values are all alike.
            if (renames.get(step - 1).matches(".*(absent-|value\\.(?!durablePosition)).*")) {
                continue;
            }
            Path home = copy("step-" + step, isLinked);
            convert(home, from, to, "inject=/^rename:signal=KILL:when=" + step);
            boolean isCommitted = Files.readString(home.resolve("trace")).contains("swap-journal\") = 0");
            boolean isPending = Files.exists(home.resolve("data/swap-journal"));
            interruptedSwaps += isPending ? 1 : 0;
            assertNotEquals(Optional.of(false), zooKeeperHasTheZnode(home), renames.get(step - 1));
            if (isPending || !isCommitted) {
                ToolRun.tool(home, QUICK, "convert", from + ":data,log", to + ":data,log")
                        .expect(0);
            }
            ToolRun.tool(home, QUICK, "verify", "data,log").expect(0, "5 znodes");
            assertEquals(to.equals("files") ? Optional.of(true) : Optional.empty(), zooKeeperHasTheZnode(home));
        }
        assertTrue(interruptedSwaps >= 3, renames::toString);
    }

    private Path copy(String name, boolean isLinked) throws Exception {
        Path home = Files.createDirectory(directory.resolve(name));
        for (String root : List.of("data", "log")) {
            Distribution.copy(directory.resolve(root), home.resolve(root));
        }
        if (isLinked) {
            Path folder = home.resolve("data/version-2");
            Files.createSymbolicLink(folder, Files.move(folder, home.resolve("volume")));
        }
        return home;
    }

    private static ToolRun convert(Path home, String from, String to, String expression) throws Exception {
        String tool = DISTRIBUTION.directory().resolve("bin/zkTool.sh").toString();
        return ToolRun.of(
                home,
                QUICK,
                List.of(
                        "strace",
                        "-f",
                        "-o",
                        "trace",
                        "-e",
                        "trace=/^rename",
                        "-e",
                        expression,
                        tool,
                        "convert",
                        from + ":data,log",
                        to + ":data,log"));
    }

    /** Returns empty if ZooKeeper would not start. */
    private static Optional<Boolean> zooKeeperHasTheZnode(Path home) throws IOException {
        ZKDatabase database;
        try {
            database = new ZKDatabase(new FileTxnSnapLog(
                    home.resolve("log").toFile(), home.resolve("data").toFile()));
        } catch (FileTxnSnapLog.SnapDirContentCheckException guarded) {
            return Optional.empty();
        }
        try {
            database.loadDataBase();
            return Optional.of(database.getNode("/kept") != null);
        } catch (IOException refused) {
            return Optional.empty();
        } finally {
            database.close();
        }
    }
}
