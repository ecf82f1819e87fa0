package io.zookit.assembly.security;

import static io.zookit.assembly.fixture.Member.Kind.APACHE;
import static io.zookit.assembly.fixture.Member.Kind.OURS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.assembly.fixture.Znodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.KeeperException.ConnectionLossException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests which servers may join an ensemble that protects data. */
@Timeout(600)
class AdmissionIT {
    private static final String KEY = "quorum.verifyMembers=false";

    @TempDir
    Path directory = Path.of("");

    @Test
    void anUnlistedServerWaitsUntilTheKeyAdmitsIt() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 4).observer(4).with("plugin.storage=files")) {
            String servers = startProtected(ensemble);
            Member stranger = ensemble.member(4);
            ensemble.start(4);
            stranger.process().awaitLine("no member lists its id");
            awaitStatus(servers, "A host that connects as server 4 waits without data");
            tool("takeover", "--back", "--server", servers).expect(1, KEY);
            tool("check-config", ensemble.member(1).configuration().toString()).expect(0, KEY);

            Member wiped = ensemble.awaitFollower();
            wiped.kill();
            wiped.wipeKeepingId();
            wiped.startAgain();
            ensemble.awaitServes(wiped.id());
            Waiting.until(() -> hasSecret(wiped), wiped::text);
            assertFalse(stranger.serves() || stranger.stores("protected") || hasSecret(stranger), stranger::text);

            for (Member member : ensemble.members().subList(0, 3)) {
                Files.writeString(member.configuration(), KEY, StandardOpenOption.APPEND);
                tool("reload", "--config", member.configuration().toString()).expect(0, "applied");
            }
            ensemble.awaitServes(4);
            awaitStatus(servers, "A host that connects as server 4 is not in the membership");
            assertFalse(tool("check-config", wiped.configuration().toString())
                    .expect(0)
                    .text()
                    .contains(KEY));
        }
    }

    @Test
    void requiredSaslReplacesTheProof() throws Exception {
        Path logins = Files.writeString(directory.resolve("jaas.conf"), """
                QuorumServer { org.apache.zookeeper.server.auth.DigestLoginModule required user_member="p"; };
                QuorumLearner { org.apache.zookeeper.server.auth.DigestLoginModule required username="member" password="p"; };
                """);
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 4)
                .observer(4)
                .with(
                        "quorum.auth.enableSasl=true",
                        "quorum.auth.learnerRequireSasl=true",
                        "quorum.auth.serverRequireSasl=true")
                .started("-Djava.security.auth.login.config=" + logins)) {
            String servers = startProtected(ensemble);
            ensemble.start(4);
            ensemble.awaitServes(4);
            awaitStatus(servers, "A host that connects as server 4 is not in the membership");
        }
    }

    /** No key was needed for the rollback, because the ensemble protected no data then. */
    @Test
    void theFirstProtectedAclLeavesAMajorityOfZooKeeperItsOwnLeader() throws Exception {
        try (Ensemble ensemble =
                Ensemble.ofOurs(directory, 3).with("plugin.storage=files").startAll()) {
            Member remaining = ensemble.awaitLeader();
            remaining.process().awaitLine("session secret protects new sessions");
            // A ZooKeeper member needs a history to start from.
            remaining.connect().close();
            for (Member member : ensemble.members()) {
                if (member != remaining) {
                    member.end();
                    member.becomes(APACHE);
                    member.startAgain();
                    ensemble.awaitServes(member.id());
                }
            }
            assertEquals(remaining, ensemble.awaitLeader());

            try (Client client = remaining.connect()) {
                assertThrows(ConnectionLossException.class, () -> Znodes.protect(client.zk()));
            }

            Waiting.until(
                    () -> ensemble.leader()
                            .filter(leader -> leader.kind() == APACHE)
                            .isPresent(),
                    ensemble::text);
            ensemble.awaitAll();
            try (Client client = remaining.connect()) {
                Znodes.protect(client.zk());
            }
            ensemble.assertConsistent("after the protected write");

            ensemble.awaitLeader().end();
            ensemble.awaitLeader();
            ensemble.awaitAll();
        }
    }

    /** The server confirms the membership in ZooKeeper's votes on a second connection. */
    @Test
    void anEmptyServerWithIncompleteEntriesJoinsZooKeeper() throws Exception {
        try (Ensemble ensemble =
                Ensemble.of(directory, APACHE, APACHE, APACHE, OURS).observer(4).with("reconfigEnabled=true")) {
            startProtected(ensemble);
            Member joiner = ensemble.member(4);
            String leader = "server." + ensemble.awaitLeader().id() + "=";
            joiner.start(ensemble.lines(joiner).stream()
                    .filter(line -> !line.startsWith(leader))
                    .toList());
            ensemble.awaitServes(4);
            try (Client client = joiner.connect()) {
                assertEquals(List.of(), client.zk().getChildren("/protected", false));
            }
        }
    }

    /** Starts three members that do not list server 4, and returns their addresses. */
    private static String startProtected(Ensemble ensemble) throws Exception {
        for (Member member : ensemble.members().subList(0, 3)) {
            member.start(ensemble.lines(member).stream()
                    .filter(line -> !line.startsWith("server.4="))
                    .toList());
        }
        ensemble.awaitAll();
        try (Client client = ensemble.member(1).connect()) {
            Znodes.protect(client.zk());
        }
        return ensemble.connectStringWithout(ensemble.member(4));
    }

    private static boolean hasSecret(Member member) {
        return Files.exists(member.data().resolve("version-2/value.sessionSecret"));
    }

    private void awaitStatus(String servers, String note) throws Exception {
        Waiting.until(() -> tool("status", "--server", servers).text().contains(note), () -> note);
        Map<String, Object> status = tool("status", "--json", "--wait", "1m", "--server", servers)
                .expect(0)
                .json();
        assertTrue(status.get("outsiders").toString().contains(note), status::toString);
    }

    private ToolRun tool(String... arguments) throws Exception {
        return ToolRun.tool(directory, Map.of(), arguments);
    }
}
