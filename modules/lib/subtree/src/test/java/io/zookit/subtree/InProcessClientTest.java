package io.zookit.subtree;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.spi.metrics.ServerBusyException;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class InProcessClientTest {
    private static final int RESPONSE_BYTES_MAX = 1_000;

    private final ScriptedServer server = new ScriptedServer();
    private final AtomicInteger endedSessions = new AtomicInteger();
    private final InProcessClient client = client(null);

    private InProcessClient client(byte[] credentials) {
        return new InProcessClient(
                server,
                server.peer(),
                "digest",
                credentials,
                RESPONSE_BYTES_MAX,
                bytes -> true,
                endedSessions::incrementAndGet);
    }

    private void prepareData(int... lengths) {
        for (int length : lengths) {
            server.prepare(ErrorCode.OK, body -> body.writeBuffer(new byte[length]));
        }
    }

    @Test
    void pipelinedReadsReturnValuesAndErrorsInOrder() {
        server.prepare(ErrorCode.OK, body -> body.writeStrings(List.of("x", "longer than a part: é")));
        server.prepare(ErrorCode.NO_AUTH, body -> {});

        Iterator<Reply<List<String>>> replies = client.children(List.of("/a", "/b"));

        assertEquals(List.of(OpCode.GET_CHILDREN.code(), OpCode.GET_CHILDREN.code()), server.opcodes);
        assertEquals(new Reply<>("/a", ErrorCode.OK, List.of("x", "longer than a part: é")), replies.next());
        assertEquals(new Reply<>("/b", ErrorCode.NO_AUTH, null), replies.next());
    }

    @Test
    void aResponseBeyondTheBudgetOfItsBatchIsRequestedAgain() {
        prepareData(600, 700, 701);
        Iterator<Reply<byte[]>> replies = client.data(List.of("/a", "/b"));
        assertEquals(600, replies.next().value().length);
        assertEquals(701, replies.next().value().length);
    }

    @Test
    void aResponseBeyondTheLimitFailsOnlyItsRequest() {
        prepareData(RESPONSE_BYTES_MAX, RESPONSE_BYTES_MAX, 5);
        assertThrows(
                MemoryLimitException.class, () -> client.data(List.of("/a")).next());
        assertEquals(5, client.data(List.of("/b")).next().value().length);
        assertEquals(1, server.connections);
    }

    @Test
    void anAbortedMultiReturnsTheErrorOfItsFailedOperation() {
        server.prepare(ErrorCode.OK, body -> {
            for (ErrorCode result : List.of(ErrorCode.OK, ErrorCode.NOT_EMPTY)) {
                body.writeInt(OpCode.ERROR.code());
                body.writeBoolean(false);
                body.writeInt(result.code());
                body.writeInt(result.code());
            }
        });
        assertEquals(ErrorCode.NOT_EMPTY, client.execute(new Write.Check("/a", 0), new Write.Delete("/a", 0)));
        assertEquals(List.of(OpCode.MULTI.code()), server.opcodes);
    }

    @Test
    void aClosedConnectionFailsTheCallAndTheNextOneOpensANewSession() {
        assertThrows(ServerBusyException.class, client::sync);
        assertEquals(1, endedSessions.get());

        server.prepare(ErrorCode.OK, body -> body.writeString("/"));
        assertEquals(ScriptedServer.ZXID, client.sync());
        assertEquals(2, server.connections);
    }

    @Test
    void noRequestFollowsRejectedCredentials() {
        server.prepare(ErrorCode.AUTH_FAILED, body -> {});
        assertThrows(ServerBusyException.class, client("user:wrong".getBytes(UTF_8))::sync);
        assertEquals(List.of(OpCode.AUTH.code()), server.opcodes);
    }
}
