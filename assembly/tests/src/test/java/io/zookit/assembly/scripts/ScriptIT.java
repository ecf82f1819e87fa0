package io.zookit.assembly.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.FourLetterWords;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ZooCfg;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands, environment variables and exit codes of zkServer.sh. */
@Tag("premerge")
class ScriptIT {
    @TempDir
    Path directory = Path.of("");

    private final Distribution distribution = Distribution.built();
    private final List<Path> pidFiles = new ArrayList<>();

    /** Daemons are not child processes of the test, so this stops those that a failed test has left. */
    @AfterEach
    void endLeftDaemons() throws Exception {
        for (Path file : pidFiles) {
            if (Files.exists(file)) {
                ProcessHandle.of(Long.parseLong(Files.readString(file))).ifPresent(ProcessHandle::destroyForcibly);
            }
        }
    }

    @Test
    void startStatusRestartAndStop() throws Exception {
        String configuration = configure(directory).toString();
        assertRun(1, "Error contacting service. It is probably not running.", "status", configuration);

        assertRun(0, "Starting zookeeper ... STARTED", "start", configuration);
        long pid = pid();
        assertTrue(alive(pid));
        awaitAnswer();
        assertRun(0, "Mode: standalone", "status", configuration);
        assertRun(1, "already running as process " + pid, "start", configuration);

        try (Running refused = run(Map.of("ZOO_FOOTPRINT", "tiny"), "restart", configuration)) {
            assertEquals(2, refused.exitCode(), refused.text());
        }
        assertTrue(alive(pid), "a restart that cannot succeed stops nothing");

        assertRun(0, "Stopping zookeeper ... STOPPED", "restart", configuration);
        assertFalse(alive(pid), "the first process has ended");
        assertNotEquals(pid, pid());
        awaitAnswer();

        long second = pid();
        assertRun(0, "Stopping zookeeper ... STOPPED", "stop", configuration);
        assertFalse(alive(second), "stop returns when the server has ended");
        assertFalse(Files.exists(pidFiles.get(0)));
        assertRun(0, "no zookeeper to stop", "stop", configuration);
        assertRun(1, "Error contacting service. It is probably not running.", "status", configuration);
    }

    /** Ctrl-C in the calling program, such as {@code roll}, also reaches the servers that it has started. */
    @Test
    void aDaemonIgnoresInterrupts() throws Exception {
        // A test that runs in the background inherits an ignored SIGINT.
        List<String> command = List.of(
                "env",
                "--default-signal=INT",
                distribution.script().toString(),
                "start",
                configure(directory).toString());
        Map<String, String> environment = Map.of("ZOO_LOG_DIR", directory + "/logs");
        try (Running start = Running.start(directory, environment, command)) {
            assertEquals(0, start.exitCode(), start::text);
        }
        awaitAnswer();
        // The second bit of the mask is SIGINT.
        String status = Files.readString(Path.of("/proc/" + pid() + "/status"));
        assertTrue(status.lines().anyMatch(line -> line.matches("SigIgn:.*[2367abef]")), status);
        assertRun(0, "STOPPED", "stop", directory.resolve("zoo.cfg").toString());
    }

    @Test
    void staleOrForeignPidFileDoesNotBlockStartup() throws Exception {
        String configuration = configure(directory).toString();
        Files.createDirectories(pidFiles.get(0).getParent());
        Files.writeString(pidFiles.get(0), Long.toString(ProcessHandle.current().pid()));
        assertRun(0, "STARTED", "start", configuration);
        assertRun(0, "STOPPED", "stop", configuration);
        assertTrue(ProcessHandle.current().isAlive());
    }

    @ParameterizedTest
    @ValueSource(strings = {"io.zookit.cli.Main status", "org.apache.zookeeper.server.ZooKeeperServerMain 2181 /"})
    void stopSparesAnotherProgramThatHasTheRecordedPid(String arguments) throws Exception {
        String configuration = configure(directory).toString();
        Process other = new ProcessBuilder(("bash -c read " + arguments).split(" ")).start();
        try {
            Files.createDirectories(pidFiles.get(0).getParent());
            Files.writeString(pidFiles.get(0), Long.toString(other.pid()));

            assertRun(0, "STOPPED", "stop", configuration);

            assertTrue(alive(other.pid()));
        } finally {
            other.destroy();
        }
    }

