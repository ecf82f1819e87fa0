package io.zookit.assembly.scripts;

import static io.zookit.assembly.fixture.SecureEnsemble.OPERATOR;
import static io.zookit.assembly.fixture.SecureEnsemble.documented;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.ConsoleLogin;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.SecureEnsemble;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Transcript;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.client.ClientOptions;
import io.zookit.model.CreateMode;
import io.zookit.model.Id;
import io.zookit.ports.Ports;
import java.io.InputStream;
import java.io.StringReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/** Follows docs/operate/secure-setup.md and certificates.md. */
@Timeout(600)
class SetupScriptIT {
    private static final String STATUS = "zkTool.sh status --timeout 20 --config ensemble/server-1/conf";
    private static final String APPLICATION = OPERATOR + "unset ZK_AUTH; ZK_CERT=ensemble/billing; ";

    @TempDir
    Path directory = Path.of("");

    @Test
    void theEnsembleIsSecureAndCanGrow() throws Exception {
        try (SecureEnsemble ensemble = new SecureEnsemble(directory).with(SecureEnsemble.NO_HEARTBEAT_TIMEOUT)) {
            Transcript page = new Transcript("docs/operate/secure-setup.md", command -> runLocally(ensemble, command));
            createAndStart(ensemble, page);
            addApplication(ensemble, page);
            assertApplicationIsConfined(ensemble);
            assertConsoleWorks(ensemble);
            assertClientPropertiesWork(ensemble.port(2281, 1));
            addMember(ensemble, page);
            page.assertComplete();
            renewAndRevoke(new Transcript("docs/operate/certificates.md", command -> runLocally(ensemble, command)));
            assertNewMemberVotes(ensemble);
        }
    }

    /** Runs a command of the page with this test's hosts and ports. */
    private static ToolRun runLocally(SecureEnsemble ensemble, String command) throws Exception {
        return ensemble.shell((command.contains("zkSetup.sh") ? "" : OPERATOR)
                + command.replaceFirst("zk1.*", "--in-place localhost zk2.example.test 127.0.0.1")
                        .replace("2888:3888", portsOfNewMember(ensemble))
                        .replace("example.org", "example.test"));
    }

    private static String portsOfNewMember(SecureEnsemble ensemble) {
        return ensemble.port(2888, 4) + ":" + ensemble.port(3888, 4);
    }

    private static void createAndStart(SecureEnsemble ensemble, Transcript page) throws Exception {
        page.run("zkSetup.sh ensemble", 0);
        SecureEnsemble.IDS.forEach(ensemble::start);
        Waiting.until(() -> ensemble.shell(STATUS).exitCode() == 0, ensemble.server(1)::text);
    }

    private static void addApplication(SecureEnsemble ensemble, Transcript page) throws Exception {
        // This command also protects the ensemble, in case the operator has skipped that step.
        page.run("application billing", 0).expect(0, "/zookeeper is now read-only");
        // Reverts the protection, so that the page's "protect" prints what the page shows.
        String revert = "for path in / /zookeeper /zookeeper/quota; do zkCli.sh setAcl $path world:anyone:cdrwa; done";
        ensemble.shell(OPERATOR + revert).expect(0);
        assertMemberRows(page.runThrough("zkTool.sh status"));
        page.runThrough("/billing/invoices");
        ensemble.shell("zkSetup.sh application billing").expect(1, "already exists");
    }

    /** The free heap and disk space are shown only to the superuser. */
    private static void assertMemberRows(ToolRun status) {
        String row =
                " +\\S+ +serving +(leader|follower) +0x\\w+ +\\d+ +\\d+( +[\\d.]+ [KMGT]iB){2} +ok +\\S+-zookit-\\S+ +\\d+ \\w+";
        assertLinesMatch(
                List.of(
                        "ID +ADDRESS +STATE +ROLE +ZXID +LAG +CLIENTS +HEAP FREE +DISK FREE +DIGEST +VERSION +HISTORY",
                        "1" + row,
                        "2" + row,
                        "3" + row,
                        ">> summary >>"),
                status.text().lines().map(String::strip).toList());
    }

