package io.zookit.pipeline.stage.reply;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.fixtures.SilentConnection;
import io.zookit.model.ErrorCode;
import io.zookit.pipeline.Accounts;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.watch.WatchEventType;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.Xid;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The output of each connection, and the memory for writing it. */
class ReplyStageTest {
    private static final int CROWD = 5 * ReplyStage.TOUCHED_MAX;
    private static final int REPLY_XID = 7;

    private final ReplyStage replies = Accounts.replies();
    private final List<RecordingConnection> recorders = new ArrayList<>();
    private final List<ClientConnection> crowd = new ArrayList<>();

    /** Accepts all output at once, and records it. */
    private static final class RecordingConnection implements Connection {
        private final SilentConnection silent = new SilentConnection();
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(0);

        @Override
        public PeerFacts peer() {
            return silent.peer();
        }

        @Override
        public void send(ByteBuffer sent) {
            bytes.write(sent.array(), sent.arrayOffset() + sent.position(), sent.remaining());
        }

        @Override
        public long pendingBytes() {
            return 0;
        }

        @Override
        public void resumeReading() {
            silent.resumeReading();
        }

        @Override
        public void close() {
            silent.close();
        }
    }

    private void gather(int count) {
        for (int i = 0; i < count; i++) {
            RecordingConnection client = new RecordingConnection();
            recorders.add(client);
            crowd.add(new ClientConnection(i, client, replies, List.of(), 0));
        }
    }

    private void notifyWatchers(WatchEventType type, String path, long zxid) {
        crowd.forEach(connection -> replies.event(connection, type, path, zxid));
    }

    private long writersInUse() {
        return crowd.stream().filter(connection -> connection.output() != null).count();
    }

    /** Encodes an event as the client protocol specifies. */
    private static byte[] event(WatchEventType type, String path, long zxid) {
        JuteWriter expected = new JuteWriter(64);
        int frame = expected.beginFrame();
        expected.writeInt(Xid.NOTIFICATION);
        expected.writeLong(zxid);
        expected.writeInt(0);
        expected.writeInt(type.code());
        expected.writeInt(3);
        expected.writeString(path);
        expected.endFrame(frame);
        return expected.toByteArray();
    }

    private static byte[] joined(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }

    @Test
    void theMemoryOfAnEventDoesNotGrowWithItsWatchers() {
        gather(CROWD);
        notifyWatchers(WatchEventType.NODE_DATA_CHANGED, "/config", 5);
        assertTrue(writersInUse() <= ReplyStage.TOUCHED_MAX, () -> writersInUse() + " writers are in use");
        replies.flush();
        assertEquals(0, writersInUse());
        assertTrue(replies.keptBytes() > 0, "nothing is kept for the next turn");
        assertTrue(replies.keptBytes() <= ReplyStage.KEPT_BYTES_MAX, () -> replies.keptBytes() + " bytes are kept");
        byte[] expected = event(WatchEventType.NODE_DATA_CHANGED, "/config", 5);
        recorders.forEach(client -> assertArrayEquals(expected, client.bytes.toByteArray()));
    }

    /** Events that differ in one thing only, as they do in a transaction of several changes. */
    @Test
    void eachEventIsEncodedCorrectly() {
        gather(3);
        notifyWatchers(WatchEventType.NODE_CREATED, "/a", 5);
        notifyWatchers(WatchEventType.NODE_DELETED, "/a", 5);
        notifyWatchers(WatchEventType.NODE_DELETED, "/b", 5);
        notifyWatchers(WatchEventType.NODE_DELETED, "/b", 6);
        replies.flush();
        byte[] expected = joined(
                event(WatchEventType.NODE_CREATED, "/a", 5),
                event(WatchEventType.NODE_DELETED, "/a", 5),
                event(WatchEventType.NODE_DELETED, "/b", 5),
                event(WatchEventType.NODE_DELETED, "/b", 6));
        recorders.forEach(client -> assertArrayEquals(expected, client.bytes.toByteArray()));
    }

    @Test
    void replyStaysIntactWhileManyWatchersAreNotified() throws Exception {
        gather(CROWD);
        JuteWriter writer = replies.begin(crowd.get(0), REPLY_XID, 9);
        writer.writeString("first half");
        notifyWatchers(WatchEventType.NODE_CREATED, "/a", 8);
        writer.writeString("second half");
        replies.end(crowd.get(0), ErrorCode.OK);
        replies.flush();
        byte[] event = event(WatchEventType.NODE_CREATED, "/a", 8);
        byte[] first = recorders.get(0).bytes.toByteArray();
        assertArrayEquals(event, Arrays.copyOf(first, event.length), "the event goes before the reply");
        JuteReader reply = new JuteReader(ByteBuffer.wrap(first, event.length + 4, first.length - event.length - 4));
        assertEquals(REPLY_XID, reply.readInt());
        assertEquals(9, reply.readLong());
        assertEquals(0, reply.readInt());
        assertEquals("first half", reply.readString());
        assertEquals("second half", reply.readString());
        recorders.stream().skip(1).forEach(client -> assertArrayEquals(event, client.bytes.toByteArray()));
        assertTrue(replies.keptBytes() <= ReplyStage.KEPT_BYTES_MAX, () -> replies.keptBytes() + " bytes are kept");
    }
}
