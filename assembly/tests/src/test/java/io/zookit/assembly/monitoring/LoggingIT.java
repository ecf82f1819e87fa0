package io.zookit.assembly.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.FourLetterWords;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.assembly.fixture.ZooCfg;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Logging configurations that users bring from Apache ZooKeeper. */
class LoggingIT {
    private static final Distribution DISTRIBUTION = Distribution.built();
    private static final String OWN_ENCODER = "com.example.BracketEncoder";

    @TempDir
    Path directory = Path.of("");

    private static String configuration(String threshold, String encoder) {
        return """
                <configuration>
                  <property name="zookeeper.console.threshold" value="%s"/>
                  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
                    %s
                    <filter class="ch.qos.logback.classic.filter.ThresholdFilter">
                      <level>${zookeeper.console.threshold}</level>
                    </filter>
                  </appender>
                  <root level="INFO"><appender-ref ref="CONSOLE"/></root>
                </configuration>
                """.formatted(threshold, encoder);
    }

    private Running start(Distribution distribution, int port, Map<String, String> environment, String verb) {
        ZooCfg.write(directory, port);
        return Running.start(
                directory,
                environment,
                List.of(distribution.script().toString(), "--config", directory.toString(), verb));
    }

    /** An encoder that the distribution does not have, in a jar of its own. */
    private Path jarWithEncoder() throws Exception {
        Path source = Files.writeString(directory.resolve("BracketEncoder.java"), """
                package com.example;
                public class BracketEncoder extends ch.qos.logback.core.encoder.EncoderBase<Object> {
                    public byte[] headerBytes() { return null; }
                    public byte[] footerBytes() { return null; }
                    public byte[] encode(Object event) { return ("[[" + event + "]]\\n").getBytes(); }
                }
                """);
        String logback = Distribution.list(DISTRIBUTION.lib()).stream()
                .map(Path::toString)
                .filter(jar -> jar.contains("logback-core"))
                .findFirst()
                .orElseThrow();
        int compiled = ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-cp", logback, "-d", directory.toString(), source.toString());
        assertEquals(0, compiled);
        Path jar = directory.resolve("encoder.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry("com/example/BracketEncoder.class"));
            Files.copy(directory.resolve("com/example/BracketEncoder.class"), out);
        }
        return jar;
    }

    @Test
    void aLoggingJarIsLoadedFromTheClassPathOrLib() throws Exception {
        Path jar = jarWithEncoder();
        Files.writeString(
                directory.resolve("logback.xml"), configuration("INFO", "<encoder class=\"" + OWN_ENCODER + "\"/>"));
        try (Running server =
                start(DISTRIBUTION, Ports.free(), Map.of("CLASSPATH", jar.toString()), "start-foreground")) {
            server.awaitLine("^\\[\\[.*ready: .*]]$");
        }
        Distribution copy = DISTRIBUTION.copyTo(directory.resolve("kit"));
        Files.copy(jar, copy.lib().resolve("encoder.jar"));
        // An appender may depend on a library that a plugin bundles in another version.
        Path compression = Distribution.list(copy.plugins().resolve("storage-mapdb")).stream()
                .filter(file -> file.getFileName().toString().startsWith("lz4-"))
                .findFirst()
                .orElseThrow();
        Files.copy(compression, copy.lib().resolve("compression.jar"));
        try (Running server = start(copy, Ports.free(), Map.of(), "start-foreground")) {
            server.awaitLine("^\\[\\[.*ready: .*]]$");
        }
    }

    @Test
    void thresholdAppliesToCustomAndShippedFiles() throws Exception {
        String pattern = "<encoder><pattern>%p %m%n</pattern></encoder>";
        Files.writeString(directory.resolve("logback.xml"), configuration("ERROR", pattern));
        assertSilent(Map.of());
        String ours = Files.readString(DISTRIBUTION.directory().resolve("conf/logback.xml"));
        Files.writeString(directory.resolve("logback.xml"), ours);
        assertSilent(Map.of("JVMFLAGS", "-Dzookeeper.console.threshold=ERROR"));
        Files.writeString(
                directory.resolve("logback.xml"), ours.replace("${zookeeper.console.threshold:-ALL}", "ERROR"));
        assertSilent(Map.of());
    }

