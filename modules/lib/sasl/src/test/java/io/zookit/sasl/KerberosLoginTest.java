package io.zookit.sasl;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.spi.ServerClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Date;
import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.LoginException;
import javax.security.auth.spi.LoginModule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

public class KerberosLoginTest implements ServerClock {
    private static final long LIFE_MILLIS = 1_000_000;

    @TempDir
    Path directory;

    private long millis;

    /** Issues a ticket that starts at the time in a file. The KDC is unreachable while that file is missing. */
    public static final class Kdc implements LoginModule {
        private Subject subject;
        private Path file;

        public Kdc() {}

        @Override
        public void initialize(Subject given, CallbackHandler handler, Map<String, ?> shared, Map<String, ?> options) {
            subject = given;
            file = Path.of((String) options.get("clock"));
        }

        @Override
        public boolean login() throws LoginException {
            try {
                Date start = new Date(Long.parseLong(Files.readString(file)));
                KerberosPrincipal client = new KerberosPrincipal("zk/host@EXAMPLE.ORG");
                subject.getPrincipals().add(client);
                subject.getPrivateCredentials()
                        .add(new KerberosTicket(
                                new byte[1],
                                client,
                                new KerberosPrincipal("krbtgt/EXAMPLE.ORG@EXAMPLE.ORG"),
                                new byte[16],
                                17,
                                null,
                                start,
                                start,
                                new Date(start.getTime() + LIFE_MILLIS),
                                null,
                                null));
                return true;
            } catch (IOException unreachable) {
                throw new LoginException("unreachable");
            }
        }

        @Override
        public boolean commit() {
            return true;
        }

        @Override
        public boolean abort() {
            return true;
        }

        @Override
        public boolean logout() {
            return true;
        }
    }

    public KerberosLoginTest() {}

    @Override
    public long wallMillis() {
        return millis;
    }

    @Override
    public long monotonicNanos() {
        return millis * 1_000_000;
    }

    @Test
    void anExpiredTicketIsReplacedSoonAfterTheKdcIsBack() throws Exception {
        Path kdc = Files.writeString(directory.resolve("kdc"), "0");
        Path jaas = Files.writeString(
                directory.resolve("jaas.conf"),
                "Client { " + Kdc.class.getName() + " required clock=\"" + kdc + "\"; };");
        KerberosLogin login =
                KerberosLogin.open(LoginSection.read("Client", jaas.toString()).orElseThrow(), this, 60_000);
        Files.delete(kdc);
        millis = LIFE_MILLIS;
        // The JDK removes an expired ticket when it tries to use it.
        login.subject().getPrivateCredentials().clear();

        millis += 5_000;
        Files.writeString(kdc, Long.toString(millis));

        assertEquals(
                1, login.subject().getPrivateCredentials(KerberosTicket.class).size());
    }
}
