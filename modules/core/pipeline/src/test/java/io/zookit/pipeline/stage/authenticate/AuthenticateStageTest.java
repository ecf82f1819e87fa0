package io.zookit.pipeline.stage.authenticate;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.lmax.disruptor.EventPoller;
import com.lmax.disruptor.RingBuffer;
import io.zookit.fixtures.ManualClock;
import io.zookit.fixtures.SilentConnection;
import io.zookit.model.Id;
import io.zookit.monitoring.metrics.Measurements;
import io.zookit.pipeline.Accounts;
import io.zookit.pipeline.auth.AuthExecutor;
import io.zookit.pipeline.auth.AuthVerdict;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.RequestEvent;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.memory.MemoryLimits;
import io.zookit.pipeline.stage.authenticate.AuthenticateStage.Packet;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.thread.StateExecutor;
import io.zookit.spi.MemoryBudget;
import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.transport.PeerFacts;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AuthenticateStageTest {
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int WAIT_SECONDS = 60;

    private final ManualClock clock = new ManualClock(0);
    private final RingBuffer<RequestEvent> ring = RingBuffer.createMultiProducer(RequestEvent::new, 64);
    private final EventPoller<RequestEvent> poller = ring.newPoller();
    private final BlockingQueue<AuthVerdict> verdicts = new LinkedBlockingQueue<>();
    private final StateExecutor executor = new StateExecutor(this::takeVerdicts, Runnable::run);
    private final ReplyStage replies = Accounts.replies();
    private final MemoryAccount memory =
            new MemoryAccount(new MemoryLimits(MemoryBudget.of(64 << 20), 1 << 20, 4_096, 1 << 20, true));
    private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();

    private final CountDownLatch slowSchemeEntered = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);
    private final BlockingQueue<String> interrupted = new LinkedBlockingQueue<>();
    private final CountDownLatch allThreadsBlocked = new CountDownLatch(AuthExecutor.THREADS_MAX);

    private final AuthenticateStage stage = new AuthenticateStage(
            ring,
            executor,
            Map.of(
                    "quick", new StubScheme("quick", () -> credentials -> new AuthStep.Identities(text(credentials))),
                    "uninterruptible", new StubScheme("uninterruptible", () -> this::hangIgnoringInterrupts),
                    "slow", new StubScheme("slow", () -> this::hangUntilInterrupted),
                    "sum", new StubScheme("sum", ConcatenatingExchange::new),
                    "throws", new StubScheme("throws", () -> AuthenticateStageTest::fail),
                    "silent", new StubScheme("silent", () -> null)),
            List.of(),
            clock,
            TIMEOUT_MILLIS,
            this::thread);

    AuthenticateStageTest() {
        ring.addGatingSequences(poller.getSequence());
    }

    @AfterEach
    void stop() {
        released.countDown();
        stage.close();
    }

    private Thread thread(Runnable work) {
        Thread thread = new Thread(work, "auth");
        thread.setDaemon(true);
        threads.add(thread);
        return thread;
    }

    private void takeVerdicts() {
        try {
            poller.poll((event, sequence, endOfBatch) -> verdicts.add(event.verdict()));
        } catch (Exception impossible) {
            throw new AssertionError(impossible);
        }
    }

    private ClientConnection client() {
        return new ClientConnection(1, new SilentConnection(), replies, List.of(), 0);
    }

    private ClientConnection send(ClientConnection client, String scheme, String credentials) {
        stage.begin(client, new Packet(-4, scheme, credentials.getBytes(StandardCharsets.UTF_8), false), memory);
        return client;
    }

    @Test
    void pendingCredentialsAreChargedAndLongOnesLeaveMemoryForOrdinaryOnes() throws Exception {
        String credentials = "x".repeat(1 << 20);
        for (int i = 0; i < 30; i++) {
            send(client(), "slow", credentials);
        }
        assertEquals(15, memory.accountedBytes() >> 20);
        Measurements measurements = new Measurements();
        stage.writeTo(measurements);
        assertEquals(15L, measurements.number("auth_failed_count"));
        send(client(), "quick", "ann");
        assertEquals("ann", nextVerdict().proved().get(0).id());

        stage.checkPending(clock.monotonicMillis() + TIMEOUT_MILLIS, replies);
        assertEquals(0, memory.accountedBytes());
    }

    private void blockAllThreads(int logins) throws InterruptedException {
        for (int i = 0; i < logins; i++) {
            send(client(), "uninterruptible", "x");
        }
        assertTrue(allThreadsBlocked.await(WAIT_SECONDS, TimeUnit.SECONDS));
    }

    private AuthVerdict nextVerdict() throws InterruptedException {
        AuthVerdict verdict = verdicts.poll(WAIT_SECONDS, TimeUnit.SECONDS);
        assertNotNull(verdict, "no verdict");
        return verdict;
    }

    private static String text(byte[] credentials) {
        return new String(credentials, StandardCharsets.UTF_8);
    }

    private AuthStep hangIgnoringInterrupts(byte[] credentials) {
        allThreadsBlocked.countDown();
        while (released.getCount() > 0) {
            try {
                released.await();
            } catch (InterruptedException ignored) {
                interrupted.add("uninterruptible");
            }
        }
        return new AuthStep.Identities("late");
    }

    private AuthStep hangUntilInterrupted(byte[] credentials) {
        slowSchemeEntered.countDown();
        try {
            released.await();
        } catch (InterruptedException late) {
            interrupted.add("slow");
        }
        return new AuthStep.Identities("late");
    }

    private static AuthStep fail(byte[] credentials) {
        if (text(credentials).equals("error")) {
            throw new StackOverflowError("the secret " + text(credentials));
        }
        throw new IllegalStateException("the secret " + text(credentials));
    }

    @Test
    void hangingSchemeDoesNotBlockOtherSchemes() throws InterruptedException {
        blockAllThreads(20);
        send(client(), "quick", "alice");
        assertEquals(List.of(new Id("quick", "alice")), nextVerdict().proved());
        assertEquals(
                AuthExecutor.THREADS_MAX,
                threads.stream()
                        .filter(thread -> thread.getName().equals("auth-uninterruptible"))
                        .count());
    }

    @Test
    void aTimeoutClosesTheConnectionAndInterruptsTheThread() throws InterruptedException {
        SilentConnection transport = new SilentConnection();
        send(new ClientConnection(1, transport, replies, List.of(), 0), "slow", "x");
        assertTrue(slowSchemeEntered.await(WAIT_SECONDS, TimeUnit.SECONDS));
        stage.checkPending(TIMEOUT_MILLIS - 1, replies);
        assertFalse(transport.isClosed());
        assertEquals(TIMEOUT_MILLIS, stage.nextDeadlineMillis());
        blockAllThreads(AuthExecutor.THREADS_MAX);
        stage.checkPending(TIMEOUT_MILLIS, replies);
        assertTrue(transport.isClosed());
        assertEquals(0, transport.pendingBytes(), "a response would end the session");
        assertEquals(Long.MAX_VALUE, stage.nextDeadlineMillis());
        List<String> interruptedSchemes = new ArrayList<>();
        for (int i = 0; i < 1 + AuthExecutor.THREADS_MAX; i++) {
            interruptedSchemes.add(interrupted.poll(WAIT_SECONDS, TimeUnit.SECONDS));
        }
        assertTrue(
                interruptedSchemes.contains("slow") && interruptedSchemes.contains("uninterruptible"),
                interruptedSchemes::toString);
        released.countDown();
        send(client(), "quick", "alice");
        assertEquals(
                List.of(new Id("quick", "alice")), nextVerdict().proved(), "verdicts after the timeout are dropped");
    }

    /** A denial would end the session of a client whose credentials may be right. */
    @Test
    void aQueuedLoginThatTimesOutLosesOnlyItsConnection() throws InterruptedException {
        blockAllThreads(AuthExecutor.THREADS_MAX);
        SilentConnection queued = new SilentConnection();
        send(new ClientConnection(1, queued, replies, List.of(), 0), "uninterruptible", "x");
        stage.checkPending(TIMEOUT_MILLIS, replies);
        assertTrue(queued.isClosed());
        assertEquals(0, queued.pendingBytes());
    }

    @Test
    void schemeExceptionDeniesImmediatelyAndHidesItsMessage() throws InterruptedException {
        send(client(), "throws", "exception");
        assertEquals(
                "the scheme failed: java.lang.IllegalStateException at ",
                String.valueOf(nextVerdict().reason()).replaceFirst("(?<= at ).*", ""));
        send(client(), "throws", "error");
        String reason = String.valueOf(nextVerdict().reason());
        assertTrue(reason.contains("StackOverflowError at ") && !reason.contains("secret"), reason);
        send(client(), "silent", "x");
        assertEquals("the scheme failed: begin returned null", nextVerdict().reason());
        send(client(), "gone", "x");
        assertEquals("there is no such scheme", nextVerdict().reason());
    }

    @Test
    void anExchangeContinuesWithTheNextPacketOfItsScheme() throws InterruptedException {
        ClientConnection client = client();
        send(client, "sum", "a");
        AuthVerdict first = nextVerdict();
        assertNull(first.reason());
        assertEquals(List.of(), first.proved());
        assertArrayEquals("a?".getBytes(StandardCharsets.UTF_8), first.token());
        send(client, "sum", "b");
        AuthVerdict second = nextVerdict();
        assertEquals(List.of(new Id("sum", "ab")), second.proved());
        assertArrayEquals("!".getBytes(StandardCharsets.UTF_8), second.token());

        send(client, "sum", "c");
        assertArrayEquals("c?".getBytes(StandardCharsets.UTF_8), nextVerdict().token(), "a new exchange");
        send(client, "quick", "alice");
        nextVerdict();
        send(client, "sum", "d");
        assertArrayEquals(
                "d?".getBytes(StandardCharsets.UTF_8), nextVerdict().token(), "another scheme has ended the exchange");
    }

    /** Requires two packets. */
    private static final class ConcatenatingExchange implements AuthExchange {
        private String first = "";

        @Override
        public AuthStep step(byte[] credentials) {
            if (first.isEmpty()) {
                first = text(credentials);
                return new AuthStep.Continue((first + "?").getBytes(StandardCharsets.UTF_8));
            }
            return new AuthStep.Identities(first + text(credentials));
        }

        @Override
        public byte[] finalToken() {
            return "!".getBytes(StandardCharsets.UTF_8);
        }
    }

    /** A scheme that only creates exchanges. */
    private record StubScheme(String scheme, Supplier<AuthExchange> exchanges) implements AuthScheme {
        @Override
        public AuthExchange begin(PeerFacts peer) {
            return exchanges.get();
        }

        @Override
        public boolean valid(String id) {
            return true;
        }

        @Override
        public boolean matches(String identity, String expression) {
            return identity.equals(expression);
        }

        @Override
        public boolean expandsAuth() {
            return true;
        }
    }

    @Test
    void aLongTicketIsVerifiedWhileOtherPluginsHoldAllTheirMemory() throws Exception {
        memory.chargePlugin(64 << 20);
        String ticket = "x".repeat(12_000);
        for (int i = 0; i < 100; i++) {
            send(client(), "quick", ticket);
            assertEquals(ticket, nextVerdict().proved().get(0).id());
        }
        assertEquals(64 << 20, memory.accountedBytes());
    }
}
