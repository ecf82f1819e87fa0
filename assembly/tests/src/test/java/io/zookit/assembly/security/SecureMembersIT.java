package io.zookit.assembly.security;

import static io.zookit.assembly.fixture.Member.Kind.APACHE;
import static io.zookit.assembly.fixture.Member.Kind.OURS;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.pkitesting.X509Bundle;
import io.zookit.assembly.fixture.Admin;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Keys;
import io.zookit.assembly.fixture.Ledger;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.SecureEnsemble;
import io.zookit.assembly.fixture.Waiting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** TLS between Zookit and Apache ZooKeeper members. */
@Timeout(600)
class SecureMembersIT {
    private static final int CLIENTS = 2;

    @TempDir
    Path directory = Path.of("");

    private final Keys keys;

    SecureMembersIT(@TempDir Path files) throws Exception {
        keys = new Keys(files);
    }

    @ParameterizedTest
    @CsvSource({"OURS, OURS, APACHE", "APACHE, APACHE, OURS"})
    void aMixedEnsembleFormsOverTls(Member.Kind first, Member.Kind second, Member.Kind third) throws Exception {
        try (Ensemble ensemble = Ensemble.of(directory, first, second, third)
                        .with("sslQuorum=true")
                        .with(keys.linesForMembers(keys.issue("member")))
                        .startAll();
                Ledger ledger = Ledger.start(ensemble.connectString(), CLIENTS)) {
            for (Member.Kind kind : Member.Kind.values()) {
                Member member = ensemble.awaitFollowerOf(kind);
                ledger.awaitMore(100, ensemble);
                member.kill();
                ledger.awaitMore(100, ensemble);
                ensemble.start(member.id());
                ensemble.awaitAll();
            }
            Member leader = ensemble.awaitLeader();
            leader.kill();
            ledger.awaitMore(100, ensemble);
            ensemble.start(leader.id());
            ensemble.awaitAll();
            ledger.stop(ensemble);
            ensemble.assertHolds(ledger, first + " " + second + " " + third);
        }
    }

    /** Three rolling restarts while clients write. Every client keeps its session. */
    @Test
    void membersOfBothKindsChangeFromPlainToTlsUnderLoad() throws Exception {
        String[] files = keys.linesForMembers(keys.issue("member"));
        try (Ensemble ensemble = Ensemble.of(directory, OURS, APACHE, OURS).startAll();
                Ledger ledger = Ledger.start(ensemble.connectString(), CLIENTS)) {
            ensemble.with(files);
            for (List<String> step : List.of(
                    List.of("portUnification=true"),
                    List.of("portUnification=true", "sslQuorum=true"),
                    List.of("sslQuorum=true"))) {
                for (Member member : ensemble.members()) {
                    ledger.awaitMore(50, ensemble);
                    member.end();
                    ledger.awaitMore(50, ensemble);
                    ensemble.start(member.id(), step.toArray(new String[0]));
                    ensemble.awaitAll();
                }
            }
            ledger.stop(ensemble);
            ensemble.assertHolds(ledger, "by TLS");
            assertFalse(ensemble.text().contains("changeit"), "a password in a log");
        }
    }

