package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.kernel.StartException;
import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.server.RawClient.Frame;
import io.zookit.wire.ChangesRequest;
import io.zookit.wire.JuteWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients that exceed their limits. */
class LimitsTest {
    private static final int QUOTA_EXCEEDED = ErrorCode.QUOTA_EXCEEDED.code();
    private static final int API_ERROR = ErrorCode.API_ERROR.code();
    private static final int CONTAINER = 4;
    private static final int EPHEMERAL = 1;

    @TempDir
    Path directory;

    @Test
    void connectionsAboveTheLimitAreClosedUntilOthersDisconnect() {
        try (TestServer server = TestServer.start(directory, "maxClientCnxns", "2");
                RawClient first = RawClient.open(server.address())) {
            RawClient second = RawClient.open(server.address());
            try (RawClient third = RawClient.connect(server.address())) {
                assertTrue(third.isClosedByServer());
            }
            assertEquals(0, first.create("/a", "", 0).error());
            second.close();
            connectWithRetries(server);
        }
    }

    @Test
    void connectionClosedByTheServerReleasesItsSlot() {
        try (TestServer server = TestServer.start(directory, "maxClientCnxns", "1", "maxCnxns", "1")) {
            for (int i = 0; i < 5; i++) {
                // The client does not close its side.
                RawClient client = RawClient.open(server.address());
                assertEquals(0, client.call(OpCode.CLOSE_SESSION, writer -> {}).error());
            }
        }
    }

    @Test
    void silentConnectionTimesOutEvenOnAnIdleServer() {
        try (TestServer server =
                        TestServer.start(directory, "maxClientCnxns", "1", "nio.sessionlessCnxnTimeout", "100");
                RawClient silent = RawClient.connect(server.address())) {
            assertTrue(silent.isClosedByServer());
            RawClient.open(server.address()).close();
        }
    }

    @Test
    void aLimitOfAHundredBytesForAPacketIsKept() {
        try (TestServer server = TestServer.start(directory, "jute.maxbuffer", "100");
                RawClient client = RawClient.open(server.address());
                RawClient resumed = RawClient.connect(server.address())) {
            assertEquals(0, client.create("/foo", "x".repeat(40), 0).error());
            client.request(OpCode.SET_DATA, writer -> {
                writer.writeString("/foo");
                writer.writeBuffer(new byte[100]);
                writer.writeInt(-1);
            });
            assertTrue(client.isClosedByServer());
            resumed.handshake(
                    0, 10_000, client.session().sessionId(), client.session().password());
            assertEquals(0, resumed.setData("/foo", "y".repeat(60), -1).error());
        }
    }

    @Test
    void aclThatExpandsBeyondTheStorableSizeIsInvalid() {
        try (TestServer server = TestServer.start(directory, "jute.maxbuffer", "4096");
                RawClient client = RawClient.open(server.address())) {
            for (int i = 0; i < 5; i++) {
                String credentials = i + "u".repeat(1_000) + ":secret";
                authenticate(client, credentials);
            }
            Frame reply = client.call(OpCode.CREATE, writer -> {
                writer.writeString("/mine");
                writer.writeBuffer(new byte[0]);
                writer.writeAcls(List.of(new Acl(31, new Id("auth", ""))));
                writer.writeInt(0);
            });
            assertEquals(ErrorCode.INVALID_ACL.code(), reply.error());
            assertEquals(0, client.create("/open", "", 0).error());
        }
    }

    /** Retries, because the server notices a closed connection only after a delay. */
    private static void connectWithRetries(TestServer server) {
        for (int i = 0; i < 1_000; i++) {
            try (RawClient resumed = RawClient.connect(server.address())) {
                resumed.handshake(0, 10_000, 0, new byte[16]);
                return;
            } catch (UncheckedIOException stillClosed) {
                // Refused while the other connection still counts toward the limit.
            }
        }
        throw new AssertionError("still refused after a connection was closed");
    }

    @Test
    void connectionsInTotalAreLimitedToo() {
        try (TestServer server = TestServer.start(directory, "maxCnxns", "1");
                RawClient first = RawClient.open(server.address());
                RawClient second = RawClient.connect(server.address())) {
            assertTrue(second.isClosedByServer());
            assertEquals(0, first.create("/a", "", 0).error());
        }
    }

