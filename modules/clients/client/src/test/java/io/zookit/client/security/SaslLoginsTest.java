package io.zookit.client.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.security.FakeKerberos.Result;
import io.zookit.sasl.LoginSection;
import io.zookit.sasl.SaslAcceptor;
import io.zookit.sasl.SaslExchange;
import io.zookit.spi.ServerClock;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The client side of a SASL login, with the server side in the same thread. */
class SaslLoginsTest {
    @TempDir
    Path directory = Path.of("");

    private Path file = Path.of("");

    @BeforeEach
    void writeTheLogins() throws Exception {
        file = Files.writeString(directory.resolve("jaas.conf"), """
                Client {
                  org.apache.zookeeper.server.auth.DigestLoginModule required username="alice" password="wonder";
                };
                Server {
                  org.apache.zookeeper.server.auth.DigestLoginModule required user_alice="wonder";
                };
                """);
    }

    private Login login(Map<String, String> properties) throws Exception {
        Logins logins = SaslLogins.open(file.toString(), properties, true);
        Login login = logins.login(InetAddress.getLoopbackAddress(), "localhost");
        assertNotNull(login);
        return login;
    }

    @Test
    void userAuthenticatesWithAPassword() throws Exception {
        LoginSection users = LoginSection.read("Server", file.toString()).orElseThrow();
        SaslExchange server = SaslAcceptor.open(users, Map.of(), "zookeeper", "zk-sasl-md5", ServerClock.system())
                .begin(new byte[0]);
        Login login = login(Map.of());
        byte[] token = login.begin();
        for (int steps = 0; token != null && steps < 4; steps++) {
            token = login.next(server.step(token));
        }
        assertNull(token);
        assertEquals("alice", server.name());
    }

    @Test
    void loginIsSkippedWhenTheServerRequiresNone() throws Exception {
        Login login = login(Map.of());
        login.begin();
        assertNull(login.next(null));
    }

    @ParameterizedTest
    @CsvSource({"KDC_UNREACHABLE, false", "MISSING_FILE, true", "WRONG_KEY, true"})
    void aFailedFirstLoginIsThrown(Result result, boolean isLongLived) throws Exception {
        String jaas = FakeKerberos.select(directory, result);
        assertThrows(IllegalArgumentException.class, () -> SaslLogins.open(jaas, Map.of(), isLongLived));
    }

    @Test
    void aLongLivedClientRepeatsItsFirstLoginAfterAPause() throws Exception {
        AtomicLong millis = new AtomicLong();
        ServerClock clock = new ServerClock() {
            @Override
            public long wallMillis() {
                return millis.get();
            }

            @Override
            public long monotonicNanos() {
                return millis.get() * 1_000_000;
            }
        };
        String jaas = FakeKerberos.select(directory, Result.KDC_UNREACHABLE);
        LoginSection section = LoginSection.read("Client", jaas).orElseThrow();
        Logins logins = new SaslLogins(section, Map.of("zookeeper.server.principal", "hostless"), true, clock);
        FakeKerberos.select(directory, Result.WRONG_KEY);
        assertFails(logins, "the KDC is down");
        millis.addAndGet(5_000);
        assertFails(logins, "wrong key");
        FakeKerberos.select(directory, Result.PRINCIPAL);
        millis.addAndGet(5_000);
        // The step after the login.
        assertFails(logins, "hostless has no host");
    }

    private static void assertFails(Logins logins, String reason) {
        IOException failure =
                assertThrows(IOException.class, () -> logins.login(InetAddress.getLoopbackAddress(), "localhost"));
        assertTrue(String.valueOf(failure.getMessage()).contains(reason), failure::toString);
    }

    @Test
    void explicitlyConfiguredSectionMustExist() throws Exception {
        String other = Files.writeString(directory.resolve("other.conf"), "Other { com.example.Module required; };")
                .toString();
        assertEquals(Logins.NONE, SaslLogins.open(other, Map.of(), false));
        assertThrows(
                IllegalArgumentException.class,
                () -> SaslLogins.open(other, Map.of("zookeeper.sasl.clientconfig", "App"), true));
    }
}
