package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import io.zookit.spi.ServerClock;
import io.zookit.spi.SettingException;
import io.zookit.spi.storage.RemoteByteStorage;
import io.zookit.spi.storage.RemoteConnection;
import io.zookit.spi.storage.RemoteStorageProvider;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Contract test for a {@link RemoteByteStorage}, on a database that the subclass provides. It checks the transactions on which
 * the server builds its lease, its takeovers and its reconnects.
 *
 * <p>Four tests need a fault that only the subclass can cause. They are reported as skipped until it overrides their methods. The
 * contract leaves its data in the database.
 */
public abstract class RemoteStorageContract {
    @RegisterExtension
    static final TimeLimitedContract RULES = TimeLimitedContract.within(Duration.ofMinutes(5));

    private static final String LEASE = "owner 1";
    private static final String NEXT_LEASE = "owner 2";
    private static final String BLOB = "1/log/log.1.0";
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final int SHORT_TIMEOUT_MILLIS = 2_000;
    private static final int RIVALS = 4;
    private static final int ROUNDS = 40;
    private static final int SMALL_APPENDS = 2_000;
    private static final int BULK_READS_MAX = 20;
    private static final int LARGE_BLOB_MEGABYTES = 32;

    private final String name = newName();
    private final Queue<RemoteConnection> connections = new ConcurrentLinkedQueue<>();
    private final ExecutorService threads =
            Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory());

    @TempDir
    Path directory = Path.of("");

    /** How long a call may block before the contract concludes that it has no timeout. */
    Duration patience = Duration.ofMinutes(1);

    /** Constructor for subclasses. */
    protected RemoteStorageContract() {}

    /** Returns the provider. */
    protected abstract RemoteStorageProvider provider();

    /**
     * Returns the plugin's settings by name, without the prefix.
     *
     * @param dataName the name of the data, which consists of lowercase letters and digits, and which no earlier test has used
     */
    protected abstract Map<String, String> settings(String dataName) throws Exception;

    /** Returns the passwords that the settings contain. The default is the value of each setting with "password" in its name. */
    protected List<String> secrets() throws Exception {
        return settings(name).entrySet().stream()
                .filter(setting -> setting.getKey().matches("(?i).*password.*"))
                .map(Map.Entry::getValue)
                .filter(value -> !value.isEmpty())
                .toList();
    }

    /** Returns valid settings for a database that is not running, such as a closed port of this machine. */
    protected Map<String, String> unreachableSettings() throws Exception {
        return untested("unreachableSettings");
    }

    /** Ends all connections from the side of the database, and returns when they have ended. */
    protected void dropConnections() throws Exception {
        untested("dropConnections");
    }

    /** Stops all traffic of the existing connections without closing either side, as a proxy can. New connections must work. */
    protected void freezeConnections() throws Exception {
        untested("freezeConnections");
    }

    /** Kills the database without a shutdown, and returns when it accepts connections again. */
    protected void crashDatabase() throws Exception {
        untested("crashDatabase");
    }

    private static Map<String, String> untested(String method) {
        return abort("NOT TESTED: the fixture has no capability " + method + ". Override that method");
    }

    private static String newName() {
        return "tck" + UUID.randomUUID().toString().replace("-", "");
    }

    /** Creates the plugin as on another machine, with new directories. */
    private RemoteByteStorage newPlugin(Map<String, String> settings) throws IOException {
        Path local = Files.createTempDirectory(directory, "local");
        return provider().remoteStorage(new ContractContext(provider(), settings, ServerClock.system(), local, local));
    }

    private RemoteConnection connect() throws Exception {
        return connect(name, TIMEOUT_MILLIS);
    }

    private RemoteConnection connect(String dataName, int timeoutMillis) throws Exception {
        RemoteByteStorage plugin = newPlugin(settings(dataName));
        try {
            return open(plugin, timeoutMillis);
        } catch (Exception failure) {
            throw new RuleViolation(
                    "connect() has thrown " + failure,
                    "Start the database that settings() names. In connect(), create only the tables that are missing.",
                    failure);
        }
    }

    private RemoteConnection open(RemoteByteStorage plugin, int timeoutMillis) throws Exception {
        RemoteConnection connection = plugin.connect(timeoutMillis);
        connections.add(connection);
        return connection;
    }

    private RemoteConnection owner() throws Exception {
        return takeFirstLease(connect());
    }

    private static RemoteConnection takeFirstLease(RemoteConnection connection) throws Exception {
        RuleViolation.require(
                connection.replaceLease("", LEASE),
                "replaceLease() has refused the first lease of new data",
                "Keep a lease for each name of the data, and treat a missing one as an empty string.");
        return connection;
    }

    /** Appends one part of each size, and returns their bytes. */
    private static byte[] append(RemoteConnection owner, String blob, int... sizes) throws Exception {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        long start = owner.lengths().getOrDefault(blob, 0L);
        for (int size : sizes) {
            byte[] part = LogRecords.record(blob.hashCode() + start + all.size(), size);
            RuleViolation.require(
                    owner.append(LEASE, blob, start + all.size(), part.clone()),
                    "append() has returned false for the current lease",
                    "Return false from append() only if the lease differs.");
            all.write(part);
        }
        return all.toByteArray();
    }

    /** Asserts the bytes from an offset to the end of a blob, and returns the number of parts. */
    private static int assertReads(RemoteConnection connection, String blob, int offset, byte[] content)
            throws Exception {
        ByteArrayOutputStream found = new ByteArrayOutputStream();
        int parts = 0;
        while (found.size() <= content.length) {
            byte[] part = connection.read(blob, (long) offset + found.size());
            if (part.length == 0) {
                break;
            }
            found.write(part);
            parts++;
        }
        assertArrayEquals(
                Arrays.copyOfRange(content, offset, content.length),
                found.toByteArray(),
                "read(" + blob + ", " + offset + ") and the reads after it must return the appended bytes");
        return parts;
    }

    private static void assertBlobs(RemoteConnection connection, Map<String, byte[]> blobs) throws Exception {
        Map<String, Long> lengths = new HashMap<>();
        blobs.forEach((blob, content) -> lengths.put(blob, (long) content.length));
        assertEquals(lengths, connection.lengths(), "lengths()");
        for (Map.Entry<String, byte[]> blob : blobs.entrySet()) {
            assertReads(connection, blob.getKey(), 0, blob.getValue());
        }
    }

    private void requireTemporary(Exception failure) throws Exception {
        if (!newPlugin(settings(name)).isTemporary(failure)) {
            throw new RuleViolation(
                    "isTemporary() is false for " + failure + ", so the server would exit",
                    "Return true from isTemporary() for a refused, lost or unresponsive connection, and for a conflict.",
                    failure);
        }
    }

    /** Runs tasks that start at the same moment, and returns their results. */
    private <T> List<T> race(List<Callable<T>> tasks) throws Exception {
        CyclicBarrier start = new CyclicBarrier(tasks.size());
        List<Future<T>> running = new ArrayList<>();
        for (Callable<T> task : tasks) {
            running.add(threads.submit(() -> {
                start.await();
                return task.call();
            }));
        }
        List<T> results = new ArrayList<>();
        for (Future<T> result : running) {
            results.add(result.get());
        }
        return results;
    }

    /** Creates and deletes a blob until the lease is lost or the test stops it, and returns when the first changes are done. */
    private Future<?> keepChanging(RemoteConnection owner, String lease, int firstChanges, Future<?> stop)
            throws Exception {
        CompletableFuture<Boolean> started = new CompletableFuture<>();
        Future<?> changes = threads.submit(() -> {
            try {
                boolean exists = owner.lengths().containsKey(BLOB);
                for (int done = 1; !stop.isDone(); done++, exists = !exists) {
                    if (!(exists ? owner.truncate(lease, BLOB, 0) : owner.append(lease, BLOB, 0, new byte[100]))) {
                        break;
                    }
                    if (done == firstChanges) {
                        started.complete(true);
                    }
                }
                return true;
            } finally {
                started.complete(true);
            }
        });
        started.get();
        return changes;
    }

    @AfterEach
    @Remedy("Let close() succeed on a connection that is broken.")
    void closeConnections() throws Exception {
        threads.shutdownNow();
        for (RemoteConnection connection : connections) {
            connection.close();
        }
    }

    @Test
    @Remedy("Give the setting that names the data no default, and throw SettingException if it is missing.")
    void aRequiredSettingNamesTheData() throws Exception {
        Map<String, String> unnamed = new HashMap<>(settings(name));
        unnamed.entrySet().retainAll(settings(newName()).entrySet());
        assertThrows(
                SettingException.class,
                () -> newPlugin(unnamed),
                "remoteStorage() must refuse the settings " + unnamed.keySet() + ", which do not name the data");
    }

    @Test
    @Remedy("Return the address of the database and the name of the data from location(), without a password.")
    void theLocationNamesTheDataWithoutAPassword() throws Exception {
        String location = newPlugin(settings(name)).location();
        assertNotEquals(newPlugin(settings(newName())).location(), location, "two names have the same location()");
        assertFalse(secrets().stream().anyMatch(location::contains), "location() contains a password");
    }

    @Test
    @Remedy("For new data, return an empty string from lease(), an empty map from lengths(), and no bytes from read().")
    void newDataIsEmpty() throws Exception {
        RemoteConnection connection = connect();
        assertEquals("", connection.lease());
        assertEquals(Map.of(), connection.lengths());
        assertArrayEquals(new byte[0], connection.read(BLOB, 0));
    }

    @Test
    @Remedy("Include the name of the data in the key or the table of the lease and of each blob.")
    void dataWithAnotherNameIsIndependent() throws Exception {
        RemoteConnection owner = owner();
        byte[] content = append(owner, BLOB, 10);
        RemoteConnection other = takeFirstLease(connect(name + "0", TIMEOUT_MILLIS));
        assertBlobs(other, Map.of());
        append(other, BLOB, 20);
        assertTrue(other.truncate(LEASE, BLOB, 0) && other.replaceLease(LEASE, NEXT_LEASE));
        assertEquals(LEASE, owner.lease());
        assertBlobs(owner, Map.of(BLOB, content));
    }

    @Test
    @Remedy("Find the data by the settings alone, and use neither directory of the context.")
    void noLocalFileAffectsTheData() throws Exception {
        append(owner(), BLOB, 10);
        try (Stream<Path> files = Files.walk(directory)) {
            assertEquals(List.of(), files.filter(Files::isRegularFile).toList(), "the local files");
        }
        assertEquals(LEASE, connect().lease(), "the lease for a plugin with other directories");
    }

    @Test
    @Remedy("Commit each change before you return, and cache neither the lease nor the blobs.")
    void anotherConnectionSeesEachChangeAtOnce() throws Exception {
        RemoteByteStorage plugin = newPlugin(settings(name));
        RemoteConnection reader = open(plugin, TIMEOUT_MILLIS);
        assertEquals("", reader.lease());
        RemoteConnection owner = takeFirstLease(plugin.connect(TIMEOUT_MILLIS));
        byte[] content;
        try {
            assertEquals(LEASE, reader.lease());
            assertBlobs(reader, Map.of());
            content = append(owner, BLOB, 10, 20);
            assertBlobs(reader, Map.of(BLOB, content));
            assertTrue(owner.truncate(LEASE, BLOB, 10));
            assertBlobs(reader, Map.of(BLOB, Arrays.copyOf(content, 10)));
        } finally {
            owner.close();
        }
        assertBlobs(reader, Map.of(BLOB, Arrays.copyOf(content, 10)));
    }

    @Test
    @Remedy("In replaceLease(), compare the whole lease exactly, also with an empty string, and store 200 characters.")
    void onlyTheCurrentLeaseIsReplaced() throws Exception {
        RemoteConnection connection = connect();
        assertFalse(connection.replaceLease(LEASE, NEXT_LEASE), "replaceLease() must not create an expected lease");
        takeFirstLease(connection);
        for (String wrong : List.of("", "owner", "OWNER 1", LEASE + " ", NEXT_LEASE)) {
            assertFalse(connection.replaceLease(wrong, "other"), FailureText.call("replaceLease", wrong, "other"));
            assertEquals(LEASE, connection.lease());
        }
        String longest = "a 'b\"%\\=,;".repeat(20);
        assertTrue(connection.replaceLease(LEASE, longest));
        assertEquals(longest, connection.lease());
    }

    @Test
    @Remedy("Compare and replace the lease in one atomic statement, and give the first lease a unique key.")
    void oneOfSeveralServersGetsTheLease() throws Exception {
        for (int round = 0; round < ROUNDS / 10; round++) {
            String data = newName();
            List<RemoteConnection> rivals = new ArrayList<>();
            for (int i = 0; i < RIVALS; i++) {
                rivals.add(connect(data, TIMEOUT_MILLIS));
            }
            for (int generation = 0; generation < 10; generation++) {
                String current = rivals.getFirst().lease();
                List<Callable<String>> takeovers = new ArrayList<>();
                for (RemoteConnection rival : rivals) {
                    String next = "owner " + generation + "." + takeovers.size();
                    takeovers.add(() -> rival.replaceLease(current, next) ? next : "");
                }
                List<String> winners =
                        race(takeovers).stream().filter(won -> !won.isEmpty()).toList();
                assertEquals(List.of(rivals.getLast().lease()), winners, "the calls that replaced \"" + current + "\"");
            }
        }
    }

    @Test
    @Remedy("Let connect() tolerate tables that another process creates concurrently.")
    void severalServersCanConnectToNewDataAtOnce() throws Exception {
        RemoteByteStorage plugin = newPlugin(settings(name));
        List<String> failures = race(Collections.nCopies(RIVALS, () -> {
            try {
                open(plugin, TIMEOUT_MILLIS);
                return "";
            } catch (Exception failure) {
                return plugin.isTemporary(failure) ? "" : failure.toString();
            }
        }));
        assertEquals("", String.join("", failures), "the failures of connect() that are not temporary");
    }

    @Test
    @Remedy("In append() and truncate(), compare the given lease with the database's, and return false if it differs.")
    void aFormerOwnerChangesNothing() throws Exception {
        RemoteConnection former = owner();
        byte[] content = append(former, BLOB, 10, 20);
        RemoteConnection successor = connect();
        assertTrue(successor.replaceLease(LEASE, NEXT_LEASE));
        assertFalse(former.append(LEASE, BLOB, content.length, new byte[1]));
        assertFalse(former.append(LEASE, "new", 0, new byte[1]));
        assertFalse(former.truncate(LEASE, BLOB, content.length));
        assertFalse(former.truncate(LEASE, BLOB, 10));
        assertFalse(former.truncate(LEASE, BLOB, 0));
        assertBlobs(successor, Map.of(BLOB, content));
    }

    @Test
    @Remedy("In append() and truncate(), lock the lease until the commit, as SELECT ... FOR SHARE does.")
    void noChangeCommitsAfterATakeover() throws Exception {
        RemoteConnection former = owner();
        RemoteConnection successor = connect();
        for (int round = 0; round < ROUNDS; round++) {
            String lease = successor.lease();
            CompletableFuture<Boolean> stop = new CompletableFuture<>();
            Future<?> changes = keepChanging(former, lease, 1 + round % 2, stop);
            Map<String, Long> recovered;
            try {
                assertTrue(successor.replaceLease(lease, "successor " + round));
                recovered = Map.copyOf(successor.lengths());
            } finally {
                stop.complete(true);
            }
            changes.get();
            assertEquals(recovered, successor.lengths(), "the former owner has changed a blob after the takeover");
        }
    }

    @Test
    @Remedy("Store the bytes in a binary column, order the rows by numeric offset, and read from the given offset.")
    void appendedBytesAreReadUnchanged() throws Exception {
        RemoteConnection owner = owner();
        int[] sizes = {1, 8, 255, 70_000, 5_000_000, 13};
        byte[] content = append(owner, BLOB, sizes);
        assertBlobs(owner, Map.of(BLOB, content));
        int offset = 0;
        for (int size : sizes) {
            offset += size;
            assertReads(owner, BLOB, offset, content);
        }
    }

    @Test
    @Remedy("Match the whole name of a blob, which has up to 200 characters, and not a prefix.")
    void blobsWithSimilarNamesAreIndependent() throws Exception {
        RemoteConnection owner = owner();
        Map<String, byte[]> blobs = new HashMap<>();
        for (String blob : List.of(BLOB + "0", BLOB + "/0", "1/log", "a".repeat(200), "a".repeat(199) + "b", BLOB)) {
            blobs.put(blob, append(owner, blob, 10, 1 + blobs.size()));
        }
        assertBlobs(owner, blobs);
        assertTrue(owner.truncate(LEASE, BLOB, 0));
        blobs.remove(BLOB);
        assertBlobs(owner, blobs);
    }

    @Test
    @Remedy(
            "In truncate(), delete from the given offset on, forget an empty blob, and return true for the current lease.")
    void truncationRemovesTheEndOfABlob() throws Exception {
        RemoteConnection owner = owner();
        assertTrue(owner.truncate(LEASE, BLOB, 0), "truncate() of a missing blob");
        byte[] content = append(owner, BLOB, 300, 20, 5);
        for (int length : new int[] {325, 320, 300}) {
            assertTrue(owner.truncate(LEASE, BLOB, length), "truncate() to " + length);
            assertBlobs(owner, Map.of(BLOB, Arrays.copyOf(content, length)));
        }
        assertTrue(owner.truncate(LEASE, BLOB, 0));
        assertBlobs(owner, Map.of());
        assertBlobs(owner, Map.of(BLOB, append(owner, BLOB, 7)));
    }

    @Test
    @Remedy("In read(), return the bytes of consecutive appends together, up to about a megabyte.")
    void smallAppendsAreReadInBulk() throws Exception {
        RemoteConnection owner = owner();
        int[] sizes = new int[SMALL_APPENDS];
        Arrays.fill(sizes, 100);
        int parts = assertReads(owner, BLOB, 0, append(owner, BLOB, sizes));
        assertTrue(parts <= BULK_READS_MAX, SMALL_APPENDS + " appends of 100 bytes took " + parts + " reads");
    }

    @Test
    @Remedy("Limit the result of read() by its bytes, to about a megabyte or one append.")
    void aLargeBlobIsReadInParts() throws Exception {
        RemoteConnection owner = owner();
        int[] sizes = new int[LARGE_BLOB_MEGABYTES];
        Arrays.fill(sizes, 1 << 20);
        int parts = assertReads(owner, BLOB, 0, append(owner, BLOB, sizes));
        assertTrue(parts > 1, "one read() has returned " + LARGE_BLOB_MEGABYTES + " MB");
    }

    @Test
    @Remedy("Return true from isTemporary() only for the errors of the database that a new connection can overcome.")
    void anUnknownFailureIsNotTemporary() throws Exception {
        assertFalse(newPlugin(settings(name)).isTemporary(new IllegalStateException("a bug")));
    }

    @Test
    @Remedy("Use the network only in connect(), and let it throw, without a password, if it cannot reach the database.")
    void anUnreachableDatabaseIsNeverEmpty() throws Exception {
        RemoteByteStorage plugin = newPlugin(unreachableSettings());
        assertFalse(plugin.location().isBlank());
        Exception failure = assertThrows(Exception.class, () -> open(plugin, SHORT_TIMEOUT_MILLIS));
        assertFalse(secrets().stream().anyMatch(failure.toString()::contains), "the failure contains a password");
        requireTemporary(failure);
    }

    @Test
    @Remedy("Throw if the connection is lost. Do not reconnect, retry or use a pool, because the server does that.")
    void aLostConnectionIsReported() throws Exception {
        RemoteConnection owner = owner();
        byte[] content = append(owner, BLOB, 10);
        RemoteConnection reader = connect();
        dropConnections();
        requireTemporary(assertThrows(Exception.class, () -> owner.append(LEASE, BLOB, 10, new byte[1])));
        requireTemporary(assertThrows(Exception.class, () -> reader.read(BLOB, 0)));
        assertBlobs(connect(), Map.of(BLOB, content));
    }

    @Test
    @Remedy("In connect(), make the database end a transaction that has been idle for timeoutMillis.")
    void aFrozenOwnerDoesNotKeepTheLeaseLocked() throws Exception {
        RemoteConnection frozen = takeFirstLease(connect(name, SHORT_TIMEOUT_MILLIS));
        CompletableFuture<Boolean> stop = new CompletableFuture<>();
        Future<?> changes = keepChanging(frozen, LEASE, 1, stop);
        try {
            freezeConnections();
            Exception failure = assertThrows(
                    Exception.class,
                    () -> changes.get(patience.toMillis(), TimeUnit.MILLISECONDS),
                    "a change has returned without a response of the database");
            RuleViolation.require(
                    !(failure instanceof TimeoutException),
                    "a change still waits for the database, long after its timeout",
                    "In connect(), set the timeout of the socket to timeoutMillis.");
            requireTemporary(failure.getCause() instanceof Exception cause ? cause : failure);
        } finally {
            stop.complete(true);
        }
        assertTrue(connect().replaceLease(LEASE, NEXT_LEASE));
    }

    @Test
    @Remedy("In connect(), request synchronous commits, whatever the default of the database is.")
    void committedChangesSurviveACrashOfTheDatabase() throws Exception {
        RemoteConnection owner = owner();
        append(owner, "deleted", 10);
        assertTrue(owner.truncate(LEASE, "deleted", 0));
        byte[] content = append(owner, BLOB, 10, 20, 30);
        crashDatabase();
        RemoteConnection successor = connect();
        assertEquals(LEASE, successor.lease());
        assertBlobs(successor, Map.of(BLOB, content));
    }
}
