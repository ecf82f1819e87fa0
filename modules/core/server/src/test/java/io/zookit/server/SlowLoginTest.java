package io.zookit.server;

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
import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.wire.Xid;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** While a scheme verifies credentials, pings get responses, and other requests wait. */
@Tag("slow")
class SlowLoginTest {
    @TempDir
    Path directory;

    private final Semaphore verdicts = new Semaphore(0);
    private ZookitServer server;
    private RawClient client;

    private record Slow(Semaphore verdicts) implements AuthScheme {
        @Override
        public String scheme() {
            return "slow";
        }

        @Override
        public AuthExchange begin(PeerFacts peer) {
            return credentials -> {
                verdicts.acquireUninterruptibly();
                String user = new String(credentials, StandardCharsets.UTF_8);
                return user.equals("unknown")
                        ? new AuthStep.Denied("no such user")
                        : new AuthStep.Identities(List.of(user));
            };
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
        public boolean valid(String id) {
            return true;
        }
    }

    private void start(boolean enforced) {
        Config config = Config.builder()
                .dataDir(directory)
                .set("clientPortAddress", "127.0.0.1")
                .set("preAllocSize", "1024")
                .set("plugin.auth", "world,slow")
                .set("auth.timeoutMillis", "60000")
                .set("enforce.auth.enabled", Boolean.toString(enforced))
                .set("enforce.auth.schemes", "slow")
                .build();
        server = ZookitServer.start(
                config,
                PluginSource.several(
                        PluginSource.services(getClass().getClassLoader()),
                        PluginSource.instances(new AuthPluginTest.Provider(new Slow(verdicts)))));
        client = RawClient.open(server.clientAddress());
    }

    @AfterEach
    void stop() {
        verdicts.release(2);
        client.close();
        server.close();
    }

    private void sendLogin(String user) {
        client.send(writer -> {
            writer.writeInt(Xid.AUTH);
            writer.writeInt(OpCode.AUTH.code());
            writer.writeInt(0);
            writer.writeString("slow");
            writer.writeString(user);
        });
    }

    private int sendCreate(List<Acl> acl) {
        return client.request(OpCode.CREATE, writer -> {
            writer.writeString("/mine");
            writer.writeBuffer(null);
            writer.writeAcls(acl);
            writer.writeInt(0);
        });
    }

    private void assertResponse(int xid, ErrorCode code) {
        Frame response = client.read();
        assertEquals(List.of(xid, code.code()), List.of(response.xid(), response.error()));
    }

    private void ping() {
        client.request(OpCode.PING, writer -> {});
        assertResponse(Xid.PING, ErrorCode.OK);
    }

    @Test
    void aRequestHasTheIdentitiesOfTheLoginsBeforeIt() {
        start(true);
        sendLogin("alice");
        int create = sendCreate(Acl.CREATOR_ALL);
        ping();
        ping();
        sendLogin("bob");
        ping();
        verdicts.release();
        assertResponse(Xid.AUTH, ErrorCode.OK);
        assertResponse(create, ErrorCode.OK);
        ping();
        verdicts.release();
        assertResponse(Xid.AUTH, ErrorCode.OK);
        Frame acl = client.call(OpCode.GET_ACL, writer -> writer.writeString("/mine"));
        assertEquals(
                List.of(new Acl(Permissions.ALL, new Id("slow", "alice"))),
                acl.reader().readAcls());
    }

    @Test
    void aLaterLoginAlsoPrecedesItsRequests() {
        start(false);
        sendLogin("alice");
        ping();
        verdicts.release();
        assertResponse(Xid.AUTH, ErrorCode.OK);
        sendLogin("bob");
        sendLogin("bob");
        int create = sendCreate(Acl.CREATOR_ALL);
        for (int login = 0; login < 2; login++) {
            ping();
            verdicts.release();
            assertResponse(Xid.AUTH, ErrorCode.OK);
        }
        assertResponse(create, ErrorCode.OK);
    }

    @Test
    void aDenialDiscardsTheWaitingRequests() {
        start(false);
        sendLogin("unknown");
        sendLogin("alice");
        sendCreate(Acl.OPEN_UNSAFE);
        ping();
        verdicts.release();
        assertResponse(Xid.AUTH, ErrorCode.AUTH_FAILED);
        assertTrue(client.isClosedByServer());
        client.close();
        try (RawClient other = RawClient.open(server.clientAddress())) {
            assertEquals(0, other.create("/mine", "", 0).error());
        }
    }
}
