package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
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
import io.zookit.spi.auth.AuthUnavailableException;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.wire.ChangesRequest;
import io.zookit.wire.ConnectResponse;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.Xid;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The effects and limits of a plugin's scheme on the clients of a running server. */
@Tag("slow")
class AuthPluginTest {
    private static final Acl CREATOR_ONLY = new Acl(Permissions.ALL, new Id("auth", ""));

    @TempDir
    Path directory;

    private final AtomicBoolean identitiesValid = new AtomicBoolean(true);
    private ZookitServer server;
    private RawClient client;

    @BeforeEach
    void start() {
        Config config = Config.builder()
                .dataDir(directory)
                .set("clientPortAddress", "127.0.0.1")
                .set("preAllocSize", "1024")
                .set("plugin.auth", "world,ip,digest,sasl,broken,token")
                .build();
        server = ZookitServer.start(
                config,
                PluginSource.several(
                        PluginSource.services(getClass().getClassLoader()),
                        PluginSource.instances(
                                new Provider(new TwoSteps(identitiesValid::get)),
                                new Provider(new Broken()),
                                new Provider(new Tokens(identitiesValid::get)))));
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
            writer.writeInt(Xid.AUTH);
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
                ErrorCode.INVALID_ACL.code(),
                create(client, "/early", CREATOR_ONLY).error(),
                "the client is not authenticated yet");
        Frame end = sasl(client, "me");
        assertEquals(0, end.error());
        assertArrayEquals(bytes("welcome"), end.reader().readBuffer());
        assertEquals(0, create(client, "/mine", CREATOR_ONLY).error());
        Frame acl = client.call(OpCode.GET_ACL, writer -> writer.writeString("/mine"));
        assertEquals(
                List.of(new Acl(Permissions.ALL, new Id("sasl", "alice"))),
                acl.reader().readAcls());
    }

    @Test
    void aWrongStepOfSaslEndsTheConnection() {
        sasl(client, "alice");
        assertError(ErrorCode.AUTH_FAILED, sasl(client, "not me"));
        assertTrue(client.isClosedByServer());
    }

    @Test
    void anAuthPacketTakesSeveralStepsToo() {
        Frame challenge = authenticate(client, "sasl", "alice");
        assertEquals(0, challenge.error());
        assertArrayEquals(bytes("who is alice?"), challenge.reader().readBuffer());
        assertEquals(0, authenticate(client, "sasl", "me").error());
        assertEquals(0, create(client, "/mine", CREATOR_ONLY).error());
    }

    @Test
    void anIdentityEndsWhileItsConnectionLives() {
        sasl(client, "alice");
        sasl(client, "me");
        create(client, "/mine", CREATOR_ONLY);
        assertEquals(0, client.getData("/mine", true).error());
        identitiesValid.set(false);
        assertError(ErrorCode.NO_AUTH, client.getData("/mine", false));
        assertError(ErrorCode.INVALID_ACL, create(client, "/more", CREATOR_ONLY));
        identitiesValid.set(true);
        sasl(client, "alice");
        sasl(client, "me");
        assertEquals(0, client.getData("/mine", false).error(), "fresh credentials");
    }

    @Test
    void aFailingSchemeDeniesOnlyItsOwnClients() {
        Acl broken = new Acl(Permissions.ALL, new Id("broken", "x"));
        assertError(ErrorCode.INVALID_ACL, create(client, "/no", broken));
        assertEquals(0, client.call(OpCode.WHO_AM_I, writer -> {}).error());
        for (String credentials : List.of("throw", "no identity", "no reason")) {
            try (RawClient other = RawClient.open(server.clientAddress())) {
                assertError(ErrorCode.AUTH_FAILED, authenticate(other, "broken", credentials));
                assertTrue(other.isClosedByServer());
            }
        }
        assertEquals(0, client.create("/yes", "", 0).error());
    }

    @Test
    void aGroupGrantsAccessButIsNotCopiedIntoAnAcl() {
        authenticate(client, "token", "alice");
        create(client, "/ours", new Acl(Permissions.ALL, new Id("token", "@ops")));
        assertEquals(0, client.setData("/ours", "x", -1).error());
        create(client, "/mine", CREATOR_ONLY);
        assertEquals(
                List.of(new Acl(Permissions.ALL, new Id("token", "alice"))),
                client.call(OpCode.GET_ACL, writer -> writer.writeString("/mine"))
                        .reader()
                        .readAcls());
    }

    @Test
    void anUnavailableProviderClosesTheConnectionAndKeepsTheSession() {
        assertThrows(UncheckedIOException.class, () -> authenticate(client, "token", "unavailable"));
        try (RawClient again = RawClient.connect(server.clientAddress())) {
            long id = client.session().sessionId();
            assertEquals(
                    id,
                    again.handshake(0, 10_000, id, client.session().password()).sessionId());
        }
    }

    @Test
    void anEventWaitsForTheRenewalOfAnIdentityThatMayReadIt() {
        authenticate(client, "token", "alice");
        create(client, "/mine", CREATOR_ONLY);
        client.getData("/mine", true);
        identitiesValid.set(false);
        try (RawClient writer = RawClient.open(server.clientAddress())) {
            authenticate(writer, "token", "alice-renewed");
            assertEquals(0, writer.setData("/mine", "x", -1).error());
        }
        assertEquals(Xid.AUTH, authenticate(client, "token", "bob-renewed").xid());
        assertRenewalDeliversOneEvent(client);
    }

    @Test
    void anEventMissedBeforeAReconnectWithExpiredCredentialsWaitsToo() {
        authenticate(client, "token", "alice");
        create(client, "/mine", CREATOR_ONLY);
        try (RawClient late = RawClient.open(server.clientAddress())) {
            authenticate(late, "token", "expired");
            int xid = late.request(OpCode.SET_WATCHES, writer -> {
                writer.writeLong(0);
                writer.writeStrings(List.of("/mine"));
                writer.writeInt(0);
                writer.writeInt(0);
            });
            Frame restored = late.read();
            assertEquals(xid, restored.xid());
            assertEquals(0, restored.zxid(), "another reconnect must find the change again");
            assertRenewalDeliversOneEvent(late);
        }
    }

    @Test
    void aHeldEventSurvivesItsConnection() {
        authenticate(client, "token", "alice");
        create(client, "/mine", CREATOR_ONLY);
        client.getData("/mine", true);
        client.exists("/public", true);
        identitiesValid.set(false);
        try (RawClient writer = RawClient.open(server.clientAddress())) {
            authenticate(writer, "token", "alice-renewed");
            writer.setData("/mine", "x", -1);
            writer.create("/public", "", 0);
        }
        // The highest zxid that the client has seen must precede the held event, so that setWatches triggers it again.
        long lastZxid = Math.max(
                client.read().zxid(), client.setData("/public", "x", -1).zxid());
        try (RawClient resumed = RawClient.connect(server.clientAddress())) {
            ConnectResponse session = client.session();
            resumed.handshake(lastZxid, 30_000, session.sessionId(), session.password());
            authenticate(resumed, "token", "alice-renewed");
            resumed.request(OpCode.SET_WATCHES, writer -> {
                writer.writeLong(lastZxid);
                writer.writeStrings(List.of("/mine"));
                writer.writeInt(0);
                writer.writeInt(0);
            });
            assertEquals(Xid.NOTIFICATION, resumed.read().xid());
            assertTrue(resumed.read().zxid() > lastZxid);
        }
    }

    @Test
    void aChangeStreamGetsWholeResponsesAndExactZxidsWhileEventsAreHeld() {
        authenticate(client, "token", "alice");
        try (RawClient stream = RawClient.connect(server.clientAddress())) {
            stream.handshake(ChangesRequest.ABILITY, 0, 30_000, 0, new byte[16]);
            authenticate(stream, "token", "expired");
            long hidden = create(client, "/mine", CREATOR_ONLY).zxid();
            stream.send(writer -> {
                writer.writeInt(1);
                writer.writeInt(ChangesRequest.NUMBER);
                writer.writeString("/");
                writer.writeLong(hidden - 1);
            });
            Frame changes = stream.read();
            assertTrue(changes.reader().readLong() < hidden);
            assertEquals(hidden, changes.zxid());

            stream.exists("/public", true);
            assertEquals(client.create("/public", "", 0).zxid(), stream.read().zxid());
            assertRenewalDeliversOneEvent(stream);
        }
    }

    @Test
    void aConsistentReadHasItsExactZxidWhileEventsAreHeld() {
        authenticate(client, "token", "alice");
        try (RawClient reader = RawClient.connect(server.clientAddress())) {
            reader.handshake(ChangesRequest.ABILITY, 0, 30_000, 0, new byte[16]);
            authenticate(reader, "token", "expired");
            reader.exists("/mine", true);
            long hidden = create(client, "/mine", CREATOR_ONLY).zxid();
            assertTrue(reader.exists("/", false).zxid() < hidden);
            Frame read = reader.call(OpCode.MULTI_READ, writer -> writeMultiHeader(writer, OpCode.ERROR));
            assertEquals(hidden, read.zxid());
        }
    }

    @Test
    void aClientWithTooManyWaitingEventsIsDisconnected() {
        authenticate(client, "token", "expired");
        client.call(OpCode.ADD_WATCH, writer -> {
            writer.writeString("/");
            writer.writeInt(1);
        });
        try (RawClient other = RawClient.open(server.clientAddress())) {
            other.call(OpCode.MULTI, writer -> {
                for (int i = 0; i <= 10_000; i++) {
                    writeMultiHeader(writer, OpCode.CREATE);
                    writer.writeString("/" + i);
                    writer.writeBuffer(new byte[0]);
                    writer.writeAcls(List.of(new Acl(Permissions.ALL, new Id("token", "alice"))));
                    writer.writeInt(0);
                }
                writeMultiHeader(writer, OpCode.ERROR);
            });
            assertEquals(0, other.create("/served", "", 0).error());
        }
        assertTrue(client.isClosedByServer());
    }

    /** The held event precedes the response to the renewal. A second renewal gets only its response. */
    private static void assertRenewalDeliversOneEvent(RawClient client) {
        Frame event = authenticate(client, "token", "alice-renewed");
        assertEquals(Xid.NOTIFICATION, event.xid());
        assertTrue(new String(event.body(), StandardCharsets.UTF_8).endsWith("/mine"));
        assertEquals(Xid.AUTH, client.read().xid());
        assertEquals(Xid.AUTH, authenticate(client, "token", "alice-renewed").xid());
    }

    /** A token is a user name. Every user is in the group ops, and a renewed token does not expire. */
    record Tokens(BooleanSupplier isValid) implements AuthScheme {
        @Override
        public String scheme() {
            return "token";
        }

        @Override
        public AuthExchange begin(PeerFacts peer) {
            return credentials -> {
                String token = new String(credentials, StandardCharsets.UTF_8);
                return switch (token) {
                    case "unavailable" -> throw new AuthUnavailableException("the issuer is down");
                    case "expired" -> new AuthStep.Identities(List.of());
                    default ->
                        new AuthStep.Identities(
                                List.of(token.replace("-renewed", ""), "@ops"),
                                () -> token.endsWith("-renewed") || isValid.getAsBoolean());
                };
            };
        }

        @Override
        public boolean valid(String id) {
            return true;
        }

        @Override
        public boolean matches(String identity, String expression) {
            return identity.equals(expression);
        }

        @Override
        public boolean expandsAuth() {
            return true;
        }

        @Override
        public boolean isAttribute(String identity) {
            return identity.startsWith("@");
        }
    }

    /** The client sends its name, and repeats it after a challenge. */
    record TwoSteps(BooleanSupplier isValid) implements AuthScheme {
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
                            ? new AuthStep.Identities(List.of(name), isValid)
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

    /** A scheme that throws errors, or returns invalid results. */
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
    record Provider(AuthScheme product) implements AuthSchemeProvider {
        @Override
        public String id() {
            return product.scheme();
        }

        @Override
        public AuthScheme create(PluginContext context) {
            return product;
        }
    }

    private static void assertError(ErrorCode expected, Frame response) {
        assertEquals(expected.code(), response.error());
    }

    /** A header with the code {@code ERROR} ends the multi. */
    private static void writeMultiHeader(JuteWriter writer, OpCode code) {
        writer.writeInt(code.code());
        writer.writeBoolean(code == OpCode.ERROR);
        writer.writeInt(-1);
    }
}
