package io.zookit.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Stat;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.WireFormatException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The wire format of the operations and results of multi and multiRead. */
class MultiRequestsTest {
    private static final Stat STAT = new Stat(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11);

    private final JuteWriter answer = new JuteWriter(256);

    @Test
    void eachChangeIsARequestWithItsHeader() {
        byte[] body = MultiRequests.changes(
                List.of(
                        new Change.Create("/c", null, CreateMode.CONTAINER, Acl.OPEN_UNSAFE, 0),
                        new Change.SetData("/s", new byte[] {7}),
                        new Change.Delete("/d", 3),
                        new Change.Check("/k", 4)),
                change -> "/app" + change.path());
        JuteReader reader = JuteReader.of(body);
        assertHeader(reader, OpCode.CREATE_CONTAINER, false);
        assertEquals("/app/c", reader.readString());
        assertEquals(null, reader.readBuffer());
        assertEquals(Acl.OPEN_UNSAFE, reader.readAcls());
        assertEquals(CreateMode.CONTAINER.flag(), reader.readInt());
        assertHeader(reader, OpCode.SET_DATA, false);
        assertEquals("/app/s", reader.readString());
        assertArrayEquals(new byte[] {7}, reader.readBuffer());
        assertEquals(Client.ANY_VERSION, reader.readInt());
        assertHeader(reader, OpCode.DELETE, false);
        assertEquals("/app/d", reader.readString());
        assertEquals(3, reader.readInt());
        assertHeader(reader, OpCode.CHECK, false);
        assertEquals("/app/k", reader.readString());
        assertEquals(4, reader.readInt());
        assertHeader(reader, OpCode.ERROR, true);
        assertEquals(0, reader.remaining());
    }

    @Test
    void resultsOfEveryKindAreRead() {
        part(OpCode.CREATE, () -> answer.writeString("/app/a"));
        part(OpCode.CREATE2, () -> {
            answer.writeString("/app/b0000000001");
            answer.writeStat(STAT);
        });
        part(OpCode.SET_DATA, () -> answer.writeStat(STAT));
        part(OpCode.DELETE, () -> {});
        end();
        assertEquals(
                List.of(
                        new Change.Result("/a", null),
                        new Change.Result("/b0000000001", STAT),
                        new Change.Result("/c", STAT),
                        new Change.Result("/d", null)),
                results("/a", "/b", "/c", "/d"));
    }

    @Test
    void aRefusalNamesTheChangeThatCausedIt() {
        part(OpCode.ERROR, () -> answer.writeInt(ErrorCode.OK.code()));
        part(OpCode.ERROR, () -> answer.writeInt(ErrorCode.NODE_EXISTS.code()));
        part(OpCode.ERROR, () -> answer.writeInt(ErrorCode.RUNTIME_INCONSISTENCY.code()));
        end();
        ClientException refusal = assertThrows(ClientException.class, () -> results("/a", "/b", "/c"));
        assertEquals(ErrorCode.NODE_EXISTS, refusal.code());
        assertEquals("/b", refusal.path());
        assertFalse(refusal.mayHaveHappened());
    }

    private List<Change.Result> results(String... paths) {
        List<Change> changes = new ArrayList<>();
        for (String path : paths) {
            changes.add(new Change.Delete(path));
        }
        return MultiRequests.results(
                JuteReader.of(answer.toByteArray()), changes, path -> path.substring("/app".length()));
    }

    @Test
    void aReadHasDataOrAnError() {
        part(OpCode.GET_DATA, () -> {
            answer.writeBuffer(new byte[] {1});
            answer.writeStat(STAT);
        });
        part(OpCode.ERROR, () -> answer.writeInt(ErrorCode.NO_NODE.code()));
        end();
        List<DataTogether.Part> parts = MultiRequests.dataParts(JuteReader.of(answer.toByteArray()));
        Data read = parts.get(0).data();
        assertNotNull(read);
        assertArrayEquals(new byte[] {1}, read.bytes());
        assertEquals(STAT, read.stat());
        assertEquals(new DataTogether.Part(ErrorCode.NO_NODE, null), parts.get(1));
    }

    @Test
    void responseOfAnotherTypeIsRejected() {
        part(OpCode.PING, () -> {});
        end();
        assertThrows(WireFormatException.class, () -> results("/a"));
    }

    private void part(OpCode type, Runnable body) {
        header(type, false);
        body.run();
    }

    private void end() {
        header(OpCode.ERROR, true);
    }

    private void header(OpCode type, boolean done) {
        answer.writeInt(type.code());
        answer.writeBoolean(done);
        answer.writeInt(type == OpCode.ERROR ? -1 : ErrorCode.OK.code());
    }

    private static void assertHeader(JuteReader reader, OpCode type, boolean done) {
        assertEquals(type.code(), reader.readInt());
        assertEquals(done, reader.readBoolean());
        assertEquals(-1, reader.readInt());
    }
}
