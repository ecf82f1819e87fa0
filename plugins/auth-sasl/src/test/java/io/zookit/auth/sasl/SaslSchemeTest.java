package io.zookit.auth.sasl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.SettingException;
import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.tck.PluginUnderTest;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scheme with clients that log in with DIGEST-MD5, as in the client protocol. */
class SaslSchemeTest {
    private static final InetSocketAddress ADDRESS = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    private static final PeerFacts PEER = new PeerFacts(ADDRESS, ADDRESS, List.of());

    @TempDir
    Path directory = Path.of("");

    private SaslScheme scheme(String... settings) throws Exception {
        Path file = Files.writeString(
                directory.resolve("jaas.conf"),
                "Server {\n  a.DigestLoginModule required user_alice=\"wonder\" user_super=\"all\";\n};\n");
        Map<String, String> given = new HashMap<>(Map.of("loginConfig", file.toString()));
        for (int i = 0; i < settings.length; i += 2) {
            given.put(settings[i], settings[i + 1]);
        }
        SaslScheme scheme = (SaslScheme) PluginUnderTest.create(new SaslSchemeProvider(), given);
        scheme.start();
        return scheme;
    }

    private static SaslClient client(String user, String password) throws Exception {
        return Sasl.createSaslClient(new String[] {"DIGEST-MD5"}, user, "zookeeper", "zk-sasl-md5", null, callbacks -> {
            for (Callback callback : callbacks) {
                if (callback instanceof NameCallback name) {
                    name.setName(user);
                } else if (callback instanceof PasswordCallback secret) {
                    secret.setPassword(password.toCharArray());
                } else if (callback instanceof RealmCallback realm) {
                    realm.setText(realm.getDefaultText());
                }
            }
        });
    }

    private static AuthStep login(SaslScheme scheme, String user, String password) throws Exception {
        SaslClient client = client(user, password);
        AuthExchange exchange = scheme.begin(PEER);
        AuthStep.Continue challenge = (AuthStep.Continue) exchange.step(new byte[0]);
        AuthStep end = exchange.step(client.evaluateChallenge(challenge.token()));
        if (end instanceof AuthStep.Identities proved && !proved.ids().isEmpty()) {
            client.evaluateChallenge(assertNotNullToken(exchange.finalToken()));
            assertTrue(client.isComplete());
        }
        return end;
    }

    private static byte[] assertNotNullToken(byte[] token) {
        assertNotNull(token, "the server has the last word");
        return token;
    }

    @Test
    void aPasswordAuthenticatesItsUser() throws Exception {
        SaslScheme scheme = scheme();
        assertEquals(List.of("alice"), ((AuthStep.Identities) login(scheme, "alice", "wonder")).ids());
        String reason = ((AuthStep.Denied) login(scheme, "alice", "wander")).reason();
        assertTrue(reason.contains("the password is wrong") && !reason.contains("wander"), reason);
        assertTrue(login(scheme, "bob", "wonder") instanceof AuthStep.Denied);
        assertTrue(login(scheme("superPassword", "new"), "super", "all") instanceof AuthStep.Denied);
        assertEquals(
                List.of("super"), ((AuthStep.Identities) login(scheme("superPassword", "new"), "super", "new")).ids());
    }

    @Test
    void aClientWhoseLoginHasFailedMayStayWithoutAnIdentity() throws Exception {
        AuthStep end = login(scheme("allowFailedClients", "true"), "alice", "wander");
        assertEquals(List.of(), ((AuthStep.Identities) end).ids());
    }

    @Test
    void garbageIsDenied() throws Exception {
        AuthExchange exchange = scheme().begin(PEER);
        assertTrue(exchange.step(new byte[0]) instanceof AuthStep.Continue);
        assertTrue(exchange.step(new byte[] {0, 1, 2}) instanceof AuthStep.Denied);
    }

    @Test
    void clientsContinueWithoutSaslIfTheSectionIsMissing() throws Exception {
        AuthExchange exchange = scheme("section", "Other").begin(PEER);
        assertEquals(List.of(), ((AuthStep.Identities) exchange.step(new byte[0])).ids());
        assertEquals(null, exchange.finalToken());
    }

    @Test
    void missingFileFailsStartup() {
        SettingException refused = assertThrows(SettingException.class, () -> scheme("loginConfig", "/none/jaas.conf"));
        assertTrue(refused.getMessage().contains("there is no file /none/jaas.conf"), refused.getMessage());
    }

    @Test
    void anAclEntryIsAPrincipalOrAUser() throws Exception {
        SaslScheme scheme = scheme("anyUser", "anyone-here");
        for (String valid : List.of("alice", "alice@R", "zk/host@R", "a b")) {
            assertTrue(scheme.valid(valid), valid);
        }
        for (String wrong : List.of("", "alice@", "a/b/c@R", "a@b@c", "a@b/c")) {
            assertFalse(scheme.valid(wrong), wrong);
        }
        assertTrue(scheme.matches("alice@R", "alice@R") && scheme.matches("super", "alice@R"));
        assertTrue(scheme.matches("alice@R", "anyone-here"));
        assertFalse(scheme.matches("alice@R", "alice") || scheme.matches("alice", "Alice"));
        assertFalse(scheme().matches("alice", "") || scheme().matches("alice", "anyone-here"));
        assertTrue(scheme.expandsAuth());
    }
}