    @Test
    void withoutATokenAConnectRequestIsClosed() {
        try (TestServer server = TestServer.start(
                        directory, "connection_throttle_tokens", "2", "connection_throttle_fill_time", "100000000");
                RawClient first = RawClient.open(server.address());
                RawClient second = RawClient.open(server.address());
                RawClient third = RawClient.connect(server.address())) {
            assertThrows(UncheckedIOException.class, () -> third.handshake(0, 10_000, 0, new byte[16]));
            assertEquals(0, first.create("/a", "", 0).error());
            assertEquals(0, second.exists("/a", false).error());
        }
    }

    @Test
    void watchesOfOneConnectionAreLimitedAndCanBeSetAgain() {
        try (TestServer server = TestServer.start(directory, "limits.watchesPerConnection", "2");
                RawClient client = RawClient.open(server.address());
                RawClient other = RawClient.open(server.address())) {
            client.create("/a", "", 0);
            assertEquals(0, client.getData("/a", true).error());
            assertEquals(ErrorCode.NO_NODE.code(), client.exists("/b", true).error());
            assertEquals(QUOTA_EXCEEDED, client.exists("/c", true).error());
            assertEquals(QUOTA_EXCEEDED, addWatch(client, "/c").error());
            assertEquals(QUOTA_EXCEEDED, watchChildren(client, "/").error());
            assertEquals(0, client.getData("/a", true).error(), "the watch exists already");
            assertEquals(0, client.getData("/a", false).error());
            assertEquals(0, other.getData("/a", true).error());
            client.setData("/a", "x", -1);
            assertEquals(0, addWatch(client, "/c").error(), "one of them has fired");
        }
    }

    @Test
    void everyRequestThatSetsAWatchIsLimitedInBytes() {
        String first = "/" + "a".repeat(1_000);
        String second = "/" + "b".repeat(1_000);
        for (String key : List.of("limits.watchBytesPerConnection", "limits.watchBytes")) {
            try (TestServer server = TestServer.start(
                            directory.resolve(key),
                            "limits.watchBytesPerConnection",
                            key.equals("limits.watchBytes") ? "0" : "2000",
                            "limits.watchBytes",
                            key.equals("limits.watchBytes") ? "2000" : "0");
                    RawClient client = RawClient.open(server.address())) {
                client.create(first, "", 0);
                client.create(second, "", 0);
                assertEquals(0, client.getData(first, true).error());
                int refused = ErrorCode.API_ERROR.code();
                assertEquals(refused, client.getData(second, true).error());
                assertEquals(refused, client.exists(second + "/absent", true).error());
                assertEquals(refused, watchChildren(client, second).error());
                assertEquals(refused, addWatch(client, second).error());
                assertEquals(0, client.getData(first, true).error(), "the watch exists already");
                assertEquals(0, client.getData(second, false).error());
                client.setData(first, "x", -1);
                assertEquals(0, client.getData(second, true).error(), "the first watch has fired");
            }
        }
    }

    @Test
    void zookitsClientReceivesQuotaExceededAtTheMemoryLimitForWatches() {
        try (TestServer server = TestServer.start(directory, "limits.watchBytesPerConnection", "1000");
                RawClient client = RawClient.connect(server.address())) {
            client.handshake(ChangesRequest.ABILITY, 0, 10_000, 0, new byte[16]);
            assertEquals(
                    QUOTA_EXCEEDED, addWatch(client, "/" + "a".repeat(1_000)).error());
        }
    }

    @Test
    void aConnectionWhoseWatchesCannotBeRestoredIsClosed() {
        try (TestServer server = TestServer.start(directory, "limits.watchBytesPerConnection", "1000");
                RawClient client = RawClient.open(server.address())) {
            assertEquals(0, restoreWatch(client, "/short").error());
            assertEquals(
                    QUOTA_EXCEEDED,
                    restoreWatch(client, "/" + "a".repeat(1_000)).error());
            assertTrue(client.isClosedByServer());
        }
    }

    private static Frame restoreWatch(RawClient client, String absentPath) {
        return client.call(OpCode.SET_WATCHES, writer -> {
            writer.writeLong(0);
            writer.writeStrings(List.of());
            writer.writeStrings(List.of(absentPath));
            writer.writeStrings(List.of());
        });
    }

