package io.zookit.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.pkitesting.X509Bundle;
import io.zookit.spi.ServerClock;
import io.zookit.spi.SettingException;
import io.zookit.tck.PluginUnderTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two members over a socket. */
@Timeout(60)
class PeerTlsTest {
    private static final int SILENCE_MILLIS = 30_000;

    @TempDir
    Path directory = Path.of("");

    private final X509Bundle authority;

    PeerTlsTest() throws Exception {
        authority = KeyFiles.authority("authority");
    }

    private PeerTls member(X509Bundle own, String... settings) throws Exception {
        Path files = directory.resolve("member-" + System.identityHashCode(own));
        KeyFiles.secret(files, own, authority);
        Map<String, String> given = new HashMap<>();
        given.put("ssl.keyStore.location", files.toString());
        given.put("ssl.trustStore.location", files.toString());
        for (int i = 0; i < settings.length; i += 2) {
            given.put("ssl." + settings[i], settings[i + 1]);
        }
        return PeerTls.open(
                PluginUnderTest.settings(PeerTls.settings(), given), ServerClock.system(), address -> "looked.up");
    }

    private X509Bundle named(String host) throws Exception {
        return KeyFiles.builder().subject("CN=" + host).addSanDnsName(host).buildIssuedBy(authority);
    }

    /** Returns the message that a member sends to a peer that has connected to it, or the failures of both sides. */
    private static String exchange(PeerTls dialer, String dialed, PeerTls listener, String... members)
            throws Exception {
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket out = new Socket(port.getInetAddress(), port.getLocalPort());
                Socket in = port.accept()) {
            out.setSoTimeout(SILENCE_MILLIS);
            in.setSoTimeout(SILENCE_MILLIS);
            Callable<Void> answer = () -> {
                try (in) {
                    byte[] first = in.getInputStream().readNBytes(1);
                    SSLSocket secure = listener.accepted(in, first, List.of(members));
                    secure.getOutputStream().write("welcome".getBytes(StandardCharsets.US_ASCII));
                    secure.shutdownOutput();
                    return null;
                }
            };
            FutureTask<Void> answered = new FutureTask<>(answer);
            Thread thread = new Thread(answered);
            thread.start();
            String failure = "";
            String received = "";
            try {
                SSLSocket secure = dialer.dialed(out, List.of(dialed));
                received = new String(secure.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            } catch (IOException refused) {
                failure = " | dialer: " + HandshakeFailure.reason(refused, "server 2", PeerTls.PREFIX);
            }
            thread.join();
            try {
                answered.get();
            } catch (ExecutionException refused) {
                failure += " | listener: " + HandshakeFailure.reason(refused.getCause(), "it", PeerTls.PREFIX);
            }
            return received + failure;
        }
    }

    @Test
    void membersVerifyEachOtherAgainstTheServerLines() throws Exception {
        PeerTls one = member(named("zk1"));
        PeerTls two = member(named("zk2"));
        assertEquals("welcome", exchange(one, "zk2", two, "zk1", "zk2"));
        String other = exchange(one, "zk3", two, "zk1", "zk2");
        assertTrue(other.contains("dialer: server 2's certificate is for zk2, and not for zk3;"), other);
        String stranger = exchange(one, "zk2", two, "zk2", "zk3");
        assertTrue(stranger.contains("listener: it's certificate is for zk1, and not for zk2, zk3;"), stranger);
        // The dialer may still be writing its handshake when the listener closes the connection, and then never reads
        // the alert.
        assertTrue(
                stranger.contains("dialer: server 2 rejected this server's certificate")
                        || stranger.contains("dialer: server 2 ended the handshake"),
                stranger);
    }

    @Test
    void reverseLookupAndHostnameVerificationFollowTheirSettings() throws Exception {
        PeerTls two = member(named("looked.up"));
        assertTrue(exchange(member(named("zk1")), "zk2", two, "zk1").contains("is for looked.up, and not for zk2"));
        assertEquals("welcome", exchange(member(named("zk1"), "allowReverseDnsLookup", "true"), "zk2", two, "zk1"));
        assertEquals("welcome", exchange(member(named("zk1"), "hostnameVerification", "false"), "zk2", two, "zk1"));
        PeerTls lenient = member(named("zk2"), "clientHostnameVerification", "false");
        assertEquals("welcome", exchange(member(named("any")), "zk2", lenient, "zk1"));
    }

    @Test
    void aMemberWhoseListHasADisabledSuiteConnects() throws Exception {
        PeerTls current = member(named("zk1"));
        PeerTls old = member(named("zk2"), "ciphersuites", "TLS_RSA_WITH_AES_128_CBC_SHA,TLS_AES_256_GCM_SHA384");
        assertEquals("welcome", exchange(old, "zk1", current, "zk2"));
        assertEquals("welcome", exchange(current, "zk2", old, "zk1"));
    }

    @Test
    void aMemberWithOnlyTls12Connects() throws Exception {
        PeerTls current = member(named("zk1"));
        PeerTls old = member(named("zk2"), "protocol", "TLSv1.2");
        assertEquals("welcome", exchange(old, "zk1", current, "zk2"));
        assertEquals("welcome", exchange(current, "zk2", old, "zk1"));
    }

