package io.zookit.assembly.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.clients.ClientLibrary.Session;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Link;
import io.zookit.assembly.fixture.Member;
import io.zookit.client.Client;
import io.zookit.client.ClientOptions;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the same application scenarios on Zookit's client and on Apache's client with Curator. */
@ParameterizedClass
@EnumSource(ClientLibrary.class)
@Tag("premerge")
class ClientParityIT {
    private static final Duration GRANTED = Duration.ofSeconds(12);
    private static final Duration REQUESTED = GRANTED.multipliedBy(10);
    private static final int DATA_LIMIT_BYTES = 500_000;
    private static final byte[] DATA = {1};

    private static Member server;
    private static Client observer;

    @Parameter
    ClientLibrary library;

    private Session session;
    private String path;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        server = Member.standalone(
                Distribution.built(),
                directory,
                "maxSessionTimeout=" + GRANTED.toMillis(),
                "limits.dataBytes=" + DATA_LIMIT_BYTES);
        observer = Client.connect(ClientOptions.of(server.connectString()));
    }

    @AfterAll
    static void stop() {
        observer.close();
        server.close();
    }

    @BeforeEach
    void connect() {
        path = observer.blocking().create("/scenario-", null, CreateMode.PERSISTENT_SEQUENTIAL);
        session = library.connect(server.connectString(), REQUESTED);
    }

    @AfterEach
    void disconnect() {
        session.close();
    }

    @Test
    void callsReturnWhileWatchersWaitForTheirCallerAndWatchersKeepTheirOrder() throws Exception {
        Object monitor = new Object();
        BlockingQueue<Integer> calls = new LinkedBlockingQueue<>();
        synchronized (monitor) {
            for (int number : List.of(1, 2, 3)) {
                session.watch(path, () -> {
                    synchronized (monitor) {
                        calls.add(number);
                    }
                });
                session.write(path, DATA);
            }
            session.lock(path).close();
        }
        assertEquals(List.of(1, 2, 3), List.of(calls.take(), calls.take(), calls.take()));
    }

    @Test
    void aWatcherThatThrowsDoesNotStopTheNext() throws Exception {
        session.watch(path, () -> {
            throw new AssertionError("a bug in the application");
        });
        session.write(path, DATA);
        assertTrue(inWatcher(() -> true));
    }

    @Test
    void aWatcherCanMakeBlockingCalls() throws Exception {
        inWatcher(() -> {
            session.write(path, DATA);
            return session.lock(path);
        });
        assertEquals(2, observer.blocking().get(path).stat().version());
        assertFalse(observer.blocking().children(path).isEmpty());
    }

    @Test
    void aWatcherCanCloseTheClient() throws Exception {
        session.lock(path);
        inWatcher(() -> {
            session.close();
            return true;
        });
        assertEquals(List.of(), observer.blocking().children(path));
    }

    @Test
    void anInterruptedContenderLeavesTheQueue() throws Exception {
        AutoCloseable held = session.lock(path);
        CountDownLatch queued = new CountDownLatch(1);
        observer.blocking().children(path, event -> queued.countDown());
        FutureTask<AutoCloseable> contender = new FutureTask<>(() -> session.lock(path));
        Thread thread = new Thread(contender);
        thread.start();
        queued.await();
        thread.interrupt();
        assertInstanceOf(
                InterruptedException.class,
                assertThrows(ExecutionException.class, contender::get).getCause());
        held.close();
        session.lock(path).close();
    }

    @Test
    void deniedAndRefusedWritesNameTheirCause() {
        assertFails(ErrorCode.API_ERROR, new byte[DATA_LIMIT_BYTES]);
        observer.blocking().setAccessList(path, Acl.READ_UNSAFE, Client.ANY_VERSION);
        assertFails(ErrorCode.NO_AUTH, DATA);
    }

    /** Only one address works, so a reconnect passes all others in any order of the list. */
    @Test
    void aSessionWithAReducedTimeoutPassesDeadFrozenAndUnresolvableHosts() throws Exception {
        try (Link working = Link.to(server.clientPort());
                Link dead = Link.to(server.clientPort());
                Link freezing = Link.to(server.clientPort());
                ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            dead.cut();
            freezing.cut();
            // An address with an unknown interface fails to resolve without a DNS query.
            String servers = String.join(
                    ",", working.connectString(), dead.connectString(), freezing.connectString(), "[::1%missing]:1");
            try (Session moving = library.connect(servers, REQUESTED)) {
                moving.read(path);
                long id = moving.id();
                freezing.redirect(silent.getLocalPort());
                freezing.heal();
                working.cut();
                working.heal();
                moving.read(path);
                assertEquals(id, moving.id());
            }
        }
    }

    private void assertFails(ErrorCode expected, byte[] data) {
        assertEquals(
                expected.code(), library.errorNumber(assertThrows(Exception.class, () -> session.write(path, data))));
    }

    private <T> T inWatcher(Callable<T> work) throws Exception {
        FutureTask<T> task = new FutureTask<>(work);
        session.watch(path, task);
        observer.blocking().set(path, DATA, Client.ANY_VERSION);
        return task.get();
    }
}
