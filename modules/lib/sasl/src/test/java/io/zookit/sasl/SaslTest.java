package io.zookit.sasl;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.ServerClock;
import java.io.IOException;
import java.net.PortUnreachableException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.login.LoginException;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sections of a JAAS file, and both sides of DIGEST-MD5 as they configure it. */
class SaslTest {
    private static final String FILE = """
            QuorumServer {
              org.apache.zookeeper.server.auth.DigestLoginModule required
              user_member="together"
              user_other="apart";
            };
            QuorumLearner {
              org.apache.zookeeper.server.auth.DigestLoginModule required
              username="member"
              password="%s";
            };
            Tickets {
              com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true keyTab="/none" principal="zk/a@B";
            };
            Empty {
              org.apache.zookeeper.server.auth.DigestLoginModule required;
            };
            """;

    @TempDir
    Path directory = Path.of("");

    private LoginSection section(String name, String password) throws Exception {
        Path file = Files.writeString(directory.resolve("jaas.conf"), FILE.formatted(password));
        return LoginSection.read(name, file.toString()).orElseThrow();
    }

    private String login(String password, Map<String, String> more) throws Exception {
        SaslAcceptor acceptor =
                SaslAcceptor.open(section("QuorumServer", password), more, "protocol", "server", ServerClock.system());
        SaslInitiator initiator =
                SaslInitiator.open(section("QuorumLearner", password), "protocol", "server", ServerClock.system(), 0);
        SaslInitiator.Proof proof = initiator.begin("zk/host", "host");
        assertFalse(proof.begins());
        SaslExchange exchange = acceptor.begin(new byte[0]);
        byte[] challenge = exchange.step(new byte[0]);
        assertThrows(IllegalStateException.class, exchange::name);
        byte[] last = exchange.step(proof.step(challenge));
        assertArrayEquals(null, proof.step(last));
        assertTrue(proof.isComplete() && exchange.isComplete() && !exchange.isKerberos());
        return exchange.name();
    }

    @Test
    void correctPasswordAuthenticatesTheUser() throws Exception {
        assertEquals("member", login("together", Map.of()));
        assertEquals("member", login("newer", Map.of("member", "newer")));
    }

    @Test
    void fipsModeRefusesPasswords() throws Exception {
        SaslAcceptor acceptor = acceptor(section("QuorumServer", "x")).inFipsMode();
        SaslException refused = assertThrows(SaslException.class, () -> acceptor.begin(new byte[0]));
        assertTrue(SaslFailure.reason(refused).contains("fips-mode"), refused::toString);
    }

    @Test
    void aPeerThatRequestsAnotherIdentityIsRefused() throws Exception {
        SaslExchange exchange = acceptor(section("QuorumServer", "x")).begin(new byte[0]);
        SaslClient client =
                Sasl.createSaslClient(new String[] {"DIGEST-MD5"}, "other", "protocol", "server", null, callbacks -> {
                    for (Callback callback : callbacks) {
                        if (callback instanceof NameCallback name) {
                            name.setName("member");
                        } else if (callback instanceof PasswordCallback password) {
                            password.setPassword("together".toCharArray());
                        } else if (callback instanceof RealmCallback realm) {
                            realm.setText(realm.getDefaultText());
                        }
                    }
                });
        byte[] response = client.evaluateChallenge(exchange.step(new byte[0]));
        SaslException refused = assertThrows(SaslException.class, () -> exchange.step(response));
        assertTrue(refused.getMessage().contains("not authorized to act as other"), refused::toString);
    }

    @Test
    void aWrongPasswordAndAnUnknownUserFailAlike() throws Exception {
        SaslException wrong = assertThrows(SaslException.class, () -> login("apart", Map.of()));
        assertTrue(SaslFailure.reason(wrong).startsWith("there is no such user, or the password is wrong"));
    }

    @Test
    void sectionDescriptionOmitsPasswords() throws Exception {
        assertFalse(section("QuorumServer", "x").users().isEmpty());
        assertTrue(section("Tickets", "x").isKerberos());
        assertFalse(section("QuorumLearner", "secret").toString().contains("secret"));
        assertFalse(section("QuorumLearner", "secret").own().toString().contains("secret"));
        assertEquals(
                Optional.empty(),
                LoginSection.read("None", directory.resolve("jaas.conf").toString()));
        assertRefused("the login of section Tickets", "Tickets");
    }

    private static SaslAcceptor acceptor(LoginSection section) throws LoginException {
        return SaslAcceptor.open(section, Map.of(), "protocol", "server", ServerClock.system());
    }

