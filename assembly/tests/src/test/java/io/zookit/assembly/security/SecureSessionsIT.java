package io.zookit.assembly.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.pkitesting.X509Bundle;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Keys;
import io.zookit.assembly.fixture.Ledger;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sessions survive a migration from plaintext to TLS, and a renewal of the certificates and the CA. */
@Timeout(900)
class SecureSessionsIT {
    @TempDir
    Path directory = Path.of("");

    private final Keys first;
    private final Keys next;

    SecureSessionsIT(@TempDir Path files) throws Exception {
        first = new Keys(files.resolve("first"));
        next = new Keys(files.resolve("next"));
    }

    @Test
    void noSessionIsLost() throws Exception {
        Path mounted = directory.resolve("tls");
        mount(mounted, first.secret("tls", first.issue("first")));
        String authorities = Files.readString(mounted.resolve("ca.crt"))
                + Files.readString(next.secret("ca", next.issue("any")).resolve("ca.crt"));
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3).startAll();
                Ledger plain = Ledger.start(ensemble.connectString(), 2)) {
            EndingProgram before = new EndingProgram(ensemble.connectString());
            before.create("/mine", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            ensemble.with("client.portUnification=true", "ssl.clientAuth=want").with(Keys.linesFor(mounted));
            for (Member member : ensemble.members()) {
                plain.awaitMore(50, ensemble);
                member.end();
                ensemble.start(member.id());
                ensemble.awaitAll();
            }
            long session = before.getSessionId();
            byte[] password = before.getSessionPasswd();
            before.end();
            ZKClientConfig settings = trusting(authorities);
            try (Client after = Client.attach(ensemble.connectString(), session, password, settings);
                    Ledger secure = Ledger.start(ensemble.connectString(), 2, "/secure", settings)) {
                Waiting.until(
                        () -> after.zk().getState().isConnected(),
                        () -> "the session goes on by TLS\n" + ensemble.text());
                renew(ensemble, secure, mounted, first.issue("second"), authorities);
                renew(ensemble, secure, mounted, next.issue("third"), authorities);
                plain.stop(ensemble);
                secure.stop(ensemble);
                ensemble.assertHolds(plain, "without TLS");
                ensemble.assertHolds(secure, "by TLS");
                Stat mine = after.zk().exists("/mine", false);
                assertEquals(session, mine.getEphemeralOwner());
            }
        }
    }

    /** A client that exits without closing its session, so that its successor can resume it over TLS. */
    @SuppressWarnings("try") // Closing Apache's client can be interrupted.
    private static final class EndingProgram extends ZooKeeper {
        EndingProgram(String servers) throws IOException {
            super(servers, Ledger.SESSION_TIMEOUT_MILLIS, event -> {});
        }

        void end() {
            cnxn.disconnect();
        }
    }

    /** Returns the settings of a client that has no certificate, and trusts both CAs. */
    private ZKClientConfig trusting(String authorities) throws Exception {
        Path trusted = Files.writeString(directory.resolve("authorities.pem"), authorities);
        ZKClientConfig settings = first.client();
        settings.setProperty("zookeeper.ssl.trustStore.location", trusted.toString());
        settings.setProperty("zookeeper.ssl.trustStore.password", "");
        return settings;
    }

    private static void mount(Path mounted, Path secret) throws Exception {
        Path link = Files.createSymbolicLink(mounted.resolveSibling("link"), secret);
        Files.move(link, mounted, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Installs the new certificate without a restart, then stops each member once so that all clients see it. */
    private void renew(Ensemble ensemble, Ledger clients, Path mounted, X509Bundle renewed, String authorities)
            throws Exception {
        Path secret = first.secret("renewed-" + renewed.getCertificate().getSerialNumber(), renewed);
        Files.writeString(secret.resolve("ca.crt"), authorities);
        mount(mounted, secret);
        String name = renewed.getCertificate().getSubjectX500Principal().getName();
        for (Member member : ensemble.members()) {
            member.process().awaitLine("new connections use the certificate of " + name);
        }
        for (Member member : ensemble.members()) {
            clients.awaitMore(50, ensemble);
            member.kill();
            clients.awaitMore(50, ensemble);
            ensemble.start(member.id());
            ensemble.awaitAll();
        }
    }
}