    private static void renewAndRevoke(Transcript page) throws Exception {
        page.runThrough("zkSetup.sh renew")
                .expect(
                        0,
                        "ensemble/billing: renewed for 825 days",
                        "ensemble/operator: renewed for 825 days",
                        "Next, copy the renewed files to their hosts. Members load them without a restart.");
        page.runThrough("revoke billing")
                .expect(
                        0,
                        "To issue a new key, run: zkSetup.sh renew NAME --dir ensemble",
                        "Next, copy the ca.crl of each directory to its host. Members and clients load it without a restart.",
                        "A gateway needs it too, beside each of its trust stores.");
        page.assertComplete();
    }

    private static void assertApplicationIsConfined(SecureEnsemble ensemble) throws Exception {
        ensemble.shell(OPERATOR + "zkCli.sh setquota -n 100 /billing").expect(0);
        for (String write :
                List.of("create /b", "create /zookeeper/b", "setquota -n 999 /billing", "delquota /billing")) {
            ensemble.shell(APPLICATION + "zkCli.sh " + write).expect(1, "Insufficient permission");
        }
    }

    private static void addMember(SecureEnsemble ensemble, Transcript page) throws Exception {
        ensemble.shell("for id in 1 2 3; do echo maxClientCnxns=123 >> ensemble/server-$id/conf/zoo.cfg; done; "
                        + OPERATOR + "zkTool.sh reload")
                .expect(0);
        page.run("zkSetup.sh member", 0).expect(0, "'server.4=zk4.example.test:" + portsOfNewMember(ensemble) + "'");
        ensemble.shell("cat ensemble/server-4/conf/zoo.cfg").expect(0, "\nmaxClientCnxns=123", "superDigest=super:");
        ensemble.start(4);
        ensemble.server(4).awaitLine(Member.READY);
        for (int id = 1; id <= 4; id++) {
            try (InputStream metrics = URI.create("http://127.0.0.1:" + ensemble.port(7000, id) + "/metrics")
                    .toURL()
                    .openStream()) {
                assertTrue(new String(metrics.readAllBytes(), StandardCharsets.UTF_8).contains("znode_count"));
            }
        }
        page.run("member add", 0);
        assertNoClientPorts(ensemble);
    }

    private static void assertNewMemberVotes(SecureEnsemble ensemble) throws Exception {
        ensemble.server(1).kill();
        Waiting.until(() -> ensemble.shell(STATUS).text().contains("3 of 4 voters"), ensemble.server(2)::text);
    }

    /** Curator would replace its connect string. */
    private static void assertNoClientPorts(SecureEnsemble ensemble) throws Exception {
        String lines = ensemble.shell(OPERATOR + "zkCli.sh get -o - /zookeeper/config")
                .expect(0, "server.2=")
                .text();
        assertFalse(lines.contains(";"), lines);
    }

    @Test
    void clientPortsCanBeRemovedAndOutdatedCopiesAreNoticed() throws Exception {
        try (SecureEnsemble ensemble = new SecureEnsemble(directory).with(SecureEnsemble.NO_HEARTBEAT_TIMEOUT)) {
            ensemble.shell("zkSetup.sh ensemble --in-place localhost localhost").expect(0);
            List.of(1, 2).forEach(ensemble::start);
            Waiting.Condition healthy = () ->
                    ensemble.shell(OPERATOR + "zkTool.sh status --timeout 20").exitCode() == 0;
            Waiting.until(healthy, ensemble.server(1)::text);
            ensemble.shell(OPERATOR + documented("reconfig -members")).expect(0);
            ensemble.server(1).kill();
            ensemble.start(1);
            Waiting.until(healthy, ensemble.server(1)::text);
            assertNoClientPorts(ensemble);

            // The new CA is never installed on the members.
            ensemble.shell(
                            "mkdir copy; cp -R ensemble copy; cd copy; zkSetup.sh replace-ca trust; zkSetup.sh replace-ca issue")
                    .expect(1, "install ca.crt on every member");
            ensemble.shell("cmp {.,copy}/ensemble/ca/ca.key").expect(0);
            ensemble.shell("cd copy; cp ensemble/ca/next/* ensemble/ca; zkSetup.sh application billing")
                    .expect(1, "The running ensemble does not use the CA");
            ensemble.shell("zkSetup.sh renew --dir copy/ensemble").expect(1, "install ca.crt on every member");
            assertFalse(Files.exists(directory.resolve("copy/ensemble/billing")));
        }
    }

