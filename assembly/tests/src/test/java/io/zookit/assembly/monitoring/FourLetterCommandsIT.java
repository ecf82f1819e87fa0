package io.zookit.assembly.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.apacheserver.ApacheProcess;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.FourLetterWords;
import io.zookit.assembly.fixture.Member;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher.WatcherType;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the four-letter commands with those of Apache ZooKeeper, which monitoring tools expect. Both servers get the
 * same requests, and must return the same lines except for values that inherently differ.
 */
@Tag("premerge")
class FourLetterCommandsIT {
    private static final String ALLOW_ALL = "4lw.commands.whitelist=*";
    private static final int DIGEST_INTERVAL = 128;

    private static Member ours;
    private static ApacheProcess theirs;
    private static Client ourClient;
    private static Client theirClient;

    @BeforeAll
    static void startBoth(@TempDir Path directory) throws Exception {
        ours = Member.standalone(Distribution.built(), directory.resolve("ours"), ALLOW_ALL);
        theirs = ApacheProcess.start(directory.resolve("theirs"), ALLOW_ALL);
        ourClient = Client.connect(ours);
        theirClient = Client.connect(theirs.connectString());
        for (Client client : List.of(ourClient, theirClient)) {
            ZooKeeper zk = client.zk();
            zk.create("/plain", "data".getBytes(), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            zk.create("/ephemeral", "data".getBytes(), Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            zk.exists("/plain", true);
            zk.getData("/ephemeral", true, null);
            for (int i = 0; i < 2 * DIGEST_INTERVAL; i++) {
                zk.create("/plain/n", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
            }
        }
    }

    @AfterAll
    static void stopBoth() throws Exception {
        ourClient.close();
        theirClient.close();
        ours.close();
        theirs.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"isro", "ruok", "wchs", "crst", "srst"})
    void responsesMatchApacheByteForByte(String word) throws IOException {
        assertEquals(queryApache(word), queryZookit(word));
    }

    @Test
    void watchesByPathMatchApacheExceptForTheirOrder() throws IOException {
        assertEquals(paths(queryApache("wchp")), paths(queryZookit("wchp")));
    }

    /** Each path with its sessions, and the empty line at the end. */
    private static TreeSet<String> paths(String answer) {
        return new TreeSet<>(List.of(hideSessions(answer).split("(?m)^(?=/)|^(?=\n)")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"srvr", "conf", "dirs", "envi", "hash"})
    void responsesHaveApachesLinesInTheSameOrder(String word) throws IOException {
        assertEquals(form(queryApache(word)), form(queryZookit(word)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"stat", "cons", "wchc", "dump"})
    void responsesHaveTheSameKindsOfLinesAsApache(String word) throws IOException {
        assertEquals(new TreeSet<>(form(queryApache(word)).lines().toList()), kinds(queryZookit(word)));
        assertEquals(heads(queryApache(word)), heads(queryZookit(word)));
    }

    private static TreeSet<String> kinds(String answer) {
        return new TreeSet<>(form(answer).lines().toList());
    }

    /** Returns the section headings of a response. The lines between them vary in order and number. */
    private static List<String> heads(String answer) {
        return form(answer)
                .lines()
                .filter(line -> !line.startsWith("\t") && !line.startsWith(" ") && !line.contains("expire at"))
                .map(line -> line.replaceFirst("Sets \\(N\\)/\\(N\\)", "Sets"))
                .toList();
    }

    @Test
    void mntrHasApachesNamesAndFormats() throws IOException {
        Map<String, String> apache = metrics(queryApache("mntr"));
        Map<String, String> zookit = metrics(queryZookit("mntr"));
        List<String> common = new ArrayList<>(apache.keySet());
        common.retainAll(zookit.keySet());
        List<String> own = List.copyOf(zookit.keySet());
        // The later lines have the order of a hash table, which differs between ZooKeeper's versions.
        assertEquals(common.subList(0, 27), own.subList(0, 27));
        common.forEach(name -> assertEquals(apache.get(name), zookit.get(name), name));
        assertTrue(common.size() > 500, () -> "only " + common.size());
        assertTrue(own.contains("zk_low_space_writes_rejected"), own::toString);
        assertTrue(own.contains("zk_zxids_left_in_epoch"), own::toString);
    }

    /** The name of each line, and the form of its value. */
    static Map<String, String> metrics(String answer) {
        Map<String, String> forms = new LinkedHashMap<>();
        answer.lines().forEach(line -> {
            String[] parts = line.split("\t", -1);
            assertEquals(2, parts.length, line);
            forms.put(parts[0], parts[0].equals("zk_version") ? "V" : form(parts[1]));
        });
        return forms;
    }

    @Test
    void stateMetricsMatchApacheAfterTheSameRequests() throws IOException {
        List<String> names = List.of(
                "zk_server_state",
                "zk_ephemerals_count",
                "zk_znode_count",
                "zk_watch_count",
                "zk_global_sessions",
                "zk_approximate_data_size",
                "zk_outstanding_requests",
                "zk_num_alive_connections");
        assertEquals(values(queryApache("mntr"), names), values(queryZookit("mntr"), names));
    }

    private static List<String> values(String answer, List<String> names) {
        return answer.lines()
                .filter(line -> names.contains(line.substring(0, line.indexOf('\t'))))
                .toList();
    }

    @Test
    void aResetSetsTheCountersToZero() throws IOException {
        // The other tests compare the two servers, so both must receive the same commands.
        queryApache("srst");
        queryApache("crst");
        queryZookit("srst");
        Matcher srvr = Pattern.compile("Latency min/avg/max: 0/0.0/0\nReceived: ([0-9]+)\nSent: ([0-9]+)\n")
                .matcher(queryZookit("srvr"));
        assertTrue(srvr.find());
        assertTrue(Integer.parseInt(srvr.group(1)) <= 2, srvr.group());
        queryZookit("crst");
        assertTrue(queryZookit("cons").contains(",lop=NA,"), queryZookit("cons"));
    }

    @Test
    void lastOperationAbbreviationsMatchApache() throws Exception {
        assertEquals(
                lastOperations(theirClient.zk(), theirs.port()), lastOperations(ourClient.zk(), ours.clientPort()));
    }

    /** A request on the znodes of this test. */
    private interface Request {
        void send(ZooKeeper zk) throws KeeperException, InterruptedException;
    }

    private static Map<String, String> lastOperations(ZooKeeper zk, int port) throws Exception {
        Map<String, Request> requests = new LinkedHashMap<>();
        requests.put("exists", z -> z.exists("/plain", false));
        requests.put("exists, nothing there", z -> z.exists("/nothing", false));
        requests.put("getData", z -> z.getData("/plain", false, null));
        requests.put("getData, nothing there", z -> z.getData("/nothing", false, null));
        requests.put("setData", z -> z.setData("/plain", new byte[1], -1));
        requests.put("setData, refused", z -> z.setData("/plain", new byte[1], 77));
        requests.put("create", z -> z.create("/x", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        requests.put("create2", z -> z.create("/y", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT, new Stat()));
        requests.put("container", z -> z.create("/z", null, Ids.OPEN_ACL_UNSAFE, CreateMode.CONTAINER));
        requests.put("delete", z -> z.delete("/x", -1));
        requests.put("getACL", z -> z.getACL("/plain", null));
        requests.put("setACL", z -> z.setACL("/plain", Ids.OPEN_ACL_UNSAFE, -1));
        requests.put("getChildren", z -> z.getChildren("/", false));
        requests.put("getChildren2", z -> z.getChildren("/", false, new Stat()));
        requests.put("getAllChildrenNumber", z -> z.getAllChildrenNumber("/"));
        requests.put("getEphemerals", z -> z.getEphemerals());
        requests.put("multi", z -> z.multi(List.of(Op.check("/plain", -1), Op.delete("/y", -1))));
        requests.put("multiRead", z -> z.multi(List.of(Op.getData("/plain"))));
        requests.put("whoAmI", z -> z.whoAmI());
        requests.put("addWatch", z -> z.addWatch("/persistent", event -> {}, AddWatchMode.PERSISTENT));
        requests.put("removeWatches", z -> z.removeAllWatches("/persistent", WatcherType.Any, false));
        // Resets the client's ping timer, so that no ping falls between the following requests.
        zk.exists("/", false);
        Map<String, String> names = new LinkedHashMap<>();
        for (Map.Entry<String, Request> request : requests.entrySet()) {
            names.put(request.getKey(), lastOperation(zk, port, request.getValue()));
        }
        return names;
    }

    /** Sends a request, and returns the abbreviation of the session's last operation. */
    private static String lastOperation(ZooKeeper zk, int port, Request request) throws Exception {
        try {
            request.send(zk);
        } catch (KeeperException expected) {
            // Both servers reject some of the requests, as intended.
        }
        Matcher line = Pattern.compile("sid=0x" + Long.toHexString(zk.getSessionId()) + ",lop=([A-Z]+),")
                .matcher(FourLetterWords.send(port, "cons"));
        assertTrue(line.find(), "the connection is not among them");
        return line.group(1);
    }

    private static String queryZookit(String word) throws IOException {
        return FourLetterWords.send(ours.clientPort(), word);
    }

    private static String queryApache(String word) throws IOException {
        return FourLetterWords.send(theirs.port(), word);
    }

    private static String hideSessions(String answer) {
        return answer.replaceAll("0x[0-9a-f]{10,}", "SESSION");
    }

    /** Replaces each value with a letter: H hexadecimal, D decimal, N integer, T time, A address. */
    static String form(String answer) {
        return answer.replaceAll("(?m)^(Zookeeper version: |zookeeper.version=)3\\.\\d+\\.\\d+-\\S.*$", "$1V")
                .replaceAll("(?m)^(host\\.name|java\\.[a-z.]+|user\\.[a-z.]+|dataDir|dataLogDir)=.*$", "$1=TEXT")
                // ZooKeeper 3.10 has renamed these values, and Zookit reports both names.
                .replaceAll("(?m)^(os|jvm)\\.memory\\..*\n", "")
                .replaceAll("(?m)^[0-9a-f]+: ", "H: ")
                .replaceAll("lop=[A-Z]+", "lop=OP")
                .replaceAll("/127\\.0\\.0\\.1:\\d+", "/A")
                .replaceAll("0x[0-9a-f]+", "H")
                .replaceAll("at [A-Z][a-z]{2} [A-Z][a-z]{2} \\d\\d \\d\\d:\\d\\d:\\d\\d [A-Z]\\S* \\d{4}:", "at T:")
                .replaceAll("\\d+\\.\\d+", "D")
                .replaceAll("-?\\d+", "N");
    }
}
