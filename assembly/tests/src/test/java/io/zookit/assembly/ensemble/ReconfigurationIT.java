package io.zookit.assembly.ensemble;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Admin;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.ports.Ports;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Reconfigures a running Zookit ensemble with Apache's client. */
@Timeout(600)
class ReconfigurationIT {
    private static final String CONFIG = "/zookeeper/config";

    @TempDir
    Path directory = Path.of("");

    /** Returns three members, and a fourth server that has not joined yet. */
    private Ensemble fourOfWhichThreeAreMembers() {
        return Ensemble.ofOurs(directory, 4).observer(4).with("reconfigEnabled=true", "skipACL=yes");
    }

    private static String line(Member member, String role) {
        return member.line(role, member.clientPort());
    }

    private static String text(byte[] config) {
        return new String(config, StandardCharsets.UTF_8);
    }

    /** Reconfigures the ensemble, and returns the new membership. */
    private static String reconfigure(Ensemble ensemble, String joining, String leaving) throws Exception {
        return reconfigure(ensemble.connectString(), joining, leaving);
    }

    private static String reconfigure(String servers, String joining, String leaving) throws Exception {
        try (Admin admin = new Admin(servers)) {
            return text(admin.zk().reconfigure(joining, leaving, null, -1, new Stat()));
        }
    }

    private static void create(ZooKeeper client, String path) throws Exception {
        client.create(path, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    @Test
    @Tag("premerge")
    void promotingAnObserverAndRemovingAVoterNotifiesWatchers() throws Exception {
        try (Ensemble ensemble = fourOfWhichThreeAreMembers().startAll();
                Client client = ensemble.clientWithout(ensemble.member(4))) {
            byte[] before = client.zk().getConfig(true, new Stat());
            assertTrue(text(before).contains("server.4=") && text(before).contains(":observer"), text(before));

            String four = reconfigure(ensemble, line(ensemble.member(4), "participant"), null);
            assertTrue(four.contains(line(ensemble.member(4), "participant")), four);
            assertEquals(EventType.NodeDataChanged, client.nextNodeEvent().getType());
            Stat stat = new Stat();
            client.zk().sync("/");
            byte[] after = client.zk().getConfig(true, stat);
            assertEquals(four, text(after));
            assertTrue(four.endsWith("version=" + Long.toHexString(stat.getMzxid())), four);

            // The quorum is three of four voters, and needs the new one.
            Member gone = ensemble.member(1);
            gone.kill();
            ensemble.awaitAll();
            try (Client rest = ensemble.clientWithout(gone)) {
                create(rest.zk(), "/with-the-fourth");
            }
            String three = reconfigure(ensemble, null, "1");
            assertFalse(three.contains("server.1="), three);

            // Two of three are enough now.
            Member another = ensemble.member(2).mode().equals("leader") ? ensemble.member(3) : ensemble.member(2);
            another.kill();
            ensemble.awaitAll();
            try (Client rest = ensemble.clientWithout(another)) {
                create(rest.zk(), "/with-two");
                assertEquals(three, text(rest.zk().getData(CONFIG, false, null)));
            }
        }
    }

    /** The server stops serving briefly when its role changes, so it must send the response first. */
    @Test
    void reconfigReturnsAResponseEvenIfItChangesTheConnectedServer() throws Exception {
        try (Ensemble ensemble = fourOfWhichThreeAreMembers().startAll()) {
            for (String role : List.of("participant", "observer", "participant", "observer")) {
                Member four = ensemble.member(4);
                String members = reconfigure(four.connectString(), line(four, role), null);
                assertTrue(members.contains(line(four, role)), members);
                ensemble.awaitAll();
            }
            for (int round = 0; round < 2; round++) {
                Member leader = ensemble.awaitLeader();
                String members = reconfigure(leader.connectString(), null, String.valueOf(leader.id()));
                assertFalse(members.contains("server." + leader.id() + "="), members);
                Waiting.until(
                        () -> ensemble.leader().filter(next -> next != leader).isPresent(),
                        () -> "another one leads\n" + ensemble.text());
                reconfigure(ensemble.awaitLeader().connectString(), line(leader, "participant"), null);
                ensemble.awaitAll();
            }
        }
    }

    @Test
    void clientPortChangeKeepsExistingConnections() throws Exception {
        try (Ensemble ensemble = fourOfWhichThreeAreMembers().startAll()) {
            Member moving = ensemble.member(1);
            int port = Ports.free();
            try (Client early = Client.connect(moving.connectString())) {
                create(early.zk(), "/before");
                long session = early.zk().getSessionId();
                reconfigure(ensemble, moving.line("participant", port), null);

                try (Client late = Client.connect("127.0.0.1:" + port)) {
                    assertNotNull(late.zk().exists("/before", false));
                    create(late.zk(), "/after");
                }
                Waiting.until(() -> moving.word("ruok").isEmpty(), () -> "no server answers at the old port");
                early.zk().sync("/");
                assertNotNull(early.zk().exists("/after", false));
                assertEquals(session, early.zk().getSessionId());
            }
            // The change survives a restart.
            moving.kill();
            moving.startAgain();
            try (Client again = Client.connect("127.0.0.1:" + port)) {
                assertNotNull(again.zk().exists("/after", false));
            }
        }
    }

    @Test
    void portInUseIsLoggedAndOldPortServesUntilItIsFree() throws Exception {
        try (Ensemble ensemble = fourOfWhichThreeAreMembers().startAll()) {
            Member moving = ensemble.member(1);
            reconfigure(ensemble, moving.line("participant", ensemble.member(2).clientPort()), null);
            String output = moving.process().awaitLine("Cannot move the client port to");
            assertTrue(output.contains("in use"), output);
            try (Client client = Client.connect(moving.connectString())) {
                create(client.zk(), "/still");
            }
            ensemble.member(2).kill();
            moving.process().awaitLine("Now listening for clients on");
            try (Client client = Client.connect(ensemble.member(2).connectString())) {
                create(client.zk(), "/there");
            }
        }
    }
}
