package io.zookit.assembly.security;

import static io.zookit.assembly.fixture.SecureEnsemble.IDS;
import static io.zookit.assembly.fixture.SecureEnsemble.OPERATOR;
import static io.zookit.assembly.fixture.SecureEnsemble.documented;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.SecureEnsemble;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.ports.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Takes three members of {@code zkSetup.sh} through a year, while libfaketime advances the clock of all processes. Open
 * connections hide a bad certificate, so whenever {@code status} reports that a failure is tolerated, the test kills
 * the leader and connects a new client.
 */
@Timeout(1800)
class CertificateYearIT {
    private static final String RELOADED = "Reloaded the TLS files";
    private static final String REFUSED = "Cannot load the changed TLS files";

    /** Shell functions for certificates that the script does not issue. Variables override the defaults of {@code leaf}. */
    private static final String FUNCTIONS = """
            certificate() { openssl req -config ensemble/ca/openssl.cnf -x509 "$@"; }
            authority() {
              certificate -extensions authority -newkey rsa:2048 -nodes -subj /CN=$1 -keyout $1.key -out $1.crt -days "${@:2}"
            }
            leaf() {
              certificate -subj /CN=member -key ${key:-$tls/tls.key} -CA ${ca:-root}.crt -CAkey ${ca:-root}.key -days ${days:-365} \\
                -addext subjectAltName=DNS:${host:-zk$id.example.test} -addext extendedKeyUsage=${usage:-serverAuth,clientAuth} -out leaf.crt
              mv leaf.crt $tls/tls.crt
            }
            renew_with() { cp $1.key ensemble/ca/ca.key; cp $1.crt ensemble/ca/ca.crt; zkSetup.sh renew; }
            """;

    /** Neighbors have different causes, because a member does not log the same one twice in a row. */
    private static final List<String> WRONG_RENEWALS = List.of(
            "usage=serverAuth leaf",
            "ca=unknown leaf",
            "usage=clientAuth leaf",
            "FAKETIME=+1d days=1 leaf",
            "host=other.example.test leaf",
            "ca=omitted leaf",
            "FAKETIME=+400d leaf",
            "key=unknown.key leaf",
            "cp unknown.crt $tls/ca.crt");

    @ParameterizedTest
    @ValueSource(strings = {"OPENSSL", "JDK"})
    void aFailureIsToleratedWheneverStatusReportsThat(String provider, @TempDir Path directory) throws Exception {
        assumeTrue(Running.program("faketime").isPresent(), "needs faketime");
        // Without the semaphore of this process, commands leak their own, which are named after their pids. One fails
        // if its pid recurs.
        String script = "printenv LD_PRELOAD FAKETIME_SHARED; read -r line";
        try (Running owner =
                Running.start(directory, Map.of(), List.of("faketime", "-m", "-f", "+0", "sh", "-c", script))) {
            passYear(provider, directory, owner.awaitLine("libfaketime"), owner.awaitLine("faketime_sem"));
            owner.type("\n");
            assertEquals(0, owner.exitCode(), owner::text);
        }
    }

    private static void passYear(String provider, Path directory, String library, String semaphore) throws Exception {
        Path clock = Files.writeString(directory.resolve("clock"), "+0d");
        Map<String, String> variables = Map.of(
                "LD_PRELOAD",
                library,
                "FAKETIME_SHARED",
                semaphore,
                "FAKETIME_TIMESTAMP_FILE",
                clock.toString(),
                "FAKETIME_CACHE_DURATION",
                "1",
                "FAKETIME_DONT_FAKE_MONOTONIC",
                "1",
                "FAKETIME_FORCE_MONOTONIC_FIX",
                "0",
                "NO_FAKE_STAT",
                "1",
                "ZK_SERVER_HEAP",
                "256");
        try (SecureEnsemble ensemble = new SecureEnsemble(directory)) {
            variables.forEach(ensemble::set);
            Year year = new Year(ensemble, clock);
            year.install(provider);
            year.renew();
            year.renewWrongly();
            year.revoke();
            year.revokeLeader();
            year.addLargeList();
            year.expireLeaves();
            year.expireIntermediateCa();
            year.rotateCa();
            year.expireRootCa();
        }
    }