    @Test
    void multiReadIsLimitedInReadsAndBytes() {
        int refused = ErrorCode.BAD_ARGUMENTS.code();
        try (TestServer server =
                        TestServer.start(directory, "multiRead.maxOps", "3", "multiRead.maxResponseBytes", "200");
                RawClient client = RawClient.open(server.address())) {
            client.create("/small", "x", 0);
            client.create("/large", "x".repeat(100), 0);
            client.create("/small/" + "n".repeat(96), "", 0);
            assertEquals(0, multiRead(client, OpCode.GET_DATA, "/small", 3).error());
            assertEquals(
                    refused, multiRead(client, OpCode.GET_DATA, "/small", 4).error());
            assertEquals(0, multiRead(client, OpCode.GET_DATA, "/large", 2).error());
            assertEquals(
                    refused, multiRead(client, OpCode.GET_DATA, "/large", 3).error());
            assertEquals(0, multiRead(client, OpCode.GET_CHILDREN, "/small", 2).error());
            assertEquals(
                    refused, multiRead(client, OpCode.GET_CHILDREN, "/small", 3).error());
            client.call(OpCode.SET_ACL, writer -> {
                writer.writeString("/large");
                writer.writeAcls(Acl.NOBODY);
                writer.writeInt(-1);
            });
            assertEquals(0, multiRead(client, OpCode.GET_DATA, "/large", 3).error(), "unreadable data does not count");
        }
    }

    @Test
    void multiReadHasNoLimitOnReadsByDefaultOrWithNegativeValues() {
        try (TestServer server = TestServer.start(directory, "multiRead.maxResponseBytes", "-1");
                RawClient client = RawClient.open(server.address())) {
            assertEquals(0, multiRead(client, OpCode.GET_CHILDREN, "/", 2_000).error());
        }
    }

    private static Frame multiRead(RawClient client, OpCode read, String path, int count) {
        return client.call(OpCode.MULTI_READ, writer -> {
            for (int i = 0; i < count; i++) {
                header(writer, read.code(), false);
                writer.writeString(path);
                writer.writeBoolean(false);
            }
            header(writer, -1, true);
        });
    }

    private static Frame delete(RawClient client, String path) {
        return client.call(OpCode.DELETE, writer -> {
            writer.writeString(path);
            writer.writeInt(-1);
        });
    }

    private static Frame addWatch(RawClient client, String path) {
        return client.call(OpCode.ADD_WATCH, writer -> {
            writer.writeString(path);
            writer.writeInt(0);
        });
    }

    private static Frame watchChildren(RawClient client, String path) {
        return client.call(OpCode.GET_CHILDREN, writer -> {
            writer.writeString(path);
            writer.writeBoolean(true);
        });
    }

    @Test
    void ephemeralsOfOneSessionAreLimited() {
        try (TestServer server = TestServer.start(directory, "limits.ephemeralsPerSession", "2");
                RawClient client = RawClient.open(server.address());
                RawClient other = RawClient.open(server.address())) {
            assertEquals(0, client.create("/a", "", EPHEMERAL).error());
            assertEquals(0, client.create("/b", "", EPHEMERAL).error());
            assertEquals(QUOTA_EXCEEDED, client.create("/c", "", EPHEMERAL).error());
            assertEquals(0, client.create("/c", "", 0).error());
            assertEquals(0, other.create("/d", "", EPHEMERAL).error());
            delete(client, "/a");
            assertEquals(0, client.create("/e", "", EPHEMERAL).error());
        }
    }

    /** Deletes a znode and creates an ephemeral one, in one transaction. */
    private static void deleteAndCreateEphemeral(RawClient client, String deleted, String created) {
        client.call(OpCode.MULTI, writer -> {
            header(writer, OpCode.DELETE.code(), false);
            writer.writeString(deleted);
            writer.writeInt(-1);
            header(writer, OpCode.CREATE.code(), false);
            writer.writeString(created);
            writer.writeBuffer(new byte[0]);
            writer.writeAcls(Acl.OPEN_UNSAFE);
            writer.writeInt(EPHEMERAL);
            header(writer, -1, true);
        });
    }

    private static void header(JuteWriter writer, int type, boolean done) {
        writer.writeInt(type);
        writer.writeBoolean(done);
        writer.writeInt(-1);
    }

    @Test
    void aSessionAtItsEphemeralLimitCanSwapOneInAMulti() {
        try (TestServer server = TestServer.start(directory, "limits.ephemeralsPerSession", "2");
                RawClient client = RawClient.open(server.address())) {
            assertEquals(0, client.create("/a", "", EPHEMERAL).error());
            assertEquals(0, client.create("/b", "", EPHEMERAL).error());
            deleteAndCreateEphemeral(client, "/a", "/c");
            assertEquals(0, client.exists("/c", false).error());
            assertEquals(ErrorCode.NO_NODE.code(), client.exists("/a", false).error());
            assertEquals(QUOTA_EXCEEDED, client.create("/d", "", EPHEMERAL).error(), "it owns as many as before");
        }
    }