    @Test
    void bothSidesNameTheKeyWhenTheyHaveNoCommonProtocolVersion() throws Exception {
        PeerTls strict = member(named("zk1"), "enabledProtocols", "TLSv1.3");
        PeerTls old = member(named("zk2"), "protocol", "TLSv1.2");
        for (String failure : List.of(exchange(old, "zk1", strict, "zk2"), exchange(strict, "zk2", old, "zk1"))) {
            String[] sides = failure.split("listener: ", -1);
            assertTrue(sides[0].contains("ssl.quorum.enabledProtocols"), failure);
            assertTrue(sides[1].contains("ssl.quorum.enabledProtocols"), failure);
        }
    }

    @Test
    void aShortNameInTheServerLineIsReportedWithTheFixes() throws Exception {
        X509Bundle full = named("zk1.example.org");
        String mismatch = member(full).check(List.of("zk1")).orElseThrow();
        assertTrue(mismatch.contains("is for zk1.example.org, but this server's server.N entry names zk1,"), mismatch);
        assertTrue(mismatch.contains("ssl.quorum.allowReverseDnsLookup=true"), mismatch);
        for (String host : List.of("ZK1.example.org", "0.0.0.0", "::")) {
            assertEquals(Optional.empty(), member(full).check(List.of(host)), host);
        }
        assertEquals(
                Optional.empty(), member(full, "hostnameVerification", "false").check(List.of("zk1")));
        List<String> address = List.of("127.0.0.1");
        assertEquals(
                Optional.empty(),
                member(named("looked.up"), "allowReverseDnsLookup", "true").check(address));
        assertTrue(member(full, "allowReverseDnsLookup", "true").check(address).isPresent());
    }

    @Test
    void aNameInACertificateCannotForgeALogLine() {
        String reason =
                HandshakeFailure.reason(new OtherNameException("a\nERROR b\u001b[2J" + "c".repeat(9000), "zk1"));
        assertTrue(reason.contains("a?ERROR b?[2J") && reason.length() < 2100, reason);
    }

    /** A supplied context verifies the CA, but not the host names. */
    @Test
    void hostNamesAreVerifiedWithASuppliedContext() throws Exception {
        Map<String, String> given = Map.of(SuppliedContext.SETTING, OperatorContext.class.getName());
        PeerTls member =
                PeerTls.open(PluginUnderTest.settings(PeerTls.settings(), given), ServerClock.system(), address -> "");
        assertEquals("welcome", exchange(member, OperatorContext.HOST, member, OperatorContext.HOST));
        String other = exchange(member, "zk2", member, OperatorContext.HOST);
        assertTrue(other.contains("dialer: server 2's certificate is for zk1, and not for zk2;"), other);
        String stranger = exchange(member, OperatorContext.HOST, member, "zk2");
        assertTrue(stranger.contains("listener: it's certificate is for zk1, and not for zk2;"), stranger);
    }

    @Test
    void certificateFromAnotherCaIsRejected() throws Exception {
        X509Bundle elsewhere = KeyFiles.authority("elsewhere");
        X509Bundle forged =
                KeyFiles.builder().subject("CN=zk1").addSanDnsName("zk1").buildIssuedBy(elsewhere);
        String refused = exchange(member(forged), "zk2", member(named("zk2")), "zk1");
        assertTrue(
                refused.contains("is not signed by a CA in ssl.quorum.trustStore.location")
                        || refused.contains("presented no certificate from a CA in ssl.quorum.trustStore.location"),
                refused);
    }

    @Test
    void errorsNameTheQuorumKeys() throws Exception {
        Map<String, String> none = Map.of();
        String message = String.valueOf(assertThrows(
                        SettingException.class,
                        () -> PeerTls.open(PluginUnderTest.settings(PeerTls.settings(), none), ServerClock.system()))
                .getMessage());
        assertTrue(message.contains("Set ssl.quorum.keyStore.location=<file"), message);
    }

    @Test
    void separateStoresApplyToTheirDirection() throws Exception {
        X509Bundle clients = KeyFiles.authority("clients");
        Path outgoing = directory.resolve("outgoing");
        KeyFiles.secret(
                outgoing,
                KeyFiles.builder().subject("CN=zk1").addSanDnsName("zk1").buildIssuedBy(clients),
                clients);
        String[] stores = {
            "client.keyStore.location", outgoing.toString(), "server.trustStore.location", outgoing.toString()
        };
        PeerTls listener = member(named("zk2"), stores);

        assertEquals("welcome", exchange(member(named("zk1"), stores), "zk2", listener, "zk1"));
        assertFalse(exchange(member(named("zk1")), "zk2", listener, "zk1").startsWith("welcome"));
        assertTrue(member(named("zk2"), stores)
                .check(List.of("zk2"))
                .orElseThrow()
                .contains(outgoing.resolve("tls.crt") + " is for zk1"));
    }
}