    /** Replaces the certificates with those of another CA while clients write, without a restart. */
    @Test
    void certificatesAndTheirCaAreRenewedUnderLoad() throws Exception {
        Keys next = new Keys(directory.resolve("next"));
        Path mounted = directory.resolve("tls");
        mount(mounted, keys.secret("first", keys.issue("first")));
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)
                        .with(
                                "sslQuorum=true",
                                "ssl.quorum.keyStore.location=" + mounted,
                                "ssl.quorum.trustStore.location=" + mounted)
                        .startAll();
                Ledger ledger = Ledger.start(ensemble.connectString(), CLIENTS)) {
            X509Bundle renewed = next.issue("second");
            Path both = keys.secret("both", keys.issue("between"));
            String authorities = Files.readString(both.resolve("ca.crt"))
                    + Files.readString(next.secret("second", renewed).resolve("ca.crt"));
            Files.writeString(both.resolve("ca.crt"), authorities);
            renew(ensemble, ledger, mounted, both, "between");
            Path second = next.secret("renewed", renewed);
            Files.writeString(second.resolve("ca.crt"), authorities);
            renew(ensemble, ledger, mounted, second, "second");
            renew(ensemble, ledger, mounted, next.secret("last", next.issue("third")), "third");
            ledger.stop(ensemble);
            ensemble.assertHolds(ledger, "renewed");
        }
    }

    /** Of equally current members, the one with the highest id wins. Its links are older than its revocation. */
    @Test
    void aRevokedMemberLosesItsLinksAndWinsNoElection() throws Exception {
        X509Bundle leaked = keys.issue("leaked");
        Path shared = keys.secret("shared", keys.issue("member"));
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 5)
                .with(
                        "sslQuorum=true",
                        "ssl.quorum.keyStore.location=" + shared,
                        "ssl.quorum.trustStore.location=" + shared)) {
            for (int id = 1; id <= 4; id++) {
                ensemble.start(id);
            }
            ensemble.awaitAll();
            ensemble.start(5, "ssl.quorum.keyStore.location=" + keys.secret("leaked", leaked));
            ensemble.awaitAll();
            keys.revoke(leaked, shared.resolve("ca.crl"));
            for (Member member : ensemble.members()) {
                member.process().awaitLine("revoked certificates: 1");
            }
            for (int id = 1; id <= 4; id++) {
                ensemble.member(id).process().awaitLine("CN=leaked was revoked");
            }
            ensemble.member(5).process().awaitLine("Looking for a leader: the connection to");

            ensemble.awaitLeader().kill();
            String log = ensemble.awaitLeader().process().text();
            assertTrue(
                    log.lines()
                                    .filter(line -> line.matches(".*Looking for a leader: .*server 5.*"))
                                    .count()
                            <= 1,
                    log);
        }
    }

    /** The member rejects the tool too, so another member must relay the cause, which it does for the superuser. */
    @Test
    void statusReportsARevocationListThatRejectsAllClients() throws Exception {
        try (SecureEnsemble ensemble = new SecureEnsemble(directory)) {
            ensemble.install();
            ensemble.startDaemons();
            Keys sameName = ensemble.keys().withOtherKey(directory.resolve("other"));
            Path store = Files.copy(ensemble.tls(2).resolve("ca.crt"), directory.resolve("store.crt"));
            sameName.revoke(sameName.issue("unrelated"), directory.resolve("store.crl"));
            ensemble.giveToServer(directory);
            ensemble.restart(2, "ssl.crl=true", "ssl.trustStore.location=" + store);

            ensemble.await("zkTool.sh status --server $SERVERS", 1, "all clients are rejected");
            ensemble.await(
                    "zkTool.sh status --server " + ensemble.address(2), 3, "Run zkTool.sh check-config on its host");
        }
    }

    private static void mount(Path mounted, Path secret) throws Exception {
        Path link = Files.createSymbolicLink(mounted.resolveSibling("link"), secret);
        Files.move(link, mounted, StandardCopyOption.ATOMIC_MOVE);
    }

    private static void renew(Ensemble ensemble, Ledger ledger, Path mounted, Path secret, String name)
            throws Exception {
        mount(mounted, secret);
        for (Member member : ensemble.members()) {
            member.process().awaitLine("new connections use the certificate of CN=" + name);
        }
        ledger.awaitMore(100, ensemble);
        // New links, with the new certificates.
        Member leader = ensemble.awaitLeader();
        leader.kill();
        ledger.awaitMore(100, ensemble);
        ensemble.start(leader.id());
        ensemble.awaitAll();
    }

    /** The new server's host is in no server line until it joins. */
    @Test
    @Tag("premerge")
    void aServerJoinsWithACertificateForItsOwnHost() throws Exception {
        String address = "127.0.0.2";
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 4)
                .with("reconfigEnabled=true", "skipACL=yes", "sslQuorum=true")
                .with("ssl.quorum.clientHostnameVerification=false")) {
            Member joining = ensemble.member(4);
            String[] files = keys.linesForMembers(keys.issue("member"));
            for (Member member : ensemble.members()) {
                List<String> lines = new ArrayList<>(ensemble.lines(member));
                lines.removeIf(line -> line.startsWith("server.4="));
                if (member == joining) {
                    lines.add(joining.line("observer", joining.clientPort()).replaceFirst("127.0.0.1", address));
                    lines.addAll(List.of(keys.linesForMembers(keys.issueFor("joining", address))));
                    ensemble.awaitAll();
                } else {
                    lines.addAll(List.of(files));
                }
                member.start(lines);
            }
            ensemble.awaitAll();
            try (Admin admin = new Admin(ensemble.member(1).connectString())) {
                String line = joining.line("participant", joining.clientPort()).replaceFirst("127.0.0.1", address);
                String members = Client.text(admin.zk().reconfigure(line, null, null, -1, new Stat()));
                assertTrue(members.contains(line), members);
            }
            // The quorum is three of four voters, and needs the new one.
            ensemble.member(1).kill();
            ensemble.awaitAll();
            try (Client client = Client.connect(joining.connectString())) {
                client.zk().create("/with-the-fourth", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
        }
    }

    @Test
    void serverLogsWhyAPeerIsRejected() throws Exception {
        X509Bundle elsewhere = new Keys(directory.resolve("elsewhere")).issue("stranger");
        try (Ensemble ensemble = Ensemble.of(directory, OURS, OURS, OURS)) {
            String[] files = keys.linesForMembers(keys.issue("member"));
            ensemble.with("sslQuorum=true");
            ensemble.start(1, files);
            ensemble.start(2, files);
            ensemble.awaitAll();
            ensemble.start(3, keys.linesForMembers(elsewhere));
            String found = "is not signed by a CA in ssl.quorum.trustStore.location";
            Waiting.until(
                    () -> ensemble.text().contains(found)
                            || ensemble.text().contains("presented no certificate from a CA in ssl.quorum.trustStore"),
                    () -> "a member says why\n" + ensemble.text());
        }
    }
}
