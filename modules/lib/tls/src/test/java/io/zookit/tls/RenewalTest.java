package io.zookit.tls;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.RevocationServer;
import io.netty.pkitesting.X509Bundle;
import io.zookit.spi.SettingException;
import io.zookit.tck.PluginUnderTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.IssuingDistributionPoint;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V2TBSCertListGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Renewal, expiry and revocation on a member whose client port and quorum ports share one directory. */
@Tag("slow")
class RenewalTest {
    private static final List<String> HOST = List.of("zk1");

    private final SettableClock clock = new SettableClock();
    private final X509Bundle root = ca("root", 900).buildSelfSigned();
    private final X509Bundle nextRoot = ca("next", 900).buildSelfSigned();
    private final X509Bundle first = leaf(100).buildIssuedBy(root);
    private final Path directory;
    private PeerTls quorumTls;
    private ServerTls clientPortTls;

    RenewalTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        KeyFiles.secret(directory, first, root);
        start(Map.of());
    }

    private static Instant inDays(int days) {
        return Instant.now().plus(Duration.ofDays(days));
    }

    private static CertificateBuilder certificate(String name, int days) {
        return KeyFiles.builder().subject("CN=" + name).notBefore(inDays(-365)).notAfter(inDays(days));
    }

    private static CertificateBuilder ca(String name, int days) {
        return certificate(name, days).setIsCertificateAuthority(true);
    }

    private static CertificateBuilder leaf(int days) {
        return certificate("zk1", days).addSanDnsName("zk1");
    }

    private void start(Map<String, String> settings) {
        Map<String, String> values = withStores(directory, settings);
        quorumTls = PeerTls.open(PluginUnderTest.settings(PeerTls.settings(), Map.copyOf(values)), clock);
        quorumTls.check(HOST);
        values.put("sslQuorum", "true");
        values.put("ssl.quorum.keyStore.location", directory.toString());
        values.put("ssl.quorum.trustStore.location", directory.toString());
        clientPortTls = ServerTls.openBesideQuorum(
                PluginUnderTest.settings(
                        Stream.concat(ServerTls.settings("ssl.").stream(), SharedStores.settings().stream())
                                .toList(),
                        values),
                clock,
                HOST);
    }

    /** A failure is reported at the second check. */
    private void refresh() {
        for (int i = 0; i < 2; i++) {
            quorumTls.refresh(HOST);
            clientPortTls.refresh();
        }
    }

    private void install(X509Bundle certificate) throws Exception {
        Files.writeString(directory.resolve("tls.key"), certificate.getPrivateKeyPEM());
        writeAndRefresh("tls.crt", certificate.getCertificatePathPEM());
    }

    private void trust(X509Bundle... roots) throws Exception {
        writeAndRefresh(
                "ca.crt", Stream.of(roots).map(X509Bundle::getCertificatePEM).collect(Collectors.joining()));
    }

    private void writeAndRefresh(String file, String text) throws Exception {
        Files.writeString(directory.resolve(file), text);
        refresh();
    }

    /** The quorum ports do not expose their certificate here, so its remaining validity identifies it. */
    private void assertInUse(X509Bundle expected) {
        assertEquals(
                expected.getCertificate(),
                clientPortTls.material().orElseThrow().chain().get(0));
        Instant expiry = expected.getCertificate().getNotAfter().toInstant();
        Duration remaining = Duration.between(quorumTls.health().now(), expiry);
        assertEquals(remaining.toHours() / 24.0, quorumTls.certificateDays(), 0.1);
    }

    private void assertHealthy() {
        for (CertificateHealth health : List.of(quorumTls.health(), clientPortTls.health())) {
            assertEquals(
                    Optional.empty(),
                    health.rejection().or(health::reloadFailure).or(health::expiring));
        }
    }

    private static void assertContains(String expected, Optional<String> text) {
        assertTrue(text.orElse("").contains(expected), text + " lacks " + expected);
    }

    /** Runs a handshake with the client port. Returns why the client is rejected, or empty if it is accepted. */
    private Optional<String> rejectionOf(X509Bundle client) throws Exception {
        try {
            Handshake.run(Handshake.client(root, client), clientPortTls.engine(KeyFiles.ANYWHERE));
            return Optional.empty();
        } catch (SSLException rejected) {
            return Optional.of(HandshakeFailure.reason(rejected));
        }
    }

    @Test
    void aWrongRenewalIsNotLoadedAndOnlyReportedAtStartup() throws Exception {
        Map<String, X509Bundle> invalidByReason = Map.of(
                "usage clientAuth", leaf(200).addExtendedKeyUsageServerAuth().buildIssuedBy(root),
                "usage serverAuth", leaf(200).addExtendedKeyUsageClientAuth().buildIssuedBy(root),
                "is for zk2", certificate("zk2", 200).buildIssuedBy(root),
                "CA CN=next, which is not in", leaf(200).buildIssuedBy(nextRoot),
                "CA CN=root, which is not in",
                        leaf(200).buildIssuedBy(ca("root", 900).buildSelfSigned()),
                "CN=zk1 expired", leaf(-1).buildIssuedBy(root),
                "is not valid before", leaf(200).notBefore(inDays(1)).buildIssuedBy(root),
                "CN=issuing expired", leaf(200).buildIssuedBy(ca("issuing", -1).buildIssuedBy(root)),
                "fails validation",
                        leaf(200)
                                .setKeyUsage(true, CertificateBuilder.KeyUsage.keyAgreement)
                                .buildIssuedBy(root));
        for (Map.Entry<String, X509Bundle> each : invalidByReason.entrySet()) {
            install(each.getValue());
            assertInUse(first);
            assertContains(each.getKey(), quorumTls.health().reloadFailure());
            assertContains(each.getKey(), clientPortTls.health().reloadFailure());
            assertFalse(quorumTls.isRejected());

            start(Map.of());
            assertContains(each.getKey(), quorumTls.check(HOST));
            install(first);
            assertHealthy();
        }
    }

    @Test
    void aKeyThatNoCipherSuiteCanUseIsNotLoaded() throws Exception {
        start(Map.of("ssl.enabledProtocols", "TLSv1.2", "ssl.ciphersuites", "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"));
        assertHealthy();
        install(leaf(200).rsa2048().buildIssuedBy(root));
        assertContains("no handshake succeeds", quorumTls.health().reloadFailure());
    }

    @Test
    void aCertificateIsLoadedOnceItIsValid() throws Exception {
        X509Bundle early = leaf(200).notBefore(inDays(1)).buildIssuedBy(root);
        install(early);
        clock.setOffset(Duration.ofDays(2));
        refresh();
        assertInUse(early);
        assertHealthy();
    }

    @Test
    void theFilesOfACaRotationMayArriveInAnyOrder() throws Exception {
        X509Bundle next = leaf(200).buildIssuedBy(nextRoot);
        Map<String, Executable> steps = Map.of(
                "trust both",
                () -> trust(root, nextRoot),
                "trust new",
                () -> trust(nextRoot),
                "new leaf",
                () -> install(next));
        for (String order : List.of(
                "trust both, new leaf, trust new",
                "new leaf, trust both, trust new",
                "trust both, trust new, new leaf",
                "trust new, new leaf",
                "new leaf, trust new")) {
            for (String step : order.split(", ")) {
                assertDoesNotThrow(steps.get(step));
                assertFalse(quorumTls.isRejected(), order);
            }
            assertInUse(next);
            assertHealthy();
            KeyFiles.secret(directory, first, root);
            refresh();
            assertInUse(first);
        }
    }

    @Test
    void aClientPortWithItsOwnStoresMayUseAnotherCaThanItsClients() throws Exception {
        clientPortTls = clientPort(Map.of());
        X509Bundle web =
                certificate("public", 200).addExtendedKeyUsageServerAuth().buildIssuedBy(nextRoot);
        install(web);
        assertEquals(
                web.getCertificate(),
                clientPortTls.material().orElseThrow().chain().get(0));
        assertEquals(Optional.empty(), clientPortTls.health().rejection());
    }

    @Test
    void aMemberNeedNotTrustItselfIfItsPeersDo() throws Exception {
        KeyFiles.secret(directory, first, nextRoot);
        start(Map.of());
        assertTrue(quorumTls.isRejected());
        quorumTls.acceptedByPeer(HOST);
        X509Bundle renewed = leaf(200).buildIssuedBy(root);
        install(renewed);
        assertInUse(renewed);
        assertHealthy();
    }

    @Test
    void theEarliestExpiryOnThePathIsNamed() throws Exception {
        X509Bundle ending = ca("ending", 5).buildSelfSigned();
        trust(ca("unused", -1).buildSelfSigned(), ending, root);
        assertHealthy();

        install(leaf(200).buildIssuedBy(ca("issuing", 3).buildIssuedBy(root)));
        assertContains("CN=issuing expires", clientPortTls.health().expiring());
        assertEquals(3, quorumTls.certificateDays(), 0.1);

        install(leaf(200).buildIssuedBy(ending));
        assertContains("CN=ending expires", clientPortTls.health().expiring());
        assertEquals(200, quorumTls.certificateDays(), 0.1, "Java accepts an expired root");

        trust(
                ending,
                ca("ending", 900).publicKey(ending.getKeyPair().getPublic()).buildIssuedBy(root));
        assertHealthy();
    }

    @Test
    void aRevocationAppliesWhateverElseIsWrong() throws Exception {
        X509Bundle app = KeyFiles.issued("app", root);
        install(leaf(-1).buildIssuedBy(root));
        writeAndRefresh(
                "ca.crl",
                KeyFiles.revocationList(nextRoot, inDays(9)) + KeyFiles.revocationList(root, inDays(-1), app));
        assertContains("CN=app was revoked", rejectionOf(app));
        assertEquals(Optional.empty(), rejectionOf(KeyFiles.issued("app", root)));

        install(first);
        assertHealthy();
        String intact = Files.readString(directory.resolve("ca.crl"));
        for (String damaged : List.of("", "text", intact.substring(0, intact.length() - 100))) {
            writeAndRefresh("ca.crl", damaged);
            assertContains("CN=app was revoked", rejectionOf(app));
            assertContains(
                    damaged.isEmpty() ? "is empty" : "is not a certificate revocation list",
                    clientPortTls.health().reloadFailure());
        }

        writeAndRefresh("ca.crl", KeyFiles.revocationList(root, inDays(9), first));
        assertContains("CN=zk1 was revoked", quorumTls.check(HOST));
    }

    @Test
    void anUnreadableListStopsOnlyAPortThatVerifiesCertificates() throws Exception {
        writeAndRefresh("ca.crl", "text");
        assertContains("ca.crl is not a certificate revocation list", refusal(() -> start(Map.of())));
        assertContains("ca.crl is not", refusal(() -> start(Map.of("ssl.clientAuth", "none"))));
        assertContains("ca.crl is not", refusal(() -> clientPort(Map.of("ssl.clientAuth", "want"))));
        assertContains(
                "ca.crl is not",
                clientPort(Map.of("ssl.clientAuth", "none")).health().reloadFailure());

        writeAndRefresh("ca.crl", "\n");
        start(Map.of());
        assertFalse(clientPortTls.rejectsAllClients() || quorumTls.isRejected());
        assertHealthy();
        refresh();
        assertHealthy();
        assertEquals(Optional.empty(), rejectionOf(KeyFiles.issued("app", root)));

        Files.delete(directory.resolve("ca.crl"));
        refresh();
        assertHealthy();
    }

    private static Optional<String> refusal(Executable start) {
        return Optional.ofNullable(assertThrows(SettingException.class, start).getMessage());
    }

    private ServerTls clientPort(Map<String, String> settings) {
        return ServerTls.open(
                PluginUnderTest.settings(ServerTls.settings("ssl."), withStores(directory, settings)), clock, "ssl.");
    }

    private static Map<String, String> withStores(Path files, Map<String, String> settings) {
        Map<String, String> values = new HashMap<>(settings);
        values.put("ssl.keyStore.location", files.toString());
        values.put("ssl.trustStore.location", files.toString());
        return values;
    }

    @Test
    void aClientAppliesAnOutdatedListAndKeepsItIfTheFileIsDamaged(@TempDir Path clientDirectory) throws Exception {
        KeyFiles.secret(clientDirectory, KeyFiles.issued("app", root), root);
        Path list = Files.writeString(clientDirectory.resolve("ca.crl"), "text");
        assertContains("ca.crl is not", refusal(() -> client(clientDirectory, "true")));
        ClientTls client = client(clientDirectory, "false");
        assertContains("ca.crl is not", client.revocationProblem());
        Executable connect = () -> Handshake.run(client.engine("zk1", 2281), clientPortTls.engine(KeyFiles.ANYWHERE));
        assertDoesNotThrow(connect);

        for (String content : List.of(KeyFiles.revocationList(root, inDays(-1), first), "text", "")) {
            Files.writeString(list, content);
            assertEquals(
                    "the certificate of CN=zk1 was revoked",
                    HandshakeFailure.reasonForClient(assertThrows(SSLException.class, connect), "ssl."));
        }
        Files.delete(list);
        assertDoesNotThrow(connect);
        assertEquals(Optional.empty(), client.revocationProblem());
    }

    private static ClientTls client(Path files, String crl) {
        Map<String, String> values = withStores(files, Map.of("ssl.crl", crl));
        return ClientTls.open(PluginUnderTest.settings(ClientTls.settings("ssl."), values), "ssl.");
    }

    @Test
    void aRevokedIntermediateCaAdmitsNobodyEvenFromTheTrustStore() throws Exception {
        X509Bundle issuing = ca("issuing", 900).buildIssuedBy(root);
        X509Bundle app = KeyFiles.issued("app", issuing);
        trust(root, issuing);
        assertEquals(Optional.empty(), rejectionOf(app));
        writeAndRefresh("ca.crl", KeyFiles.revocationList(root, inDays(9), issuing));
        assertContains("CN=issuing was revoked", rejectionOf(app));
        assertContains("CN=issuing was revoked", clientPortTls.revoked(List.of(app.getCertificate())));
        assertEquals(Optional.empty(), clientPortTls.revoked(List.of()));
        assertEquals(Optional.empty(), rejectionOf(KeyFiles.issued("app", root)));
    }

    @Test
    void aSelfIssuedCertificateInTheChainDoesNotHideARevokedCa() throws Exception {
        X509Bundle issuing = ca("issuing", 900).buildIssuedBy(root);
        X509Bundle team = ca("team", 800).buildIssuedBy(issuing);
        X509Bundle selfIssued = ca("team", 850).keyPair(team.getKeyPair()).buildIssuedBy(team);
        X509Bundle leaf = KeyFiles.issued("app", team);
        X509Certificate[] chain = {leaf.getCertificate(), selfIssued.getCertificate(), team.getCertificate()};
        X509Bundle app = X509Bundle.fromCertificatePath(chain, issuing.getCertificate(), leaf.getKeyPair());
        trust(root, issuing);
        assertEquals(Optional.empty(), rejectionOf(app));
        writeAndRefresh("ca.crl", KeyFiles.revocationList(root, inDays(9), issuing));
        assertContains("CN=issuing was revoked", rejectionOf(app));
    }

    @Test
    void theJvmCanLimitTheRequiredListsToTheLeaf() throws Exception {
        X509Bundle issuing = ca("issuing", 900)
                .setKeyUsage(true, CertificateBuilder.KeyUsage.keyCertSign, CertificateBuilder.KeyUsage.cRLSign)
                .buildIssuedBy(root);
        X509Bundle app = KeyFiles.issued("app", issuing);
        install(leaf(200).buildIssuedBy(issuing));
        writeAndRefresh("ca.crl", KeyFiles.revocationList(issuing, inDays(60)));
        start(Map.of("ssl.crl", "true"));
        assertContains("cannot determine", rejectionOf(app));

        Security.setProperty("com.sun.security.onlyCheckRevocationOfEECert", "true");
        try {
            start(Map.of("ssl.crl", "true"));
        } finally {
            Security.setProperty("com.sun.security.onlyCheckRevocationOfEECert", "false");
        }
        assertEquals(Optional.empty(), rejectionOf(app));
        assertHealthy();
    }

    @Test
    void clientsWithADistributionPointNeedNoFile() throws Exception {
        RevocationServer lists = RevocationServer.getInstance();
        lists.register(root);
        X509Bundle app = certificate("app", 9)
                .addCrlDistributionPoint(lists.getCrlUri(root))
                .buildIssuedBy(root);
        X509Bundle revoked = certificate("former", 9)
                .addCrlDistributionPoint(lists.getCrlUri(root))
                .buildIssuedBy(root);
        lists.revoke(revoked, inDays(-1));
        start(Map.of("ssl.crl", "true"));
        assertFalse(clientPortTls.rejectsAllClients());
        assertEquals(Optional.empty(), rejectionOf(app));

        writeAndRefresh("ca.crl", "");
        start(Map.of("ssl.crl", "true"));
        assertFalse(clientPortTls.rejectsAllClients());
        assertEquals(Optional.empty(), rejectionOf(app));
        assertContains("was revoked", rejectionOf(revoked));
        assertContains("cannot determine", rejectionOf(KeyFiles.issued("other", root)));
    }

    /** Returns lists of the root CA that revoke a certificate, and that the JDK does not apply, by a part of the expected message. */
    private Map<String, String> inapplicableLists(X509Bundle revoked) throws Exception {
        Extension delta = new Extension(Extension.deltaCRLIndicator, true, new ASN1Integer(1).getEncoded());
        Extension onlyCas = new Extension(
                Extension.issuingDistributionPoint, true, new IssuingDistributionPoint(null, false, true).getEncoded());
        Consumer<V2TBSCertListGenerator> entry = list -> list.addCRLEntry(
                new ASN1Integer(revoked.getCertificate().getSerialNumber()), new Time(Date.from(Instant.EPOCH)), 0);
        return Map.of(
                "is a delta list",
                        KeyFiles.revocationList(
                                root, inDays(60), entry.andThen(list -> list.setExtensions(new Extensions(delta)))),
                "does not cover",
                        KeyFiles.revocationList(
                                root, inDays(60), entry.andThen(list -> list.setExtensions(new Extensions(onlyCas)))),
                "is not valid before",
                        KeyFiles.revocationList(
                                root,
                                inDays(60),
                                entry.andThen(list -> list.setThisUpdate(new Time(Date.from(inDays(1)))))),
                "no current", KeyFiles.revocationList(root, inDays(-1), revoked),
                "is signed by another key",
                        KeyFiles.revocationList(ca("root", 900).buildSelfSigned(), inDays(60), revoked));
    }

    @Test
    void aListThatCannotApplyIsReportedAndDoesNotReplaceTheLastGoodOne() throws Exception {
        X509Bundle app = KeyFiles.issued("app", root);
        X509Bundle earlier = KeyFiles.issued("earlier", root);
        X509Bundle later = KeyFiles.issued("later", root);
        for (Map.Entry<String, String> bad : inapplicableLists(later).entrySet()) {
            Files.writeString(directory.resolve("ca.crl"), bad.getValue());
            start(Map.of("ssl.crl", "true"));
            assertContains("cannot determine", rejectionOf(app));
            assertContains(bad.getKey(), clientPortTls.health().rejection());
            assertContains(bad.getKey(), quorumTls.health().rejection());

            writeAndRefresh("ca.crl", KeyFiles.revocationList(root, inDays(30), earlier));
            assertHealthy();
            writeAndRefresh("ca.crl", bad.getValue());
            long version = clientPortTls.version();
            refresh();
            assertEquals(version, clientPortTls.version(), "an unchanged file is not reloaded");
            assertEquals(Optional.empty(), rejectionOf(app), bad.getKey());
            assertContains("CN=earlier was revoked", rejectionOf(earlier));
            assertContains("CN=later was revoked", rejectionOf(later));
            for (CertificateHealth health : List.of(quorumTls.health(), clientPortTls.health())) {
                assertContains(bad.getKey(), health.reloadFailure());
                assertEquals(Optional.empty(), health.rejection());
            }
        }
        Files.delete(directory.resolve("ca.crl"));
        refresh();
        assertEquals(Optional.empty(), rejectionOf(app));
        assertContains("no current", clientPortTls.health().reloadFailure());
    }

    @Test
    void onlyAnEntryOfAListRevokesAConnectedMember() throws Exception {
        X509Bundle leaked = leaf(100).buildIssuedBy(root);
        writeAndRefresh("ca.crl", KeyFiles.revocationList(root, inDays(9), leaked));
        start(Map.of("ssl.crl", "true"));
        clock.setOffset(Duration.ofDays(200));
        refresh();
        assertContains("was revoked", quorumTls.revoked(List.of(leaked.getCertificate()), true));
        assertEquals(Optional.empty(), quorumTls.revoked(List.of(first.getCertificate()), false));
        assertEquals(Optional.empty(), quorumTls.revoked(List.of(), false));
    }

    @Test
    void aRequiredListIsReportedBeforeAndAfterItExpires() throws Exception {
        X509Bundle app = KeyFiles.issued("app", root);
        writeAndRefresh("ca.crl", KeyFiles.revocationList(nextRoot, inDays(60)));
        start(Map.of("ssl.crl", "true"));
        assertTrue(quorumTls.isRejected());
        assertContains(
                "no current certificate revocation list", clientPortTls.health().rejection());
        assertFalse(clientPortTls.rejectsAllClients(), "a missing list does not affect the readiness");
        assertContains("cannot determine", rejectionOf(app));

        writeAndRefresh("ca.crl", KeyFiles.revocationList(ca("root", 900).buildSelfSigned(), inDays(60)));
        assertTrue(clientPortTls.rejectsAllClients() && quorumTls.isRejected());
        assertContains("is signed by another key", clientPortTls.health().rejection());
        assertContains("cannot determine", rejectionOf(app));

        writeAndRefresh("ca.crl", KeyFiles.revocationList(root, inDays(60), app));
        assertContains("CN=app was revoked", rejectionOf(app));

        writeAndRefresh("ca.crl", KeyFiles.revocationList(root, inDays(60)));
        assertHealthy();
        assertEquals(Optional.empty(), rejectionOf(app));

        clock.setOffset(Duration.ofDays(58));
        refresh();
        assertContains(
                "revocation list of CN=root expires", clientPortTls.health().expiring());
        assertFalse(clientPortTls.rejectsAllClients());

        clock.setOffset(Duration.ofDays(61));
        refresh();
        assertTrue(clientPortTls.rejectsAllClients() && quorumTls.certificateDays() < 0);
    }
}
