package io.zookit.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client address when both the keys and the server's own line specify it. */
class ClientListenerTest {
    private static final Map<String, String> TLS_AND_HOST =
            Map.of("secureClientPort", "2281", "clientPortAddress", "127.0.0.1");

    private static final String THREE =
            "initLimit=10\nsyncLimit=5\nserver.2=b:2888:3888;2181\nserver.3=c:2888:3888;2181\n";

    @TempDir
    private Path directory;

    private Config read(String myid, String lines) throws IOException {
        if (!myid.isEmpty()) {
            Files.writeString(directory.resolve("myid"), myid);
        }
        Path file = Files.writeString(directory.resolve("zoo.cfg"), "dataDir=" + directory + "\n" + lines);
        return Config.read(List.of(file.toString()), Map.of());
    }

    private void assertListens(String host, int port, Config config) {
        assertEquals(List.of(), Problem.errorsOf(config.problems()));
        assertEquals(host, config.clientPortAddress().orElse("everywhere"));
        assertEquals(OptionalInt.of(port), config.clientPort());
    }

    @Test
    void anEmbeddedServerIsOnLoopbackUnlessItHasAPortOrAnAddress() throws IOException {
        assertListens("127.0.0.1", 0, embedded().build());
        assertListens("everywhere", 0, embedded().set("clientPort", 0).build());
        assertListens(
                "everywhere", 0, embedded().set("clientPortAddress", "0.0.0.0").build());
        assertListens(
                "10.1.1.1", 0, embedded().set("clientPortAddress", "10.1.1.1").build());

        Files.writeString(directory.resolve("myid"), "1");
        Config.Builder member =
                embedded().set("initLimit", 10).set("syncLimit", 5).set("server.2", "b:2888:3888");
        assertListens("127.0.0.1", 0, member.set("server.1", "a:2888:3888").build());
        assertListens(
                "everywhere", 2181, member.set("server.1", "a:2888:3888;2181").build());
    }

    private Config.Builder embedded() {
        return Config.builder().dataDir(directory);
    }

    @Test
    void theServerLineNarrowsAPortThatIsOpenEverywhere() throws IOException {
        String line = "clientPort=2181\nserver.1=127.0.0.1:2888:3888;127.0.0.1:2181\n";
        assertListens("127.0.0.1", 2181, read("", line));
        assertListens("127.0.0.1", 2181, read("1\n", line));
        assertListens("127.0.0.1", 2181, read("1\n", THREE + line));
        assertListens("everywhere", 2181, read("1\n", THREE + "clientPort=2181\nserver.1=a:2888:3888;2181\n"));
    }

    @Test
    void aServerLineThatNamesTheSecurePortOpensNoPlaintextPort() throws IOException {
        String lines = "secureClientPort=2281\nserver.1=a:2888:3888;127.0.0.1:2281\n";
        for (Config config : List.of(read("", lines), read("1\n", THREE + lines))) {
            assertEquals(List.of(), config.problems());
            assertEquals(OptionalInt.empty(), config.clientPort());
            assertEquals("127.0.0.1", config.secureClientPortAddress().orElse("everywhere"));
        }
        Config explicit = read("1\n", THREE + lines + "secureClientPortAddress=127.0.0.2\n");
        assertEquals("127.0.0.2", explicit.secureClientPortAddress().orElse("everywhere"));
        Config both = read("1\n", THREE + lines + "clientPort=2281\n");
        assertEquals(1, Problem.errorsOf(both.problems()).size());
    }

    @Test
    void theThirdFieldOfTheOwnLineIsTheSecureAddress() throws IOException {
        Config both = read("1\n", THREE + "server.1=a:2888:3888;2181;127.0.0.1:2281\n");
        assertListens("everywhere", 2181, both);
        assertEquals(OptionalInt.of(2281), both.secureClientPort());
        assertEquals(Optional.of("127.0.0.1"), both.secureClientPortAddress());

        Config secureOnly = read("", "server.1=a:2888:3888;;2281\nsecureClientPortAddress=127.0.0.2\n");
        assertEquals(List.of(), secureOnly.problems());
        assertEquals(OptionalInt.empty(), secureOnly.clientPort());
        assertEquals(OptionalInt.of(2281), secureOnly.secureClientPort());
        assertEquals(Optional.of("127.0.0.2"), secureOnly.secureClientPortAddress());

        Config another = read("2\n", THREE + "server.1=a:2888:3888;2181;2281\n");
        assertEquals(OptionalInt.empty(), another.secureClientPort());
    }

