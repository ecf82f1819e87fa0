package io.zookit.assembly.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.FourLetterWords;
import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.ports.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the scripts with unusual variables, links, files from other systems, and an unprivileged user. */
@Tag("premerge")
class ScriptSurroundingsIT {
    private final Distribution distribution = Distribution.built();

    @TempDir
    Path directory = Path.of("");

    private String configure(String... lines) throws Exception {
        return Files.write(directory.resolve("zoo.cfg"), List.of(lines)).toString();
    }

    private static String run(int exitCode, Path from, Map<String, String> environment, List<String> words)
            throws Exception {
        try (Running run = Running.start(from, environment, words)) {
            assertEquals(exitCode, run.exitCode(), run::text);
            return run.text();
        }
    }

    /** cd searches CDPATH before the working directory, and prints the directory that it has found. */
    @Test
    void anExportedCdpathIsIgnored() throws Exception {
        Files.createDirectories(directory.resolve("home/bin"));
        String command = run(
                0,
                distribution.directory(),
                Map.of("CDPATH", directory.resolve("home").toString()),
                List.of("bin/zkServer.sh", "print-cmd", configure("dataDir=data")));
        assertTrue(command.contains("--module-path " + distribution.lib()), command);
    }

    @Test
    void everyScriptPrintsItsUsageWithoutSideEffects() throws Exception {
        List<Path> scripts;
        try (Stream<Path> files = Files.list(distribution.directory().resolve("bin"))) {
            scripts = files.filter(file -> file.getFileName().toString().matches("zk(?!Env|Folders).*\\.sh"))
                    .toList();
        }
        assertTrue(scripts.size() > 10, scripts::toString);
        for (Path script : scripts) {
            String help = run(0, directory, Map.of(), List.of(script.toString(), "--help"));
            assertTrue(help.startsWith("Usage: "), () -> script + ": " + help);
        }
        try (Stream<Path> created = Files.list(directory)) {
            assertEquals(List.of(), created.toList());
        }
    }

    /** The PATH has only sed, so that a script that ignores its argument cannot change this machine. */
    @Test
    void deploymentScriptsDoNothingIfAskedForHelpOrGivenAnUnknownOption() throws Exception {
        Path bash = Running.program("bash").orElseThrow();
        Files.createSymbolicLink(
                directory.resolve("sed"), Running.program("sed").orElseThrow());
        Map<String, String> environment = Map.of("PATH", directory.toString());
        List<String> refusing = List.of(
                "deploy/move-from-debian.sh",
                "deploy/image/build.sh",
                "deploy/image/install.sh",
                "assembly/set-project-details.sh");
        List<String> passingOptionsOn = List.of("deploy/image/member.sh", "assembly/release.sh");
        for (String name :
                Stream.concat(refusing.stream(), passingOptionsOn.stream()).toList()) {
            String script = Maven.source().resolve(name).toString();
            String help = run(0, directory, environment, List.of(bash.toString(), script, "--help"));
            assertTrue(help.startsWith("Usage: "), () -> name + ": " + help);
            if (refusing.contains(name)) {
                run(2, directory, environment, List.of(bash.toString(), script, "--dry-run"));
            }
        }
    }

    @Test
    void shellAcceptsTheUsersCollector() throws Exception {
        List<String> command = List.of(
                distribution.directory().resolve("bin/zkCli.sh").toString(),
                "-server",
                "127.0.0.1:" + Ports.free(),
                "history");
        for (String variable : List.of("JVMFLAGS", "CLIENT_JVMFLAGS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")) {
            String output = run(0, directory, Map.of(variable, "-XX:+UseG1GC -Xlog:gc"), command);
            assertTrue(output.contains("Using G1"), output);
        }
        assertTrue(run(0, directory, Map.of("JVMFLAGS", "-Xlog:gc"), command).contains("Using Serial"));
    }

    /** Published health probes source the file and run one of ZooKeeper's main classes. */
    @Test
    void sourcedEnvironmentSetsTheClassPath() throws Exception {
        String probe = ". bin/zkEnv.sh; \"$JAVA\" -cp \"$CLASSPATH\" org.apache.zookeeper.client.FourLetterWordMain";
        for (Map<String, String> environment : List.of(Map.<String, String>of(), Map.of("ZOOBINDIR", "bin/"))) {
            String output = run(0, distribution.directory(), environment, List.of("bash", "-c", probe));
            assertTrue(output.startsWith("Usage: FourLetterWordMain"), output);
        }
        String wrapper = ". bin/zkEnv.sh; export CLASSPATH; bin/zkServer.sh print-cmd " + configure("dataDir=data");
        String command =
                run(0, distribution.directory(), Map.of("CLASSPATH", "/encoder.jar"), List.of("bash", "-c", wrapper));
        assertTrue(command.contains("--class-path /encoder.jar "), command);
    }

    @Test
    void everyScriptWorksThroughALink() throws Exception {
        Path link = Files.createSymbolicLink(
                directory.resolve("zkAssemble.sh"), distribution.directory().resolve("bin/zkAssemble.sh"));
        String output = run(2, directory, Map.of(), List.of(link.toString()));
        assertTrue(output.contains("Usage: zkAssemble.sh"), output);
    }