    private void assertClientPropertiesWork(int port) throws Exception {
        ZKClientConfig settings = new ZKClientConfig();
        Properties written = new Properties();
        written.load(new StringReader(Files.readString(directory.resolve("ensemble/billing/client.properties"))
                .replace("=billing", "=" + directory.resolve("ensemble/billing"))));
        written.stringPropertyNames().forEach(name -> settings.setProperty(name, written.getProperty(name)));
        try (Client client = Client.connect("localhost:" + port, 30_000, settings)) {
            assertEquals(List.of("invoices"), client.zk().getChildren("/billing", false));
        }
        Map<String, String> properties = new HashMap<>();
        written.stringPropertyNames().forEach(name -> properties.put(name, written.getProperty(name)));
        try (var client = io.zookit.client.Client.connect(
                ClientOptions.of("localhost:" + port).withProperties(properties))) {
            client.create("/billing/private", null, CreateMode.PERSISTENT).get();
            assertEquals(
                    new Id("x509", "CN=billing"),
                    client.accessList("/billing/private").get().entries().get(0).id());
        }
    }

    private static void assertConsoleWorks(SecureEnsemble ensemble) throws Exception {
        ConsoleLogin console = new ConsoleLogin(ensemble.port(8080, 1), "super:" + ensemble.superuserPassword());
        assertTrue(console.get("znode?path=/billing").contains("CN=billing"));
        Map<String, Object> status = new Yaml().load(console.get("status"));
        for (String headroom : List.of("heap_headroom_bytes", "disk_headroom_bytes")) {
            assertEquals(
                    3,
                    ToolRun.column(status, headroom).stream()
                            .filter(Objects::nonNull)
                            .count(),
                    status::toString);
        }
    }

    @Test
    @Tag("premerge")
    void aFailureLeavesNothingAndOverwritesNothing() throws Exception {
        for (String arguments : List.of(
                "", "ensemble", "ensemble zk1,zk2", "ensemble zk1 zk1", "application ../a", "ensemble zk1 --dir")) {
            shell("zkSetup.sh " + arguments).expect(2);
        }
        shell("zkSetup.sh application billing").expect(1, "--dir");
        assertEquals(List.of(), Distribution.list(directory));

        shell("zkSetup.sh ensemble zk1.example.org").expect(0);
        String key = Files.readString(directory.resolve("ensemble/ca/ca.key"));
        shell("zkSetup.sh ensemble zk2.example.org").expect(1, "already exists");
        assertEquals(key, Files.readString(directory.resolve("ensemble/ca/ca.key")));
        assertEquals(
                "", shell("find ensemble -perm -g+r -o -perm -o+r").expect(0).text());
    }

    @Test
    @Tag("premerge")
    void aHostThatNoCertificateCanMatchIsRefused() throws Exception {
        for (String host : List.of(
                "zk_1",
                "10.0.0.256",
                "10.0.0",
                "10.0.0.01",
                "0.0.0.0",
                "a..b",
                "a-.b",
                "zk1.",
                "zk1:2281",
                "::1",
                "a\nb",
                "a".repeat(64))) {
            shell("zkSetup.sh ensemble localhost '" + host + "'").expect(2, host, "address");
        }
        shell("zkSetup.sh ensemble localhost --dir=~nobody/a").expect(2, "full path");
        assertEquals(List.of(), Distribution.list(directory));

        shell("HOME=$PWD zkSetup.sh ensemble --dir=~/made 10.0.0.255 " + "a".repeat(63) + ".test")
                .expect(0);
        assertEquals("made", shell("ls").text());
    }

