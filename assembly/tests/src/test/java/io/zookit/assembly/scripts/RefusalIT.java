package io.zookit.assembly.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server that refuses to start reports the cause, the location and the remedy, and changes nothing. */
class RefusalIT {
    private final Distribution distribution = Distribution.built();

    @TempDir
    Path directory = Path.of("");

    @Test
    void apacheDataIsNeverMistakenForAnEmptyDirectory() throws Exception {
        Path theirs = Files.createDirectories(directory.resolve("data/version-2"));
        Files.write(theirs.resolve("log.1"), new byte[] {'Z', 'K', 'L', 'G'});
        // The second attempt must not mistake files from the first one for Zookit data.
        for (int attempt = 0; attempt < 2; attempt++) {
            try (Running server = Member.refused(distribution, directory, "plugin.storage=mapdb")) {
                assertEquals(3, server.exitCode(), server.text());
                assertTrue(server.text().contains(theirs.toString()), server.text());
            }
        }
        assertEquals(4, Files.size(theirs.resolve("log.1")));
    }

    @Test
    void aWrongConfigurationIsReportedAsAWholeWithItsLines() throws Exception {
        try (Running server = Member.refused(
                distribution,
                directory,
                "tickTime=soon",
                "plugin.storage=rocks",
                "storage.mapdb.nosuchsetting=1",
                "maxSessionTimeout=1",
                "minSessionTimeout=2")) {
            assertEquals(2, server.exitCode(), server.text());
            String text = server.text();
            assertTrue(text.contains("zoo.cfg:7") && text.contains("soon"), text);
        }
    }

    @Test
    void allWrongPluginLinesAreReportedTogether() throws Exception {
        try (Running server =
                Member.refused(distribution, directory, "plugin.storage=rocks", "storage.mapdb.nosuchsetting=1")) {
            assertEquals(2, server.exitCode(), server.text());
            String text = server.text();
            assertTrue(text.contains("zoo.cfg:7") && text.contains("plugin.storage=rocks"), text);
            assertTrue(text.contains("mapdb") && text.contains("memory"), "what is installed: " + text);
            assertTrue(text.contains("zoo.cfg:8") && text.contains("nosuchsetting"), text);
        }
    }

    @Test
    void anUnknownKeyIsAWarningWithItsLineAndTheNearestName() throws Exception {
        try (Member server = Member.standalone(distribution, directory, "maxClientCnxs=10")) {
            String warning = server.process().awaitLine("maxClientCnxs\\b");
            assertTrue(warning.contains("zoo.cfg:7"), warning);
            assertTrue(
                    server.process().text().contains("maxClientCnxns"),
                    server.process().text());
        }
    }

    @Test
    void aPortInUseNamesThePort() throws Exception {
        try (Member first = Member.standalone(distribution, directory.resolve("one"));
                Running second =
                        Member.refused(distribution, directory.resolve("two"), "clientPort=" + first.clientPort())) {
            assertEquals(1, second.exitCode(), second.text());
            assertTrue(second.text().contains(Integer.toString(first.clientPort())), second.text());
        }
    }

    /** DNS may start after the server. The systemd unit restarts the server after exit code 1, but not after 2. */
    @Test
    void unresolvedHostNameIsNotAConfigurationError() throws Exception {
        try (Running server = Member.refused(distribution, directory, "clientPortAddress=zk1.invalid")) {
            assertEquals(1, server.exitCode(), server.text());
            assertTrue(server.text().contains("the host name zk1.invalid cannot be resolved"), server.text());
        }
    }

    @Test
    void oneDirectoryServesOneServer() throws Exception {
        try (Member first = Member.standalone(distribution, directory.resolve("one"));
                Running second = Member.refused(distribution, directory.resolve("two"), "dataDir=" + first.data())) {
            assertTrue(second.exitCode() != 0, second.text());
            assertTrue(second.text().contains(first.data().toString()), second.text());
        }
    }

    @Test
    void uncreatableDataDirectoryHasItsOwnExitCode() throws Exception {
        Path file = Files.writeString(directory.resolve("file"), "no directory");
        try (Running server = Member.refused(distribution, directory, "dataDir=" + file.resolve("data"))) {
            assertEquals(3, server.exitCode(), server.text());
            assertTrue(server.text().contains(file.resolve("data").toString()), server.text());
        }
    }

    @Test
    void anInvocationWithoutAConfigurationIsExplained() throws Exception {
        Files.createDirectories(directory.resolve("empty"));
        try (Running server = Running.start(
                directory,
                Map.of("ZOO_LOG_DIR", directory.resolve("logs").toString()),
                List.of(
                        distribution.script().toString(),
                        "--config",
                        directory.resolve("empty").toString(),
                        "start-foreground"))) {
            assertEquals(2, server.exitCode(), server.text());
            assertTrue(server.text().contains(directory.resolve("empty/zoo.cfg").toString()), server.text());
        }
    }
}