    private static String authenticate(LoginSection client, LoginSection server) throws Exception {
        SaslInitiator.Proof proof = SaslInitiator.open(client, "protocol", "server", ServerClock.system(), 0)
                .begin("zk/host", "host");
        SaslExchange exchange = acceptor(server).begin(new byte[0]);
        exchange.step(proof.step(exchange.step(new byte[0])));
        return exchange.name();
    }

    @Test
    void passwordModulesOfOtherProjectsWorkWithoutTheirClasses() throws Exception {
        for (String module : List.of(
                "org.apache.kafka.common.security.plain.PlainLoginModule",
                "org.apache.kafka.common.security.scram.ScramLoginModule",
                "com.example.Passwords")) {
            String text = "Server { MODULE required username=\"admin\" password=\"a\" user_broker=\"b\"; };\n"
                    + "Client { MODULE required username=\"broker\" password=\"b\"; };\n";
            String file = Files.writeString(directory.resolve("kafka.conf"), text.replace("MODULE", module))
                    .toString();
            assertEquals(
                    "broker",
                    authenticate(
                            LoginSection.read("Client", file).orElseThrow(),
                            LoginSection.read("Server", file).orElseThrow()));
        }
    }

    @Test
    void serverSectionWithoutUsersOpensAndRejectsAllLogins() throws Exception {
        LoginSection ownLogin = section("QuorumLearner", "secret");
        for (LoginSection server : List.of(section("Empty", "x"), ownLogin)) {
            assertEquals("0 users by DIGEST-MD5", acceptor(server).text());
            assertThrows(SaslException.class, () -> authenticate(ownLogin, server));
        }
    }

    @Test
    void aTokenCannotForgeALogLine() throws Exception {
        String forged = "x\r\nERROR forged\u001b[2J\u0085\u2028" + "y".repeat(2000);
        for (String field : List.of("realm", "nonce", "qop", "charset", "digest-uri")) {
            SaslExchange exchange = acceptor(section("QuorumServer", "x")).begin(new byte[0]);
            String challenge = new String(exchange.step(new byte[0]), StandardCharsets.UTF_8);
            Map<String, String> fields = new TreeMap<>(Map.of(
                    "charset", "utf-8",
                    "username", "member",
                    "realm", "server",
                    "nonce", challenge.replaceAll(".*nonce=\"([^\"]*)\".*", "$1"),
                    "nc", "00000001",
                    "cnonce", "a",
                    "digest-uri", "protocol/server",
                    "response", "0",
                    "qop", "auth"));
            fields.put(field, forged);
            StringJoiner token = new StringJoiner(",");
            fields.forEach((name, value) -> token.add(name + "=\"" + value + "\""));
            String reason = SaslFailure.reason(assertThrows(
                    SaslException.class, () -> exchange.step(token.toString().getBytes(StandardCharsets.UTF_8))));
            assertTrue(reason.length() < 500 && reason.chars().allMatch(c -> c >= ' ' && c < 0x7f), reason);
        }
    }