    @Test
    @Tag("premerge")
    void aRevocationCoversEarlierCertificatesAndOutlastsTheCa() throws Exception {
        // Release 1.2.0 wrote neither records nor lists.
        shell("zkSetup.sh ensemble localhost; rm -r ensemble/ca/{issued,index*,crl*,ca.crl} ensemble/*/conf/tls/ca.crl")
                .expect(0);
        shell("echo ZK_SERVER=localhost:" + Ports.free() + " >> ensemble/operator/env.sh")
                .expect(0);
        shell("cp -R ensemble/operator first; zkSetup.sh renew; cmp {first,ensemble/operator}/tls.key")
                .expect(0);
        verify("first").expect(0);

        shell("zkSetup.sh revoke typo operator").expect(1, "no certificate for typo");
        shell("zkSetup.sh revoke first/tls.crt; zkSetup.sh renew").expect(0);
        shell("cmp ensemble/{operator,server-1/conf/tls}/ca.crl").expect(0);
        verify("first").expect(2, "revoked");
        verify("ensemble/operator").expect(2, "revoked");
        shell("zkSetup.sh renew operator; ! cmp {first,ensemble/operator}/tls.key")
                .expect(0, "new key");
        verify("ensemble/operator").expect(0);

        shell("zkSetup.sh replace-ca trust; zkSetup.sh replace-ca issue").expect(0);
        verify("first").expect(2, "revoked");
        verify("ensemble/operator").expect(0);
        shell("zkSetup.sh revoke operator").expect(1, "is still valid");
    }

    @Test
    @Tag("premerge")
    void theCaIsReplacedInThreeStepsInTheirOrder() throws Exception {
        shell(
                        "zkSetup.sh ensemble localhost; zkSetup.sh ensemble localhost --dir company; cp -R ensemble/operator first")
                .expect(0);
        shell("echo ZK_SERVER=localhost:" + Ports.free() + " >> ensemble/operator/env.sh")
                .expect(0);
        shell("zkSetup.sh replace-ca").expect(2, "Usage");
        shell("zkSetup.sh replace-ca issue").expect(1, "no new CA");
        shell("zkSetup.sh replace-ca trust ensemble/ca/ca.key company/ca/ca.crt")
                .expect(1, "is not the key");
        shell("zkSetup.sh replace-ca trust company/ca/ca.{key,crt}; zkSetup.sh replace-ca trust")
                .expect(0);
        assertEquals(
                "2", shell("grep -c BEGIN ensemble/server-1/conf/tls/ca.crt").text());
        shell("zkSetup.sh replace-ca retire").expect(1, "replace-ca issue");

        shell("zkSetup.sh replace-ca issue; cmp {company,ensemble}/ca/ca.crt").expect(0);
        verify("first").expect(0);
        shell("cp -R first ensemble/late; zkSetup.sh replace-ca retire").expect(1, "late/tls.crt is from another CA");
        shell("rm -r ensemble/late; zkSetup.sh replace-ca retire").expect(0);
        verify("first").expect(2);
        verify("ensemble/operator").expect(0);
    }

    /** The empty serial number of a truncated certificate would match any entry of the revocation list. */
    @Test
    @Tag("premerge")
    void aTruncatedCertificateIsNamedAsTheCause() throws Exception {
        String file = "ensemble/server-1/conf/tls/tls.crt";
        String cause = "server-1/conf/tls/tls.crt is not a readable certificate";
        shell("zkSetup.sh ensemble localhost; echo ZK_SERVER=localhost:" + Ports.free()
                        + " >> ensemble/operator/env.sh")
                .expect(0);
        shell("zkSetup.sh revoke operator; zkSetup.sh renew operator; truncate -s 300 " + file)
                .expect(0);

        shell("zkSetup.sh renew").expect(1, cause);
        shell("zkSetup.sh renew server-1").expect(1, cause);
        shell("zkSetup.sh replace-ca retire").expect(1, cause);

        shell("cp ensemble/ca/issued/server-1/*.crt " + file + "; zkSetup.sh renew")
                .expect(0, "server-1");
    }

