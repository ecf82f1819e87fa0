package io.zookit.pipeline.stage.prepare;

import static io.zookit.fixtures.Requests.TIMEOUT_MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.fixtures.Requests;
import io.zookit.model.OpCode;
import io.zookit.operation.Limit;
import io.zookit.operation.Operation;
import io.zookit.operation.Operations;
import io.zookit.operation.Request;
import io.zookit.pipeline.StandaloneFixture;
import io.zookit.pipeline.StandaloneFixture.Client;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.OutboundBufferTracker;
import io.zookit.pipeline.cycle.SlowClients;
import io.zookit.pipeline.stage.decode.LargeWriteGate;
import io.zookit.pipeline.stage.decode.PausedConnections;
import io.zookit.pipeline.stage.log.LogQueue;
import io.zookit.spi.ServerClock;
import io.zookit.spi.consensus.Role;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestSchedulerTest {
    private static final int MEGABYTE = 1 << 20;

    private final StandaloneFixture fixture = new StandaloneFixture();
    private final OutboundBufferTracker outboundBuffers = fixture.replies.unread();
    private boolean electing;

    /** The time that passes whenever the scheduler reads its clock. */
    private long nanosPerClockRead;

    private final ServerClock clock = new ServerClock() {
        private long nanos;

        @Override
        public long wallMillis() {
            return 0;
        }

        @Override
        public long monotonicNanos() {
            nanos += nanosPerClockRead;
            return nanos;
        }
    };
    private final StartConditions conditions = new StartConditions(
            fixture.runQueue,
            fixture.proposals,
            fixture.tracker,
            fixture.core.reads,
            fixture.replies,
            fixture.memory,
            clock,
            fixture.violations,
            new WriteRoute() {
                @Override
                public boolean holdsRequests(ClientConnection connection) {
                    return electing;
                }
            });
    private final RequestScheduler scheduler =
            new RequestScheduler(fixture.runQueue, conditions, fixture.core.pipeline(), clock);
    private final PausedConnections paused = new PausedConnections(fixture.memory, LargeWriteGate.OPEN);
    private final SlowClients slowClients =
            new SlowClients(outboundBuffers, paused, fixture.runQueue, conditions, fixture.tracker, fixture.violations);
    private final List<ClientConnection> drainedConnections = new ArrayList<>();
    private int xid;

    @BeforeEach
    void lead() {
        fixture.role.become(Role.LEADING, 1);
    }

    private Client openSession() {
        Client client = fixture.open();
        fixture.commit();
        fixture.replies.flush();
        return client;
    }

    private void send(Client client, OpCode code, byte[] body) {
        Request request = Requests.request(code, ++xid, body);
        fixture.memory.chargeRequest(client.connection.memory(), request.heapBytes());
        client.connection.queue().add(request);
        fixture.runQueue.wake(client.connection);
    }

    private void queueReads(Client client, OpCode code, String path, int times) {
        for (int i = 0; i < times; i++) {
            send(client, code, Requests.read(path, false));
        }
    }

    private void queueWrites(Client client, int times) {
        for (int i = 0; i < times; i++) {
            send(client, OpCode.CREATE, Requests.create("/n" + xid, false));
        }
    }

    private void createZnode(String path, int dataBytes) {
        send(openSession(), OpCode.CREATE, Requests.create(path, false, dataBytes));
        runCycle();
        fixture.commit();
    }

    private void runCycle() {
        slowClients.run(fixture.clock.monotonicMillis());
        scheduler.run(drainedConnections::add);
        fixture.replies.flush();
    }

    /** Excludes the connect response. */
    private static int responseCount(Client client) {
        return client.transport.frames().size() - 1;
    }

    private static int queuedRequestCount(Client client) {
        return client.connection.queue().size();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 200})
    void aPingOvertakesStalledWritesWhileTheSessionHasALease(int writes) {
        Client client = openSession();
        client.connection.session().onLeaseRenewed(client.connection, Long.MAX_VALUE / 2);
        for (int i = 0; i < writes; i++) {
            Operation<?> create = new Operations().find(OpCode.CREATE.code());
            ByteBuffer body = ByteBuffer.wrap(Requests.create("/n" + i, false));
            receiveAndRunCycle(client, Request.decode(create, i, body, fixture.clock.monotonicNanos(), true));
        }
        receiveAndRunCycle(client, fixture.receive(OpCode.PING));
        assertEquals(0, responseCount(client));
        fixture.clock.forward(TIMEOUT_MILLIS / 4);
        receiveAndRunCycle(client, fixture.receive(OpCode.PING));
        assertEquals(1, responseCount(client));

        // Ends the lease, so that the next ping waits behind the writes.
        client.connection.session().onLeaseRenewed(client.connection, Long.MIN_VALUE);
        receiveAndRunCycle(client, fixture.receive(OpCode.PING));
        assertEquals(1, responseCount(client));
    }

    private void receiveAndRunCycle(Client client, Request request) {
        fixture.memory.chargeRequest(client.connection.memory(), request.heapBytes());
        client.connection.enqueue(request);
        fixture.runQueue.wake(client.connection);
        runCycle();
    }

    @Test
    void readsAndAFirstWriteStartWhileAnotherConnectionHasUsedUpItsCredits() {
        Client writer = openSession();
        Client reader = openSession();
        Client occasional = openSession();
        queueWrites(writer, 500);
        runCycle();
        assertTrue(queuedRequestCount(writer) > 500 - StandaloneFixture.OPTIONS.logRingSize() + LogQueue.SPARE_SLOTS);
        assertFalse(scheduler.hasWork());

        queueReads(reader, OpCode.EXISTS, "/", 3);
        queueWrites(occasional, 1);
        runCycle();
        assertEquals(3, responseCount(reader));
        assertEquals(0, queuedRequestCount(occasional));
    }

    @Test
    void writersThatWaitForCreditsTakeTurns() {
        List<Client> writers = List.of(openSession(), openSession(), openSession());
        writers.forEach(writer -> queueWrites(writer, 1_000));
        nanosPerClockRead = 10_000;
        for (int batch = 0; batch < 12; batch++) {
            runCycle();
            fixture.commit();
        }
        fixture.replies.flush();
        writers.forEach(writer -> assertTrue(responseCount(writer) > 250, () -> responseCount(writer) + " responses"));
    }

    @Test
    void aCycleEndsWhenItsTimeIsUsedUpAndAQuietConnectionIsNext() {
        Client busy = openSession();
        Client quiet = openSession();
        queueReads(busy, OpCode.GET_CHILDREN, "/", 100);
        nanosPerClockRead = 10_000_000;
        runCycle();
        assertEquals(1, responseCount(busy));
        assertTrue(scheduler.hasWork());

        queueReads(quiet, OpCode.EXISTS, "/", 1);
        runCycle();
        assertEquals(1, responseCount(quiet));
        assertEquals(1, responseCount(busy));
    }

    @Test
    void largeTransactionsLimitTheProposalsByTheirMemory() {
        Client writer = openSession();
        for (int i = 0; i < 20; i++) {
            send(writer, OpCode.CREATE, Requests.create("/n" + i, false, MEGABYTE / 4));
        }
        runCycle();
        assertEquals(2, fixture.proposals.queue().size());
        while (queuedRequestCount(writer) > 0) {
            fixture.commit();
            runCycle();
        }
        fixture.commit();
        assertEquals(0, fixture.memory.clientBytes());
    }

    @Test
    void readsBetweenWritesTakeAboutHalfOfTheOutputMemory() {
        Client client = openSession();
        send(client, OpCode.CREATE, Requests.create("/a", false, 30_000));
        queueReads(client, OpCode.GET_DATA, "/a", 200);
        queueWrites(client, 1);
        int cycles = 0;
        while (client.connection.memory().requestBytes() > 0) {
            runCycle();
            fixture.commit();
            assertTrue(fixture.memory.outputBytes() < 2.5 * MEGABYTE);
            assertTrue(++cycles < 200);
            client.transport.take(Long.MAX_VALUE);
            outboundBuffers.markDrained(client.connection);
        }
        runCycle();
        List<Integer> xids = client.transport.frames().stream()
                .skip(1)
                .map(frame -> frame.getInt(0))
                .toList();
        assertEquals(IntStream.rangeClosed(1, 202).boxed().toList(), xids);
    }

    @Test
    void smallReadsBetweenWritesDoNotDelayTheWrites() {
        Client client = openSession();
        for (int i = 0; i < 20; i++) {
            queueWrites(client, 1);
            queueReads(client, OpCode.GET_CHILDREN, "/", 1);
        }
        runCycle();
        assertEquals(20, fixture.proposals.queue().size());
        assertEquals(1, queuedRequestCount(client), "no write follows the last read");
    }

    @Test
    void aTransportWithoutNotificationsIsPolled() {
        createZnode("/a", MEGABYTE);
        Client client = openSession();
        queueReads(client, OpCode.GET_DATA, "/a", 2);
        runCycle();
        assertEquals(1, responseCount(client));
        client.transport.take(Long.MAX_VALUE);
        assertTrue(slowClients.nextDeadlineMillis(fixture.clock.monotonicMillis()) < Long.MAX_VALUE);
        fixture.clock.forward(100);
        runCycle();
        assertEquals(2, responseCount(client));
    }

    @Test
    void dataThatManyClientsReadIsChargedOnce() {
        createZnode("/a", MEGABYTE);
        List<Client> clients = Stream.generate(this::openSession).limit(20).toList();
        clients.forEach(client -> queueReads(client, OpCode.GET_DATA, "/a", 1));
        runCycle();
        clients.forEach(client -> assertEquals(1, responseCount(client)));
        assertTrue(fixture.memory.outputBytes() < MEGABYTE + 20_000);
        clients.forEach(client -> outboundBuffers.closed(client.connection));
        assertEquals(0, fixture.memory.clientBytes());
    }

    @Test
    void whileMemoryIsPlentifulAClientThatReadsNothingIsClosedOnlyAfterItsSession() {
        createZnode("/a", MEGABYTE);
        Client ended = openSession();
        Client alive = openSession();
        queueReads(ended, OpCode.GET_DATA, "/a", 1);
        queueReads(alive, OpCode.GET_DATA, "/a", 1);
        runCycle();
        ended.connection.abandon();
        for (int seconds = 0; seconds < 30; seconds++) {
            runCycle();
            fixture.clock.forward(1_000);
        }

        assertTrue(ended.transport.isClosed());
        assertFalse(alive.transport.isClosed());
        assertEquals(1, fixture.violations.count(Limit.SLOW_CLIENT));
    }

    @Test
    void aSlowReaderIsClosedWhenOthersHaveLongWaitedForItsMemory() {
        createZnode("/a", 5 * MEGABYTE);
        createZnode("/b", MEGABYTE);
        Client slow = openSession();
        Client other = openSession();
        queueReads(slow, OpCode.GET_DATA, "/a", 1);
        queueReads(other, OpCode.GET_DATA, "/b", 1);
        for (int seconds = 0; seconds < 8; seconds++) {
            runCycle();
            assertEquals(seconds > 5, slow.transport.isClosed());
            fixture.clock.forward(1_000);
            slow.transport.take(1_000);
        }
        assertEquals(1, responseCount(other));
    }

    @ParameterizedTest
    @CsvSource({"false, 1000", "true, 1000", "false, 0", "true, 0"})
    void aReaderIsClosedForRequestMemoryOnlyIfItHoldsThatMemory(boolean readerHoldsIt, int bytesPerSecond) {
        createZnode("/a", MEGABYTE);
        Client reader = openSession();
        Objects.requireNonNull(reader.connection.session()).timeoutMillis(30_000);
        Client writer = openSession();
        queueReads(reader, OpCode.GET_DATA, "/a", 1);
        runCycle();
        fixture.memory.chargeRequest((readerHoldsIt ? reader : writer).connection.memory(), 64 * MEGABYTE);
        paused.awaitMemory(new Client().connection, MEGABYTE);
        for (int tenths = 0; tenths < 80; tenths++) {
            paused.resume();
            assertTrue(paused.isStarvedBy(List.of(reader.connection, writer.connection)));
            fixture.clock.forward(100);
            reader.transport.take(bytesPerSecond / 10);
            runCycle();
        }
        assertEquals(readerHoldsIt, reader.transport.isClosed());
    }

    @Test
    void aPausedClientIsNotRenewedAndIsClosedBeforeItsSessionExpires() {
        Client client = openSession();
        fixture.tracker.touch(client.connection, fixture.clock.monotonicNanos());
        paused.awaitMemory(client.connection, MEGABYTE);
        fixture.clock.forward(client.connection.session().timeoutMillis() * 2L / 3 - 100);
        runCycle();
        assertFalse(client.connection.activity().inThisCycle);
        assertFalse(client.transport.isClosed());

        fixture.clock.forward(100);
        runCycle();
        assertTrue(client.transport.isClosed());
    }

    @Test
    void requestsWaitForTheEndOfAnElection() {
        Client client = openSession();
        electing = true;
        queueReads(client, OpCode.EXISTS, "/", 1);
        runCycle();
        assertEquals(0, responseCount(client));
        electing = false;
        runCycle();
        assertEquals(1, responseCount(client));
    }

    @Test
    void theWritesOfAClosedConnectionAreExecutedUnlessItWasAbandoned() {
        Client closed = openSession();
        Client abandoned = openSession();
        queueWrites(closed, 1);
        queueWrites(abandoned, 1);
        closed.connection.markClosed();
        abandoned.connection.markClosed();
        abandoned.connection.abandon();
        fixture.proposals.pause(true);
        runCycle();
        assertEquals(List.of(abandoned.connection), drainedConnections);
        fixture.proposals.pause(false);
        runCycle();
        assertEquals(List.of(abandoned.connection, closed.connection), drainedConnections);
        assertEquals(1, fixture.proposals.queue().size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theWindowBlocksNeitherAWriteNorAClientThatIsStillSending(boolean writes) {
        createZnode("/a", 200_000);
        Client client = openSession();
        queueReads(client, OpCode.GET_DATA, "/a", 20);
        runCycle();
        assertEquals(19, queuedRequestCount(client));

        if (writes) {
            queueWrites(client, 1);
        } else {
            client.connection.input().paused(true);
        }
        fixture.clock.forward(100);
        runCycle();

        assertEquals(0, queuedRequestCount(client));
    }

    @Test
    void aStalledClientDoesNotConfineOthersToTheWindow() {
        createZnode("/a", 30_000);
        Client stalled = openSession();
        Client other = openSession();
        queueReads(stalled, OpCode.GET_DATA, "/a", 200);
        queueWrites(stalled, 1);
        runCycle();
        queueReads(other, OpCode.GET_DATA, "/a", 12);
        queueWrites(other, 1);
        runCycle();

        assertTrue(queuedRequestCount(stalled) > 100);
        assertEquals(0, queuedRequestCount(other));
    }
}
