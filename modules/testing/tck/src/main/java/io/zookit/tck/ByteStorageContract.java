package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.BlobStore;
import io.zookit.spi.storage.ByteStorage;
import io.zookit.spi.storage.ByteStorageProvider;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.framed.FramedStorage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;

/**
 * Contract test for a {@link ByteStorage}. It checks each method directly, and then runs the contracts for the log, snapshots,
 * values and archive that the server builds on it. {@link StorageFilesContract} checks what survives a crash.
 */
public abstract class ByteStorageContract {
    @RegisterExtension
    static final TimeLimitedContract RULES = TimeLimitedContract.within(Duration.ofMinutes(5));

    private static final System.Logger LOG = System.getLogger(ByteStorageContract.class.getName());
    private static final String NAME = "log.1.0";

    /** Its name has that of the other blob as a prefix, which a range scan in a database can confuse. */
    private static final String NEIGHBOR = "log.1.00";

    private static final int DAMAGED_RECORDS = 50;
    private static final int DELETED_MEGABYTES = 16;

    private final RecentCalls calls = new RecentCalls();

    @RegisterExtension
    final TestExecutionExceptionHandler listCalls = (context, failure) -> {
        throw failure instanceof AssertionError ? explained(context.getRequiredTestMethod(), failure) : failure;
    };

    @TempDir
    Path directory = Path.of("");

    /** Constructor for subclasses. */
    protected ByteStorageContract() {}

    /** Returns the provider. */
    protected abstract ByteStorageProvider provider();

    /** Returns the plugin's settings by name, without the prefix. Omitted settings have their defaults. */
    protected Map<String, String> settings() {
        return Map.of();
    }

    /**
     * Returns whether the engine can crash the JVM if its files are damaged, as LMDB does. The test with such files is then reported as
     * skipped.
     */
    protected boolean crashesOnDamage() {
        return false;
    }

    /** Adds the last calls to a failure. The remedies of the nested contracts are replaced, because they refer to the server's code. */
    AssertionError explained(Method test, Throwable failure) throws Throwable {
        String reason = RecentCalls.reason(failure);
        Method location = ByteStorageContract.class.getDeclaredMethod("theDataIsInTheDirectories");
        try {
            RULES.runRule(location, () -> {
                checkLocation();
                return null;
            });
        } catch (AssertionError misplaced) {
            // A storage that cannot be opened, or that retains the data of other tests, fails most tests for that
            // reason.
            if (misplaced.getCause() instanceof RuleViolation) {
                misplaced.addSuppressed(failure);
                return misplaced;
            }
        }
        if (StorageContract.class.isAssignableFrom(test.getDeclaringClass())
                && reason.endsWith(FailureText.remedy(test))) {
            reason = reason.replace(FailureText.remedy(test), "") + FailureText.REMEDY
                    + "The server implements this rule with the calls below. First fix any failure of the tests that are not nested."
                    + " Then check that these calls are thread-safe, and that their effects survive close() and open().";
        }
        return new AssertionError(reason + calls.describe("The last calls to the plugin, without reads"), failure);
    }

    private ByteStorage newPlugin() {
        return provider()
                .byteStorage(new ContractContext(provider(), settings(), ServerClock.system(), directory, directory));
    }

    private Path subdirectory(String name) throws IOException {
        return Files.createDirectories(directory.resolve(name));
    }

    private StorageFixture newFixture() throws IOException {
        return new ByteStorageFixture(this::newPlugin, subdirectory("data"), subdirectory("log"), calls);
    }

    private interface Check {
        void run(BlobStore blobs) throws Exception;
    }

    /** Runs the steps on each of the two stores, and reopens the storage between them. */
    private void withEachStore(Check... steps) throws Exception {
        for (String store : List.of("log", "snapshots")) {
            for (Check step : steps) {
                ByteStorage plugin = new FaultyByteStorage(newPlugin(), List.of(), calls);
                try {
                    plugin.open(subdirectory(store + "-data"), subdirectory(store + "-log"));
                    step.run(store.equals("log") ? plugin.log() : plugin.snapshots());
                } finally {
                    plugin.close();
                }
            }
        }
    }

    private static void append(BlobStore blobs, String name, int... sizes) throws Exception {
        for (int size : sizes) {
            blobs.append(name, blobs.length(name), LogRecords.record(size, size));
        }
        blobs.sync(name);
    }

    /** Asserts the content of a blob, as read from each offset at which an append began. */
    private static void assertContent(BlobStore blobs, String name, int... sizes) throws Exception {
        ByteArrayOutputStream expected = new ByteArrayOutputStream();
        List<Integer> offsets = new ArrayList<>(List.of(0));
        for (int size : sizes) {
            expected.write(LogRecords.record(size, size));
            offsets.add(expected.size());
        }
        assertEquals(
                expected.size(),
                blobs.length(name),
                "length(" + name + ") must count the appended bytes, without truncated or deleted ones");
        assertEquals(
                sizes.length > 0 ? 1 : 0,
                blobs.names().stream().filter(name::equals).count(),
                "names() must list " + name + " once if it has bytes, and otherwise omit it");
        for (int offset : offsets) {
            ByteArrayOutputStream found = new ByteArrayOutputStream();
            byte[] part;
            do {
                part = blobs.read(name, (long) offset + found.size());
                found.write(part);
            } while (part.length > 0 && found.size() <= expected.size());
            assertArrayEquals(
                    Arrays.copyOfRange(expected.toByteArray(), offset, expected.size()),
                    found.toByteArray(),
                    "read(" + name + ", " + offset
                            + ") and the reads after it must return the appended bytes, and then an empty array");
        }
    }

