package io.zookit.assembly.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.ApacheServer;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Page;
import io.zookit.assembly.fixture.Running;
import io.zookit.ports.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/operate/migrating-from-apache.md to migrate one data directory to Zookit and back, twice. */
class ThereAndBackIT {
    private static final Distribution DISTRIBUTION = Distribution.built();
    private static final String CONFIG_OF_PAGE = "/etc/zookeeper/zoo.cfg";
    private static final int SESSION_TIMEOUT_MILLIS = 30_000;

    @TempDir
    Path directory = Path.of("");

    private final List<String> znodes = new ArrayList<>();

    /** Returns the page's conversion commands: to Zookit, and back. */
    private List<List<String>> conversions() throws Exception {
        Path config = Files.write(
                directory.resolve("page.cfg"),
                List.of("dataDir=" + directory.resolve("data"), "clientPort=" + Ports.free()));
        try (Stream<String> lines =
                Files.lines(Page.of("docs/operate/migrating-from-apache.md").file())) {
            return lines.filter(line -> line.matches(" {4,}\\$ zkTool.sh --config \\S+ convert .*"))
                    .map(line -> line.strip().substring("$ ".length()).replace(CONFIG_OF_PAGE, config.toString()))
                    .map(line -> line.replace("/etc/zookeeper", directory.toString()))
                    .map(line -> List.of(line.split(" ")))
                    .toList();
        }
    }

    private String run(int exitCode, List<String> command) throws InterruptedException {
        List<String> words = new ArrayList<>(command);
        words.set(
                0, DISTRIBUTION.directory().resolve("bin").resolve(words.get(0)).toString());
        try (Running tool = Running.start(directory, Map.of(), words)) {
            assertEquals(exitCode, tool.exitCode(), tool.text());
            return tool.text();
        }
    }

    /** Checks all earlier writes, and adds a znode. */
    private void use(String connectString) throws Exception {
        ZooKeeper client = ApacheDataIT.connect(connectString, SESSION_TIMEOUT_MILLIS);
        try {
            for (String znode : znodes) {
                assertNotNull(client.exists(znode, false), znode);
            }
            String added = "/znode-" + znodes.size();
            client.create(added, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            znodes.add(added);
        } finally {
            client.close();
        }
    }

    private void useApache() throws Exception {
        try (ApacheServer apache = ApacheServer.start(directory)) {
            use(apache.connectString());
            apache.process().kill();
        }
    }

    private void useOurs() throws Exception {
        try (Member ours = Member.standalone(DISTRIBUTION, directory)) {
            use(ours.connectString());
        }
    }

    /** Asserts that the server refuses to start with a storage that no longer has the data. */
    private void assertRefused(String... configuration) throws Exception {
        try (Running refused = Member.refused(DISTRIBUTION, directory, configuration)) {
            assertEquals(3, refused.exitCode(), refused.text());
            assertTrue(refused.text().contains("zkTool.sh convert"), refused.text());
        }
        String file = directory.resolve("zoo.cfg").toString();
        assertTrue(run(1, List.of("zkTool.sh", "doctor", file)).contains("would serve an empty tree"));
        assertTrue(run(2, List.of("zkTool.sh", "check-config", file)).contains("would serve an empty tree"));
    }

    @Test
    void apacheAndZookitEachContinueFromTheOthersData() throws Exception {
        List<List<String>> conversions = conversions();
        List<String> there = conversions.get(0);
        List<String> back = conversions.get(1);

        useApache();
        run(0, there);
        useOurs();
        assertRefused("plugin.storage=files");
        run(0, back);
        useApache();
        assertRefused("plugin.storage=mapdb");
        useOurs();
        run(0, there);
        useOurs();
        run(0, back);
        useApache();
        assertEquals(6, znodes.size());
    }
}
