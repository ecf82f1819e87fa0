package io.zookit.assembly.upgrades;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Release;
import io.zookit.assembly.fixture.TreeReading;
import io.zookit.assembly.fixture.Znodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Opens data that each release has written. An archive holds the data directories of three killed members, and the tree
 * that they served. {@code -Dzookit.recordRelease=true} creates a missing archive by running that release.
 */
@Tag("premerge")
class ReleasedDataIT {
    private static final String TREE = "tree.txt";
    private static final int ZNODES = 100;
    private static final int HOUR_MILLIS = (int) TimeUnit.HOURS.toMillis(1);

    @TempDir
    Path directory = Path.of("");

    @ParameterizedTest
    @EnumSource
    void everyZnodeIsServedAndTheEnsembleAcceptsWrites(Release release) throws Exception {
        Path archive = Path.of("src/test/data/release-" + release.commit() + ".zip");
        if (Boolean.getBoolean("zookit.recordRelease") && !Files.exists(archive)) {
            record(release, archive);
        }
        DataArchive.unpack(archive, directory);
        Map<String, String> expected = new TreeMap<>();
        for (String line : Files.readAllLines(directory.resolve(TREE))) {
            String[] pathAndState = line.split("\t", 2);
            expected.put(pathAndState[0], pathAndState[1]);
        }
        assertTrue(expected.size() > ZNODES / 2, expected::toString);

        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)) {
            for (Member member : ensemble.members()) {
                TreeReading.assertSame(expected, readStandalone(release, member));
            }
            start(release, ensemble);
            TreeReading.assertSame(expected, read(ensemble.connectString()));
            ensemble.filled("/later", 5).assertConsistent("After new writes");
        }
    }

    /** Reads a copy of a member's data. In an ensemble, the leader would replace what the member fails to load. */
    private Map<String, String> readStandalone(Release release, Member member) throws Exception {
        Path copy = directory.resolve("standalone-" + member.id());
        Distribution.copy(member.data(), copy.resolve("data"));
        try (Member server = Member.standalone(Distribution.built(), copy, settings(release, member))) {
            return read(server.connectString());
        }
    }

    private void record(Release release, Path archive) throws Exception {
        Distribution distribution = release.distribution();
        Path running = directory.resolve("running");
        Path recorded = Files.createDirectories(directory.resolve("recorded"));
        try (Ensemble ensemble = Ensemble.ofOurs(running, 3).with("snapCount=100", "preAllocSize=64")) {
            ensemble.members().forEach(member -> member.runs(distribution));
            start(release, ensemble);
            // This session stays open, so that the data has ephemeral znodes.
            try (Client owner = Client.connect(ensemble.connectString(), HOUR_MILLIS)) {
                Znodes.authenticate(owner.zk());
                Znodes.fill(owner.zk(), "/app", ZNODES, 1);
                ensemble.assertConsistent("Before recording");
                List<String> lines = new ArrayList<>();
                read(ensemble.connectString()).forEach((path, state) -> lines.add(path + "\t" + state));
                Files.write(recorded.resolve(TREE), lines);
                for (Member member : ensemble.members()) {
                    member.kill();
                    Distribution.copy(member.data(), recorded.resolve(running.relativize(member.data())));
                }
            }
        }
        DataArchive.pack(recorded, archive);
    }

    private static void start(Release release, Ensemble ensemble) throws Exception {
        for (Member member : ensemble.members()) {
            ensemble.start(member.id(), settings(release, member));
        }
        ensemble.awaitAll();
    }

    /** Selects a storage format for each member, and keeps sessions, containers and TTL znodes from expiring. */
    private static String[] settings(Release release, Member member) {
        List<String> lines = new ArrayList<>(List.of(
                "plugin.storage=" + (member.id() == 2 ? "files" : "mapdb"),
                "extendedTypesEnabled=true",
                "maxSessionTimeout=" + HOUR_MILLIS,
                "znode.container.checkIntervalMs=" + HOUR_MILLIS));
        return lines.toArray(String[]::new);
    }

    /** Returns the data, stat and ACL of every znode except the membership, whose ports differ in each run. */
    private static Map<String, String> read(String connectString) throws Exception {
        try (Client client = Client.connect(connectString)) {
            Znodes.authenticate(client.zk());
            Map<String, String> tree = new TreeMap<>(TreeReading.of(client.zk()));
            tree.remove("/zookeeper/config");
            return tree;
        }
    }
}