    @Test
    @Remedy("For an unknown name, return 0 from length() and no bytes from read(), and ignore delete().")
    void aMissingBlobIsEmptyAndCanBeDeleted() throws Exception {
        withEachStore(blobs -> {
            assertContent(blobs, NAME);
            blobs.delete(NAME);
        });
    }

    @Test
    @Remedy("Make append() visible at once. In a database, order the rows of a blob by numeric offset.")
    void appendedBytesAreReadUnchanged() throws Exception {
        int[] sizes = {1, 255, 70_000, 3_000_000, 13};
        withEachStore(
                blobs -> {
                    blobs.append(NEIGHBOR, 0, LogRecords.record(9, 9));
                    assertContent(blobs, NEIGHBOR, 9);
                    append(blobs, NAME, sizes);
                },
                blobs -> assertContent(blobs, NAME, sizes));
    }

    @Test
    @Remedy("In truncate(), delete from the given offset on, and match the whole name, not a prefix.")
    void truncationAffectsOnlyTheEndOfOneBlob() throws Exception {
        withEachStore(
                blobs -> {
                    append(blobs, NAME, 300, 20, 1_000, 5);
                    append(blobs, NEIGHBOR, 400, 7);
                    blobs.truncate(NAME, 1_325);
                    blobs.truncate(NAME, 320);
                    assertContent(blobs, NAME, 300, 20);
                    append(blobs, NAME, 8);
                },
                blobs -> {
                    assertContent(blobs, NAME, 300, 20, 8);
                    assertContent(blobs, NEIGHBOR, 400, 7);
                });
    }

    @Test
    @Remedy("Remove all parts of the blob in delete(), and compact the engine's files in reclaimSpace().")
    void theSpaceOfADeletedBlobIsFreedOrReused() throws Exception {
        long first = bytesAfterDeleting(NAME);
        if (first < (long) DELETED_MEGABYTES << 19) {
            return;
        }
        // An engine may reuse its pages only after further transactions.
        long before = bytesAfterDeleting("log.2.0");
        bytesAfterDeleting("log.3.0");
        long growth = bytesAfterDeleting("log.4.0") - before;
        assertTrue(
                growth < (long) DELETED_MEGABYTES << 20,
                "the files have grown by " + growth
                        + " bytes, although delete() and reclaimSpace() followed each new blob,"
                        + " so the disk would fill up. Implement reclaimSpace() to compact the engine's files");
        LOG.log(
                System.Logger.Level.WARNING,
                "The storage engine " + provider().id()
                        + " reuses the space of deleted blobs, but does not shrink its files."
                        + " A purge therefore cannot end a shortage of disk space. Implement reclaimSpace() if the engine can shrink them");
    }

    /** Writes and deletes a large blob in each store, and returns the size of all files. */
    private long bytesAfterDeleting(String name) throws Exception {
        withEachStore(
                blobs -> {
                    Random random = new Random(name.hashCode());
                    for (int part = 0; part < DELETED_MEGABYTES; part++) {
                        byte[] bytes = new byte[1 << 20];
                        random.nextBytes(bytes);
                        blobs.append(name, (long) part * bytes.length, bytes);
                    }
                    blobs.sync(name);
                },
                blobs -> {
                    blobs.delete(name);
                    blobs.reclaimSpace();
                });
        return LocalDataCheck.fileBytes(directory);
    }

    @Test
    @Remedy("Commit in sync() and put(), and find the existing blobs in open().")
    void theDataIsInTheDirectories() throws IOException {
        checkLocation();
    }

    private void checkLocation() throws IOException {
        new LocalDataCheck((data, log) -> new FramedStorage(newPlugin(), data, log, ServerClock.system()))
                .run(directory);
    }

    @Test
    @Remedy("In open(), put log() into the log directory, and everything else into the data directory.")
    void theValuesOutliveTheLog() throws Exception {
        byte[] value = {1, 2, 3, 4};
        ByteStorage first = newPlugin();
        try {
            first.open(subdirectory("data"), subdirectory("log"));
            append(first.log(), NAME, 100);
            first.put("position", value);
        } finally {
            first.close();
        }
        ByteStorage second = newPlugin();
        try {
            second.open(subdirectory("data"), subdirectory("empty-log"));
            assertArrayEquals(value, second.get("position"), "the values must be in the data directory");
            assertEquals(0, second.log().length(NAME), "the log must be in the log directory, apart from the values");
        } finally {
            second.close();
        }
    }