    @Test
    void theThirdFieldOverridesTheKeyWithAWarning() throws IOException {
        Config config = read("1\n", THREE + "secureClientPort=2280\nserver.1=a:2888:3888;2181;2281\n");
        assertEquals(OptionalInt.of(2281), config.secureClientPort());
        assertEquals(List.of(), Problem.errorsOf(config.problems()));
        assertEquals(1, config.problems().size());
    }

    @Test
    void theSecurePortOfALineMustDifferFromItsOtherPorts() throws IOException {
        for (String port : List.of("2181", "2888", "3888", "x")) {
            Config config = read("1\n", THREE + "server.1=a:2888:3888;2181;" + port + "\n");
            assertTrue(Problem.errorsOf(config.problems()).toString().contains("server.1="), port);
        }
    }

    @Test
    void effectiveEntriesHaveDerivedValuesAndTheirOrigin() throws IOException {
        List<String> shown =
                read("", "server.1=a:2888:3888;2182\ntickTime=100\nsnapCount=1\n").effectiveEntries().stream()
                        .map(ConfigEntry::shown)
                        .toList();
        for (String expected : List.of(
                "zoo.cfg:2 clientPort=2182",
                "zoo.cfg:3 tickTime=100",
                "zoo.cfg:4 snapCount=2",
                "maxSessionTimeout=2000 (default)",
                "dataLogDir=" + directory + " (default)")) {
            assertTrue(shown.contains(expected), expected + " in " + shown);
        }
    }

    @Test
    void onlyTheServersOwnLineApplies() throws IOException {
        String lines =
                "clientPort=2181\nserver.1=a:1:2;127.0.0.1:2181\nserver.2=b:1:2;2181\ninitLimit=1\nsyncLimit=1\n";
        assertListens("everywhere", 2181, read("2\n", lines));
        Config unknown = Config.parse("zoo.cfg", "dataDir=/d\n" + lines, Map.of());
        assertEquals(new Ensemble.ClientAddress("127.0.0.1", 2181), unknown.clientAddress(1));
        assertEquals(new Ensemble.ClientAddress(Config.ALL_ADDRESSES, 2181), unknown.clientAddress(2));
    }

    @Test
    void anEmptyAddressMeansLoopback() throws IOException {
        Config config = read("", "clientPort=2181\nclientPortAddress=\n");
        assertListens("127.0.0.1", 2181, config);
        assertEquals(
                List.of(Problem.warning(
                        "zoo.cfg:3 clientPortAddress=: is empty, so only clients on this machine can connect. Specify an"
                                + " address, or remove the line to listen on all interfaces.")),
                config.problems());
        assertListens("everywhere", 2181, read("", "clientPort=2181\nclientPortAddress=0.0.0.0\n"));
        assertListens("::1", 2181, read("", "clientPort=2181\nclientPortAddress=[::1]\n"));
    }

    @Test
    void clientPortConflictingWithOwnServerLineIsRejected() throws IOException {
        assertEquals(
                List.of(
                        "zoo.cfg:2 clientPort=2181: conflicts with zoo.cfg:3 server.1=a:1:2;2182 about the client address."
                                + " Remove this line, or make both the same."),
                Problem.errorsOf(
                        read("1\n", "clientPort=2181\nserver.1=a:1:2;2182\n").problems()));
        // An empty address means loopback, but the server line specifies all addresses.
        assertTrue(Problem.errorsOf(read("1\n", "clientPort=2181\nclientPortAddress=\nserver.1=a:1:2;2181\n")
                        .problems())
                .get(0)
                .startsWith("zoo.cfg:3 clientPortAddress=: conflicts with"));
        assertTrue(Problem.errorsOf(
                        read("1\n", "clientPort=2181\nclientPortAddress=10.0.0.1\nserver.1=a:1:2;10.0.0.2:2181\n")
                                .problems())
                .get(0)
                .contains("conflicts with"));
    }

