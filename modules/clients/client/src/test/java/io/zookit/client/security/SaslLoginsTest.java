package io.zookit.client.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.sasl.LoginSection;
import io.zookit.sasl.SaslAcceptor;
import io.zookit.sasl.SaslExchange;
import io.zookit.spi.ServerClock;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
        Logins logins = SaslLogins.open(file.toString(), properties);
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

    @Test
    void explicitlyConfiguredSectionMustExist() throws Exception {
        String other = Files.writeString(directory.resolve("other.conf"), "Other { com.example.Module required; };")
                .toString();
        assertEquals(Logins.NONE, SaslLogins.open(other, Map.of()));
        assertThrows(
                IllegalArgumentException.class,
                () -> SaslLogins.open(other, Map.of("zookeeper.sasl.clientconfig", "App")));
    }
}
