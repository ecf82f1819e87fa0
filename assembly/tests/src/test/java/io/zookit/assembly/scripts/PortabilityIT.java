package io.zookit.assembly.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the scripts with other shells, without GNU extensions and {@code /proc}, and with foreign jars in {@code lib/}. */
@Timeout(600)
class PortabilityIT {
    /** The features of Bash 4 and the GNU options that macOS lacks. */
    private static final Pattern NOT_ON_MACOS = Pattern.compile(
            "\\b(mapfile|readarray|coproc|realpath|tac|nproc)\\b|(declare|local) -[Agn]|\\$\\{\\w+(,,|\\^\\^|@Q|\\[-1])|&>>|\\|& |;;&|wait -n"
                    + "|sed -[ir]|grep -\\w*P|stat -c|date -d|head -n -|--reference|readlink -f(?!.*\\|\\|)");

    @TempDir
    Path directory = Path.of("");

    private final int port = Ports.free();
    private Distribution kit = Distribution.built();
    private String shell = "bash";

    @BeforeEach
    void install() throws IOException {
        kit = kit.copyTo(directory.resolve("kit"));
        Files.createDirectory(directory.resolve("shells"));
        Files.write(
                kit.directory().resolve("conf/zoo.cfg"),
                List.of(
                        "dataDir=./data",
                        "clientPort=" + port,
                        "clientPortAddress=127.0.0.1",
                        "admin.enableServer=false"));
    }

