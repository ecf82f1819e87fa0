package io.zookit.assembly.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.PluginCompiler;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.assembly.fixture.ZooCfg;
import io.zookit.ports.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The class archives, which speed up every startup after the first. */
@Tag("premerge")
class ClassArchiveIT {
    @TempDir
    Path directory = Path.of("");

    private Running run(Distribution distribution, Map<String, String> environment, String verb) {
        return Running.start(
                directory,
                environment,
                List.of(distribution.script().toString(), "--config", directory.toString(), verb));
    }

    private void assertDone(Distribution distribution, Map<String, String> environment, String verb) throws Exception {
        try (Running done = run(distribution, environment, verb)) {
            assertEquals(0, done.exitCode(), done::text);
        }
    }

    @Test
    void firstStartupCreatesTheClassArchive() throws Exception {
        Distribution kit = Distribution.built().copyTo(directory.resolve("kit"));
        Path archive = kit.directory().resolve("classes.jsa");
        ZooCfg.write(directory, Ports.free());

        assertDone(kit, Map.of("ZOO_CLASS_ARCHIVE", "none"), "start");
        assertDone(kit, Map.of(), "stop");
        assertFalse(Files.exists(archive) || Files.exists(directory.resolve("kit/classes.jsa.busy")));

        // These settings are for the server. The training server that creates the archive must not use its log or
        // memory settings.
        String settings =
                "export ZOO_LOG4J_PROP=INFO,ROLLINGFILE ZOO_NOEXEC=true ZOO_LOG_FILE=" + directory + "/own.log\n";
        Path variables = Files.writeString(directory.resolve("zookeeper-env.sh"), settings);
        Path options = Files.writeString(directory.resolve("java.env"), "JVMFLAGS='-Xms128m -Xmx128m'\n");
        assertDone(kit, Map.of(), "start");
        try {
            // A second daemon would keep a service manager from finding the main process.
            ProcessHandle server = ProcessHandle.of(
                            Long.parseLong(Files.readString(directory.resolve("data/zookeeper_server.pid"))))
                    .orElseThrow();
            assertTrue(server.children().findAny().isPresent() || Files.exists(archive));
            Waiting.until(
                    () -> Files.exists(archive) && !Files.exists(directory.resolve("kit/classes.jsa.busy")),
                    () -> archive + " is there, and the process that makes it has ended");
        } finally {
            assertDone(kit, Map.of(), "stop");
        }
        assertFalse(Files.exists(directory.resolve("kit/classes.jsa.new")));
        try (var lines = Files.lines(directory.resolve("own.log"))) {
            assertEquals(1, lines.filter(line -> line.contains("ready: ")).count());
        }
        Files.delete(variables);
        Files.delete(options);

        // Java ignores an unusable archive silently, so the test checks where the classes were loaded from.
        assertTrue(Files.exists(kit.directory().resolve("client-classes.jsa")));
        Path loadedByClient = directory.resolve("loaded-by-client");
        try (Running client = Running.start(
                directory,
                Map.of("CLIENT_JVMFLAGS", "-Xlog:class+load:file=" + loadedByClient),
                List.of(
                        kit.directory().resolve("bin/zkCli.sh").toString(),
                        "-server",
                        "127.0.0.1:" + Ports.free(),
                        "history"))) {
            assertEquals(0, client.exitCode(), client::text);
        }
        assertArchived(loadedByClient, "io.zookit.");
        Path loadedByTool = directory.resolve("loaded-by-tool");
        try (Running tool = Running.start(
                directory,
                Map.of("CLIENT_JVMFLAGS", "-Xlog:class+load:file=" + loadedByTool),
                List.of(kit.directory().resolve("bin/zkTool.sh").toString(), "status", "--help"))) {
            assertEquals(0, tool.exitCode(), tool::text);
        }
        assertArchived(loadedByTool, "picocli.CommandLine ");
        Path loaded = directory.resolve("loaded");
        try (Running server = run(kit, Map.of("JVMFLAGS", "-Xlog:class+load:file=" + loaded), "start-foreground")) {
            server.awaitLine(Member.READY);
        }
        assertArchived(loaded, "io.zookit.server.ZookitServer ");
        assertArchived(loaded, "io.netty.channel.DefaultChannelPipeline ");

        Path loadedByMember = directory.resolve("loaded-by-member");
        Path data = Files.createDirectory(directory.resolve("member"));
        Files.writeString(data.resolve("myid"), "1");
        Files.write(
                directory.resolve("zoo.cfg"),
                List.of(
                        "dataDir=" + data,
                        "clientPort=" + Ports.free(),
                        "admin.enableServer=false",
                        "standaloneEnabled=false",
                        "initLimit=10",
                        "syncLimit=5",
                        "server.1=127.0.0.1:" + Ports.free() + ":" + Ports.free()));
        try (Running member =
                run(kit, Map.of("JVMFLAGS", "-Xlog:class+load:file=" + loadedByMember), "start-foreground")) {
            member.awaitLine("leader in epoch");
        }
        assertArchived(loadedByMember, "io.zookit.zab.ZabNode ");

        assertOtherOptionsCostOnlySpeed(kit);
        assertLaterAdditionsKeepAnArchive(kit);

        // In a copy, the archived classes would keep their old location, and Logback's sealed packages would fail to
        // load.
        Distribution copy = kit.copyTo(directory.resolve("copy"));
        Path index = kit.directory().resolve("index-of-classes.jsa");
        Files.copy(archive, copy.directory().resolve(archive.getFileName()));
        Files.copy(index, copy.directory().resolve(index.getFileName()));
        assertFalse(usesArchive(copy));

        // The JVM would reject an outdated archive and then run without the JDK's default archive too.
        assertTrue(usesArchive(kit));
        Path jar;
        try (var jars = Files.list(kit.directory().resolve("lib"))) {
            jar = jars.findFirst().orElseThrow();
        }
        Files.setLastModifiedTime(
                jar, FileTime.from(Files.getLastModifiedTime(index).toInstant().plusSeconds(10)));
        assertFalse(usesArchive(kit));
        Files.setLastModifiedTime(jar, FileTime.fromMillis(0));
        assertTrue(usesArchive(kit));
        String entries = Files.readString(index);
        Files.delete(index);
        Files.writeString(index, entries.replaceAll("for Java [0-9.]+", "for Java 11.0.2"));
        assertFalse(usesArchive(kit));
    }