    private record Year(SecureEnsemble ensemble, Path clock) {
        void install(String provider) throws Exception {
            ensemble.with("ssl.sslProvider=" + provider, SecureEnsemble.NO_HEARTBEAT_TIMEOUT);
            run("zkSetup.sh ensemble --in-place " + SecureEnsemble.HOSTS);
            IDS.forEach(ensemble::start);
            awaitMembers();
            run("zkSetup.sh application billing; cp -R ensemble/billing leaked");
            run(OPERATOR + "zkCli.sh create /billing '' x509:CN=billing:cdrwa");
            run("cp ensemble/ca/ca.key root.key; cp ensemble/ca/ca.crt root.crt");
        }

        void renew() throws Exception {
            advanceTo(30);
            replaceCertificates("zkSetup.sh renew");
            checkHealthy();
        }

        void renewWrongly() throws Exception {
            advanceTo(60);
            run("authority unknown 365; authority omitted 365 -CA root.crt -CAkey root.key");
            run(onEachMember("cp -R $tls good-$id"));
            for (String renewal : WRONG_RENEWALS) {
                runUntilLogged(onEachMember(renewal), REFUSED, 1);
                int leader = killLeader(awaitStatus(
                        status -> status.exitCode() != 0 && problems(status).contains("certificate")));
                run(onEachMember("cp good-$id/* $tls"));
                ensemble.start(leader);
                awaitMembers();
            }
            checkHealthy();
        }

        /** The third member misses the update at first. */
        void revoke() throws Exception {
            advanceTo(90);
            String third = "ensemble/server-3/conf/tls/ca.crl";
            run("cp %1$s old.crl; zkSetup.sh revoke billing; cp old.crl %1$s".formatted(third));
            for (int id : IDS) {
                Waiting.until(() -> serves(id, "ensemble/billing") == (id == 3), ensemble.server(id)::text);
            }
            awaitStatus(status -> status.exitCode() == 1 && problems(status).contains("Server 3 lacks a revocation"));
            run("cp ensemble/ca/ca.crl " + third);
            Waiting.until(() -> !serves(3, "ensemble/billing"), ensemble.server(3)::text);
            run("zkSetup.sh renew billing");
            checkHealthy();
            assertRefused("leaked");
        }

        void revokeLeader() throws Exception {
            advanceTo(93);
            int id = (Integer) Objects.requireNonNull(
                    awaitStatus(status -> status.exitCode() == 0).json().get("leader"));
            String address = "zk" + id + ".example.test:" + ensemble.port(2281, id);
            String refusal = "CN=zk" + id + ".example.test was revoked";
            runUntilLogged("zkSetup.sh revoke server-" + id, RELOADED, 2);

            // The other members close their connections to the leader, and elect another one.
            ToolRun degraded = awaitStatus(status -> problems(status).contains("Server " + id + " has a revoked")
                    && status.json().get("leader") instanceof Integer next
                    && next != id);
            assertEquals("degraded", degraded.json().get("health"), degraded.text());
            assertEquals(0, degraded.json().get("fault_tolerance"), degraded.text());
            for (String client : List.of(
                    OPERATOR + "zkCli.sh -timeout 4000 -server %s ls /",
                    OPERATOR + "zkTool.sh status --server %s",
                    OPERATOR + "zkTool.sh backup --server %s revoked.backup",
                    "zkCli.sh --cert ensemble/billing --cacert ensemble/billing/ca.crt -timeout 4000 -server %s ls /")) {
                ToolRun run = ensemble.shell(client.formatted(address));
                assertTrue(run.exitCode() != 0 && run.text().contains("was revoked"), client + ": " + run.text());
            }
            try (Running gateway = ensemble.launch("""
                    printf 'zookeeper.%%s\\n' client.secure=true ssl.{key,trust}Store.location=ensemble/billing > gateway.cfg
                    GATEWAY_JVMFLAGS=$JVMFLAGS exec zkGateway.sh --config gateway.cfg --servers %s --port %d
                    """.formatted(address, Ports.free()))) {
                gateway.awaitLine("was revoked");
            }
            ensemble.server(id).kill();
            ensemble.start(id);
            ensemble.server(id % 3 + 1).awaitLine(refusal);

            replaceCertificates("zkSetup.sh renew server-" + id);
            checkHealthy();
        }

