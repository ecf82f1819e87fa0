package io.zookit.consensus.zab;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.zookit.spi.consensus.ConsensusEvent;
import io.zookit.spi.consensus.Role;
import io.zookit.storage.memory.MemoryStorageProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** TLS between members, and intruders at their ports. */
@Timeout(120)
@Tag("slow")
class SecureLinksTest {
    /** About twice the number of handshakes that may be pending on a port. */
    private static final int INTRUDERS = 130;

    private static final int THREADS_MAX = 64;
    /** The start of a handshake record of 512 bytes, whose remainder is never sent. */
    private static final byte[] HALF_A_HANDSHAKE = {22, 3, 1, 2, 0, 1, 0, 1, (byte) 0xfc, 3, 3};

    @TempDir
    Path directory = Path.of("");

    private final X509Bundle authority;

    SecureLinksTest() throws Exception {
        authority = new CertificateBuilder()
                .ecp256()
                .subject("CN=authority")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
    }

    private String files(String name, InetAddress address) throws Exception {
        return files(name, new CertificateBuilder().addSanIpAddress(address));
    }

    private String files(String name, CertificateBuilder hosts) throws Exception {
        X509Bundle own = hosts.ecp256().subject("CN=" + name).buildIssuedBy(authority);
        Path files = Files.createDirectories(directory.resolve(name));
        Files.writeString(files.resolve("tls.crt"), own.getCertificatePathPEM());
        Files.writeString(files.resolve("tls.key"), own.getPrivateKeyPEM());
        Files.writeString(files.resolve("ca.crt"), authority.getCertificatePEM());
        return files.toString();
    }

    private TestEnsemble ensemble(String files) {
        return new TestEnsemble(new MemoryStorageProvider(), directory, "participant", "participant", "participant")
                .with("ssl.keyStore.location", files)
                .with("ssl.trustStore.location", files);
    }

    @Test
    void unauthenticatedConnectionsDoNotLockOutMembers() throws Exception {
        String files = files("member", InetAddress.getLoopbackAddress());
        List<Socket> intruders = new ArrayList<>();
        try (TestEnsemble ensemble = ensemble(files).with("sslQuorum", "true").startAll()) {
            ensemble.createEverywhere("/before");
            long away = ensemble.followers().get(0);
            ensemble.stop(away);
            for (long id : ensemble.followers()) {
                intrude(ensemble, id, intruders);
            }
            intrude(ensemble, ensemble.leader(), intruders);
            ensemble.start(away);
            ensemble.createEverywhere("/after");
            assertTrue(greetings() <= 4 * THREADS_MAX, () -> greetings() + " threads wait for newcomers");
        } finally {
            intruders.forEach(Sockets::close);
        }
    }

    private static void intrude(TestEnsemble ensemble, long id, List<Socket> intruders) throws IOException {
        for (boolean election : new boolean[] {true, false}) {
            for (int i = 0; i < INTRUDERS; i++) {
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), (int) ensemble.port(id, election));
                intruders.add(socket);
                socket.getOutputStream().write(HALF_A_HANDSHAKE);
            }
            try (Socket plain = new Socket(InetAddress.getLoopbackAddress(), (int) ensemble.port(id, election))) {
                plain.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                assertTrue(plain.getInputStream().read() < 0, "nothing is said to a client without TLS");
            } catch (IOException cutOff) {
                assertTrue(cutOff.getMessage().toLowerCase(Locale.ROOT).contains("reset"), cutOff::toString);
            }
        }
    }

    private static long greetings() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().endsWith("-greeting"))
                .count();
    }

    @Test
    void membersChangeToTlsOneAfterTheOther() throws Exception {
        String files = files("member", InetAddress.getLoopbackAddress());
        try (TestEnsemble ensemble = ensemble(files).startAll()) {
            ensemble.createEverywhere("/plain");
            ensemble.with("portUnification", "true");
            restartAll(ensemble, "/both");
            ensemble.with("sslQuorum", "true");
            restartAll(ensemble, "/tls-first");
            ensemble.with("portUnification", "false");
            restartAll(ensemble, "/tls");
        }
    }

    @Test
    void aNamedServerProvesItsMembershipWithACertificateForItsOwnHost() throws Exception {
        try (TestEnsemble ensemble = ensemble(files("member", InetAddress.getLoopbackAddress()))
                .with("sslQuorum", "true")
                .with("ssl.clientAuth", "none")
                .protectingData()
                .startAll()) {
            ensemble.createEverywhere("/protected");
            String entry = ensemble.oneMore("observer", "localhost");
            ensemble.all().forEach(member -> member.consensus().handle(new ConsensusEvent.ServersNamed(entry)));
            ensemble.with("ssl.keyStore.location", files("joiner", new CertificateBuilder().addSanDnsName("localhost")))
                    .start(4);
            ensemble.awaitEverywhere("/protected");
            assertTrue(ensemble.server(4).has("/protected"));
        }
    }

    private static void restartAll(TestEnsemble ensemble, String path) {
        for (long id = 1; id <= 3; id++) {
            ensemble.stop(id);
            ensemble.start(id);
            ensemble.createEverywhere(path + id);
        }
    }

    @Test
    void membersLogInAndAServerWithoutThePasswordIsRejected() throws Exception {
        String logins = logins("together");
        try (TestEnsemble ensemble = ensemble("")
                .with("saslEnabled", "true")
                .with("saslLearner", "true")
                .with("saslServer", "true")
                .with("loginConfig", logins)) {
            ensemble.start(1);
            ensemble.start(2);
            ensemble.createEverywhere("/members");
            ensemble.with("loginConfig", logins("alone")).start(3);
            Waiting.until(() -> ensemble.server(3).role() == Role.LOOKING, () -> "3 looks");
            ensemble.stop(3);
            ensemble.with("loginConfig", logins).start(3);
            ensemble.createEverywhere("/all");
        }
    }

    private String logins(String password) throws IOException {
        String text = """
                QuorumServer { a.DigestLoginModule required user_member="together"; };
                QuorumLearner { a.DigestLoginModule required username="member" password="%s"; };
                """;
        return Files.writeString(directory.resolve(password + ".conf"), text.formatted(password))
                .toString();
    }

    /** Its certificate is valid, but for a host that is in no server line. */
    @Test
    void aNonMemberIsRejected() throws Exception {
        String members = files("member", InetAddress.getLoopbackAddress());
        String other = files("other", InetAddress.getByAddress(new byte[] {127, 0, 0, 2}));
        try (TestEnsemble ensemble = ensemble(members).with("sslQuorum", "true")) {
            ensemble.start(1);
            ensemble.start(2);
            ensemble.createEverywhere("/members");
            ensemble.with("ssl.keyStore.location", other);
            ensemble.start(3);
            Waiting.until(() -> ensemble.server(3).role() == Role.LOOKING, () -> "3 looks");
            ensemble.stop(3);
            ensemble.with("ssl.keyStore.location", members);
            ensemble.start(3);
            ensemble.createEverywhere("/all");
        }
    }
}
