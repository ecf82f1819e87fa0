package io.zookit.simulator;

import io.zookit.client.Change;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.Data;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.recipes.Configuration;
import io.zookit.recipes.Election;
import io.zookit.recipes.Lock;
import io.zookit.recipes.Numbers;
import io.zookit.recipes.WorkQueue;
import io.zookit.simulator.check.RecipeChecker;
import io.zookit.simulator.check.RecipeChecker.Holder;
import io.zookit.simulator.check.ReferenceTree;
import io.zookit.simulator.check.Violation;
import io.zookit.simulator.world.RandomStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A simulated application that uses the client recipes (locks, leader election, queues and others) for one session, and
 * reports every result to the {@link RecipeChecker}. It checks two rules itself. Rule R6: listener calls are serial and
 * in order, and the last call has the newest value. Rule R7: an oversized request is sent a bounded number of times.
 *
 * <p>When fault injection ends, the application acquires the lock, wins the election and drains the queue, while all
 * other sessions stay open. A znode that a recipe failed to delete would block these steps and so fail the run.
 */
final class RecipeApplication {
    static final String QUEUE = "/recipes/queue";

    private static final String LOCK = "/recipes/lock";
    private static final String ELECTION = "/recipes/election";
    private static final String NUMBERS = "/recipes/numbers";
    private static final String CONFIGURATION = "/recipes/configuration";
    /**
     * A queue whose sequence counter is lower than the numbers of its items, as if the queue had been copied without
     * its counter.
     */
    private static final String COPIED_QUEUE = "/recipes/copied";

    private static final int OVERSIZED_SENDS_MAX = 5;
    private static final long WORK_MICROS_MAX = 150_000;
    private static final long POLL_MICROS = 50_000;
    private static final int FAULT_WHILE_HOLDING_PERCENT = 20;

    /** One use of a recipe. */
    enum Activity {
        EXCLUSIVE_LOCK,
        SHARED_LOCK,
        FOREIGN_LOCK,
        ELECTION,
        PUT,
        TAKE,
        NUMBER,
        PUBLISH,
        FOLLOW,
        INVALID_WRITE
    }

    /**
     * The znode naming schemes of other libraries' locks. Each run uses only one scheme, because locks of different
     * libraries do not exclude each other.
     */
    enum ForeignLock {
        KAZOO("__lock__", "__rlock__"),
        CURATOR_READ_WRITE("__WRIT__", "__READ__"),
        CURATOR_MUTEX("-lock-", "-lock-");

        private final String writer;
        private final String reader;

        ForeignLock(String writer, String reader) {
            this.writer = writer;
            this.reader = reader;
        }
    }

    private final World world;
    private final RecipeClients all;
    private final RecipeChecker checker;
    private final RandomStream random;
    private final String name;
    private final ClientProcess process;
    private final Client client;
    private final WorkQueue queue;

    private @Nullable Holder holder;
    private @Nullable Follower follower;
    private int items;
    private int oversizedSendsAllowed;
    private boolean settled;

    RecipeApplication(
            World world, RecipeClients all, RandomStream random, String name, int machine, int timeoutMillis) {
        this.world = world;
        this.all = all;
        this.checker = all.checker();
        this.random = random;
        this.name = name;
        process = new ClientProcess(world, random, machine, timeoutMillis, false, this::run);
        client = process.client();
        queue = new WorkQueue(client, QUEUE);
    }

    ClientProcess process() {
        return process;
    }

    /**
     * Returns whether the application has acquired the lock and won the election after the fault phase, and its
     * listener has the newest configuration.
     */
    boolean isSettled() {
        ReferenceTree.Znode newest = world.checkers.reference().at(CONFIGURATION, Long.MAX_VALUE);
        return settled && follower != null && newest != null && follower.version == newest.version();
    }

    void check() {
        if (client.isSessionCertain()) {
            checker.certain(client.sessionId());
        }
        if (process.oversizedRequests() > oversizedSendsAllowed) {
            throw new Violation(
                    "R7", name + " has sent an oversized request more than " + OVERSIZED_SENDS_MAX + " times");
        }
    }

    void kill() {
        process.kill();
        if (holder != null) {
            checker.remove(holder);
        }
    }

    private void run() throws InterruptedException {
        repeatUntilSuccess(this::createZnodes);
        repeatUntilSuccess(this::follow);
        while (!world.healed && !client.state().isFinal()) {
            Activity activity = all.nextActivity();
            attempt(() -> perform(activity));
        }
        repeatUntilSuccess(this::drain);
        closeSession();
    }

    private void closeSession() {
        client.close();
        while (!client.state().isFinal()) {
            process.sleep(POLL_MICROS);
        }
    }

