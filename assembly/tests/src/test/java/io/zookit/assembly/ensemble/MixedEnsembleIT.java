package io.zookit.assembly.ensemble;

import static io.zookit.assembly.fixture.Member.Kind.APACHE;
import static io.zookit.assembly.fixture.Member.Kind.OURS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Admin;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Timing;
import io.zookit.assembly.fixture.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One Zookit voter in each role among Apache ZooKeeper servers. Among empty servers, the one with the highest id leads. */
@Tag("premerge")
@Timeout(600)
class MixedEnsembleIT {
    private static final String VOTER = "participant";

    @TempDir
    Path directory = Path.of("");

    @Test
    void zookitFollowsAndObservesApacheAndCompletesItsQuorum() throws Exception {
        try (Ensemble ensemble =
                Ensemble.of(directory, APACHE, APACHE, OURS, OURS).observer(4)) {
            Member apache = ensemble.member(2);
            Member ours = ensemble.member(3);
            Member observer = ensemble.member(4);
            start(ensemble, 1, 2);
            create(apache, "/before");
            start(ensemble, 3, 4);
            awaitZnode("/before", ours, observer);
            create(apache, "/together", ours, observer);

            ours.end();
            create(apache, "/missed");
            start(ensemble, 3);
            awaitZnode("/missed", ours);
            assertFalse(ours.process().text().contains("Receiving snapshot"), ours::text);

            ensemble.member(1).kill();
            for (int i = 0; i < 20; i++) {
                create(apache, "/with-zookit-" + i);
            }
            awaitZnode("/with-zookit-19", ours, observer);
            assertEquals(
                    List.of("leader", "follower", "observer"), List.of(apache.mode(), ours.mode(), observer.mode()));
        }
    }

    @Test
    void zookitLeadsApacheAndRejoinsAfterApacheTakesOver() throws Exception {
        try (Ensemble ensemble = Ensemble.of(directory, APACHE, APACHE, OURS)) {
            Member first = ensemble.member(1);
            Member second = ensemble.member(2);
            Member ours = ensemble.member(3);
            ensemble.start(3, "snapCount=100");
            start(ensemble, 1);
            create(first, "/from-apache", ours);
            create(ours, "/from-zookit", first);
            start(ensemble, 2);
            awaitZnode("/from-zookit", second);
            create(second, "/from-the-late-member", first);

            // An empty member now needs a snapshot and the log after it.
            second.kill();
            second.wipeKeepingId();
            ensemble.filled("/in-snapshot", 150);
            ours.process().awaitLine("snapshot of zxid .* written");
            create(first, "/in-log");
            start(ensemble, 2);
            assertTrue(ours.text().contains("Sending snapshot"), ours::text);
            awaitZnode("/in-log", second);
            first.kill();
            create(second, "/without-the-first", ours);
            assertEquals("leader", ours.mode());

            start(ensemble, 1);
            ours.end();
            create(second, "/under-apache");
            start(ensemble, 3);
            assertEquals("follower", ours.mode());
            awaitZnode("/under-apache", ours);
            create(second, "/together", ours);
            ensemble.assertConsistent("After the rejoin");
        }
    }

    @Test
    void apacheAddsAndRemovesAZookitVoter() throws Exception {
        try (Ensemble ensemble = Ensemble.of(directory, APACHE, APACHE, OURS)) {
            Member first = ensemble.member(1);
            Member second = ensemble.member(2);
            Member ours = ensemble.member(3);
            startAmong(first, first, second);
            startAmong(second, first, second);
            create(second, "/before");

            startAmong(ours, first, second, ours);
            awaitZnode("/before", ours);
            awaitMode(ours, "follower");
            awaitVoters(ours, first, second);
            reconfigure(second, line(ours, VOTER), null);
            awaitVoters(ours, first, second, ours);
            awaitVoters(second, first, second, ours);

            reconfigure(second, null, "3");
            awaitVoters(ours, first, second);
            reconfigure(second, line(ours, "observer"), null);
            awaitMode(ours, "observer");
            reconfigure(second, line(ours, VOTER), null);
            awaitMode(ours, "follower");
            awaitVoters(ours, first, second, ours);

            first.kill();
            create(second, "/with-zookit", ours);
        }
    }