    @Test
    void clientPortAddressAloneIsValidatedAgainstTheServerLine() throws IOException {
        String narrow = "clientPortAddress=127.0.0.1\nserver.1=a:1:2;";
        assertListens("127.0.0.1", 2181, read("1\n", narrow + "127.0.0.1:2181\n"));
        assertListens("everywhere", 2181, read("1\n", "clientPortAddress=0.0.0.0\nserver.1=a:1:2;2181\n"));
        assertEquals(
                List.of(
                        "zoo.cfg:2 clientPortAddress=127.0.0.1: conflicts with zoo.cfg:3 server.1=a:1:2;2181 about the client"
                                + " address. Remove this line, or make both the same."),
                Problem.errorsOf(read("1\n", narrow + "2181\n").problems()));
        assertListens("127.0.0.1", 2181, Config.parse("zoo.cfg", "dataDir=/d\n" + narrow + "2181\n", Map.of()));
    }

    @Test
    void withoutMyidTheKeysApplyAndAWarningIsReported() throws IOException {
        Config config = read("", "clientPort=2181\nserver.1=a:1:2;127.0.0.1:2182\n");
        assertListens("everywhere", 2181, config);
        assertTrue(config.problems().get(0).message().contains("because there is no myid file"));
    }

    @Test
    void hostNameMayMatchTheAddressInTheServerLine() throws IOException {
        assertListens(
                "10.0.0.1",
                2181,
                read("1\n", "clientPort=2181\nclientPortAddress=zk1\nserver.1=a:1:2;10.0.0.1:2181\n"));
    }

    private Config embedded(String clientFields, Map<String, String> keys) throws IOException {
        Files.writeString(directory.resolve("myid"), "1");
        Config.Builder builder = Config.builder().dataDir(directory);
        builder.set("initLimit", 10).set("syncLimit", 5).set("server.1", "a:1:2" + clientFields);
        builder.set("server.2", "b:1:2").set("server.3", "c:1:2");
        keys.forEach(builder::set);
        Config config = builder.build();
        assertEquals(List.of(), config.problems());
        return config;
    }

    @Test
    void anEmbeddedMemberTakesItsPortFromItsLineUnlessTheKeyIsSet() throws IOException {
        assertEquals(2181, embedded(";2181", Map.of()).clientAddress(1).port());
        assertEquals(
                2182,
                embedded(";2181", Map.of("clientPort", "2182")).clientAddress(1).port());
        assertEquals(OptionalInt.of(0), embedded("", Map.of()).clientPort());
    }

    @Test
    void anEmbeddedMemberTakesItsHostFromTheKeyIfThatIsSet() throws IOException {
        for (String field : List.of(";2181", ";10.0.0.1:2181")) {
            assertEquals(
                    new Ensemble.ClientAddress("127.0.0.1", 2181),
                    embedded(field, Map.of("clientPortAddress", "127.0.0.1")).clientAddress(1));
            assertEquals(
                    new Ensemble.ClientAddress("127.0.0.1", 2181),
                    embedded(field, TLS_AND_HOST).clientAddress(1));
        }
    }

    @Test
    void anEmbeddedMemberWithATlsLineHasNoPlaintextPort() throws IOException {
        for (Config config : List.of(
                embedded(";;127.0.0.1:2281", Map.of()),
                embedded(";127.0.0.1:2281", TLS_AND_HOST),
                embedded(";2281", TLS_AND_HOST),
                embedded(";127.0.0.1:2281", Map.of("secureClientPort", "2281")))) {
            assertEquals(OptionalInt.empty(), config.clientPort());
            assertEquals(OptionalInt.of(2281), config.secureClientPort());
            assertEquals(Optional.of("127.0.0.1"), config.secureClientPortAddress());
        }
    }

    @Test
    void theServerIdIsTheFirstLineOfMyid() throws IOException {
        assertEquals(3, read("3\n4\n", "clientPort=1\n").serverId().orElseThrow());
        assertEquals(3, read("\ufeff3\r\n", "clientPort=1\n").serverId().orElseThrow());
        assertTrue(read("three", "clientPort=1\n").serverId().isEmpty());
        Files.write(directory.resolve("myid"), new byte[] {(byte) 0xff, (byte) 0xfe, '7', 0, '\r', 0, '\n', 0});
        List<Problem> problems = new ArrayList<>();
        assertEquals(Optional.empty(), MyidFile.read(directory.resolve("myid"), problems::add));
        assertTrue(problems.get(0).message().contains("UTF-16"), problems::toString);
        assertEquals(
                Optional.empty(),
                Config.of(Map.of("dataDir", directory.toString())).entry("config.serverId"));
    }
}
