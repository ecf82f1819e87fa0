package io.zookit.monitoring.fourletter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.monitoring.fourletter.ConnectionFacts.Service;
import io.zookit.monitoring.fourletter.ServerFacts.Latency;
import io.zookit.spi.consensus.EnsembleFacts;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FourLetterCommandsTest {
    private static final Service SERVICE =
            new Service(0x10a, "GETD", 1_700_000_000_000L, 30_000, 5, 0xc, 17, 2, new Latency(1, 6.7, 21));

    private final FixedFacts facts = new FixedFacts();
    private @Nullable EnsembleFacts ensemble;

    private static int code(String name) {
        return ByteBuffer.wrap(name.getBytes(StandardCharsets.US_ASCII)).getInt();
    }

    private List<String> parts(FourLetterCommand command) {
        return command.respond(facts, RuntimeFacts.NOT_COLLECTED).toList();
    }

    private String respond(String name) {
        FourLetterCommand command = new FourLetterCommands(any -> true).command(code(name));
        RuntimeFacts runtime = new RuntimeFacts(
                Map.of("os.name", "Linux"), Map.of("clientPort", "2181"), 100, 200, 17, 1024, ensemble, Map.of());
        return command.respond(facts, command.needsRuntimeFacts() ? runtime : RuntimeFacts.NOT_COLLECTED)
                .collect(Collectors.joining());
    }

    @Test
    void everyCommandIsDistinguishedFromAFrameLength() {
        FourLetterCommands commands = new FourLetterCommands("srvr"::equals);
        for (String name : "conf cons crst dirs dump envi gtmk hash isro mntr ruok srst srvr stat stmk wchc wchp wchs"
                .split(" ")) {
            assertTrue(commands.isCommand(code(name)), name);
            assertEquals(name, commands.command(code(name)).name());
        }
        for (String name : List.of("nope", "RUOK", "ruo\n", "\0\0\0\4")) {
            assertFalse(commands.isCommand(code(name)), name);
            assertThrows(IllegalArgumentException.class, () -> commands.command(code(name)));
        }
    }

    @Test
    void disallowedCommandReturnsOnlyZooKeepersMessage() {
        FourLetterCommands commands = new FourLetterCommands(Set.of("srvr", "isro")::contains);
        assertEquals(
                "ruok is not executed because it is not in the whitelist.\n",
                commands.command(code("ruok"))
                        .respond(facts, RuntimeFacts.NOT_COLLECTED)
                        .collect(Collectors.joining()));
        assertEquals(List.of("rw"), parts(commands.command(code("isro"))));
    }

    @Test
    void logStallIsReportedOnASeparateLastLine() {
        String withoutStall = respond("srvr");
        facts.logHangsMillis = 3200;
        assertEquals(withoutStall + "Log hangs for: 3200 ms\n", respond("srvr"));
    }

    @Test
    void traceMaskHasApachesDefaultUntilSet() {
        FourLetterCommands commands = new FourLetterCommands(any -> true);
        FourLetterCommand get = commands.command(code("gtmk"));
        FourLetterCommand set = commands.command(code("stmk"));
        assertEquals(List.of("306"), parts(get));
        assertEquals(8, set.parameterBytes());
        ByteBuffer mask = ByteBuffer.allocate(8).putLong(0, 4242);
        assertEquals(List.of("4242"), parts(set.with(mask)));
        assertEquals(List.of("4242"), parts(get));
        assertEquals(
                0,
                new FourLetterCommands("srvr"::equals).command(code("stmk")).parameterBytes(),
                "a refused command reads no parameter");
    }

    @Test
    void aConnectionWithASessionIsTheLongestLine() {
        facts.connections = List.of(
                new ConnectionFacts("/1.2.3.4:5", 2181, true, 1, 6, 7, SERVICE),
                new ConnectionFacts("/1.2.3.4:6", 2181, false, 0, 1, 0, null));
        assertEquals(
                " /1.2.3.4:5[1](queued=1,recved=6,sent=7,sid=0x10a,lop=GETD,est=1700000000000,to=30000,"
                        + "lcxid=0x5,lzxid=0xc,lresp=17,llat=2,minlat=1,avglat=6,maxlat=21)\n"
                        + " /1.2.3.4:6[0](queued=0,recved=1,sent=0)\n\n",
                respond("cons"));
        assertTrue(respond("stat")
                .contains("Clients:\n /1.2.3.4:5[1](queued=1,recved=6,sent=7)\n"
                        + " /1.2.3.4:6[0](queued=0,recved=1,sent=0)\n\nLatency"));
    }

    @Test
    void aConnectionWithoutARequestHasNoLastNumber() {
        Service idle = new Service(0x10a, "NA", 1, 30_000, -1, -1, 0, 0, new Latency(0, 0, 0));
        String line = new ConnectionFacts("/1.2.3.4:5", 2181, true, 0, 0, 0, idle).detailed();
        assertTrue(line.contains(",to=30000,lzxid=0xffffffffffffffff,lresp=0,"), line);
    }

    @Test
    void reportsTheServersMetrics() {
        assertEquals(
                "Zookeeper version: 3.9.5-test\nLatency min/avg/max: 0/0.1235/7\nReceived: 10\nSent: 9\nConnections: 2\n"
                        + "Outstanding: 1\nZxid: 0x100000003\nMode: standalone\nNode count: 5\n",
                respond("srvr"));
    }

    @Test
    void leaderReportsProposalSizes() {
        facts.mode = "leader";
        facts.proposalSizes = new ServerFacts.ProposalSizes(48, 36, 1_048);
        assertTrue(respond("srvr").endsWith("Mode: leader\nNode count: 5\nProposal sizes last/min/max: 48/36/1048\n"));
        assertTrue(respond("stat").endsWith("Node count: 5\nProposal sizes last/min/max: 48/36/1048\n"));
        facts.proposalSizes = new ServerFacts.ProposalSizes(-1, -1, -1);
        assertTrue(respond("srvr").endsWith("Proposal sizes last/min/max: -1/-1/-1\n"));
    }

    @Test
    void serverWithoutALeaderReportsReadOnlyMode() {
        facts.mode = "read-only";
        facts.readsOnly = true;
        String head = "Zookeeper version: 3.9.5-test\nREAD-ONLY mode; serving only read-only clients\n";
        assertTrue(respond("srvr").startsWith(head + "Latency"), respond("srvr"));
        assertTrue(respond("stat").startsWith(head + "Clients:\n"), respond("stat"));
        assertEquals("ro", respond("isro"));
    }

    @Test
    void confListsMembersAndMntrReportsPeerState() {
        facts.mode = "leader";
        facts.membership = "server.1=127.0.0.1:2888:3888:participant\nversion=0";
        assertEquals(
                "clientPort=2181\nmembership: \nserver.1=127.0.0.1:2888:3888:participant\nversion=0", respond("conf"));
        ensemble = new EnsembleFacts(3, 2, 2, 2, 0, 0, 0, 2, false, Map.of());
        assertEquals(
                "zk_version\t3.9.5-test\nzk_server_state\tleader\nzk_peer_state\tleading - broadcast\n",
                respond("mntr"));
        facts.mode = "observer";
        assertTrue(respond("mntr").endsWith("zk_observer_master_id\t2\n"), respond("mntr"));
    }

    @Test
    void metricsAreWholeOrHaveUpToFourDecimals() {
        facts.metrics = Map.of("avg_latency", 0.123456);
        assertEquals("zk_version\t3.9.5-test\nzk_server_state\tstandalone\nzk_avg_latency\t0.1235\n", respond("mntr"));
        facts.metrics = Map.of("uptime", 12_345_678_901L);
        assertTrue(respond("mntr").endsWith("zk_uptime\t12345678901\n"));
    }

    @Test
    void watchesBySessionAndByPath() {
        facts.bySession = List.of(new ServerFacts.SessionWatches(0x1, List.of("/a", "/b")));
        facts.byPath = List.of(new ServerFacts.PathWatches("/a", List.of(0x1L, -1L)));
        assertEquals("0x1\n\t/a\n\t/b\n\n", respond("wchc"));
        assertEquals("/a\n\t0x1\n\t0xffffffffffffffff\n\n", respond("wchp"));
        assertEquals("3 connections watching 2 paths\nTotal watches:4\n", respond("wchs"));
    }

    /** Only znode paths are validated, so a client may watch any string. */
    @Test
    void controlCharactersInWatchedPathsAreEscaped() {
        facts.bySession = List.of(new ServerFacts.SessionWatches(0x1, List.of("/a\n0x2", "/نمی\u200cشود")));
        facts.byPath = List.of(new ServerFacts.PathWatches("/a\u001b[2J\n\t0x2", List.of(0x1L)));
        assertEquals("0x1\n\t/a\\u000a0x2\n\t/نمی\u200cشود\n\n", respond("wchc"));
        assertEquals("/a\\u001b[2J\\u000a\\u00090x2\n\t0x1\n\n", respond("wchp"));
    }

    @Test
    void sessionsConnectionsAndEphemerals() {
        facts.connections = List.of(new ConnectionFacts("/1.2.3.4:5", 2181, true, 1, 6, 7, SERVICE));
        assertTrue(
                respond("dump")
                        .matches(
                                "SessionTracker dump:\nSession Sets \\(1\\)/\\(2\\):\n2 expire at [^\n]*:\n\t0x1\n\t0x2\n"
                                        + "ephemeral nodes dump:\nSessions with Ephemerals \\(1\\):\n0x1:\n\t/e\n"
                                        + "Connections dump:\nConnections Sets \\(1\\)/\\(1\\):\n1 expire at [^\n]*:\n"
                                        + "\tip: /1.2.3.4:5 sessionId: 0x10a\n"),
                respond("dump"));
    }

    private String sessionsInDump() {
        String dump = respond("dump");
        return dump.substring(0, dump.indexOf("ephemeral nodes dump")).replaceAll("expire at [^\n]*:", "expire at T:");
    }

    @Test
    void dumpListsTheSessionsThisServerTracks() {
        facts.localSessions = Map.of(1_700_000_000_000L, List.of(3L));
        String local = "SessionTracker dump:\nLocal Session Sets (1)/(1):\n1 expire at T:\n\t0x3\n";
        assertEquals(local + "Global Session Sets (1)/(2):\n2 expire at T:\n\t0x1\n\t0x2\n", sessionsInDump());
        facts.mode = "follower";
        String global = "Global Sessions(2):\n0x1\t4000ms\n0x10a\t30000ms\n";
        assertEquals(local + global, sessionsInDump());
        facts.localSessions = null;
        assertEquals("SessionTracker dump:\n" + global, sessionsInDump());
    }

    @Test
    void machinePropertiesAreWrittenUnchanged() {
        assertEquals("clientPort=2181\n", respond("conf"));
        assertEquals("datadir_size: 100\nlogdir_size: 200\n", respond("dirs"));
        assertEquals("Environment:\nzookeeper.version=3.9.5-test\nos.name=Linux\n", respond("envi"));
    }

    @Test
    void digestsAreHexadecimalAndDecimal() {
        assertEquals("80: 2251559850\n100: -1\n", respond("hash"));
    }

    @Test
    void resetsTakeEffectBeforeTheResponse() {
        assertEquals("Server stats reset.\n", respond("srst"));
        assertEquals("Connection stats reset.\n", respond("crst"));
        assertEquals("server connections", facts.resets.strip());
    }

    @Test
    void aDateIsWrittenAsUnixDoes() {
        String date = TextFormats.date(1_795_309_453_000L);
        assertTrue(date.matches("[A-Z][a-z]{2} [A-Z][a-z]{2} \\d\\d \\d\\d:\\d\\d:\\d\\d \\S+ 2026"), date);
    }
}