    @Test
    void zookitAddsAndRemovesApacheMembersAndHandsOverWhenRemoved() throws Exception {
        try (Ensemble ensemble = Ensemble.of(directory, APACHE, APACHE, OURS)) {
            Member first = ensemble.member(1);
            Member second = ensemble.member(2);
            Member ours = ensemble.member(3);
            startAmong(ours, first, ours);
            startAmong(first, first, ours);
            awaitMode(ours, "leader");
            create(first, "/before");

            startAmong(second, first, second, ours);
            reconfigure(ours, line(second, "observer"), null);
            awaitZnode("/before", second);
            retry(
                    second,
                    "lists itself as an observer",
                    client -> members(client).contains(line(second, "observer")));
            create(second, "/from-the-observer", ours);
            reconfigure(second, line(second, VOTER), null);
            awaitVoters(second, first, second, ours);
            awaitVoters(ours, first, second, ours);

            assertEquals("leader", ours.mode());
            reconfigure(ours, null, "3");
            awaitVoters(ours, first, second);
            create(second, "/under-apache", ours);
            awaitMode(ours, "follower");
            awaitVoters(second, first, second);
        }
    }

    private static void start(Ensemble ensemble, int... ids) throws Exception {
        for (int id : ids) {
            ensemble.start(id);
        }
        ensemble.awaitAll();
    }

    /** Starts a member whose configuration allows reconfiguration and lists only these voters. */
    private static void startAmong(Member member, Member... voters) throws IOException {
        List<String> lines = new ArrayList<>(Timing.CHECK.lines());
        lines.addAll(List.of("reconfigEnabled=true", "skipACL=yes", "admin.enableServer=false"));
        lines.addAll(voterLines(voters));
        member.start(lines);
    }

    private static String line(Member member, String role) {
        return member.line(role, member.clientPort());
    }

    private static List<String> voterLines(Member... voters) {
        return Stream.of(voters).map(voter -> line(voter, VOTER)).toList();
    }

    private static List<String> members(ZooKeeperAdmin client) throws Exception {
        return Client.text(client.getConfig(false, null))
                .lines()
                .filter(line -> line.startsWith("server."))
                .toList();
    }

    private static void awaitVoters(Member at, Member... voters) throws Exception {
        retry(at, "lists " + voterLines(voters), client -> members(client).equals(voterLines(voters)));
    }

    private static void awaitMode(Member member, String mode) throws Exception {
        Waiting.until(() -> member.mode().equals(mode), () -> "the mode is " + mode + member.text());
    }

    private static void reconfigure(Member at, String joining, String leaving) throws Exception {
        retry(
                at,
                "adds " + joining + " and removes " + leaving,
                client -> client.reconfigure(joining, leaving, null, -1, null) != null);
    }

    /** Creates a znode through one member, and waits until the readers have it. */
    private static void create(Member at, String path, Member... readers) throws Exception {
        retry(
                at,
                "creates " + path,
                client -> client.exists(path, false) != null
                        || client.create(path, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)
                                .equals(path));
        awaitZnode(path, readers);
    }

    private static void awaitZnode(String path, Member... readers) throws Exception {
        for (Member reader : readers) {
            retry(reader, "has " + path, client -> {
                client.sync(path);
                return client.exists(path, false) != null;
            });
        }
    }

    private interface Request {
        boolean succeeds(ZooKeeperAdmin client) throws Exception;
    }

    /** Repeats a request, because a member disconnects its clients when a role changes. */
    private static void retry(Member at, String what, Request request) throws Exception {
        AtomicReference<KeeperException> lastError = new AtomicReference<>();
        Waiting.until(
                () -> {
                    assertTrue(at.lives(), at::text);
                    if (!at.serves()) {
                        return false;
                    }
                    try (Admin admin = new Admin(at.connectString())) {
                        return request.succeeds(admin.zk());
                    } catch (KeeperException error) {
                        lastError.set(error);
                        return false;
                    }
                },
                () -> "server " + at.id() + " " + what + "; last error: " + lastError + at.text());
    }
}