    private void writeStatusListener(Distribution kit, Path jar, String message) throws Exception {
        Path source = Files.writeString(directory.resolve("Listener.java"), """
                public class Listener extends ch.qos.logback.core.status.NopStatusListener {
                    public Listener() { System.out.println("%s"); }
                }
                """.formatted(message));
        PluginCompiler.tool(
                "javac", List.of("-p", kit.lib().toString(), "--add-modules=ch.qos.logback.core", source.toString()));
        PluginCompiler.tool("jar", List.of("-cf", jar.toString(), "-C", directory.toString(), "Listener.class"));
    }

    @Test
    void anInterruptedScriptStopsTheTrainingServer() throws Exception {
        Distribution kit = Distribution.built().copyTo(directory.resolve("kit"));
        ZooCfg.write(directory, Ports.free());
        try (Running archive = startArchiving(kit, Map.of())) {
            Waiting.until(() -> trainingServer(archive).isPresent(), archive::text);
            ProcessHandle server = trainingServer(archive).orElseThrow();
            try {
                archive.terminate();
                archive.exitCode();
                assertFalse(server.isAlive());
            } finally {
                server.destroyForcibly();
            }
        }
    }

    private static Optional<ProcessHandle> trainingServer(Running script) {
        return ProcessHandle.of(script.pid()).stream()
                .flatMap(ProcessHandle::children)
                .filter(child -> child.info().commandLine().orElse("").contains("-XX:AOTMode=record"))
                .findFirst();
    }

    private Running startArchiving(Distribution kit, Map<String, String> environment) {
        return Running.start(
                directory,
                environment,
                List.of(kit.directory() + "/bin/zkArchive.sh", "--config", directory.toString()));
    }

