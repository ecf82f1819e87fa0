package io.zookit.pipeline.reply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.OpCode;
import io.zookit.monitoring.LimitViolations;
import io.zookit.operation.Operation;
import io.zookit.operation.Operations;
import io.zookit.operation.Request;
import io.zookit.pipeline.PipelineFixture;
import io.zookit.pipeline.SilentConnection;
import io.zookit.pipeline.arrival.DecodeStageTest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.OutboundBufferTracker;
import io.zookit.wire.JuteWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class DeferredRequestsTest {
    private static final int MEGABYTE = 1 << 20;
    /** The body of a request for the path /a. */
    private static final byte[] EXISTS = {0, 0, 0, 2, '/', 'a', 0};

    private final PipelineFixture fixture = new PipelineFixture();
    private final OutboundBufferTracker unread = new OutboundBufferTracker(4 * MEGABYTE);
    private final LimitViolations violations = new LimitViolations(fixture.clock);
    private final DeferredRequests deferredRequests = new DeferredRequests(
            unread, fixture.responses, fixture.inFlight, fixture.proposals, violations, DecodeStageTest.options());
    private final List<Integer> carriedOut = new ArrayList<>();
    private final Operation<?> exists = Objects.requireNonNull(new Operations().find(OpCode.EXISTS.code()));

    private ClientConnection client(SilentConnection transport) {
        return new ClientConnection(1, transport, fixture.replies, List.of(), 0);
    }

    private boolean deferIfNeeded(ClientConnection client, int xid) {
        return deferredRequests.deferIfNeeded(client, Request.decode(exists, xid, ByteBuffer.wrap(EXISTS), 0, false));
    }

    private void work() {
        deferredRequests.resumeReady(
                fixture.clock.monotonicMillis(), (connection, request) -> carriedOut.add(request.xid()));
    }

    private void answer(ClientConnection client, byte[] data) {
        JuteWriter answer = new JuteWriter(16, OutboundBufferTracker.LARGE_BYTES);
        answer.writeUnchanging(data, 0, data.length);
        unread.send(client, answer);
    }

    @Test
    void requestsWaitInOrderUntilEarlierResponsesAreRead() {
        SilentConnection transport = new SilentConnection();
        ClientConnection client = client(transport);
        assertFalse(deferIfNeeded(client, 1));
        answer(client, new byte[MEGABYTE]);
        assertTrue(deferIfNeeded(client, 2));
        work();
        assertEquals(List.of(), carriedOut);

        transport.take(MEGABYTE);
        assertTrue(deferIfNeeded(client, 3), "what comes later waits behind what came before");
        unread.markDrained(client);
        work();
        assertEquals(List.of(2, 3), carriedOut);
        assertFalse(deferIfNeeded(client, 4));
        transport.take(Long.MAX_VALUE);
        unread.markDrained(client);
        work();
        assertEquals(0, unread.bytes());
    }

    @Test
    void transportWithoutNotificationsIsPolled() {
        SilentConnection transport = new SilentConnection();
        ClientConnection client = client(transport);
        answer(client, new byte[MEGABYTE]);
        assertTrue(deferIfNeeded(client, 1));
        work();
        transport.take(Long.MAX_VALUE);
        assertTrue(deferredRequests.nextDeadlineMillis(fixture.clock.monotonicMillis()) < Long.MAX_VALUE);
        fixture.clock.forward(100);
        work();
        assertEquals(List.of(1), carriedOut);
        assertEquals(Long.MAX_VALUE, deferredRequests.nextDeadlineMillis(fixture.clock.monotonicMillis()));
    }

    @Test
    void dataThatManyClientsReadCountsOnce() {
        byte[] data = new byte[MEGABYTE];
        List<ClientConnection> clients = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            ClientConnection client = client(new SilentConnection());
            clients.add(client);
            answer(client, data);
        }
        assertTrue(unread.bytes() < MEGABYTE + 100 * 100, "bytes: " + unread.bytes());
        clients.forEach(unread::closed);
        assertEquals(0, unread.bytes());
    }

    @Test
    void clientThatReadsNothingIsClosedOnce() {
        SilentConnection slow = new SilentConnection();
        SilentConnection steady = new SilentConnection();
        answer(client(slow), new byte[MEGABYTE]);
        answer(client(steady), new byte[MEGABYTE]);
        for (int seconds = 0; seconds < 30; seconds++) {
            work();
            fixture.clock.forward(1_000);
            steady.take(1_000);
        }
        assertTrue(slow.isClosed());
        assertFalse(steady.isClosed());
        assertEquals(1L, violations.counts().get("slow_clients_closed"));
    }

    @Test
    void aClientWhoseRequestsFillTheMemoryIsReadAgainWhenTheyAreCarriedOut() {
        SilentConnection transport = new SilentConnection();
        ClientConnection client = client(transport);
        answer(client, new byte[MEGABYTE]);
        int xid = 0;
        while (!client.isQueueFull()) {
            assertTrue(deferIfNeeded(client, ++xid));
        }
        transport.take(Long.MAX_VALUE);
        unread.markDrained(client);
        work();
        assertEquals(xid, carriedOut.size());
        assertFalse(client.isQueueFull());
        assertEquals(1, transport.timesResumed());
    }

    @Test
    void deferredRequestsRunAfterTheClientDisconnects() {
        ClientConnection client = client(new SilentConnection());
        answer(client, new byte[MEGABYTE]);
        assertTrue(deferIfNeeded(client, 1));
        client.markClosed();
        assertTrue(deferredRequests.finish(client, (connection, request) -> carriedOut.add(request.xid())));
        assertEquals(List.of(1), carriedOut);
        assertEquals(0, unread.bytes());
    }

    /** Without a role there may be no credit for long, and its watches would stay until there is. */
    @Test
    void aClientThatWasLetGoIsFinishedWithoutCredit() {
        ClientConnection client = client(new SilentConnection());
        answer(client, new byte[MEGABYTE]);
        assertTrue(deferIfNeeded(client, 1));
        client.abandon();
        client.markClosed();
        fixture.proposals.addForwarded(Integer.MAX_VALUE);
        assertTrue(deferredRequests.finish(client, (connection, request) -> carriedOut.add(request.xid())));
        assertEquals(List.of(), carriedOut);
        assertEquals(0, unread.bytes());
    }
}