    /** Otherwise the log directory would end with a CR, and the server id would be invalid. */
    @Test
    void filesWithWindowsLineEndingsAreParsedTheSame() throws Exception {
        String configuration = configure(
                "dataDir=" + directory + "\r",
                "initLimit=5\r",
                "syncLimit=5\r",
                "server.1=127.0.0.1:2888:3888;127.0.0.1:7\r",
                "server.2=127.0.0.1:2889:3889;127.0.0.1:9\r");
        Files.writeString(directory.resolve("myid"), "2\r\n");
        Files.writeString(
                directory.resolve("java.env"), "\uFEFFexport ZOO_LOG_DIR=" + directory + "/logs\r\n\r\n# for Java\r\n");
        List<String> script = List.of(distribution.script().toString(), "--config", directory.toString());
        List<String> status = new ArrayList<>(script);
        status.add("status");
        String output = run(1, directory, Map.of(), status);
        assertTrue(output.contains("Using config: " + configuration), output);
        assertTrue(output.contains("Client port found: 9. Client address: 127.0.0.1."), output);
        List<String> printed = new ArrayList<>(script);
        printed.add("print-cmd");
        String command = run(0, directory, Map.of(), printed);
        assertTrue(command.contains("-Dzookeeper.log.dir=" + directory + "/logs "), command);
    }

    @Test
    void inaccessibleDataDirectoryIsNotReportedAsAStoppedServer() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "needs two users");
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/setpriv")), "needs setpriv to stop being root");
        Path data = Files.createDirectories(directory.resolve("private/data"));
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.setPosixFilePermissions(data.getParent(), PosixFilePermissions.fromString("rwx------"));
        String output = run(
                1,
                directory,
                Map.of(),
                List.of(
                        "/usr/bin/setpriv",
                        "--reuid=65534",
                        "--regid=65534",
                        "--clear-groups",
                        distribution.script().toString(),
                        "stop",
                        configure("dataDir=" + data)));
        assertTrue(output.contains("this user has no permission to search " + data.getParent()), output);
    }

    /** The server parses the file as Java properties. Otherwise the script would look for the pid file elsewhere. */
    @Test
    void scriptParsesPropertiesLikeTheServer() throws Exception {
        for (String entry : List.of(
                "dataDir=%s/my\\ d\\u0061ta",
                "dataDir %s/my data\ndataDirectory other",
                "# A comment \\\n\tdataDir : %s/my \\\r\n   data\nother=\\\ndataDir=no")) {
            String file = configure(entry.formatted(directory));
            String output =
                    run(0, directory, Map.of(), List.of(distribution.script().toString(), "stop", file));
            assertTrue(output.contains("could not find file " + directory + "/my data/zookeeper_server.pid"), output);
        }
    }

    @Test
    void aCopiedSampleCreatesNoDataDirectory() throws Exception {
        String file = configure("dataDir=./run/data", "clientPort=" + Ports.free(), "clientPortAddress=127.0.0.1");
        String output =
                run(3, directory, Map.of(), List.of(distribution.script().toString(), "start-foreground", file));
        assertTrue(output.contains("Set dataDir to an absolute path"), output);
        assertFalse(Files.exists(directory.resolve("run")));
    }

    /** The failing start must not delete the other one's pid file, or stop would find no server. */
    @Test
    void oneOfTwoConcurrentStartsReportsTheOther() throws Exception {
        String configuration = configure(
                "dataDir=" + directory.resolve("data"), "clientPort=" + Ports.free(), "clientPortAddress=127.0.0.1");
        String script = distribution.script().toString();
        try (Running one = Running.start(directory, Map.of(), List.of(script, "start", configuration));
                Running other = Running.start(directory, Map.of(), List.of(script, "start", configuration))) {
            assertEquals(1, one.exitCode() + other.exitCode(), () -> one.text() + other.text());
        } finally {
            assertTrue(run(0, directory, Map.of(), List.of(script, "stop", configuration))
                    .contains("STOPPED"));
        }
    }

    @Test
    void aServerWithItsDataInMemoryNeedsNoDataDirectory() throws Exception {
        String configuration =
                configure("plugin.storage=memory", "clientPort=" + Ports.free(), "clientPortAddress=127.0.0.1");
        String script = distribution.script().toString();
        Path pidFile = directory.resolve("zookeeper_server.pid");
        try {
            run(0, directory, Map.of(), List.of(script, "start", configuration));
            assertTrue(Files.exists(pidFile));
            run(0, directory, Map.of(), List.of(script, "stop", configuration));
            assertFalse(Files.exists(pidFile));
        } finally {
            if (Files.exists(pidFile)) {
                ProcessHandle.of(Long.parseLong(Files.readString(pidFile))).ifPresent(ProcessHandle::destroyForcibly);
            }
        }
    }

    @Test
    void cleanupReadsItsConfigurationDirectory() throws Exception {
        configure("dataDir=" + directory, "clientPort=2181");
        Files.writeString(directory.resolve("java.env"), "CLIENT_JVMFLAGS=-version\n");
        String cleanup = distribution.script().resolveSibling("zkCleanup.sh").toString();

        String text = run(0, directory, Map.of(), List.of(cleanup, "--config", "."));

        assertTrue(text.contains(System.getProperty("java.version")) && !text.contains("is not read"), text);
    }

    @Test
    void aStalePidFileDoesNotStopAnotherServer() throws Exception {
        String file = configure("dataDir=" + directory, "clientPort=2181");
        try (Member other =
                Member.standalone(distribution, Files.createDirectory(directory.resolve("other")), Map.of())) {
            long pid = other.process().pid();
            long thread;
            try (Stream<Path> tasks = Files.list(Path.of("/proc/" + pid + "/task"))) {
                thread = tasks.mapToLong(
                                task -> Long.parseLong(task.getFileName().toString()))
                        .filter(id -> id != pid)
                        .min()
                        .orElseThrow();
            }
            for (long number : List.of(pid, thread)) {
                Files.writeString(directory.resolve("zookeeper_server.pid"), Long.toString(number));
                run(0, directory, Map.of(), List.of(distribution.script().toString(), "stop", file));
                assertTrue(FourLetterWords.send(other.clientPort(), "srvr").contains("Mode: standalone"));
            }
        }
    }
}
