package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Config;
import io.zookit.kernel.PluginSource;
import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import io.zookit.server.RawClient.Frame;
import io.zookit.spi.PluginContext;
import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthSchemeProvider;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.transport.PeerFacts;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a scheme of a plugin can do to the clients of a running server, and what it cannot. */
class AuthPluginTest {
    private static final Acl MINE = new Acl(Permissions.ALL, new Id("auth", ""));

    @TempDir
    Path directory;

    private final AtomicBoolean valid = new AtomicBoolean(true);
    private ZookitServer server;
    private RawClient client;

    @BeforeEach
    void start() {
        Config config = Config.builder()
                .dataDir(directory)
                .set("clientPortAddress", "127.0.0.1")
                .set("storage.mapdb.preAllocSize", "1024")
                .set("plugin.auth", "world,ip,digest,sasl,broken")
                .build();
        server = ZookitServer.start(
                config,
                PluginSource.several(
                        PluginSource.services(getClass().getClassLoader()),
                        PluginSource.instances(new Provider(new TwoSteps()), new Provider(new Broken()))));
        client = RawClient.open(server.clientAddress());
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static Frame sasl(RawClient client, String token) {
        return client.call(OpCode.SASL, writer -> writer.writeBuffer(bytes(token)));
    }

    private static Frame authenticate(RawClient client, String scheme, String credentials) {
        client.send(writer -> {
            writer.writeInt(-4);
            writer.writeInt(OpCode.AUTH.code());
            writer.writeInt(0);
            writer.writeString(scheme);
            writer.writeBuffer(bytes(credentials));
        });
        return client.read();
    }

    private static Frame create(RawClient client, String path, Acl acl) {
        return client.call(OpCode.CREATE, writer -> {
            writer.writeString(path);
            writer.writeBuffer(new byte[0]);
            writer.writeAcls(List.of(acl));
            writer.writeInt(0);
        });
    }

    @Test
    void saslTakesSeveralRequestsAndEndsWithAServerToken() {
        Frame challenge = sasl(client, "alice");
        assertEquals(0, challenge.error());
        assertEquals(0, challenge.zxid());
        assertArrayEquals(bytes("who is alice?"), challenge.reader().readBuffer());
        assertEquals(
                ErrorCode.INVALID_ACL.code(), create(client, "/early", MINE).error(), "nothing is proved yet");
        Frame end = sasl(client, "me");
        assertEquals(0, end.error());
        assertArrayEquals(bytes("welcome"), end.reader().readBuffer());
        assertEquals(0, create(client, "/mine", MINE).error());
        Frame acl = client.call(OpCode.GET_ACL, writer -> writer.writeString("/mine"));
        assertEquals(
                List.of(new Acl(Permissions.ALL, new Id("sasl", "alice"))),
                acl.reader().readAcls());
    }

    @Test
    void aWrongStepOfSaslEndsTheConnection() {
        sasl(client, "alice");
        assertEquals(ErrorCode.AUTH_FAILED.code(), sasl(client, "not me").error());
        assertTrue(client.isClosedByServer());
    }

    @Test
    void anAuthPacketTakesSeveralStepsToo() {
        Frame challenge = authenticate(client, "sasl", "alice");
        assertEquals(0, challenge.error());
        assertArrayEquals(bytes("who is alice?"), challenge.reader().readBuffer());
        assertEquals(0, authenticate(client, "sasl", "me").error());
        assertEquals(0, create(client, "/mine", MINE).error());
    }

    @Test
    void anIdentityEndsWhileItsConnectionLives() {
        sasl(client, "alice");
        sasl(client, "me");
        create(client, "/mine", MINE);
        assertEquals(0, client.getData("/mine", true).error());
        valid.set(false);
        assertEquals(ErrorCode.NO_AUTH.code(), client.getData("/mine", false).error());
        assertEquals(ErrorCode.INVALID_ACL.code(), create(client, "/more", MINE).error());
        valid.set(true);
        sasl(client, "alice");
        sasl(client, "me");
        assertEquals(0, client.getData("/mine", false).error(), "fresh credentials");
    }

    @Test
    void aSchemeThatFailsDeniesItsOwnAndStopsNothing() {
        Acl broken = new Acl(Permissions.ALL, new Id("broken", "x"));
        assertEquals(ErrorCode.INVALID_ACL.code(), create(client, "/no", broken).error());
        assertEquals(0, client.call(OpCode.WHO_AM_I, writer -> {}).error());
        for (String credentials : List.of("throw", "no identity", "no reason")) {
            try (RawClient other = RawClient.open(server.clientAddress())) {
                assertEquals(
                        ErrorCode.AUTH_FAILED.code(),
                        authenticate(other, "broken", credentials).error());
                assertTrue(other.isClosedByServer());
            }
        }
        assertEquals(0, client.create("/yes", "", 0).error());
    }

    /** Says who it is, and says so again when asked. */
    private final class TwoSteps implements AuthScheme {
        @Override
        public String scheme() {
            return "sasl";
        }

        @Override
        public AuthExchange begin(PeerFacts peer) {
            return new AuthExchange() {
                private String name = "";

                @Override
                public AuthStep step(byte[] credentials) {
                    String text = new String(credentials, StandardCharsets.UTF_8);
                    if (name.isEmpty()) {
                        name = text;
                        return new AuthStep.Continue(bytes("who is " + name + "?"));
                    }
                    return text.equals("me")
                            ? new AuthStep.Identities(List.of(name), valid::get)
                            : new AuthStep.Denied("somebody else");
                }

                @Override
                public byte[] finalToken() {
                    return bytes("welcome");
                }
            };
        }

        @Override
        public boolean valid(String id) {
            return !id.isEmpty();
        }

        @Override
        public boolean matches(String identity, String expression) {
            return identity.equals(expression);
        }

        @Override
        public boolean expandsAuth() {
            return true;
        }
    }

    /** Throws whatever the compiler lets it. */
    private static final class Broken implements AuthScheme {
        @Override
        public String scheme() {
            return "broken";
        }

        @Override
        public List<String> initialIdentities(PeerFacts peer) {
            return List.of("x");
        }

        @Override
        public AuthExchange begin(PeerFacts peer) {
            return credentials -> switch (new String(credentials, StandardCharsets.UTF_8)) {
                case "no identity" -> new AuthStep.Identities(Collections.singletonList(null));
                case "no reason" -> new AuthStep.Denied(null);
                default -> throw new NoClassDefFoundError("broken");
            };
        }

        @Override
        public boolean valid(String id) {
            throw new StackOverflowError("broken");
        }

        @Override
        public boolean matches(String identity, String expression) {
            throw new StackOverflowError("broken");
        }

        @Override
        public boolean expandsAuth() {
            throw new IllegalStateException("broken");
        }

        @Override
        public String userName(String identity) {
            throw new IllegalStateException("broken");
        }
    }

    /** Provides a scheme under its own name. */
    private record Provider(AuthScheme product) implements AuthSchemeProvider {
        @Override
        public String id() {
            return product.scheme();
        }

        @Override
        public AuthScheme create(PluginContext context) {
            return product;
        }
    }
}
