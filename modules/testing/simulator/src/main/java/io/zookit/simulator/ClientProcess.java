package io.zookit.simulator;

import io.zookit.client.Client;
import io.zookit.client.ClientEnvironment;
import io.zookit.client.ClientOptions;
import io.zookit.client.SessionState;
import io.zookit.client.SteppedClient;
import io.zookit.simulator.world.Endpoint;
import io.zookit.simulator.world.RandomStream;
import io.zookit.simulator.world.SimulatedConnection;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A simulated process with the production {@link Client}, one application thread and those that the recipes start. The client's I/O and
 * callbacks are steps of the simulation. The process can be paused as a whole, and either direction of its connection
 * can be stalled.
 */
final class ClientProcess implements ClientEnvironment {
    /** The frame limit of the simulated servers. */
    static final int REQUEST_BYTES_MAX = 1 << 20;

    private static final int PREEMPTION_PERCENT = 10;
    private static final long PREEMPTION_MICROS_MAX = 30_000;
    private static final long SWITCH_MICROS_MAX = 200;
    private static final long RECONNECT_MICROS_MAX = 80_000;
    /** The longest timeout that is scheduled. Longer timeouts would never elapse within a run. */
    private static final long TIMEOUT_NANOS_MAX = TimeUnit.HOURS.toNanos(1);

    private final World world;
    private final RandomStream random;
    private final int machine;
    private final int timeoutMillis;
    private final SteppedClient session;
    private final Client client;
    private final SimulatedThread thread;
    /** The running threads, each with the number of its current wait, so that the timeout of an earlier one is ignored. */
    private final Map<SimulatedThread, Long> threads = new LinkedHashMap<>();

    private final Queue<Runnable> tasks = new ArrayDeque<>();

    private @Nullable Socket socket;
    private boolean dead;
    private long pausedUntilMicros;
    private long nextTickMillis = Long.MAX_VALUE;
    private long waits;
    private int oversizedRequests;

    ClientProcess(
            World world,
            RandomStream random,
            int machine,
            int timeoutMillis,
            boolean isLongLived,
            SimulatedThread.Body application) {
        this.world = world;
        this.random = random;
        this.machine = machine;
        this.timeoutMillis = timeoutMillis;
        session = new SteppedClient(
                ClientOptions.of("any").withSessionTimeout(Duration.ofMillis(timeoutMillis)),
                isLongLived,
                warning -> {});
        client = session.asClient(this, this::submit);
        thread = new SimulatedThread("recipe client on machine " + machine, application);
        threads.put(thread, 0L);
    }

    void start() {
        post(0, this::connect);
        post(0, thread::resume);
    }

    /** Ends the process without closing its session. */
    void kill() {
        dead = true;
        if (socket != null) {
            socket.connection.close(true);
            socket = null;
        }
        List.copyOf(threads.keySet()).forEach(SimulatedThread::kill);
    }

    Client client() {
        return client;
    }

    int timeoutMillis() {
        return timeoutMillis;
    }

    /** Returns how many requests above the frame limit were written to a connection. */
    int oversizedRequests() {
        return oversizedRequests;
    }

    boolean hasExited() {
        return thread.isFinished();
    }

    boolean isApplicationThread() {
        return thread.isCurrent();
    }

    /** Returns whether the threads have been able to run for the given time. */
    boolean hasRunFor(long micros) {
        return !dead && nowMicros() >= pausedUntilMicros + micros;
    }

    private Optional<SimulatedThread> currentThread() {
        return threads.keySet().stream().filter(SimulatedThread::isCurrent).findAny();
    }

    /** Simulated threads ignore interrupts. */
    @Override
    public Runnable startThread(String name, Runnable task) {
        if (!dead) {
            SimulatedThread started = new SimulatedThread(name + " on machine " + machine, task::run);
            threads.keySet().removeIf(SimulatedThread::isFinished);
            threads.put(started, 0L);
            post(random.between(0, SWITCH_MICROS_MAX), started::resume);
        }
        return () -> {};
    }

    /** Stops all threads, as a garbage collection does. Responses wait in the socket. */
    void pause(long micros) {
        pausedUntilMicros = Math.max(pausedUntilMicros, nowMicros() + micros);
    }

    /**
     * Delays everything in one direction of the current connection. If the client closes the connection before the
     * delay ends, delayed incoming packets are lost, and delayed outgoing packets still reach the server.
     */
    void stall(boolean outgoing, long micros) {
        if (socket != null) {
            Direction direction = outgoing ? socket.outgoing : socket.incoming;
            direction.stalledUntilMicros = nowMicros() + micros;
        }
    }

    /** Breaks the current connection, which loses an arbitrary suffix of the packets in flight. */
    void cut() {
        if (socket != null) {
            socket.connection.cut(random);
        }
    }

    /** Blocks the application thread. */
    void sleep(long micros) {
        await(new CompletableFuture<>(), TimeUnit.MICROSECONDS.toNanos(micros));
    }

    @Override
    public long nanoTime() {
        return TimeUnit.MICROSECONDS.toNanos(nowMicros());
    }

    @Override
    public UUID randomUuid() {
        return new UUID(random.any(), random.any());
    }

    @Override
    public void schedule(Runnable task, long delayMillis) {
        post(TimeUnit.MILLISECONDS.toMicros(delayMillis), task);
    }