    private void assertSilent(Map<String, String> environment) throws Exception {
        int port = Ports.free();
        try (Running server = start(DISTRIBUTION, port, environment, "start-foreground")) {
            Waiting.until(() -> answers(port), server::text);
            assertFalse(server.text().contains("ready"), server.text());
        }
    }

    private static boolean answers(int port) throws IOException {
        try {
            return FourLetterWords.send(port, "srvr").contains("Mode: ");
        } catch (ConnectException notYet) {
            return false;
        }
    }

    @Test
    void ignoredLoggingConfigurationIsReportedInOneLine() throws Exception {
        Path log4j = Files.writeString(directory.resolve("log4j.properties"), "zookeeper.root.logger=INFO\n");
        try (Running printed = start(DISTRIBUTION, Ports.free(), Map.of(), "print-cmd")) {
            assertEquals(0, printed.exitCode());
            assertTrue(printed.text().contains(log4j + " has no effect"), printed.text());
        }
        Path logback = Files.writeString(
                directory.resolve("logback.xml"),
                "<configuration>\n<logger name=\"org.apache.zookeeper.server\" level=\"DEBUG\"/>\n</configuration>\n");
        try (Running printed = start(DISTRIBUTION, Ports.free(), Map.of(), "print-cmd")) {
            assertEquals(0, printed.exitCode());
            assertTrue(printed.text().contains(logback + ":2 has no effect"), printed.text());
            assertFalse(printed.text().contains("log4j.properties"), printed.text());
        }
    }

    private Running startFromClassPath(String more) {
        Path file = ZooCfg.write(directory, Ports.free());
        return Running.start(
                directory,
                Map.of(),
                List.of(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        directory + ":" + DISTRIBUTION.lib() + "/*:" + more,
                        "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                        file.toString()));
    }

    @Test
    void conditionsResourcesAndEncodersWorkHoweverTheServerIsStarted() throws Exception {
        String jars = jarWithEncoder() + ":" + Path.of("target/janino").toAbsolutePath() + "/*";
        Files.writeString(directory.resolve("log.properties"), "target=Console");
        String text = """
        <configuration scan="true" scanPeriod="100 milliseconds">
          <property resource="log.properties"/>
          <if condition='property("target").equalsIgnoreCase("console")'><then>
            <appender name="OUT" class="ch.qos.logback.core.ConsoleAppender"><encoder class="%s"/></appender>
            <root level="INFO"><appender-ref ref="OUT"/></root>
          </then></if>
        </configuration>
        """;
        Files.writeString(directory.resolve("logback.xml"), text.formatted(OWN_ENCODER));
        try (Running server = startFromClassPath(jars)) {
            server.awaitLine("^\\[\\[.*ready: .*]]$");
        }
        try (Running server = start(DISTRIBUTION, Ports.free(), Map.of("CLASSPATH", jars), "start-foreground")) {
            server.awaitLine("^\\[\\[.*ready: .*]]$");
            Files.move(
                    Files.writeString(directory.resolve("next.xml"), text.formatted("no.Such")),
                    directory.resolve("logback.xml"),
                    StandardCopyOption.ATOMIC_MOVE);
            server.awaitLine(" ERROR .*no.Such.*Logging to the console instead");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<root",
                "<if condition='true'><then><root/></then></if>",
                "<root><appender-ref ref='MISSING'/></root>"
            })
    void brokenConfigurationFallsBackToTheConsole(String content) throws Exception {
        Files.writeString(directory.resolve("logback.xml"), "<configuration>" + content + "</configuration>");
        try (Running server = start(DISTRIBUTION, Ports.free(), Map.of(), "start-foreground")) {
            server.awaitLine(" INFO .* ready: ");
            assertTrue(server.text().contains("Logging to the console instead"), server::text);
        }
    }

    @Test
    void everyThreadOfAMemberLogsInTheLayoutOfZooKeeper() throws Exception {
        try (Ensemble ensemble =
                Ensemble.ofOurs(directory, 1).with("standaloneEnabled=false").startAll()) {
            Member member = ensemble.member(1);
            member.process().awaitLine("binding to port .*:" + member.clientPort());
            member.end();
            assertEquals(
                    List.of(),
                    member.text()
                            .lines()
                            .filter(line -> line.matches("\\d{4}-.*")
                                    && !line.matches("\\S+ \\S+ \\[myid:1] - [A-Z]+ +\\[.+:.+@\\d+] - .*"))
                            .toList());
        }
    }
}