    private void repeatUntilSuccess(SimulatedThread.Body call) throws InterruptedException {
        while (!client.state().isFinal() && !attempt(call)) {
            process.sleep(POLL_MICROS);
        }
    }

    /**
     * Runs a recipe call. Returns false if it fails with an error that injected faults can cause, and rethrows any
     * other error.
     */
    private boolean attempt(SimulatedThread.Body call) throws InterruptedException {
        try {
            call.run();
            return true;
        } catch (ClientException failure) {
            trace("recipe fails", failure.code().code());
            if (!isCausedByFault(failure)) {
                throw failure;
            }
            return false;
        }
    }

    static boolean isCausedByFault(ClientException failure) {
        return switch (failure.code()) {
            case CONNECTION_LOSS, SESSION_EXPIRED, SESSION_MOVED, THROTTLED_OP, REQUEST_TIMEOUT -> true;
            default -> false;
        };
    }

    /**
     * Creates the initial znodes, except for those of the election and the number generator, which the recipes create
     * themselves.
     */
    private void createZnodes() {
        CompletableFuture<?> created = client.multi(List.of(
                new Change.Create("/recipes", null),
                new Change.Create(LOCK, null),
                new Change.Create(QUEUE, null),
                new Change.Create(CONFIGURATION, bytes("0")),
                new Change.Create(COPIED_QUEUE, null),
                // Provoke a name collision. This create consumes sequence number 0 and the marker znode of the next put
                // consumes 1, so that put's item gets number 2, which already exists.
                new Change.Create(COPIED_QUEUE + "/item-0000000002", null)));
        try {
            await(created);
        } catch (ClientException failure) {
            if (failure.code() != ErrorCode.NODE_EXISTS) {
                throw failure;
            }
        }
    }

    private void perform(Activity activity) throws InterruptedException {
        switch (activity) {
            case EXCLUSIVE_LOCK -> hold(Lock.exclusive(client, LOCK, timeout()), true);
            case SHARED_LOCK -> hold(Lock.shared(client, LOCK, timeout()), false);
            case FOREIGN_LOCK -> tryForeignLock();
            case ELECTION -> lead(timeout());
            case PUT -> put(queue);
            case TAKE -> consume(queue.take(Duration.ofMillis(random.below(100))));
            case NUMBER -> {
                int before = checker.highestNumber();
                int number = Numbers.next(client, NUMBERS);
                trace("recipe number", number);
                checker.number(number, before);
            }
            case PUBLISH -> {
                int version = Configuration.publish(client, CONFIGURATION, RecipeApplication::increment);
                trace("recipe publishes", version);
                checker.published(version);
            }
            case FOLLOW -> repeatUntilSuccess(this::follow);
            case INVALID_WRITE -> writeInvalid();
        }
    }

    private void drain() throws InterruptedException {
        Lock.exclusive(client, LOCK).close();
        lead(Duration.ofDays(1));
        settled = true;
        while (!all.areFinished()) {
            consume(queue.take(Duration.ofMillis(200)));
        }
    }

    private Duration timeout() {
        return Duration.ofMillis(random.percent(20) ? 0 : random.below(3_000));
    }

    private void hold(Optional<Lock> acquired, boolean exclusive) {
        if (acquired.isPresent()) {
            Lock lock = acquired.get();
            trace("recipe locks", lock.token());
            work(new Holder(LOCK, exclusive, lock.token(), lock::isCertain));
            lock.close();
        }
    }

    /** Tries the lock as a writer of another library would, which sees only the znodes that follow its own naming scheme. */
    private void tryForeignLock() {
        ForeignLock scheme = all.foreignLock();
        try {
            Change.Result own = await(client.createWithStat(
                    LOCK + "/" + name + scheme.writer, null, CreateMode.EPHEMERAL_SEQUENTIAL, Acl.OPEN_UNSAFE, 0));
            boolean first = await(client.children(LOCK, null)).names().stream()
                    .filter(child -> child.contains(scheme.writer) || child.contains(scheme.reader))
                    .allMatch(child -> sequence(child).compareTo(sequence(own.path())) >= 0);
            if (first) {
                long token = Objects.requireNonNull(own.stat()).czxid();
                trace("recipe foreign lock", token);
                AtomicBoolean held = new AtomicBoolean(true);
                work(new Holder(LOCK, true, token, () -> held.get() && client.isSessionCertain()));
                held.set(false);
            }
            await(client.delete(own.path(), Client.ANY_VERSION));
        } catch (ClientException failure) {
            // The lock znode may still exist. Closing the session is the simplest way to delete it.
            closeSession();
        }
    }

    private static String sequence(String name) {
        return name.substring(name.length() - 10);
    }

    private <T> T await(CompletableFuture<T> response) {
        process.await(response, Long.MAX_VALUE);
        return Client.await(response);
    }

