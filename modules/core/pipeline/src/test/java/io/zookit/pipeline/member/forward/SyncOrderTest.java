package io.zookit.pipeline.member.forward;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.fixtures.Requests;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.pipeline.member.MemberFixture;
import io.zookit.pipeline.member.MemberFixture.Client;
import io.zookit.spi.consensus.Role;
import io.zookit.watch.WatchEventType;
import io.zookit.wire.ReplyHeader;
import io.zookit.wire.Xid;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A read that waits behind a sync is executed before a later write of its session. */
class SyncOrderTest {
    private final MemberFixture fixture = new MemberFixture();

    /** The read must not see the znode, and the write must trigger the watch that the read has set. */
    @Test
    void theWriteCommitsBeforeTheQuorumHasConfirmedTheSync() {
        fixture.role.become(Role.LEADING, 1);
        Client client = fixture.open();
        fixture.commit();

        fixture.forwarder.sync(client.connection, fixture.receive(OpCode.SYNC));
        fixture.responses.respondOrQueue(
                client.connection, Requests.request(OpCode.EXISTS, 2, Requests.read("/x", true)));
        fixture.write(client, OpCode.CREATE, Requests.create("/x", false));
        fixture.commit();
        fixture.replies.flush();

        List<ByteBuffer> frames = client.transport.frames();
        assertEquals(5, frames.size(), "connect, sync, exists, watch event, create");
        assertHeader(1, ErrorCode.OK, frames.get(1));
        assertHeader(2, ErrorCode.NO_NODE, frames.get(2));
        assertHeader(Xid.NOTIFICATION, ErrorCode.OK, frames.get(3));
        assertEquals(WatchEventType.NODE_CREATED.code(), frames.get(3).getInt(ReplyHeader.BYTES));
        assertHeader(1, ErrorCode.OK, frames.get(4));
        assertEquals(0, client.connection.waitingCount());
        assertEquals(0, fixture.state.watches().watchCount());
    }

    private static void assertHeader(int xid, ErrorCode error, ByteBuffer frame) {
        assertEquals(xid, frame.getInt(0));
        assertEquals(error.code(), frame.getInt(ReplyHeader.BYTES - Integer.BYTES));
    }
}