    @Override
    public boolean await(CompletableFuture<?> future, long timeoutNanos) {
        if (!future.isDone()) {
            SimulatedThread waiting =
                    currentThread().orElseThrow(() -> new IllegalStateException("A callback must not block."));
            long number = ++waits;
            threads.put(waiting, number);
            Runnable wake = () -> {
                if (threads.replace(waiting, number, 0L)) {
                    waiting.resume();
                }
            };
            var _ = future.whenComplete((value, failure) -> post(random.between(0, SWITCH_MICROS_MAX), wake));
            if (timeoutNanos < TIMEOUT_NANOS_MAX) {
                post(TimeUnit.NANOSECONDS.toMicros(timeoutNanos) + 1, wake);
            }
            waiting.suspend();
        }
        return future.isDone();
    }

    /** Hands a task to the I/O thread. The caller may be preempted, so the response can arrive before the caller has the future. */
    private void submit(Runnable task) {
        if (dead) {
            return;
        }
        tasks.add(task);
        post(0, () -> tasks.remove().run());
        if (currentThread().isPresent() && random.percent(PREEMPTION_PERCENT)) {
            sleep(random.between(0, PREEMPTION_MICROS_MAX));
        }
    }

    /**
     * Schedules an event in this process. After a pause, overdue events run in random order. Work that must stay in
     * order is therefore kept in a queue, and each event takes the next item from that queue.
     */
    private void post(long delayMicros, Runnable event) {
        world.agenda.in(delayMicros, () -> {
            if (dead) {
                return;
            }
            if (nowMicros() < pausedUntilMicros) {
                post(pausedUntilMicros - nowMicros() + random.between(0, SWITCH_MICROS_MAX), event);
                return;
            }
            event.run();
            flush();
            scheduleTick();
        });
    }

    private void flush() {
        byte[] bytes = session.takeOutput();
        Socket current = socket;
        if (current != null && bytes.length > 0) {
            oversizedRequests += bytes.length > REQUEST_BYTES_MAX ? 1 : 0;
            current.outgoing.pass(() -> current.connection.send(true, new ClientFrame.Raw(bytes)));
        }
    }

    private void scheduleTick() {
        long next = session.nextTick();
        if (next < nextTickMillis && !session.state().isFinal()) {
            nextTickMillis = next;
            post(Math.max(0, next * 1_000 - nowMicros()), () -> {
                if (nextTickMillis == next) {
                    nextTickMillis = Long.MAX_VALUE;
                    String reason = session.tick(nowMillis());
                    if (reason != null) {
                        disconnect(reason);
                    }
                }
            });
        }
    }

    private void connect() {
        if (session.state().isFinal()) {
            return;
        }
        SimulatedServer server = random.of(world.servers);
        ServerProcess process = server.process();
        if (process == null || world.network.isBlocked(machine, server.machine())) {
            post(random.between(1_000, RECONNECT_MICROS_MAX), this::connect);
            return;
        }
        // Use the client number for which the simulated servers send raw protocol bytes, because the production client
        // decodes those bytes itself.
        Socket opened = new Socket(world.gateways.connect(world, machine, ChangeStreamClient.NUMBER, server, process));
        socket = opened;
        opened.connection.setDialerEndpoint(opened);
        session.connected(nowMillis());
        post(timeoutMillis * 1_000L / 2, () -> {
            if (socket == opened && !opened.responded && session.state() == SessionState.CONNECTING) {
                disconnect("connect timeout");
            }
        });
    }

    private void disconnect(String reason) {
        Socket old = socket;
        if (old != null) {
            socket = null;
            old.outgoing.pass(() -> old.connection.close(true));
            session.disconnected(reason, nowMillis());
            post(random.between(1_000, RECONNECT_MICROS_MAX), this::connect);
        }
    }

    private long nowMicros() {
        return world.agenda.nowMicros();
    }

    private long nowMillis() {
        return nowMicros() / 1_000;
    }

    /** One direction of a connection, between the process and the simulated network. Keeps the order of packets. */
    private final class Direction {
        private final Queue<Runnable> delayed = new ArrayDeque<>();
        private long stalledUntilMicros;

        void pass(Runnable packet) {
            delayed.add(packet);
            if (delayed.size() == 1) {
                drain();
            }
        }

        private void drain() {
            if (nowMicros() < stalledUntilMicros) {
                world.agenda.at(stalledUntilMicros, this::drain);
                return;
            }
            while (!delayed.isEmpty()) {
                delayed.remove().run();
            }
        }
    }

    private final class Socket implements Endpoint<ClientFrame> {
        private final SimulatedConnection<ClientFrame> connection;
        private final Direction outgoing = new Direction();
        private final Direction incoming = new Direction();
        private final Queue<Runnable> unread = new ArrayDeque<>();
        private boolean responded;

        Socket(SimulatedConnection<ClientFrame> connection) {
            this.connection = connection;
        }

        @Override
        public void received(ClientFrame frame) {
            if (frame instanceof ClientFrame.Raw raw) {
                arrive(() -> {
                    responded = true;
                    session.received(raw.bytes(), nowMillis());
                });
            }
        }

        @Override
        public void closed() {
            arrive(() -> disconnect("closed by the server"));
        }

        private void arrive(Runnable read) {
            incoming.pass(() -> {
                unread.add(read);
                post(0, () -> {
                    if (socket == this && !session.state().isFinal()) {
                        unread.remove().run();
                    }
                });
            });
        }
    }
}
