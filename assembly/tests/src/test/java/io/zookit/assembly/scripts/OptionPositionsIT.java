package io.zookit.assembly.scripts;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.ToolRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Puts options at each position of each script's arguments. A script must apply an option, pass it on, or report it. A
 * stub of {@code java} prints its arguments, so no server is started.
 */
@Tag("premerge")
@Timeout(300)
class OptionPositionsIT {
    /** A valid invocation of each script, as groups of arguments. */
    private static final Map<String, List<String>> INVOCATIONS = Map.ofEntries(
            Map.entry("zkArchive.sh", List.of()),
            Map.entry("zkAssemble.sh", List.of("--runtime", "plugins.list", "target")),
            Map.entry("zkCleanup.sh", List.of("data", "-n 3")),
            Map.entry("zkCli.sh", List.of("-server 127.0.0.1:1", "ls /")),
            Map.entry("zkCluster.sh", List.of("status", "--dir cluster")),
            Map.entry("zkGateway.sh", List.of("--servers 127.0.0.1:1", "--port 1")),
            Map.entry("zkPluginConfig.sh", List.of("settings/zoo.cfg", "/opt/zookit")),
            Map.entry("zkServer-initialize.sh", List.of("--configfile settings/zoo.cfg", "--myid 1")),
            Map.entry("zkServer.sh", List.of("print-cmd", "settings/zoo.cfg")),
            Map.entry("zkSetup.sh", List.of("protect", "--dir ensemble")),
            Map.entry("zkShadow.sh", List.of("status", "--dir shadow")),
            Map.entry("zkSnapShotToolkit.sh", List.of("-d", "snapshot.0")),
            Map.entry("zkSnapshotComparer.sh", List.of("-l snapshot.0", "-r snapshot.1")),
            Map.entry("zkSnapshotRecursiveSummaryToolkit.sh", List.of("snapshot.0", "/ 1")),
            Map.entry("zkTool.sh", List.of("reload", "--dry-run")),
            Map.entry("zkTxnLogToolkit.sh", List.of("-d", "log.1")));

    private static final Set<String> INTERNAL = Set.of("zkEnv.sh", "zkFolders.sh");
    private static final String APPLIED = "the directory was read";

    @TempDir
    Path directory = Path.of("");

    private final Path bin = Distribution.built().directory().resolve("bin");

    @BeforeEach
    void createFiles() throws IOException {
        Path java = Files.createDirectories(directory.resolve("jdk/bin")).resolve("java");
        assertTrue(Files.writeString(java, "#!/bin/sh\necho \"java $*\"\n")
                .toFile()
                .setExecutable(true));
        Files.writeString(directory.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
        Files.createDirectory(directory.resolve("data"));
        Files.writeString(Files.createDirectory(directory.resolve("settings")).resolve("zoo.cfg"), "dataDir=data\n");
        Files.writeString(directory.resolve("settings/java.env"), "echo " + APPLIED + "\n");
        Files.writeString(directory.resolve("own.cfg"), "");
    }

    @Test
    void everyScriptIsListed() throws IOException {
        try (Stream<Path> files = Files.list(bin)) {
            assertEquals(
                    List.copyOf(new TreeSet<>(INVOCATIONS.keySet())),
                    files.map(file -> file.getFileName().toString())
                            .filter(name -> name.endsWith(".sh") && !INTERNAL.contains(name))
                            .sorted()
                            .toList());
        }
    }

    @Test
    void noOptionIsDropped() {
        List<Executable> checks = new ArrayList<>();
        INVOCATIONS.forEach((script, groups) -> {
            for (String option : List.of("--config own.cfg", "--config=own.cfg", "--unknown")) {
                for (int position = 0; position <= groups.size(); position++) {
                    List<String> arguments = new ArrayList<>(groups);
                    arguments.add(position, option);
                    checks.add(() -> assertNoticed(run(script, arguments), script + " " + arguments, option));
                }
            }
        });
        assertAll(checks);
    }

    private static void assertNoticed(ToolRun run, String invocation, String option) {
        assertTrue(
                run.text().contains(option.replaceFirst("--config.", ""))
                        || run.text().matches("(?s).*(Usage: |--config).*")
                                && !run.text().contains("java "),
                invocation + ": " + run.text());
    }

    @Test
    void aLeadingDirectoryIsRead() throws Exception {
        for (String script :
                List.of("zkAssemble.sh", "zkCleanup.sh", "zkCli.sh", "zkGateway.sh", "zkServer.sh", "zkTool.sh")) {
            List<String> arguments = new ArrayList<>(INVOCATIONS.get(script));
            arguments.add(0, "--config settings");
            run(script, arguments).expect(0, APPLIED);
        }
        run("zkCli.sh", List.of("--config mistyped")).expect(0, "--config mistyped: there is no such directory");
    }

    @Test
    void theGatewayGetsItsFile() throws Exception {
        run("zkGateway.sh", List.of("--config own.cfg --port 1")).expect(0, "Main --config own.cfg --port 1");
        run("zkGateway.sh", List.of("--config mistyped.cfg")).expect(0, "Main --config mistyped.cfg");
        run("zkGateway.sh", List.of("--config settings --config own.cfg")).expect(0, APPLIED, "Main --config own.cfg");
    }

    private ToolRun run(String script, List<String> groups) throws Exception {
        List<String> command = new ArrayList<>(List.of(bin.resolve(script).toString()));
        groups.forEach(group -> command.addAll(List.of(group.split(" ", -1))));
        return ToolRun.of(
                directory,
                Map.of(
                        "JAVA_HOME", directory.resolve("jdk").toString(),
                        "ZOO_LOG_DIR", directory.resolve("logs").toString()),
                command);
    }
}
