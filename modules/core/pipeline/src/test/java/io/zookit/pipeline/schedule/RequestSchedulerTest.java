package io.zookit.pipeline.schedule;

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
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.StandaloneFixture;
import io.zookit.pipeline.StandaloneFixture.Client;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.OutboundBufferTracker;
import io.zookit.pipeline.cycle.SlowClients;
import io.zookit.pipeline.stage.decode.PausedConnections;
import io.zookit.pipeline.stage.prepare.PrepareStage;
import io.zookit.pipeline.stage.prepare.StartConditions;
import io.zookit.pipeline.stage.prepare.WriteRoute;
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
    private final OutboundBufferTracker unread = fixture.replies.unread();
    private boolean electing;

    /** The time that passes whenever the scheduler reads its clock. */
    private long stepNanos;

    private final ServerClock clock = new ServerClock() {
        private long nanos;

        @Override
        public long wallMillis() {
            return 0;
        }

        @Override
        public long monotonicNanos() {
            nanos += stepNanos;
            return nanos;
        }
    };
    private final StartConditions conditions = new StartConditions(
            fixture.runQueue,
            fixture.proposals,
            fixture.tracker,
            fixture.core.reads,
            unread,
            fixture.memory,
            clock,
            fixture.violations,
            new WriteRoute() {
                @Override
                public void write(ClientConnection connection, WriteRequest<?> request) {
                    throw new AssertionError("only the router writes");
                }

                @Override
                public void sync(ClientConnection connection, Request request) {
                    throw new AssertionError("only the router syncs");
                }

                @Override
                public boolean holdsRequests(ClientConnection connection) {
                    return electing;
                }
            });
    private final RequestScheduler scheduler = new RequestScheduler(
            fixture.runQueue,
            new PrepareStage(conditions, fixture.connects, fixture.router, fixture.responses, fixture.replies),
            clock);
    private final PausedConnections paused = new PausedConnections(fixture.memory, fixture.standalone.largeWrites());
    private final SlowClients slowClients =
            new SlowClients(unread, paused, fixture.runQueue, conditions, fixture.tracker, fixture.violations);
    private final List<ClientConnection> emptied = new ArrayList<>();
    private int xid;

    @BeforeEach
    void lead() {
        fixture.role.become(Role.LEADING, 1);
    }

    private Client open() {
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

    private void read(Client client, OpCode code, String path, int times) {
        for (int i = 0; i < times; i++) {
            send(client, code, Requests.read(path, false));
        }
    }

    private void write(Client client, int times) {
        for (int i = 0; i < times; i++) {
            send(client, OpCode.CREATE, Requests.create("/n" + xid, false));
        }
    }

    private void create(String path, int dataBytes) {
        send(open(), OpCode.CREATE, Requests.create(path, false, dataBytes));
        cycle();
        fixture.commit();
    }

    private void cycle() {
        slowClients.run(fixture.clock.monotonicMillis());
        scheduler.run(emptied::add);
        fixture.replies.flush();
    }

    private static int responses(Client client) {
        return client.transport.frames().size() - 1;
    }

    private static int queued(Client client) {
        return client.connection.queue().size();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 200})
    void aPingOvertakesStalledWritesWhileTheSessionHasALease(int writes) {
        Client client = open();
        client.connection.session().onLeaseRenewed(client.connection, Long.MAX_VALUE / 2);
        for (int i = 0; i < writes; i++) {
            Operation<?> create = new Operations().find(OpCode.CREATE.code());
            ByteBuffer body = ByteBuffer.wrap(Requests.create("/n" + i, false));
            receive(client, Request.decode(create, i, body, fixture.clock.monotonicNanos(), true));
        }
        receive(client, fixture.receive(OpCode.PING));
        assertEquals(0, responses(client));
        fixture.clock.forward(TIMEOUT_MILLIS / 4);
        receive(client, fixture.receive(OpCode.PING));
        assertEquals(1, responses(client));

        client.connection.session().onLeaseRenewed(client.connection, Long.MIN_VALUE);
        receive(client, fixture.receive(OpCode.PING));
        assertEquals(1, responses(client));
    }

    private void receive(Client client, Request request) {
        fixture.memory.chargeRequest(client.connection.memory(), request.heapBytes());
        client.connection.enqueue(request);
        fixture.runQueue.wake(client.connection);
        cycle();
    }

    @Test
    void readsAndAFirstWriteStartWhileAnotherConnectionHasUsedUpItsCredits() {
        Client writer = open();
        Client reader = open();
        Client occasional = open();
        write(writer, 500);
        cycle();
        assertTrue(queued(writer) > 400);
        assertFalse(scheduler.hasWork());

        read(reader, OpCode.EXISTS, "/", 3);
        write(occasional, 1);
        cycle();
        assertEquals(3, responses(reader));
        assertEquals(0, queued(occasional));
    }

    @Test
    void writersThatWaitForCreditsTakeTurns() {
        List<Client> writers = List.of(open(), open(), open());
        writers.forEach(writer -> write(writer, 1_000));
        stepNanos = 10_000;
        for (int batch = 0; batch < 12; batch++) {
            cycle();
            fixture.commit();
        }
        fixture.replies.flush();
        writers.forEach(writer -> assertTrue(responses(writer) > 250, () -> responses(writer) + " responses"));
    }

    @Test
    void aCycleEndsWhenItsTimeIsUsedUpAndAQuietConnectionIsNext() {
        Client busy = open();
        Client quiet = open();
        read(busy, OpCode.GET_CHILDREN, "/", 100);
        stepNanos = 10_000_000;
        cycle();
        assertEquals(1, responses(busy));
        assertTrue(scheduler.hasWork());

        read(quiet, OpCode.EXISTS, "/", 1);
        cycle();
        assertEquals(1, responses(quiet));
        assertEquals(1, responses(busy));
    }

    @Test
    void largeTransactionsLimitTheProposalsByTheirMemory() {
        Client writer = open();
        for (int i = 0; i < 20; i++) {
            send(writer, OpCode.CREATE, Requests.create("/n" + i, false, MEGABYTE / 4));
        }
        cycle();
        assertEquals(2, fixture.proposals.queue().size());
        while (queued(writer) > 0) {
            fixture.commit();
            cycle();
        }
        fixture.commit();
        assertEquals(0, fixture.memory.clientBytes());
    }

    @Test
    void readsBetweenWritesTakeAboutHalfOfTheOutputMemory() {
        Client client = open();
        send(client, OpCode.CREATE, Requests.create("/a", false, 30_000));
        read(client, OpCode.GET_DATA, "/a", 200);
        write(client, 1);
        int cycles = 0;
        while (client.connection.memory().requestBytes() > 0) {
            cycle();
            fixture.commit();
            assertTrue(fixture.memory.outputBytes() < 2.5 * MEGABYTE);
            assertTrue(++cycles < 200);
            client.transport.take(Long.MAX_VALUE);
            unread.markDrained(client.connection);
        }
        cycle();
        List<Integer> xids = client.transport.frames().stream()
                .skip(1)
                .map(frame -> frame.getInt(0))
                .toList();
        assertEquals(IntStream.rangeClosed(1, 202).boxed().toList(), xids);
    }

    @Test
    void smallReadsBetweenWritesDoNotDelayTheWrites() {
        Client client = open();
        for (int i = 0; i < 20; i++) {
            write(client, 1);
            read(client, OpCode.GET_CHILDREN, "/", 1);
        }
        cycle();
        assertEquals(20, fixture.proposals.queue().size());
        assertEquals(1, queued(client), "no write follows the last read");
    }

    @Test
    void aTransportWithoutNotificationsIsPolled() {
        create("/a", MEGABYTE);
        Client client = open();
        read(client, OpCode.GET_DATA, "/a", 2);
        cycle();
        assertEquals(1, responses(client));
        client.transport.take(Long.MAX_VALUE);
        assertTrue(slowClients.nextDeadlineMillis(fixture.clock.monotonicMillis()) < Long.MAX_VALUE);
        fixture.clock.forward(100);
        cycle();
        assertEquals(2, responses(client));
    }

    @Test
    void dataThatManyClientsReadIsChargedOnce() {
        create("/a", MEGABYTE);
        List<Client> clients = Stream.generate(this::open).limit(20).toList();
        clients.forEach(client -> read(client, OpCode.GET_DATA, "/a", 1));
        cycle();
        clients.forEach(client -> assertEquals(1, responses(client)));
        assertTrue(fixture.memory.outputBytes() < MEGABYTE + 20_000);
        clients.forEach(client -> unread.closed(client.connection));
        assertEquals(0, fixture.memory.clientBytes());
    }

    @Test
    void whileMemoryIsPlentifulAClientThatReadsNothingIsClosedOnlyAfterItsSession() {
        create("/a", MEGABYTE);
        Client ended = open();
        Client alive = open();
        read(ended, OpCode.GET_DATA, "/a", 1);
        read(alive, OpCode.GET_DATA, "/a", 1);
        cycle();
        ended.connection.abandon();
        for (int seconds = 0; seconds < 30; seconds++) {
            cycle();
            fixture.clock.forward(1_000);
        }

        assertTrue(ended.transport.isClosed());
        assertFalse(alive.transport.isClosed());
        assertEquals(1, fixture.violations.count(Limit.SLOW_CLIENT));
    }

    @Test
    void aSlowReaderIsClosedWhenOthersHaveLongWaitedForItsMemory() {
        create("/a", 5 * MEGABYTE);
        create("/b", MEGABYTE);
        Client slow = open();
        Client other = open();
        read(slow, OpCode.GET_DATA, "/a", 1);
        read(other, OpCode.GET_DATA, "/b", 1);
        for (int seconds = 0; seconds < 8; seconds++) {
            cycle();
            assertEquals(seconds > 5, slow.transport.isClosed());
            fixture.clock.forward(1_000);
            slow.transport.take(1_000);
        }
        assertEquals(1, responses(other));
    }

    @ParameterizedTest
    @CsvSource({"false, 1000", "true, 1000", "false, 0", "true, 0"})
    void aReaderIsClosedForRequestMemoryOnlyIfItHoldsThatMemory(boolean readerHoldsIt, int bytesPerSecond) {
        create("/a", MEGABYTE);
        Client reader = open();
        Objects.requireNonNull(reader.connection.session()).timeoutMillis(30_000);
        Client writer = open();
        read(reader, OpCode.GET_DATA, "/a", 1);
        cycle();
        fixture.memory.chargeRequest((readerHoldsIt ? reader : writer).connection.memory(), 64 * MEGABYTE);
        paused.awaitMemory(new Client().connection, MEGABYTE);
        for (int tenths = 0; tenths < 80; tenths++) {
            paused.resume();
            assertTrue(paused.isStarvedBy(List.of(reader.connection, writer.connection)));
            fixture.clock.forward(100);
            reader.transport.take(bytesPerSecond / 10);
            cycle();
        }
        assertEquals(readerHoldsIt, reader.transport.isClosed());
    }

    @Test
    void aPausedClientIsNotRenewedAndIsClosedBeforeItsSessionExpires() {
        Client client = open();
        fixture.tracker.touch(client.connection, fixture.clock.monotonicNanos());
        paused.awaitMemory(client.connection, MEGABYTE);
        fixture.clock.forward(client.connection.session().timeoutMillis() * 2L / 3 - 100);
        cycle();
        assertFalse(client.connection.activity().inThisCycle);
        assertFalse(client.transport.isClosed());

        fixture.clock.forward(100);
        cycle();
        assertTrue(client.transport.isClosed());
    }

    @Test
    void requestsWaitForTheEndOfAnElection() {
        Client client = open();
        electing = true;
        read(client, OpCode.EXISTS, "/", 1);
        cycle();
        assertEquals(0, responses(client));
        electing = false;
        cycle();
        assertEquals(1, responses(client));
    }

    @Test
    void theWritesOfAClosedConnectionAreExecutedUnlessItWasAbandoned() {
        Client closed = open();
        Client abandoned = open();
        write(closed, 1);
        write(abandoned, 1);
        closed.connection.markClosed();
        abandoned.connection.markClosed();
        abandoned.connection.abandon();
        fixture.proposals.pause(true);
        cycle();
        assertEquals(List.of(abandoned.connection), emptied);
        fixture.proposals.pause(false);
        cycle();
        assertEquals(List.of(abandoned.connection, closed.connection), emptied);
        assertEquals(1, fixture.proposals.queue().size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theWindowBlocksNeitherAWriteNorAClientThatIsStillSending(boolean writes) {
        create("/a", 200_000);
        Client client = open();
        read(client, OpCode.GET_DATA, "/a", 20);
        cycle();
        assertEquals(19, queued(client));

        if (writes) {
            write(client, 1);
        } else {
            client.connection.input().paused(true);
        }
        fixture.clock.forward(100);
        cycle();

        assertEquals(0, queued(client));
    }

    @Test
    void aStalledClientDoesNotConfineOthersToTheWindow() {
        create("/a", 30_000);
        Client stalled = open();
        Client other = open();
        read(stalled, OpCode.GET_DATA, "/a", 200);
        write(stalled, 1);
        cycle();
        read(other, OpCode.GET_DATA, "/a", 12);
        write(other, 1);
        cycle();

        assertTrue(queued(stalled) > 100);
        assertEquals(0, queued(other));
    }
}