    @Test
    @Tag("premerge")
    void theMetricsEndpointNeedsItsPlugin() throws Exception {
        String count = "; grep -c ^metricsProvider ensemble/server-1/conf/zoo.cfg; rm -r ensemble";
        shell("zkSetup.sh ensemble zk1 > /dev/null" + count).expect(0, "3");
        shell("mkdir plugins; ZOOPLUGINDIR=plugins zkSetup.sh ensemble zk1 > /dev/null" + count)
                .expect(1, "0");
    }

    @Test
    void theNewCaIssuesNothingWhileAMemberHasFailedToLoadIt() throws Exception {
        try (SecureEnsemble ensemble = new SecureEnsemble(directory).with(SecureEnsemble.NO_HEARTBEAT_TIMEOUT)) {
            ensemble.shell("zkSetup.sh ensemble --in-place " + SecureEnsemble.HOSTS)
                    .expect(0);
            SecureEnsemble.IDS.forEach(ensemble::start);
            ensemble.await(OPERATOR + "zkTool.sh status", 0, "HEALTHY");
            ensemble.shell("""
                            mkdir copy; cp -R ensemble copy; (cd copy; zkSetup.sh replace-ca trust)
                            for id in 1 2; do cp {copy/,}ensemble/server-$id/conf/tls/ca.crt; done
                            echo truncated > ensemble/server-3/conf/tls/ca.crt
                            """).expect(0);
            ensemble.server(1).awaitLine("Reloaded the TLS files");
            ensemble.server(2).awaitLine("Reloaded the TLS files");
            Waiting.until(
                    () -> ensemble.shell(OPERATOR + "zkTool.sh status").text().contains("has a certificate problem"),
                    ensemble.server(3)::text);

            ensemble.shell("cd copy; zkSetup.sh replace-ca issue")
                    .expect(1, "Note on server 3", "install ca.crt on every member");

            ensemble.shell("cp {copy/,}ensemble/server-3/conf/tls/ca.crt").expect(0);
            ensemble.await("cd copy; zkSetup.sh replace-ca issue", 0, "replace-ca retire");
        }
    }

    @Test
    void theOldCaIsNotRetiredWhileAMemberUsesIt() throws Exception {
        try (SecureEnsemble ensemble = new SecureEnsemble(directory)) {
            ensemble.shell("zkSetup.sh ensemble --in-place zk1.example.test; zkSetup.sh replace-ca trust")
                    .expect(0);
            ensemble.start(1);
            ensemble.await(OPERATOR + "zkTool.sh status", 0, "HEALTHY");
            ensemble.shell("mkdir copy; cp -R ensemble copy; cd copy; zkSetup.sh replace-ca issue")
                    .expect(0);
            ensemble.shell("cd copy; zkSetup.sh replace-ca retire").expect(1, "still uses the old CA");
            ensemble.shell("cp {copy/,}ensemble/server-1/conf/tls/tls.crt").expect(0);
            ensemble.await("cd copy; zkSetup.sh replace-ca retire", 0, "install each ca.crt");
        }
    }