    @AfterEach
    void killDaemons() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".pid")).toList()) {
                ProcessHandle.of(Long.parseLong(Files.readString(file).strip()))
                        .ifPresent(ProcessHandle::destroyForcibly);
            }
        }
    }

    @Test
    @Tag("premerge")
    void anOldBashNamedShStartsAndStopsAServer() throws Exception {
        useOldBash("sh");
        startAndStopFromOtherDirectories();
    }

    @Test
    void theSystemsShStartsAndStopsAServer() throws Exception {
        shell = "sh";
        startAndStopFromOtherDirectories();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sh", "bash"})
    void everyScriptRunsInAnOldBash(String name) throws Exception {
        useOldBash(name);
        for (Path script : scripts()) {
            run("$SH " + script + " --help").expect(0);
        }
        run("$SH kit/bin/zkSetup.sh ensemble localhost; $SH kit/bin/zkServer-initialize.sh --myid 1; $SH kit/bin/zkArchive.sh")
                .expect(0);
        int first = Ports.freeSequence(11);
        run("$SH kit/bin/zkCluster.sh start --servers 2 --client-port %d --quorum-port %d --election-port %d --admin-port %d --gateway-port %d"
                        .formatted(first, first + 2, first + 4, first + 6, first + 8))
                .expect(0, "leader");
        run("$SH kit/bin/zkShadow.sh start run/cluster/1/zoo.cfg --port %d --admin-port %d; $SH kit/bin/zkShadow.sh stop"
                        .formatted(first + 9, first + 10))
                .expect(0, "STOPPED");
        run("$SH kit/bin/zkCleanup.sh --config run/cluster/1; $SH kit/bin/zkCluster.sh stop")
                .expect(0, "STOPPED");
    }

    @Test
    void withoutProcAServerIsStoppedAndAnotherProcessIsSpared() throws Exception {
        assumeTrue(Running.program("lsof").isPresent() && Running.program("ps").isPresent(), "needs lsof and ps");
        // Java needs the real one.
        for (Path script : scripts()) {
            Files.writeString(
                    script,
                    Files.readString(script).replace("/proc/", "/no-proc/").replace("readlink -f", "false"));
        }
        startAndStopFromOtherDirectories();
        run("echo $$ > data/zookeeper_server.pid; kit/bin/zkServer.sh stop; echo spared")
                .expect(0, "spared");
    }

    @Test
    @Tag("premerge")
    void noScriptNeedsMoreThanMacOsHas() throws IOException {
        for (Path script : scripts()) {
            assertEquals(
                    List.of(),
                    Files.readAllLines(script).stream()
                            .filter(NOT_ON_MACOS.asPredicate())
                            .toList(),
                    script::toString);
        }
    }

    @Test
    @Tag("premerge")
    void anotherScriptCanSourceTheEnvironmentAndReadEscapes() throws Exception {
        useOldBash("sh");
        Files.writeString(directory.resolve("escaped.cfg"), "dataDir=/a\\\\b \\u00e4\\u676d\\ud840\\udc0bz\n");
        assertEquals(
                "/a\\b ä杭𠀋z",
                run("$SH -c '. kit/bin/zkEnv.sh; property dataDir escaped.cfg'")
                        .expect(0)
                        .text());
    }

    @Test
    @Tag("premerge")
    void foreignJarsStopNoProgram() throws Exception {
        assertEquals("", run(". kit/bin/zkEnv.sh; echo $foreign_path").text());
        Files.copy(
                Path.of(ZooKeeper.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI()),
                kit.lib().resolve("zookeeper.jar"));

        // Older versions of bundled libraries, one of which sorts last as text, one with other packages, and names
        // that are invalid for a module.
        for (String name : List.of(
                "slf4j-api-1.7.36",
                "slf4j-api-2.0.9",
                "jline-3.25.1",
                "jackson-core-2.23.1",
                "jackson-core-3.0.0",
                "kafka_2.13-3.9.0",
                "native-1.0")) {
            new JarOutputStream(Files.newOutputStream(kit.lib().resolve(name + ".jar")), new Manifest()).close();
        }
        for (String start : List.of(
                "exec kit/bin/zkServer.sh start-foreground",
                ". kit/bin/zkEnv.sh; exec $JAVA -cp \"$CLASSPATH\" org.apache.zookeeper.server.quorum.QuorumPeerMain kit/conf/zoo.cfg")) {
            try (Running server = Running.start(directory, Map.of(), List.of("bash", "-c", start))) {
                server.awaitLine(Member.READY);
                run("kit/bin/zkCli.sh cp / file:export.jsonl").expect(0);
            }
        }
        run("cd kit/bin; ./zkServer.sh version; ./zkTool.sh plugin list; ./zkGateway.sh --help; ./zkFolders.sh has-data a a")
                .expect(0);
    }

    @Test
    @Tag("premerge")
    void theWrongDirectoryIsNotReportedAsSuccess() throws Exception {
        run("kit/bin/zkServer.sh --config mistyped stop").expect(1, "FAILED TO STOP");
        run("ZK_SERVER=127.0.0.1:" + Ports.free() + " kit/bin/zkTool.sh status --config kit/conf")
                .expect(3, ":" + port);
    }

    private void startAndStopFromOtherDirectories() throws Exception {
        run("$SH kit/bin/zkServer.sh start; $SH kit/bin/zkCli.sh create /kept").expect(0, "STARTED");
        run("cd kit; $SH bin/zkServer.sh restart --config conf; $SH bin/zkCli.sh get /kept")
                .expect(0, "STOPPED");
        ToolRun stop = run("cd kit/bin; $SH zkServer.sh stop").expect(0);
        assertEquals(
                List.of("Stopping zookeeper ... STOPPED"),
                stop.text().lines().skip(1).toList());
        run("$SH kit/bin/zkServer.sh status").expect(1, "not running");
    }

    private List<Path> scripts() {
        return Distribution.list(kit.directory().resolve("bin")).stream()
                .filter(file -> file.toString().endsWith(".sh"))
                .toList();
    }

    /** Also makes it the Bash of the scripts that other scripts call. */
    private void useOldBash(String name) throws IOException {
        String program = System.getenv().getOrDefault("OLD_BASH", "");
        assumeTrue(!program.isEmpty(), "OLD_BASH does not name a Bash before 5.1");
        for (String link : List.of("shells/sh", "shells/bash")) {
            Files.createSymbolicLink(directory.resolve(link), Path.of(program));
        }
        shell = name;
    }

    private ToolRun run(String commands) throws Exception {
        ToolRun run = ToolRun.of(
                directory,
                Map.of(
                        "SH",
                        shell,
                        "ZOO_CLASS_ARCHIVE",
                        "none",
                        "PATH",
                        directory.resolve("shells") + ":" + System.getenv("PATH")),
                List.of("bash", "-ec", commands));
        assertFalse(run.text().contains(".sh: line "), run::text);
        return run;
    }
}