        /** Members and clients keep this list for the rest of the year. */
        void addLargeList() throws Exception {
            advanceTo(96);
            run("""
                    authority company 365
                    printf 'R\\t400101000000Z\\t200101000000Z,superseded\\t10000000000000000000000000%06d\\tunknown\\t/CN=former\\n' \\
                      $(seq 100000) > company.txt
                    printf '%s\\n' '[own]' database=company.txt default_md=sha256 unique_subject=no > company.cnf
                    openssl ca -config company.cnf -name own -cert company.crt -keyfile company.key -gencrl -crldays 7 -out company.crl
                    """);
            runUntilLogged(
                    "for file in $(find ensemble -name ca.crl); do cat $file company.crl > next.crl; mv next.crl $file; done",
                    "revoked certificates: 1000\\d\\d",
                    2);
            checkHealthy();
            assertRefused("leaked");
        }

        void expireLeaves() throws Exception {
            advanceTo(100);
            run("cp -R ensemble/billing expired; id=0 tls=expired days=20 leaf");
            replaceCertificates(onEachMember("days=$((id == 1 ? 30 : 40)) leaf"));
            checkExpiry(130, "CN=member");
            assertRefused("expired");
            advanceTo(141);
            check(awaitStatus(status -> status.exitCode() != 0));
            replaceCertificates("zkSetup.sh renew");
            checkHealthy();
        }

        void expireIntermediateCa() throws Exception {
            advanceTo(150);
            replaceCertificates("authority issuing 60 -CA root.crt -CAkey root.key; renew_with issuing");
            checkExpiry(210, "CN=issuing");
            ensemble.shell("zkSetup.sh renew").expect(1, "has expired");
            replaceCertificates("renew_with root");
            checkHealthy();
        }

        void rotateCa() throws Exception {
            advanceTo(240);
            run(
                    "openssl req -config ensemble/ca/openssl.cnf -x509 -extensions authority -newkey rsa:2048 -nodes -days 124"
                            + " -subj /CN=zookit-ca-short -keyout new.key -out new.crt");
            runUntilLogged(documented("replace-ca trust") + " new.key new.crt", RELOADED, 2);
            checkHealthy();
            replaceCertificates(documented("replace-ca issue"));
            checkHealthy();
            assertRefused("leaked");
            runUntilLogged(documented("replace-ca retire"), RELOADED, 2);
            checkHealthy();
        }

        void expireRootCa() throws Exception {
            checkExpiry(364, "CN=zookit-ca-");
            runUntilLogged(documented("replace-ca trust"), RELOADED, 2);
            replaceCertificates(documented("replace-ca issue"));
            // The expired CA is still in the trust stores, but unused.
            checkHealthy();
        }

        /** Checks the days before and after a certificate expires. */
        private void checkExpiry(int day, String subject) throws Exception {
            advanceTo(day - 1);
            check(awaitStatus(status ->
                    problems(status).contains("expire") && problems(status).contains(subject)));
            advanceTo(day + 1);
            check(awaitStatus(
                    status -> status.exitCode() != 0 && !problems(status).contains("expires in")));
        }

        private void checkHealthy() throws Exception {
            ToolRun status = awaitStatus(now -> now.exitCode() == 0);
            assertNotEquals(0, faultTolerance(status), status.text());
            check(status);
        }

        private void check(ToolRun status) throws Exception {
            if (faultTolerance(status) > 0) {
                ensemble.start(killLeader(status));
                awaitMembers();
            }
        }

