package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import io.zookit.server.RawClient.Frame;
import io.zookit.wire.JuteReader;
import io.zookit.wire.Xid;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class AccessTest {
    private static final Id ALICE = new Id("digest", "alice:" + digestOf("alice:secret"));

    private static final int NO_AUTH = ErrorCode.NO_AUTH.code();

    @TempDir
    Path directory;

    private TestServer server;
    private RawClient anonymous;
    private RawClient alice;

    @BeforeEach
    void start() {
        server = TestServer.start(
                directory, "DigestAuthenticationProvider.superDigest", "root:" + digestOf("root:toor"));
        anonymous = RawClient.open(server.address());
        alice = RawClient.open(server.address());
        assertEquals(0, authenticate(alice, "alice:secret").error());
    }

    @AfterEach
    void stop() {
        anonymous.close();
        alice.close();
        server.close();
    }

    private static String digestOf(String credentials) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-1").digest(credentials.getBytes(StandardCharsets.UTF_8));
            return Base64.getEncoder().encodeToString(hash);
        } catch (NoSuchAlgorithmException missing) {
            throw new AssertionError(missing);
        }
    }

    private static Frame authenticate(RawClient client, String credentials) {
        client.send(writer -> {
            writer.writeInt(-4);
            writer.writeInt(OpCode.AUTH.code());
            writer.writeInt(0);
            writer.writeString("digest");
            writer.writeBuffer(credentials.getBytes(StandardCharsets.UTF_8));
        });
        return client.read();
    }

    private static Frame create(RawClient client, String path, Acl... acl) {
        return client.call(OpCode.CREATE, writer -> {
            writer.writeString(path);
            writer.writeBuffer(new byte[0]);
            writer.writeAcls(List.of(acl));
            writer.writeInt(0);
        });
    }

    private static Frame delete(RawClient client, String path) {
        return client.call(OpCode.DELETE, writer -> {
            writer.writeString(path);
            writer.writeInt(-1);
        });
    }

    private static Frame setAcl(RawClient client, String path, Acl... acl) {
        return client.call(OpCode.SET_ACL, writer -> {
            writer.writeString(path);
            writer.writeAcls(List.of(acl));
            writer.writeInt(-1);
        });
    }

    private static List<Acl> getAcl(RawClient client, String path) {
        return client.call(OpCode.GET_ACL, writer -> writer.writeString(path))
                .reader()
                .readAcls();
    }

    @Test
    void eachCombinationOfPermissionsAllowsExactlyItsOperations() {
        for (int granted = 0; granted <= Permissions.ALL; granted++) {
            String path = "/p" + granted;
            Acl owner = new Acl(Permissions.ALL, ALICE);
            create(alice, path, owner, new Acl(granted, Id.ANYONE));
            // Only the ACL of the parent decides whether a child may be deleted.
            create(alice, path + "/child", owner);
            create(alice, path + "/open", new Acl(Permissions.ALL, Id.ANYONE));
            Frame children = anonymous.call(OpCode.GET_CHILDREN, writer -> {
                writer.writeString(path);
                writer.writeBoolean(false);
            });
            Frame acl = anonymous.call(OpCode.GET_ACL, writer -> writer.writeString(path));
            assertRequires(Permissions.READ, children, "getChildren", granted);
            assertRequires(Permissions.READ | Permissions.ADMIN, acl, "getAcl", granted);
            assertRequires(Permissions.READ, anonymous.getData(path, false), "getData", granted);
            assertRequires(Permissions.READ, anonymous.exists(path, false), "exists", granted);
            assertRequires(Permissions.WRITE, anonymous.setData(path, "x", -1), "setData", granted);
            assertRequires(Permissions.CREATE, anonymous.create(path + "/new", "", 0), "create", granted);
            assertRequires(Permissions.DELETE, delete(anonymous, path + "/child"), "delete", granted);
            assertRequires(Permissions.DELETE, delete(anonymous, path + "/open"), "delete of an open child", granted);
            assertRequires(Permissions.ADMIN, setAcl(anonymous, path, owner), "setAcl", granted);
        }
    }

    private static void assertRequires(int anyOf, Frame reply, String operation, int granted) {
        assertEquals((granted & anyOf) != 0 ? 0 : NO_AUTH, reply.error(), operation + " with permissions " + granted);
    }

    @Test
    void authExpandsToTheCallerAndOnlyAdministratorsSeeTheHash() {
        create(alice, "/mine", new Acl(Permissions.ALL, new Id("auth", "")), new Acl(Permissions.READ, Id.ANYONE));
        assertEquals(ALICE, getAcl(alice, "/mine").get(0).id());
        assertEquals(
                new Id("digest", "alice:x"), getAcl(anonymous, "/mine").get(0).id());
        assertEquals(
                ErrorCode.INVALID_ACL.code(),
                create(anonymous, "/no", new Acl(Permissions.ALL, new Id("auth", "")))
                        .error());
    }

    @Test
    void addressesAreMatchedByRange() {
        create(anonymous, "/local", new Acl(Permissions.ALL, new Id("ip", "127.0.0.0/8")));
        create(anonymous, "/else", new Acl(Permissions.ALL, new Id("ip", "10.1.2.3")));
        assertEquals(0, anonymous.getData("/local", false).error());
        assertEquals(NO_AUTH, anonymous.getData("/else", false).error());
    }

    @Test
    void skipAclAllowsAllOperationsButRejectsInvalidAcls(@TempDir Path open) {
        try (TestServer withoutAcls = TestServer.start(open, "skipACL", "yes");
                RawClient client = RawClient.open(withoutAcls.address())) {
            create(client, "/closed", new Acl(Permissions.READ, ALICE));
            assertEquals(0, client.setData("/closed", "x", -1).error());
            assertEquals(0, client.setData("/zookeeper/config", "x", -1).error());
            assertEquals(
                    ErrorCode.INVALID_ACL.code(),
                    create(client, "/no", new Acl(Permissions.ALL, new Id("auth", "")))
                            .error());
        }
    }

    @Test
    void theReservedZnodesAreOpenButForTheConfigurationWhichOnlyTheSuperuserWrites() {
        for (String path : List.of("/", "/zookeeper", "/zookeeper/quota")) {
            assertEquals(List.of(new Acl(Permissions.ALL, Id.ANYONE)), getAcl(anonymous, path), path);
            assertEquals(ErrorCode.BAD_ARGUMENTS.code(), delete(anonymous, path).error(), path);
        }
        assertEquals(List.of(new Acl(Permissions.READ, Id.ANYONE)), getAcl(anonymous, "/zookeeper/config"));
        assertEquals(NO_AUTH, anonymous.setData("/zookeeper/config", "x", -1).error());
        assertEquals(
                NO_AUTH,
                create(anonymous, "/zookeeper/config/x", Acl.OPEN_UNSAFE.get(0)).error());
        authenticate(anonymous, "root:toor");
        assertEquals(0, anonymous.setData("/zookeeper/config", "x", -1).error());
    }

    @Test
    void theSuperuserPassesEveryCheck() {
        create(alice, "/closed", new Acl(Permissions.READ, ALICE));
        try (RawClient root = RawClient.open(server.address())) {
            assertEquals(NO_AUTH, root.setData("/closed", "x", -1).error());
            assertEquals(0, authenticate(root, "root:toor").error());
            assertEquals(0, root.setData("/closed", "x", -1).error());
        }
    }

    @Test
    void watchEventsRequireReadPermission() {
        create(anonymous, "/w", new Acl(Permissions.ALL, Id.ANYONE));
        anonymous.getData("/w", true);
        alice.getData("/w", true);
        setAcl(anonymous, "/w", new Acl(Permissions.ALL, ALICE));
        assertEquals(0, alice.setData("/w", "new", -1).error());
        anonymous.request(OpCode.PING, writer -> {});
        assertEquals(Xid.PING, anonymous.read().xid(), "no event precedes the ping response");
    }

    @Test
    void missedEventsRequireReadPermission() {
        create(alice, "/vault", new Acl(Permissions.ALL, ALICE));
        create(alice, "/vault/key", new Acl(Permissions.ALL, ALICE));

        assertEquals(List.of("/gone"), missedEvents(anonymous));
        assertEquals(List.of("/vault/key", "/gone", "/vault/key", "/vault"), missedEvents(alice));
    }

    /** Restores a data, an exists and a child watch as of zxid 0, and returns the paths of the events. */
    private static List<String> missedEvents(RawClient client) {
        client.request(OpCode.SET_WATCHES, writer -> {
            writer.writeLong(0);
            writer.writeStrings(List.of("/vault/key", "/gone"));
            writer.writeStrings(List.of("/vault/key"));
            writer.writeStrings(List.of("/vault"));
        });
        List<String> paths = new ArrayList<>();
        for (Frame frame = client.read(); frame.xid() == Xid.NOTIFICATION; frame = client.read()) {
            JuteReader event = frame.reader();
            event.readInt();
            event.readInt();
            paths.add(event.readString());
        }
        return paths;
    }

    @Test
    void credentialsDoNotApplyToEarlierRequests() {
        create(alice, "/private", new Acl(Permissions.ALL, ALICE));
        create(alice, "/open", new Acl(Permissions.ALL, Id.ANYONE));

        // The read waits behind the write, and the credentials arrive before it runs.
        int write = anonymous.request(OpCode.SET_DATA, writer -> {
            writer.writeString("/open");
            writer.writeBuffer(new byte[0]);
            writer.writeInt(-1);
        });
        anonymous.request(OpCode.GET_DATA, writer -> {
            writer.writeString("/private");
            writer.writeBoolean(false);
        });

        assertEquals(write, authenticate(anonymous, "alice:secret").xid(), "the first response is that of the write");
        assertEquals(NO_AUTH, anonymous.read().error());
        assertEquals(Xid.AUTH, anonymous.read().xid());
        assertEquals(0, anonymous.getData("/private", false).error());
    }
}
