package io.zookit.assembly.security;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Kerberos;
import io.zookit.assembly.fixture.Ledger;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Waiting;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** SASL authentication between Zookit and Apache ZooKeeper members. */
@Timeout(300)
class SaslMembersIT {
    private static final String[] BOTH_WAYS = {
        "quorum.auth.enableSasl=true", "quorum.auth.learnerRequireSasl=true", "quorum.auth.serverRequireSasl=true"
    };

    @TempDir
    Path directory = Path.of("");

    private Path passwords(String name, String password) throws Exception {
        return Files.writeString(directory.resolve(name), """
                QuorumServer {
                  org.apache.zookeeper.server.auth.DigestLoginModule required user_member="together";
                };
                QuorumLearner {
                  org.apache.zookeeper.server.auth.DigestLoginModule required username="member" password="%s";
                };
                """.formatted(password));
    }

    private static void assertBothKindsLeadAndFollow(Ensemble ensemble) throws Exception {
        ensemble.startAll();
        try (Ledger ledger = Ledger.start(ensemble.connectString(), 1)) {
            for (Member.Kind kind : Member.Kind.values()) {
                Member member = ensemble.awaitFollowerOf(kind);
                member.kill();
                ledger.awaitMore(50, ensemble);
                ensemble.start(member.id());
                ensemble.awaitAll();
            }
            ledger.stop(ensemble);
            ensemble.assertHolds(ledger, "by SASL");
        }
    }

    @ParameterizedTest
    @CsvSource({"OURS, OURS, APACHE", "APACHE, APACHE, OURS"})
    void aMixedEnsembleAuthenticatesWithPasswords(Member.Kind first, Member.Kind second, Member.Kind third)
            throws Exception {
        try (Ensemble ensemble = Ensemble.of(directory, first, second, third)
                .with(BOTH_WAYS)
                .started(
                        "-Djava.security.auth.login.config=" + passwords("jaas.conf", "together"),
                        "-Dzookeeper.fips-mode=false")) {
            assertBothKindsLeadAndFollow(ensemble);
            assertFalse(ensemble.text().contains("together"), "a password in a log");
        }
    }

    @Test
    void aMixedEnsembleAuthenticatesWithKerberos() throws Exception {
        try (Kerberos kerberos = new Kerberos(Kerberos.REALM, directory.resolve("kdc"))) {
            Path realms = kerberos.configuration(directory.resolve("krb5.conf"));
            String login = kerberos.loginLine("zkquorum/localhost");
            Path file = Files.writeString(
                    directory.resolve("jaas.conf"),
                    "QuorumServer {\n" + login + "};\nQuorumLearner {\n" + login + "};\n");
            try (Ensemble ensemble = Ensemble.of(directory, Member.Kind.OURS, Member.Kind.APACHE, Member.Kind.OURS)
                    .at("localhost")
                    .with(BOTH_WAYS)
                    .with("quorum.auth.kerberos.servicePrincipal=zkquorum/_HOST")
                    .started("-Djava.security.auth.login.config=" + file, "-Djava.security.krb5.conf=" + realms)) {
                assertBothKindsLeadAndFollow(ensemble);
            }
        }
    }

    @Test
    void principalsMayUseTheCanonicalNamesOfTheMembers() throws Exception {
        try (Kerberos kerberos = new Kerberos(Kerberos.REALM, directory.resolve("kdc"))) {
            Path realms = kerberos.configuration(directory.resolve("krb5.conf"));
            String login = kerberos.loginLine(
                    "zkquorum/" + InetAddress.getByName("127.0.0.1").getCanonicalHostName());
            Path file = Files.writeString(
                    directory.resolve("jaas.conf"),
                    "QuorumServer {\n" + login + "};\nQuorumLearner {\n" + login + "};\n");
            try (Ensemble ensemble = Ensemble.ofOurs(directory, 2)
                    .at("127.0.0.1")
                    .with(BOTH_WAYS)
                    .with("quorum.auth.kerberos.servicePrincipal=zkquorum/_HOST")
                    .with("kerberos.canonicalizeHostNames=true")
                    .started("-Djava.security.auth.login.config=" + file, "-Djava.security.krb5.conf=" + realms)) {
                ensemble.startAll();
                assertTrue(ensemble.member(1).serves() && ensemble.member(2).serves(), ensemble::text);
            }
        }
    }

    @Test
    void aServerWithoutThePasswordCannotJoin() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3).with(BOTH_WAYS)) {
            Path good = passwords("jaas.conf", "together");
            ensemble.start(1, "java.security.auth.login.config=" + good);
            ensemble.start(2, "java.security.auth.login.config=" + good);
            ensemble.awaitAll();
            ensemble.start(3, "java.security.auth.login.config=" + passwords("other.conf", "alone"));
            Waiting.until(
                    () -> ensemble.text().contains("there is no such user, or the password is wrong"),
                    () -> "a member says why\n" + ensemble.text());
            assertFalse(ensemble.member(3).serves());
        }
    }
}