    /** Java would run a cached class after its jar has been replaced, and cannot cache a class path with a directory. */
    @Test
    void theTrainingServerHasNoSettingPluginOrClassPathOfTheUser() throws Exception {
        Distribution kit = Distribution.built().copyTo(directory.resolve("kit"));
        Path production = Files.createDirectory(directory.resolve("production"));
        ZooCfg.write(directory, Ports.free(), "plugin.session=missing", "audit.enable=true");
        Files.writeString(Files.createDirectory(kit.plugins().resolve("own")).resolve("own.jar"), "not a jar");
        Files.writeString(kit.directory().resolve("conf/logback.xml"), """
                <configuration>
                  <appender name="FILE" class="ch.qos.logback.core.FileAppender">
                    <file>%s/server.log</file>
                    <encoder><pattern>%%m%%n</pattern></encoder>
                  </appender>
                  <root level="INFO"><appender-ref ref="FILE"/></root>
                </configuration>
                """.formatted(production));
        Path jar = directory.resolve("listener.jar");
        writeStatusListener(kit, jar, "original listener");
        Files.writeString(directory.resolve("java.env"), """
                export CLASSPATH=%s
                export JVMFLAGS='-cp %s -Dlogback.statusListenerClass=Listener -XX:+UseCompactObjectHeaders'
                """.formatted(directory, jar));
        Map<String, String> environment = Map.of(
                "SERVER_JVMFLAGS",
                "-Dzookeeper.snapCount=invalid",
                "JAVA_TOOL_OPTIONS",
                "-Xlog:gc:file=" + production.resolve("gc.log"));
        try (Running archive = startArchiving(kit, environment)) {
            assertEquals(0, archive.exitCode(Running.PATIENCE.multipliedBy(5)), archive::text);
        }
        assertEquals(List.of(), List.of(production.toFile().list()));

        Distribution.delete(kit.plugins().resolve("own"));
        Files.delete(kit.directory().resolve("conf/logback.xml"));
        Distribution.copy(
                Distribution.built().directory().resolve("conf/logback.xml"),
                kit.directory().resolve("conf/logback.xml"));
        ZooCfg.write(directory, Ports.free());
        writeStatusListener(kit, jar, "replaced listener");
        Path loaded = directory.resolve("loaded");
        try (Running server =
                run(kit, Map.of("SERVER_JVMFLAGS", "-Xlog:class+load:file=" + loaded), "start-foreground")) {
            server.awaitLine(Member.READY);
            assertTrue(server.text().contains("replaced listener"), server::text);
        }
        // Java would have rejected an archive with the other layout of objects.
        assertArchived(loaded, "io.zookit.server.ZookitServer ");
    }

    @Test
    void theTrainingServerNeedsOneOfTheStandardStorages() throws Exception {
        Distribution kit = Distribution.built().copyTo(directory.resolve("kit"));
        for (String storage : List.of("mapdb", "files", "memory")) {
            Distribution.delete(kit.plugins().resolve("storage-" + storage));
        }
        ToolRun.of(directory, Map.of(), List.of(kit.directory() + "/bin/zkArchive.sh"))
                .expect(1, "lacks a standard storage");
    }

    /** These options overlap with those for the archive, make Java reject it, or would stop a startup that uses it. */
    private void assertOtherOptionsCostOnlySpeed(Distribution kit) throws Exception {
        for (String option : List.of(
                "-XX:+UnlockDiagnosticVMOptions -XX:+DebugNonSafepoints",
                "-XX:-UnlockDiagnosticVMOptions",
                "-XX:-UseCompressedOops",
                "-XX:+UseCompactObjectHeaders",
                "--add-modules=java.instrument",
                "-Xms256m -Xmn255m",
                "-Xshare:auto",
                "-XX:DumpLoadedClassList=" + directory.resolve("list"))) {
            try (Running java = run(kit, Map.of("JVMFLAGS", option + " --dry-run"), "start-foreground")) {
                assertEquals(0, java.exitCode(), java::text);
                assertFalse(java.text().matches("(?is).*\\b(warning|error)\\b.*"), java::text);
            }
        }
    }

    /** Java rejects the linked cache with each of these additions, and would then load every class from its jar. */
    private void assertLaterAdditionsKeepAnArchive(Distribution kit) throws Exception {
        assertTrue(printedCommand(kit).contains("/linked-classes.jsa"));
        for (Map<String, String> addition : List.of(
                Map.of(
                        "CLASSPATH",
                        Files.createDirectory(directory.resolve("appenders")).toString()),
                Map.of("JMXLOCALONLY", "false"),
                Map.of("JVMFLAGS", "--add-modules=java.instrument"),
                Map.of("JVMFLAGS", "--add-opens=java.base/java.net=ALL-UNNAMED"))) {
            Map<String, String> environment = new HashMap<>(addition);
            Path loaded = directory.resolve("loaded-with-addition");
            Files.deleteIfExists(loaded);
            environment.put("SERVER_JVMFLAGS", "--dry-run -Xlog:class+load:file=" + loaded);
            assertDone(kit, environment, "start-foreground");
            assertArchived(loaded, "org.apache.zookeeper.server.quorum.QuorumPeerMain ");
        }
    }

    private boolean usesArchive(Distribution kit) throws Exception {
        return printedCommand(kit).contains("AOTCache");
    }

    private String printedCommand(Distribution kit) throws Exception {
        try (Running command = run(kit, Map.of(), "print-cmd")) {
            assertEquals(0, command.exitCode(), command::text);
            return command.text();
        }
    }

    private static void assertArchived(Path loaded, String name) throws Exception {
        try (var lines = Files.lines(loaded)) {
            assertTrue(lines.anyMatch(line -> line.contains(" " + name) && line.contains("shared objects file")));
        }
    }
}
