package io.zookit.monitoring.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import io.zookit.operation.AccessControl;
import io.zookit.operation.AclRequest;
import io.zookit.operation.Caller;
import io.zookit.operation.CreateRequest;
import io.zookit.operation.RequestBody;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.tree.Outcome;
import io.zookit.watch.WatchEventType;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AuditedWritesTest {
    private static final String WHO = "session=0x1f\tuser=alice,bob\tip=127.0.0.1\t";
    private static final InetSocketAddress ADDRESS = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

    private final List<String> lines = new ArrayList<>();
    private final AuditedWrites writes = new AuditedWrites(
            AuditLog.to((failed, line) -> lines.add(line), "operator"), new AccessControl(Map.of(), Map.of(), false));

    private record Named(String path) implements RequestBody {}

    private record Created(String path, int flags) implements CreateRequest {}

    private record Protected(String path, List<Acl> acl) implements AclRequest {}

    private record Several(List<RequestBody> requests) implements RequestBody {}

    /** A client whose user names are shown, except for the superuser's. */
    private record Client(List<Id> identities) implements Caller {
        Client() {
            this(List.of(new Id("name", "alice"), new Id("super", "root"), new Id("name", "bob"), new Id("x", " ")));
        }

        @Override
        public long sessionId() {
            return 0x1f;
        }

        @Override
        public void event(WatchEventType type, String path, long zxid) {
            throw new AssertionError("no watch is set");
        }
    }

    private static Outcome outcome(OpCode type, ErrorCode error, @Nullable String path, Outcome... parts) {
        return new Outcome(type, error, path, null, List.of(parts));
    }

    private String decided(OpCode operation, @Nullable RequestBody request, Outcome outcome) {
        lines.clear();
        writes.decided(new Client(), new PeerFacts(ADDRESS, ADDRESS, List.of()), operation, request, outcome);
        return String.join("\n", lines);
    }

    @Test
    void longUserNamesAreTruncated() {
        List<Id> identities = new ArrayList<>(List.of(new Id("name", "x".repeat(500_000)), new Id("name", "alice")));
        for (int i = 0; i < 900; i++) {
            identities.add(new Id("name", "user" + i));
        }
        writes.decided(
                new Client(identities),
                new PeerFacts(ADDRESS, ADDRESS, List.of()),
                OpCode.DELETE,
                new Named("/a"),
                outcome(OpCode.DELETE, ErrorCode.OK, "/a"));

        String line = lines.get(0);
        assertTrue(line.startsWith("session=0x1f\tuser=" + "x".repeat(512) + "...,alice,user0,"), line);
        assertTrue(line.endsWith(",...\tip=127.0.0.1\toperation=delete\tznode=/a\tresult=success"), line);
        assertTrue(line.length() < 1200, line);
    }

    @Test
    void writeIsAuditedWithItsResultingPath() {
        Created sequential = new Created("/a/n-", CreateMode.PERSISTENT_SEQUENTIAL.flag());
        assertEquals(
                WHO + "operation=create\tznode=/a/n-0000000001\tznode_type=persistent_sequential\tresult=success",
                decided(OpCode.CREATE2, sequential, outcome(OpCode.CREATE2, ErrorCode.OK, "/a/n-0000000001")));
        assertEquals(
                WHO + "operation=delete\tznode=/a\tresult=failure",
                decided(OpCode.DELETE, new Named("/a"), outcome(OpCode.ERROR, ErrorCode.NO_NODE, null)));
    }

    @Test
    void aclIsAuditedWithPermissionLetters() {
        List<Acl> acl = List.of(
                new Acl(Permissions.READ | Permissions.DELETE, Id.ANYONE),
                new Acl(Permissions.ALL, new Id("ip", "::1")));
        assertEquals(
                WHO + "operation=setAcl\tznode=/a\tacl=world:anyone:drip:::1:cdrwa\tresult=success",
                decided(OpCode.SET_ACL, new Protected("/a", acl), outcome(OpCode.SET_ACL, ErrorCode.OK, "/a")));
    }

    @Test
    void multiOperationsAreAuditedIndividuallyOrNotAtAll() {
        Several request = new Several(List.of(
                new Created("/a", CreateMode.EPHEMERAL.flag()),
                new Created("/n-", CreateMode.PERSISTENT_SEQUENTIAL.flag()),
                new Named("/checked"),
                new Named("/b")));
        Outcome done = outcome(
                OpCode.MULTI,
                ErrorCode.OK,
                null,
                outcome(OpCode.CREATE, ErrorCode.OK, "/a"),
                outcome(OpCode.CREATE, ErrorCode.OK, "/n-0000000001"),
                outcome(OpCode.CHECK, ErrorCode.OK, "/checked"),
                outcome(OpCode.SET_DATA, ErrorCode.OK, "/b"));
        assertEquals(
                WHO + "operation=create\tznode=/a\tznode_type=ephemeral\tresult=success\n"
                        + WHO + "operation=create\tznode=/n-0000000001\tresult=success\n"
                        + WHO + "operation=setData\tznode=/b\tresult=success",
                decided(OpCode.MULTI, request, done));
        String failed = WHO + "operation=multiOperation\tresult=failure";
        Outcome rejected =
                outcome(OpCode.MULTI, ErrorCode.OK, null, outcome(OpCode.ERROR, ErrorCode.BAD_VERSION, null));
        assertEquals(failed, decided(OpCode.MULTI, request, rejected));
        assertEquals(failed, decided(OpCode.MULTI, null, outcome(OpCode.ERROR, ErrorCode.MARSHALLING_ERROR, null)));
    }

    @Test
    void nonWritesAndUnparsableRequestsAreNotAudited() {
        assertEquals(
                "", decided(OpCode.CLOSE_SESSION, new Named(""), outcome(OpCode.CLOSE_SESSION, ErrorCode.OK, null)));
        assertEquals("", decided(OpCode.DELETE, null, outcome(OpCode.ERROR, ErrorCode.MARSHALLING_ERROR, null)));
    }
}