    private void lead(Duration timeout) throws InterruptedException {
        try (Election candidate = Election.join(client, ELECTION, name)) {
            if (candidate.awaitLead(timeout)) {
                trace("recipe leads", candidate.token());
                work(new Holder(ELECTION, true, candidate.token(), candidate::isCertain));
            }
        }
    }

    /**
     * Registers a holder with the checker and simulates work while it holds the resource. The holder stays registered
     * until the next call, so that the checker can verify that the holder's {@code isCertain()} returns false after the
     * release.
     */
    private void work(Holder next) {
        if (holder != null) {
            checker.remove(holder);
        }
        holder = next;
        checker.add(next);
        long micros = random.between(0, WORK_MICROS_MAX);
        if (!world.healed && random.percent(FAULT_WHILE_HOLDING_PERCENT)) {
            micros += all.injectFault(process);
        }
        process.sleep(world.healed ? 0 : micros);
    }

    private void put(WorkQueue target) {
        String item = name + "-" + ++items;
        try {
            target.put(bytes(item));
        } catch (ClientException failure) {
            if (!failure.mayHaveHappened()) {
                checker.rejected(item);
            }
            throw failure;
        }
        trace("recipe puts", items);
        checker.acknowledged(item);
    }

    private void consume(Optional<WorkQueue.Item> taken) {
        if (taken.isEmpty()) {
            return;
        }
        try (WorkQueue.Item item = taken.get()) {
            String data = text(item.data());
            checker.delivered(data);
            AtomicBoolean held = new AtomicBoolean(true);
            work(new Holder(data, true, item.token(), () -> held.get() && client.isSessionCertain()));
            held.set(false);
            boolean released = !world.healed && random.percent(30);
            if (released) {
                releaseEarly(item);
            }
            boolean result = item.done();
            trace(result ? "recipe completes" : "recipe loses item", item.token());
            checker.done(data, client.sessionId(), released, result);
        }
    }

    /** Gives another consumer time to claim the item. */
    private void releaseEarly(WorkQueue.Item item) {
        item.close();
        process.sleep(random.between(0, WORK_MICROS_MAX));
    }

    /** Makes a call that cannot succeed. It has to throw, after a bounded number of attempts. */
    private void writeInvalid() {
        if (random.percent(70)) {
            try {
                put(new WorkQueue(client, COPIED_QUEUE));
            } catch (ClientException failure) {
                if (failure.code() != ErrorCode.NODE_EXISTS) {
                    throw failure;
                }
            }
            return;
        }
        byte[] oversized = new byte[ClientProcess.REQUEST_BYTES_MAX + 1];
        oversizedSendsAllowed = process.oversizedRequests() + OVERSIZED_SENDS_MAX;
        trace("recipe oversized", 0);
        if (random.coin()) {
            queue.put(oversized);
        } else {
            Configuration.publish(client, CONFIGURATION, old -> oversized);
        }
        throw new Violation("R7", name + " has written oversized data without an exception");
    }

    private void follow() {
        if (follower != null) {
            follower.close();
        }
        follower = new Follower();
        follower.start();
    }

    private void trace(String event, long value) {
        world.trace(RecipeClients.TRACE_ID, event, name.hashCode(), value);
    }

    private static byte[] increment(byte @Nullable [] old) {
        return bytes(String.valueOf(Integer.parseInt(text(old)) + 1));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte @Nullable [] bytes) {
        return new String(Objects.requireNonNull(bytes), StandardCharsets.UTF_8);
    }

    /** One subscription to the configuration. */
    private final class Follower {
        private @Nullable Configuration configuration;
        private boolean running;
        private int version = -1;

        void start() {
            configuration = Configuration.follow(client, CONFIGURATION, this::received, this::failed);
        }

        void close() {
            if (configuration != null) {
                configuration.close();
            }
        }

        private void received(Data data) {
            int next = data.stat().version();
            trace("recipe receives", next);
            if (running || next < version || !text(data.bytes()).equals(String.valueOf(next))) {
                throw new Violation(
                        "R6",
                        name + " receives " + text(data.bytes()) + " as version " + next
                                + (running ? " during another listener call" : " after version " + version));
            }
            running = true;
            // Simulate a slow listener, but only on the application thread. On the callback thread, sleeping would
            // merely delay the other callbacks.
            if (process.isApplicationThread()) {
                process.sleep(WORK_MICROS_MAX);
            }
            running = false;
            version = next;
        }

        private void failed(ClientException failure) {
            if (failure.code() != ErrorCode.SESSION_EXPIRED) {
                throw new Violation("R6", name + " lost its subscription: " + failure.getMessage(), failure);
            }
        }
    }

    @Override
    public String toString() {
        return name + " " + client.state() + (settled ? " settled" : " not settled") + " at configuration version "
                + (follower == null ? -1 : follower.version);
    }
}