    @Test
    void aNewMemberGetsTheCurrentSettingsOrTheirNames() throws Exception {
        try (SecureEnsemble ensemble = new SecureEnsemble(directory)) {
            int plainPort = Ports.free();
            ensemble.shell("""
                            zkSetup.sh ensemble --in-place zk1.example.test
                            conf=$PWD/ensemble/server-1/conf
                            sed -i -e /^autopurge/d -e s/^syncLimit=.*/syncLimit=7/ $conf/zoo.cfg
                            cp $conf/secret $conf/other
                            echo 'SERVER_JVMFLAGS="$SERVER_JVMFLAGS -Djute.maxbuffer=2000000"' > $conf/java.env
                            echo renewed > ensemble/operator/password
                            digest=$(printf super:renewed | openssl sha1 -binary | openssl base64)
                            sed -i "s|=super:.*|=super:$digest|" $conf/zoo.cfg
                            printf '%%s\\n' metricsProvider.ssl.keyStore.password=hidden session.secretFile=$conf/other \\
                              clientPort=%d clientPortAddress=127.0.0.2 >> $conf/zoo.cfg
                            """.formatted(plainPort)).expect(0);
            ensemble.start(1);
            ensemble.await(OPERATOR + "zkTool.sh status", 0, "HEALTHY");

            ensemble.shell("zkSetup.sh member zk2.example.test")
                    .expect(
                            1,
                            "lacks metricsProvider.ssl.keyStore.password",
                            "lacks DigestAuthenticationProvider.superDigest",
                            "lacks clientPortAddress=127.0.0.2",
                            "session.secretFile names",
                            "Next, start it");
            Path conf = directory.toRealPath().resolve("ensemble/server-2/conf");
            String written = Files.readString(conf.resolve("zoo.cfg"));
            List<String> expected = List.of(
                    "syncLimit=7",
                    "jute.maxbuffer=2000000",
                    "clientPort=" + (plainPort + 1),
                    "secureClientPort=" + ensemble.port(2281, 2),
                    "session.secretFile=" + conf.resolve("other"),
                    "dataDir=" + conf.resolveSibling("data"));
            assertTrue(written.lines().toList().containsAll(expected), written);
            for (String absent :
                    List.of("autopurge.", "syncLimit=5", "***", "127.0.0.2", "server-1", "=super:", "log.file")) {
                assertFalse(written.contains(absent), written);
            }
        }
    }

    @Test
    @Tag("premerge")
    void aRevocationLosesNoListOfAnotherCa() throws Exception {
        shell("zkSetup.sh ensemble localhost; zkSetup.sh ensemble localhost --dir company; cp company/ca/ca.crl pem")
                .expect(0);
        shell("openssl crl -in pem -outform DER -out der").expect(0);
        String file = "ensemble/operator/ca.crl";
        for (String content : List.of(
                "cat der der",
                "cat der ensemble/ca/ca.crl",
                "openssl crl2pkcs7 -in pem",
                "openssl crl2pkcs7 -in pem -outform DER",
                "sed 's/^/ /' pem; cat ensemble/ca/ca.crl")) {
            shell("{ " + content + "; } > before; cp before " + file + "; zkSetup.sh revoke operator")
                    .expect(1, file + " was not updated");
            shell("cmp before " + file).expect(0);
        }
        verify("ensemble/operator").expect(2, "revoked");
        for (String content : List.of("cat der", "cat ensemble/ca/ca.crl pem; echo")) {
            shell("{ " + content + "; } > " + file + "; zkSetup.sh revoke operator")
                    .expect(0);
            shell("cat pem ensemble/ca/ca.crl | cmp - " + file).expect(0);
        }
    }

    @Test
    @Tag("premerge")
    void theCertificatesOfAnotherCaAreLeftToIt() throws Exception {
        shell(
                        "zkSetup.sh ensemble localhost; zkSetup.sh ensemble localhost --dir company; cp -R company/{operator,server-1} ensemble")
                .expect(0);
        for (String command : List.of("application billing", "renew")) {
            shell("zkSetup.sh " + command).expect(1, "Use your own CA");
        }
        shell("diff -r -x ca company ensemble").expect(0);
        shell("zkSetup.sh revoke operator").expect(1, "Install that CA's revocation list");
    }

    private ToolRun verify(String client) throws Exception {
        return shell(
                "tls=ensemble/server-1/conf/tls; openssl verify -crl_check -CAfile $tls/ca.crt -CRLfile $tls/ca.crl "
                        + client + "/tls.crt");
    }

    private ToolRun shell(String commands) throws Exception {
        return ToolRun.of(
                directory,
                Map.of("PATH", Distribution.built().directory().resolve("bin") + ":" + System.getenv("PATH")),
                List.of("bash", "-euc", commands));
    }
}