        /** Kills the leader, asserts that a new client can write, and returns the id of the killed member. */
        private int killLeader(ToolRun status) throws Exception {
            int leader = (Integer) Objects.requireNonNull(status.json().get("leader"), status.text());
            ensemble.server(leader).kill();
            Waiting.until(
                    () -> {
                        List<String> others = List.of(
                                srvr(leader % 3 + 1, "ensemble/operator"),
                                srvr((leader + 1) % 3 + 1, "ensemble/operator"));
                        return others.toString().contains("Mode: leader")
                                && others.toString().contains("Mode: follower");
                    },
                    () -> "a new leader serves, after " + status.text()
                            + ensemble.server(leader % 3 + 1).text());
            run(OPERATOR + "ZK_AUTH= ZK_CERT=ensemble/billing zkCli.sh create -s /billing/invoice");
            return leader;
        }

        private ToolRun awaitStatus(Predicate<ToolRun> expected) throws Exception {
            List<ToolRun> newestFirst = new ArrayList<>();
            Waiting.until(
                    () -> {
                        newestFirst.add(
                                0, ensemble.shell(OPERATOR + "zkTool.sh status --json --timeout 20 2> /dev/null"));
                        return expected.test(newestFirst.get(0));
                    },
                    () -> "the status changes from " + newestFirst.get(0).text());
            ToolRun status = newestFirst.get(0);
            System.out.println(Files.readString(clock) + ": " + status.json().get("summary") + " " + problems(status));
            return status;
        }

        private static String problems(ToolRun status) {
            return String.valueOf(status.json().get("problems"));
        }

        private static int faultTolerance(ToolRun status) {
            return status.json().get("fault_tolerance") instanceof Integer failures ? failures : 0;
        }

        private void awaitMembers() throws Exception {
            for (int id : IDS) {
                Waiting.until(() -> serves(id, "ensemble/operator"), ensemble.server(id)::text);
            }
        }

        private void assertRefused(String client) throws Exception {
            for (int id : IDS) {
                assertFalse(serves(id, client), "server " + id + " accepts " + client);
            }
        }

        private boolean serves(int id, String client) throws Exception {
            return srvr(id, client).contains("Mode: ");
        }

        private String srvr(int id, String client) throws Exception {
            return ensemble.shell(
                            "cd %s; echo srvr | openssl s_client -quiet -connect 127.0.0.1:%d -cert tls.crt -CAfile tls.crt -key tls.key"
                                    .formatted(client, ensemble.port(2281, id)))
                    .text();
        }

        /** Runs commands, and waits until each member presents its new certificate to clients and to peers. */
        private void replaceCertificates(String commands) throws Exception {
            run(commands);
            for (int id : IDS) {
                String certificate = run("openssl x509 -in ensemble/server-" + id + "/conf/tls/tls.crt");
                for (int port : List.of(2281, 3888)) {
                    String handshake = "openssl s_client -connect 127.0.0.1:" + ensemble.port(port, id);
                    Waiting.until(
                            () -> ensemble.shell(handshake).text().contains(certificate), ensemble.server(id)::text);
                }
            }
        }

        /** Runs commands, and waits for new log messages. The client port and the quorum ports each log their own. */
        private void runUntilLogged(String commands, String message, int times) throws Exception {
            List<Long> before = IDS.stream().map(id -> count(id, message)).toList();
            run(commands);
            for (int id : IDS) {
                Waiting.until(
                        () -> count(id, message) >= before.get(id - 1) + times,
                        () -> commands + " is noticed: " + ensemble.server(id).text());
            }
        }

        private long count(int id, String message) {
            return Pattern.compile(message)
                    .matcher(ensemble.server(id).text())
                    .results()
                    .count();
        }

        private void advanceTo(int day) throws Exception {
            Files.move(
                    Files.writeString(clock.resolveSibling("next"), "+" + day + "d"),
                    clock,
                    StandardCopyOption.ATOMIC_MOVE);
        }

        private static String onEachMember(String command) {
            return "for id in 1 2 3; do tls=ensemble/server-$id/conf/tls; " + command + "; done";
        }

        private String run(String commands) throws Exception {
            return ensemble.shell(FUNCTIONS + commands).expect(0).text();
        }
    }
}
