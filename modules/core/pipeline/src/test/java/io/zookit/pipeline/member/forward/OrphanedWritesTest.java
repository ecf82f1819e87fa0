package io.zookit.pipeline.member.forward;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.fixtures.Requests;
import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.Zxid;
import io.zookit.operation.Request;
import io.zookit.pipeline.member.MemberFixture;
import io.zookit.pipeline.member.MemberFixture.Client;
import io.zookit.pipeline.member.state.SessionScope;
import io.zookit.spi.consensus.Role;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.TxnCodec;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Writes whose clients disconnect from a learner before the leader has committed them. */
class OrphanedWritesTest {
    /** More than may be in flight. */
    private static final int HELD_BYTES = 1 << 15;

    private final MemberFixture fixture = new MemberFixture(SessionScope.LOCAL);

    @BeforeEach
    void follow() {
        fixture.role.become(Role.FOLLOWING, 1, true);
    }

    private Client leavesBehind(int xid, String path) {
        Client client = fixture.open();
        Request create = Requests.request(OpCode.CREATE, xid, Requests.create(path, false, HELD_BYTES));
        fixture.memory.chargeRequest(client.connection.memory(), create.heapBytes());
        fixture.forwarder.forward(client.connection, create);
        assertTrue(fixture.memory.clientBytes() > HELD_BYTES);
        fixture.lose(client);
        return client;
    }

    private void arrives(int counter, long sessionId, int cxid, String path) {
        JuteWriter record = new JuteWriter(64);
        long zxid = Zxid.of(1, counter);
        Txn txn = new Txn.Create(OpCode.CREATE, path, null, Acl.OPEN_UNSAFE, false, 0, counter);
        TxnCodec.write(record, new TxnHeader(sessionId, cxid, zxid, 1), txn, null);
        fixture.forwarder.logged(zxid, record.toByteArray());
        fixture.apply.applyUpTo(zxid);
    }

    @Test
    void capacityIsReleasedWhenTheWritesAreApplied() {
        Client client = leavesBehind(7, "/a");
        arrives(1, client.sessionId(), 6, "/other");
        assertTrue(fixture.memory.clientBytes() > HELD_BYTES);
        arrives(2, client.sessionId(), 7, "/a");
        assertEquals(0, fixture.memory.clientBytes());
        assertNotNull(fixture.state.tree().find("/a"));
        assertTrue(fixture.proposals.hasCredit());
    }

    /** The disconnect is noticed while the connection's last requests are still in the ring. */
    @Test
    void writesArrivingAfterDisconnectAlsoReleaseCapacity() {
        Client client = fixture.open();
        fixture.lose(client);
        int writes = 0;
        for (int xid = 1; xid <= 5_000 && fixture.proposals.hasCredit(); xid++) {
            Request create = Requests.request(OpCode.CREATE, xid, Requests.create("/a" + xid, false, HELD_BYTES));
            fixture.memory.chargeRequest(client.connection.memory(), create.heapBytes());
            fixture.forwarder.forward(client.connection, create);
            writes++;
        }
        assertTrue(fixture.proposals.hasCredit(), () -> "no credit left");
        assertTrue(fixture.memory.clientBytes() > HELD_BYTES);
        for (int xid = 1; xid <= writes; xid++) {
            arrives(xid, client.sessionId(), xid, "/a" + xid);
        }
        assertEquals(0, fixture.memory.clientBytes());
        assertTrue(fixture.proposals.hasCredit());
        assertEquals(writes, fixture.audited.size());
    }

    /** Some client libraries restart their xids on each connection. */
    @Test
    void anOrphanedWriteIsNotMistakenForOneOfTheNextConnection() {
        Client first = leavesBehind(1, "/a");
        Client next = fixture.resume(first.sessionId());
        assertEquals(first.sessionId(), next.sessionId());
        Request create = Requests.request(OpCode.CREATE, 1, Requests.create("/b", false));
        fixture.forwarder.forward(next.connection, create);
        arrives(1, first.sessionId(), 1, "/a");
        assertEquals(2, next.connection.waitingCount(), "the barrier behind the earlier write, and the new write");
        arrives(2, first.sessionId(), 1, "/b");
        assertEquals(0, next.connection.waitingCount());
    }

    /** A disconnect may be noticed after the client has reconnected. */
    @Test
    void writesOfTheOldConnectionCompleteBeforeThoseOfTheNewOne() {
        Client first = fixture.open();
        fixture.forwarder.forward(first.connection, Requests.request(OpCode.CREATE, 1, Requests.create("/a", false)));
        Client next = fixture.resume(first.sessionId());
        fixture.forwarder.forward(next.connection, Requests.request(OpCode.CREATE, 1, Requests.create("/b", false)));
        fixture.lose(first);
        arrives(1, first.sessionId(), 1, "/a");
        assertEquals(2, next.connection.waitingCount(), "the barrier behind the earlier write, and the new write");
        arrives(2, first.sessionId(), 1, "/b");
        assertEquals(0, next.connection.waitingCount());
    }

    @Test
    void orphanedWritesAreAudited() {
        Client client = leavesBehind(7, "/a");
        arrives(1, client.sessionId(), 7, "/a");
        assertEquals(
                List.of("session=0x" + Long.toHexString(client.sessionId())
                        + "\tip=127.0.0.1\toperation=create\tznode=/a\tznode_type=persistent\tresult=success"),
                fixture.audited);
    }

    @Test
    void capacityIsReleasedOnLeaderChange() {
        leavesBehind(7, "/a");
        fixture.forwarder.end();
        fixture.forwarder.clearOrphans();
        assertEquals(0, fixture.memory.clientBytes());
    }
}
