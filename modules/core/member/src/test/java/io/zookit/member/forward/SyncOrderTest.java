package io.zookit.member.forward;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.fixtures.Requests;
import io.zookit.member.MemberFixture;
import io.zookit.member.MemberFixture.Client;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.pipeline.connection.InFlight;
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
                client.connection, Requests.request(OpCode.EXISTS, 2, Requests.read("/x", true)), InFlight.AT_FRONT);
        fixture.write(client, OpCode.CREATE, Requests.create("/x", false));
        fixture.commit();
        fixture.replies.flush();

        List<String> sentAfterConnect = client.transport.frames().stream()
                .skip(1)
                .map(SyncOrderTest::describe)
                .toList();
        assertEquals(
                List.of(
                        response(1, ErrorCode.OK.code()),
                        response(2, ErrorCode.NO_NODE.code()),
                        event(WatchEventType.NODE_CREATED.code()),
                        response(1, ErrorCode.OK.code())),
                sentAfterConnect,
                "sync, exists, watch event, create");
        assertEquals(0, client.connection.waitingCount());
        assertEquals(0, fixture.state.watches().watchCount());
    }

    /** Formats a frame, which starts with the xid, the zxid and the error code. An event continues with its type. */
    private static String describe(ByteBuffer frame) {
        int xid = frame.getInt(0);
        int errorCode = frame.getInt(Integer.BYTES + Long.BYTES);
        return xid == Xid.NOTIFICATION ? event(frame.getInt(ReplyHeader.BYTES)) : response(xid, errorCode);
    }

    private static String event(int type) {
        return "event " + type;
    }

    private static String response(int xid, int errorCode) {
        return "xid " + xid + ", error " + errorCode;
    }
}