    @Test
    void clientsWithoutARequiredSchemeAreRejectedUntilTheyAuthenticate() {
        try (TestServer server =
                TestServer.start(directory, "enforce.auth.enabled", "true", "enforce.auth.schemes", "digest")) {
            try (RawClient anonymous = RawClient.open(server.address())) {
                Frame reply = anonymous.exists("/", false);
                assertEquals(ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH.code(), reply.error());
                assertEquals(0, reply.zxid());
                assertTrue(anonymous.isClosedByServer());
            }
            try (RawClient anonymous = RawClient.open(server.address())) {
                anonymous.request(OpCode.PING, writer -> {});
                assertEquals(
                        ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH.code(),
                        anonymous.read().error());
            }
            try (RawClient authenticated = RawClient.open(server.address())) {
                authenticate(authenticated);
                assertEquals(0, authenticated.create("/a", "", 0).error());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"true, super:test, 0", "true, super:guess, -124", "false, super:test, -124"})
    void onlyAnExemptSuperuserNeedsNoRequiredScheme(String exempt, String credentials, int error) {
        try (TestServer server = TestServer.start(
                        directory,
                        "enforce.auth.enabled",
                        "true",
                        "enforce.auth.schemes",
                        "x509",
                        "plugin.auth",
                        "world,digest,super,x509",
                        "enforce.auth.exemptSuperuser",
                        exempt,
                        "DigestAuthenticationProvider.superDigest",
                        "super:D/InIHSb7yEEbrWz8b9l71RjZJU=");
                RawClient client = RawClient.open(server.address())) {
            authenticate(client, credentials);
            assertEquals(error, client.exists("/", false).error());
        }
    }

    private static void authenticate(RawClient client) {
        authenticate(client, "alice:secret");
    }

    private static void authenticate(RawClient client, String credentials) {
        client.send(writer -> {
            writer.writeInt(-4);
            writer.writeInt(OpCode.AUTH.code());
            writer.writeInt(0);
            writer.writeString("digest");
            writer.writeBuffer(credentials.getBytes(StandardCharsets.UTF_8));
        });
        assertEquals(0, client.read().error());
    }

    @Test
    void unknownSchemeCannotBeRequired() {
        for (String[] lines : new String[][] {
            {"sessionRequireClientSASLAuth", "true"},
            {"enforce.auth.enabled", "true", "enforce.auth.schemes", "digest,kerberus"},
            {"enforce.auth.enabled", "true"}
        }) {
            assertThrows(
                    StartException.class,
                    () -> TestServer.start(directory, lines).close());
        }
    }

    @Test
    void lowDiskSpaceAllowsOnlyWritesThatFreeSpace() {
        try (TestServer server = TestServer.start(directory);
                RawClient client = RawClient.open(server.address())) {
            client.create("/a", "", 0);
            client.create("/b", "", 0);
        }
        try (TestServer server =
                        TestServer.start(directory, "limits.freeSpaceFloorBytes", Long.toString(Long.MAX_VALUE - 1));
                RawClient client = RawClient.open(server.address())) {
            assertEquals(API_ERROR, client.create("/c", "", 0).error());
            assertEquals(API_ERROR, client.setData("/a", "", -1).error());
            assertEquals(0, client.exists("/a", true).error());
            long zxid = client.exists("/a", false).zxid();
            assertEquals(API_ERROR, client.create("/c", "", 0).error());
            assertEquals(zxid, client.exists("/a", false).zxid(), "a refused write logs no transaction");
            assertEquals(0, delete(client, "/b").error());
            assertEquals(0, client.call(OpCode.CLOSE_SESSION, writer -> {}).error());
        }
    }

    @Test
    void containerIsDeletedAfterItsLastChild() {
        try (TestServer server = TestServer.start(directory, "znode.container.checkIntervalMs", "20");
                RawClient client = RawClient.open(server.address())) {
            client.call(OpCode.CREATE_CONTAINER, writer -> {
                writer.writeString("/c");
                writer.writeBuffer(new byte[0]);
                writer.writeAcls(Acl.OPEN_UNSAFE);
                writer.writeInt(CONTAINER);
            });
            client.create("/c/child", "", 0);
            client.exists("/c", true);
            assertEquals(0, delete(client, "/c/child").error());
            assertEquals(-1, client.read().xid(), "a watch event reports the deletion");
            assertEquals(ErrorCode.NO_NODE.code(), client.exists("/c", false).error());
        }
    }
}