    @Test
    void serverOfAnotherUserIsNotReportedAsStopped() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "needs two users");
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/setpriv")), "needs setpriv to stop being root");
        String configuration = configure(directory).toString();
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        assertRun(0, "STARTED", "start", configuration);
        List<String> other = List.of("/usr/bin/setpriv", "--reuid=65534", "--regid=65534", "--clear-groups");
        List<String> command = new ArrayList<>(other);
        command.addAll(List.of(distribution.script().toString(), "stop", configuration));
        try (Running stop = Running.start(directory, Map.of(), command)) {
            assertEquals(1, stop.exitCode(), stop::text);
            assertTrue(stop.text().contains("cannot be stopped by this user"), stop.text());
        }
        assertTrue(alive(pid()));
        assertRun(0, "STOPPED", "stop", configuration);
    }

    /** Simulates "sh zkServer.sh" where sh is Bash. In POSIX mode, a failed redirection ends the script. */
    @Test
    void errorsAreAlsoReportedUnderAPosixShell() throws Exception {
        String configuration = configure(directory).toString();
        List<String> command = List.of("bash", "--posix", distribution.script().toString(), "status", configuration);
        try (Running status = Running.start(directory, Map.of(), command)) {
            assertEquals(1, status.exitCode(), status::text);
            assertTrue(status.text().contains("Error contacting service"), status.text());
        }
    }

    @Test
    void failedStartupReportsItsCause() throws Exception {
        String missing = directory.resolve("nowhere.cfg").toString();
        assertRun(1, "FAILED TO START", "start", missing);
        Path configuration = configure(directory);
        Files.writeString(configuration, "clientPort=notANumber\n", StandardOpenOption.APPEND);
        String output = assertRun(1, "FAILED TO START", "start", configuration.toString());
        assertTrue(output.contains("notANumber"), output);
        assertFalse(Files.exists(pidFiles.get(0)));

        try (ServerSocket taken = new ServerSocket(Ports.free(), 1, InetAddress.getLoopbackAddress())) {
            Files.writeString(configuration, "clientPort=" + taken.getLocalPort() + "\n", StandardOpenOption.APPEND);
            output = assertRun(1, "the port is in use", "start", configuration.toString());
            assertFalse(output.contains("INFO"), output);
        }
    }

    @Test
    void theConfigurationDirectoryAndItsFilesApplyInOrderOfPrecedence() throws Exception {
        Path conf = Files.createDirectories(directory.resolve("conf of mine"));
        configure(directory);
        Files.move(directory.resolve("zoo.cfg"), conf.resolve("zoo.cfg"));
        Files.copy(conf.resolve("zoo.cfg"), conf.resolve("other.cfg"));
        Files.writeString(conf.resolve("zookeeper-env.sh"), "ZK_SERVER_HEAP=123\n");
        Files.writeString(conf.resolve("java.env"), "SERVER_JVMFLAGS=\"-Dfrom.java.env=yes\"\n");
        Map<String, String> noFlags = Map.of("SERVER_JVMFLAGS", "", "JVMFLAGS", "-Dfrom.jvmflags=*");

        String printed = printed(noFlags, "--config", conf.toString(), "print-cmd");
        assertTrue(printed.contains("-Xmx123m -Dfrom.java.env=yes -Dfrom.jvmflags="), printed);
        assertTrue(printed.contains("Using config: " + conf.resolve("zoo.cfg")), printed);
        printed = printed(noFlags, "--config", conf.toString(), "print-cmd", "other.cfg");
        assertTrue(printed.contains("Using config: " + conf.resolve("other.cfg")), printed);
        printed = printed(Map.of("ZOOCFGDIR", conf.toString(), "ZOOCFG", "other.cfg"), "print-cmd");
        assertTrue(printed.contains("Using config: " + conf.resolve("other.cfg")), printed);
    }

    @Test
    void optionContainingASpaceCanBeQuoted() throws Exception {
        String configuration = configure(directory).toString();
        String flags = "-Dfirst='/a folder/file' -XX:OnError=\"kill -9 %p\"\n '-Dwhole=of it'";
        String printed = printed(Map.of("JVMFLAGS", flags), "print-cmd", configuration);
        assertTrue(printed.contains("-Dfirst=/a\\ folder/file -XX:OnError=kill\\ -9\\ %p -Dwhole=of\\ it "), printed);
        printed = printed(Map.of("JVMFLAGS", "-Da=\"x\" -Db=\"y\" -Dc=it's -Dd=it's"), "print-cmd", configuration);
        assertTrue(
                printed.contains("-Da=\\\"x\\\" -Db=\\\"y\\\" -Dc=it\\'s -Dd=it\\'s "),
                "quotes without a blank are part of an option, as for Apache's script: " + printed);
    }

    @Test
    void stopFailsIfARelativePidFileDoesNotIdentifyTheRunningServer() throws Exception {
        Path configuration = directory.resolve("relative.cfg");
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            Files.writeString(
                    configuration, "dataDir=./data\nclientPortAddress=127.0.0.1\nclientPort=" + server.getLocalPort());
            assertRun(1, "The working directory is " + directory.toRealPath(), "stop", configuration.toString());
        }
        assertRun(0, "no zookeeper to stop", "stop", configuration.toString());
    }

    @Test
    void theServerIsTheProcessThatWasStartedAndShowsItsOptions() throws Exception {
        Path configuration = configure(directory);
        try (Running server =
                run(Map.of("JVMFLAGS", "-Dmarker.of.this.test=1"), "start-foreground", configuration.toString())) {
            server.awaitLine(Member.READY);
            String command = Files.readString(Path.of("/proc/" + server.pid() + "/cmdline"));
            assertTrue(command.contains("-Dmarker.of.this.test=1"), command);
            assertTrue(command.contains("--module-path"), command);
            assertTrue(command.contains("QuorumPeerMain"), "monitors and scripts look for this name");
            assertFalse(command.contains("-cp"), command);
            assertTrue(command.contains(configuration.toString()), "the configuration stays on the command line");
            server.terminate();
            assertEquals(143, server.exitCode(), "as a JVM ends after SIGTERM");
        }
    }

    @Test
    void theShellRemainsTheParentProcessOnRequest() throws Exception {
        Path configuration = configure(directory);
        Files.writeString(configuration, "clientPort=notANumber\n", StandardOpenOption.APPEND);
        try (Running shell = run(Map.of("ZOO_NOEXEC", "true"), "start-foreground", configuration.toString())) {
            assertEquals(2, shell.exitCode(), shell.text());
        }
    }

    @Test
    void pathsWithSpacesRelativePathsAndLinksWork() throws Exception {
        Path home = Files.createDirectories(directory.resolve("a place with spaces"));
        Distribution copy = distribution.copyTo(home.resolve("the kit"));
        Path link = Files.createDirectories(home.resolve("links")).resolve("zkServer.sh");
        Files.createSymbolicLink(link, Path.of("../the kit/bin/zkServer.sh"));
        int port = Ports.free();
        Files.write(
                home.resolve("my zoo.cfg"),
                List.of("tickTime=2000", "dataDir=my data", "clientPort=" + port, "clientPortAddress=127.0.0.1"));
        try (Running server =
                Running.start(home, Map.of(), List.of("links/zkServer.sh", "start-foreground", "./my zoo.cfg"))) {
            server.awaitLine(Member.READY);
            assertTrue(FourLetterWords.send(port, "srvr").contains("Mode: standalone"));
        }
        assertTrue(Files.isDirectory(home.resolve("my data")));
        assertTrue(Files.isDirectory(copy.directory().resolve("logs")), "logs lie beside bin unless told otherwise");
    }

    @Test
    void aReadOnlyInstallationServesWithItsDataElsewhere() throws Exception {
        Distribution copy = distribution.copyTo(directory.resolve("kit"));
        configure(directory);
        List<String> command = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            // Root ignores file permissions.
            assumeTrue(Files.isExecutable(Path.of("/usr/bin/setpriv")), "needs setpriv to stop being root");
            command.addAll(List.of("/usr/bin/setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
        }
        command.addAll(List.of(
                copy.script().toString(),
                "start-foreground",
                directory.resolve("zoo.cfg").toString()));
        try (Running freeze = Running.start(
                directory,
                Map.of(),
                List.of("chmod", "-R", "a-w", copy.directory().toString()))) {
            assertEquals(0, freeze.exitCode());
        }
        try (Running server = Running.start(directory, Map.of(), command)) {
            server.awaitLine(Member.READY);
        } finally {
            Running thaw = Running.start(
                    directory,
                    Map.of(),
                    List.of("chmod", "-R", "u+w", copy.directory().toString()));
            thaw.exitCode();
        }
        assertFalse(Files.exists(copy.directory().resolve("logs")));
        assertTrue(Files.isDirectory(directory.resolve("data/logs")));
    }

    @Test
    void logAndPidFilesUseTheConfiguredLocations() throws Exception {
        String configuration = configure(directory).toString();
        Path pidFile = directory.resolve("run/zk.pid");
        pidFiles.add(pidFile);
        Map<String, String> environment = new HashMap<>(Map.of(
                "ZOOPIDFILE",
                pidFile.toString(),
                "ZOO_LOG_DIR",
                directory.resolve("my logs").toString(),
                "ZOO_LOG_FILE",
                "a/server.log",
                "ZOO_LOG4J_PROP",
                "INFO,ROLLINGFILE"));
        Running start = run(environment, "start", configuration);
        assertEquals(0, start.exitCode(), start.text());
        assertTrue(Files.exists(pidFile));
        awaitAnswer();
        assertTrue(Files.readString(directory.resolve("my logs/a/server.log")).contains("INFO"));
        assertEquals("", Files.readString(directory.resolve("my logs/a/server.out")), "no line twice");
        Running stop = run(environment, "stop", configuration);
        assertEquals(0, stop.exitCode(), stop.text());
        assertFalse(Files.exists(pidFile));
    }

    @Test
    void commonSpellingsOfLogLevelAndAppendersAreAccepted() throws Exception {
        String configuration = configure(directory).toString();
        for (String written : List.of("INFO, CONSOLE", "info,console", " Info , Console ", "INFO,CONSOL")) {
            String command = printed(Map.of("ZOO_LOG4J_PROP", written), "print-cmd", configuration);
            assertTrue(
                    command.contains("-Dzookit.log.level=INFO -Dzookit.log.console=CONSOLE"), written + ": " + command);
        }
        String unknown = printed(Map.of("ZOO_LOG4J_PROP", "LOUD,ROLLINGFILE"), "print-cmd", configuration);
        assertTrue(unknown.contains("LOUD is not a log level"), unknown);
        assertTrue(unknown.contains("-Dzookit.log.level=INFO -Dzookit.log.console=NONE"), unknown);
    }

    @Test
    void logFileWithAPathIsWrittenToThatPath() throws Exception {
        Path file = directory.resolve("var/log/zk.log");
        String command = printed(
                Map.of("ZOO_LOG_FILE", file.toString()),
                "print-cmd",
                configure(directory).toString());
        assertTrue(
                command.contains("-Dzookeeper.log.dir=" + file.getParent() + " -Dzookeeper.log.file=zk.log "), command);
        assertTrue(command.contains("> " + file.resolveSibling("zk.out")), command);
    }

    @Test
    void startupWithoutConfigurationUsesTheSampleAndLogsIt() throws Exception {
        Distribution copy = distribution.copyTo(directory.resolve("kit"));
        Path conf = copy.directory().resolve("conf");
        Files.writeString(
                conf.resolve("zoo_sample.cfg"),
                "dataDir=" + directory.resolve("data") + "\nclientPort=0\nclientPortAddress=127.0.0.1\n");
        List<String> start = List.of(copy.script().toString(), "start-foreground");
        try (Running server = Running.start(directory, Map.of(), start)) {
            server.awaitLine(Member.READY);
            assertTrue(server.text().contains("copy it to " + conf.resolve("zoo.cfg")), server.text());
        }
        Files.writeString(conf.resolve("zoo.cfg"), "clientPort=notANumber\n");
        try (Running server = Running.start(directory, Map.of(), start)) {
            assertEquals(2, server.exitCode(), "zoo.cfg counts as soon as there is one");
        }
    }

    /** Some service units call Java directly instead of the script. */
    @Test
    void aServerStartsFromTheClassPathByTheNameThatUnitsUse() throws Exception {
        Path configuration = configure(directory);
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-cp",
                distribution.lib() + "/*:" + distribution.directory().resolve("conf"),
                "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                configuration.toString());
        try (Running server = Running.start(directory, Map.of(), command)) {
            server.awaitLine(Member.READY);
        }
    }

    @Test
    void aDataDirectoryIsNotMadeWhenThatIsForbidden() throws Exception {
        String configuration = configure(directory).toString();
        Running refused = run(Map.of("ZOO_DATADIR_AUTOCREATE_DISABLE", "1"), "start", configuration);
        assertEquals(1, refused.exitCode());
        assertTrue(refused.text().contains("ZooKeeper data directory is missing at "), refused.text());
        assertFalse(Files.exists(directory.resolve("data")));
    }

    @Test
    void versionHasOneLineOfStandardOutput() throws Exception {
        String script = distribution.script().toString();
        List<String> command = List.of("sh", "-c", "\"$0\" version 2> /dev/null", script);
        try (Running run = Running.start(directory, Map.of(), command)) {
            assertEquals(0, run.exitCode(), run.text());
            assertTrue(run.text().strip().matches("Zookit server, version [\\d.]+-zookit-\\S+"), run.text());
        }
    }

    @Test
    void versionAndUsage() throws Exception {
        assertRun(0, System.getProperty("zookit.version"), "version");
        assertRun(0, "Built from commit ", "version");
        assertRun(0, "start|start-foreground|stop|version|restart|status|print-cmd", "nonsense");
        assertRun(0, "Usage:");
    }

    @Test
    void thePrintedCommandStartsTheServer() throws Exception {
        Path configuration = configure(directory);
        Running printed = run(Map.of(), "print-cmd", configuration.toString());
        assertEquals(0, printed.exitCode());
        String command = printed.text().lines().reduce((first, last) -> last).orElseThrow();
        Files.createDirectories(directory.resolve("logs"));
        try (Running server =
                Running.start(directory, Map.of(), List.of("bash", "-c", "exec " + command.replaceFirst("> .*", "")))) {
            server.awaitLine(Member.READY);
        }
    }

    private Path configure(Path home) {
        Path configuration = ZooCfg.write(home, Ports.free());
        pidFiles.add(home.resolve("data/zookeeper_server.pid"));
        return configuration;
    }

    private Running run(Map<String, String> environment, String... arguments) {
        Map<String, String> all = new HashMap<>(environment);
        all.putIfAbsent("ZOO_LOG_DIR", directory.resolve("logs").toString());
        List<String> command = new ArrayList<>(List.of(distribution.script().toString()));
        command.addAll(List.of(arguments));
        return Running.start(directory, all, command);
    }

    private String printed(Map<String, String> environment, String... arguments) throws InterruptedException {
        try (Running run = run(environment, arguments)) {
            assertEquals(0, run.exitCode(), run.text());
            return run.text();
        }
    }

    private String assertRun(int exitCode, String expected, String... arguments) throws InterruptedException {
        try (Running run = run(Map.of(), arguments)) {
            assertEquals(exitCode, run.exitCode(), run.text());
            assertTrue(run.text().contains(expected), () -> expected + " is not in:\n" + run.text());
            return run.text();
        }
    }

    private long pid() throws Exception {
        return Long.parseLong(Files.readString(pidFiles.get(0)));
    }

    /** A zombie process still has an entry, but no command line. */
    private static boolean alive(long pid) throws IOException {
        try {
            return !Files.readString(Path.of("/proc/" + pid + "/cmdline")).isEmpty();
        } catch (NoSuchFileException ended) {
            return false;
        }
    }

    /** Polls the daemon until it responds, because it does not signal readiness. */
    private void awaitAnswer() throws Exception {
        String line = Files.readAllLines(directory.resolve("zoo.cfg")).stream()
                .filter(text -> text.startsWith("clientPort="))
                .findFirst()
                .orElseThrow();
        int port = Integer.parseInt(line.substring("clientPort=".length()));
        long deadline = System.nanoTime() + Running.PATIENCE.toNanos();
        while (true) {
            try {
                if (FourLetterWords.send(port, "srvr").contains("Mode: ")) {
                    return;
                }
            } catch (ConnectException notYet) {
                assertTrue(System.nanoTime() < deadline, "no server answers on " + port);
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
            }
        }
    }
}