    /** This cause selects an exit code after which the server is restarted. */
    @Test
    void anUnreachableKdcIsInTheCauseChain() throws Exception {
        LoginException unreachable = new LoginException();
        unreachable.initCause(new PortUnreachableException());
        for (LoginException refused : List.of(new LoginException("Cannot locate KDC"), unreachable)) {
            LoginException failure = KerberosLogin.failure(section("Tickets", "x"), refused);
            String message = String.valueOf(failure.getMessage());
            assertTrue(message.startsWith("the login of section Tickets") && !message.contains("null"), message);
            boolean found = false;
            for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
                found |= cause instanceof IOException;
            }
            assertTrue(found, failure::toString);
        }
    }

    @Test
    void aMissingDefaultRealmHasARemedy() {
        String reason = SaslFailure.reason(new LoginException(
                "Invalid name provided (Mechanism level: KrbException: Cannot locate default realm)"));
        assertTrue(reason.startsWith("Kerberos has no default realm; specify a krb5.conf"), reason);
    }

    @AfterEach
    void resetKerberosConfiguration() {
        System.clearProperty("java.security.krb5.conf");
    }

    @Test
    void theWildcardPrincipalNeedsAKeytabAndIsOnlyForAcceptorsThatAllowIt() throws Exception {
        // The login module needs a default realm, which must not depend on the machine.
        Path krb5 = Files.writeString(directory.resolve("krb5.conf"), "[libdefaults]\ndefault_realm = EXAMPLE.ORG\n");
        System.setProperty("java.security.krb5.conf", krb5.toString());
        Path keytab = directory.resolve("server.keytab");
        Path file = Files.writeString(directory.resolve("wildcard.conf"), """
                Server {
                  com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true
                  refreshKrb5Config=true isInitiator=false keyTab="%s" principal="*";
                };
                """.formatted(keytab));
        LoginSection section = LoginSection.read("Server", file.toString()).orElseThrow();
        ServerClock clock = ServerClock.system();
        LoginException missing = assertThrows(
                LoginException.class,
                () -> SaslAcceptor.openAllowingWildcard(section, Map.of(), "zk", "server", clock));
        assertTrue(missing.getMessage().contains("its keytab cannot be read"), missing.getMessage());

        // The header of a keytab without entries.
        Files.write(keytab, new byte[] {5, 2});
        assertEquals(
                "Kerberos clients of zk/*",
                SaslAcceptor.openAllowingWildcard(section, Map.of(), "zk", "server", clock)
                        .text());
        LoginException refused = assertThrows(LoginException.class, () -> acceptor(section));
        assertTrue(refused.getMessage().contains("own principal instead of *"), refused.getMessage());
        assertThrows(LoginException.class, () -> SaslInitiator.open(section, "zk", "server", clock, 0));
    }

    private void assertRefused(String reason, String section) throws Exception {
        LoginSection read = section(section, "x");
        LoginException refused = assertThrows(
                LoginException.class,
                () -> SaslAcceptor.open(read, Map.of(), "protocol", "server", ServerClock.system()));
        assertTrue(refused.getMessage().contains(reason), refused.getMessage());
    }

    /** Bitnami's images use one file for clients and members, with the semicolon on the last user's line. */
    @Test
    void oneFileMayHaveAllSections() throws Exception {
        String file = Files.writeString(directory.resolve("zoo_jaas.conf"), """

                Client {
                    org.apache.zookeeper.server.auth.DigestLoginModule required
                    username="app"
                    password="a b,c";
                };
                Server {
                    org.apache.zookeeper.server.auth.DigestLoginModule required
                    user_app="a b,c"
                   user_other="$x";
                };
                QuorumLearner {
                       org.apache.zookeeper.server.auth.DigestLoginModule required
                       username="member"
                       password="together";
                };
                QuorumServer {
                       org.apache.zookeeper.server.auth.DigestLoginModule required
                        user_member="together";
                };

                """).toString();
        assertEquals(
                Map.of("app", "a b,c", "other", "$x"),
                LoginSection.read("Server", file).orElseThrow().users());
        assertEquals(
                "a b,c",
                LoginSection.read("Client", file)
                        .flatMap(LoginSection::own)
                        .orElseThrow()
                        .password());
        assertEquals(
                Map.of("member", "together"),
                LoginSection.read("QuorumServer", file).orElseThrow().users());
        assertEquals(
                "member",
                String.valueOf(LoginSection.read("QuorumLearner", file)
                        .flatMap(LoginSection::own)
                        .orElseThrow()));
    }

    @Test
    void aDamagedFileIsNamedAndNotQuoted() throws Exception {
        Path file = directory.resolve("damaged.conf");
        LoginException missing = assertThrows(LoginException.class, () -> LoginSection.read("A", file.toString()));
        assertTrue(missing.getMessage().contains("there is no file " + file), missing.getMessage());
        Files.writeString(file, "A {\n  some.Module required password=secret\" other;\n};\n");
        LoginException damaged = assertThrows(LoginException.class, () -> LoginSection.read("A", file.toString()));
        assertTrue(damaged.getMessage().startsWith(file + " is not a valid JAAS file"), damaged.getMessage());
        assertFalse(damaged.getMessage().contains("secret"), damaged.getMessage());
    }

    @Test
    void aByteOrderMarkHidesNoSectionAndUtf16IsNamed() throws Exception {
        String text = "\ufeffServer {\r\n x.DigestLoginModule required user_ann=\"s\u00fc\u00df\";\r\n};\r\n";
        Path file = Files.writeString(directory.resolve("marked.conf"), text);
        assertEquals(
                Map.of("ann", "s\u00fc\u00df"),
                LoginSection.read("Server", file.toString()).orElseThrow().users());
        Files.writeString(file, text, StandardCharsets.UTF_16LE);
        LoginException wide = assertThrows(LoginException.class, () -> LoginSection.read("Server", file.toString()));
        assertTrue(wide.getMessage().contains("UTF-16"), wide.getMessage());
    }
}