    /**
     * The engine may hide the corruption or pass it on, because the server has checksums. It must not report it as
     * another kind of failure.
     */
    @Test
    @Remedy("In isCorruption(), recognize each exception that the engine throws for a corrupt file.")
    void damageOfTheEnginesFilesIsReportedAsDamage() throws IOException {
        if (crashesOnDamage()) {
            String untested = "NOT TESTED: corrupt files of the storage engine "
                    + provider().id() + ". A member that crashes on them cannot repair itself";
            LOG.log(System.Logger.Level.WARNING, untested);
            abort(untested);
        }
        // After a crash in native code, nothing can be reported.
        LOG.log(
                System.Logger.Level.INFO,
                "Calling open() and read() on corrupt files. If the JVM crashes now, enable the engine's checksums,"
                        + " or override crashesOnDamage() in this test");
        Path intact = subdirectory("intact");
        try (Storage storage = framed(intact)) {
            storage.open();
            for (long zxid = 1; zxid <= DAMAGED_RECORDS; zxid++) {
                storage.log().append(zxid, LogRecords.record(zxid, 1_000));
                storage.log().sync();
            }
            try (SnapshotWriter writer = storage.snapshots().write(1)) {
                WrittenSnapshot.writeRandom(1, 200, writer);
            }
            storage.values().put("position", LogRecords.record(0, 20));
        }
        List<Path> files;
        try (Stream<Path> all = Files.walk(intact)) {
            files = all.map(intact::relativize).toList();
        }
        for (Path file : files) {
            long length = Files.isRegularFile(intact.resolve(file)) ? Files.size(intact.resolve(file)) : 0;
            for (long offset : length == 0 ? new long[0] : new long[] {0, length / 2, length - 1}) {
                Path copy = Files.createTempDirectory(directory, "damaged");
                for (Path each : files.subList(1, files.size())) {
                    Files.copy(intact.resolve(each), copy.resolve(each));
                }
                overwrite(copy.resolve(file), offset);
                assertIntactOrDamaged(copy, file + " at offset " + offset);
            }
        }
    }

    private Storage framed(Path parent) throws IOException {
        return new FramedStorage(
                newPlugin(),
                Files.createDirectories(parent.resolve("data")),
                Files.createDirectories(parent.resolve("log")),
                ServerClock.system());
    }

    private static void overwrite(Path file, long offset) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            byte[] noise = new byte[(int) Math.min(64, channel.size() - offset)];
            new Random(offset).nextBytes(noise);
            channel.write(ByteBuffer.wrap(noise), offset);
        }
    }

    private void assertIntactOrDamaged(Path parent, String where) throws IOException {
        try (Storage storage = framed(parent)) {
            storage.open();
            byte[] value = storage.values().get("position");
            assertTrue(
                    value == null || Arrays.equals(value, LogRecords.record(0, 20)),
                    "a wrong value after corruption of " + where);
            for (long zxid : storage.snapshots().zxids()) {
                storage.snapshots().read(zxid, SnapshotSink.discarding(() -> {}));
            }
            try (LogReader reader = storage.log().read(0)) {
                for (long zxid = 1; reader.next(); zxid++) {
                    assertArrayEquals(LogRecords.record(zxid, 1_000), LogRecords.bytes(reader.record()), where);
                }
            }
        } catch (StorageException failure) {
            if (!failure.isDamage()) {
                throw new AssertionError(
                        "isCorruption must return true for corruption of " + where
                                + ", or a member cannot repair itself: " + failure,
                        failure);
            }
        }
    }

    @Test
    @Remedy("In delete(), remove all parts and the cached length, and match the whole name, not a prefix.")
    void theNameOfADeletedBlobCanBeUsedAgain() throws Exception {
        withEachStore(
                blobs -> {
                    append(blobs, NAME, 300, 20);
                    append(blobs, NEIGHBOR, 7);
                    blobs.delete(NAME);
                    assertContent(blobs, NAME);
                    append(blobs, NAME, 5);
                },
                blobs -> {
                    assertContent(blobs, NAME, 5);
                    assertContent(blobs, NEIGHBOR, 7);
                });
    }

    @Nested
    final class Log extends LogStoreContract {
        @Override
        protected StorageFixture newStorage() throws IOException {
            return newFixture();
        }
    }

    @Nested
    final class Snapshots extends SnapshotStoreContract {
        @Override
        protected StorageFixture newStorage() throws IOException {
            return newFixture();
        }
    }

    @Nested
    final class Values extends ValueStoreContract {
        @Override
        protected StorageFixture newStorage() throws IOException {
            return newFixture();
        }
    }

    @Nested
    final class Archive extends StorageArchiveContract {
        @Override
        protected StorageFixture newStorage() throws IOException {
            return newFixture();
        }

        /** Not a test here, because the server's formats have no read-only view. */
        @Override
        void aViewReadsTheDurableDataAndLeavesTheStorageUsable() {}

        /** Not a test here, because the server's formats have no read-only view. */
        @Override
        void aViewFindsCorruptionWhileTheStorageIsOpen() {}
    }
}
