package io.zookit.tck;

import static io.zookit.tck.RuleViolation.require;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.spi.storage.RemoteStorageProvider;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.StorageProvider;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Contract test for a storage that keeps its data in local files, written by any library. The storage must lock the
 * files against other servers, and data that the storage reported as durable must survive power loss.
 *
 * <p>The storage runs in a second Java process, which is suspended at each force and after each call that guarantees
 * durability. At these points an arbitrary part of the unforced data is discarded, and the storage must open the result
 * with all durable data intact. The test detects forces through {@code FileChannel}, {@code FileDescriptor} and mapped
 * buffers, and files opened for synchronous writes. It cannot detect forces in native code; see
 * {@link #syncsInNativeCode}. That test requires Linux and is skipped elsewhere. Another one kills the process. A storage that writes through
 * {@code io.zookit.disk} can use {@link CrashContract}, which covers every call.
 */
public abstract class StorageFilesContract {
    @RegisterExtension
    static final TimeLimitedContract RULES = TimeLimitedContract.within(Duration.ofMinutes(30));

    /** Only a {@link Storage} can lack the lock, because the server locks the directories of a byte storage. */
    static final String LOCK_REMEDY =
            "In open(), take a DirectoryLock before any other access, and hold it until close().";

    private static final String NATIVE_HINT =
            "if the engine syncs in native code, as SQLite and RocksDB do, override syncsInNativeCode() in this test";
    private static final int SEEDS = 2;
    private static final int STEPS = 20;
    private static final int STATES_MAX = 30;
    private static final int KILLS = 4;
    private static final int NATIVE_KILLS = 12;
    private static final int STEPS_UNTIL_KILL = 1_000;
    private static final int CALLS_BEFORE_KILL_MAX = 200;

    @TempDir
    Path directory = Path.of("");

    /** Constructor for subclasses. */
    protected StorageFilesContract() {}

    /** Returns the provider. As in a server, its class and constructor must be public. */
    protected abstract StorageProvider provider();

    /** Returns the plugin's settings by name, without the prefix. Omitted settings have their defaults. */
    protected Map<String, String> settings() {
        return Map.of();
    }

    /**
     * Returns whether a new file's name is durable only after its directory is forced, as POSIX specifies. Return
     * {@code false} if the storage relies on file systems such as ext4 and XFS, where forcing the file suffices.
     */
    protected boolean namesNeedForcedDirectory() {
        return true;
    }

    /**
     * Returns whether the storage syncs its files in native code, as RocksDB and SQLite do. The power loss test cannot see
     * such syncs, so it is reported as skipped, with what remains untested, and the process is killed more often instead.
     */
    protected boolean syncsInNativeCode() {
        return false;
    }

    private Storage newStorage(Path place) {
        return PluginUnderTest.create(provider(), settings(), data(place), log(place));
    }

    private static Path data(Path place) {
        return place.resolve("data");
    }

    private static Path log(Path place) {
        return place.resolve("log");
    }

    private Path newPlace(String name) throws IOException {
        Path place = directory.resolve(name);
        Files.createDirectories(data(place));
        Files.createDirectories(log(place));
        return place;
    }

    /** Precedes each test, which would otherwise report data outside the directories as a missing lock or sync. */
    @BeforeEach
    @Remedy("Commit in sync() and put(), and find the existing data in open().")
    void theDataIsInTheDirectories() throws IOException {
        require(
                !(provider() instanceof RemoteStorageProvider),
                "a remote storage has no files",
                "Replace this test with one that extends RemoteStorageContract.");
        new LocalDataCheck((data, log) -> PluginUnderTest.create(provider(), settings(), data, log)).run(directory);
    }

    @Test
    @Remedy("Release the files in close(), and change nothing in close() after a refused open().")
    void aSecondStorageOfTheSameProcessIsRefusedAndHarmsNothing() throws IOException, InterruptedException {
        Path place = newPlace("shared");
        try (Storage first = newStorage(place)) {
            first.open();
            first.values().put("epoch", new byte[] {1});
            assertRefused(place);
            first.values().put("epoch", new byte[] {2});
            Process other = start(place, ProcessBuilder.Redirect.DISCARD);
            other.getOutputStream().close();
            require(
                    other.waitFor() != 0,
                    "a failed second open released the lock of the first storage: a process loses its locks on a file"
                            + " when it closes any descriptor of that file",
                    "Open the lock's file only once in a process, as DirectoryLock in zookit-disk does.");
        }
        try (Storage next = newStorage(place)) {
            next.open();
            assertArrayEquals(new byte[] {2}, next.values().get("epoch"));
        }
    }

    /** Starts a process that opens the storage and writes some data. */
    private Process start(Path place, ProcessBuilder.Redirect errors) throws IOException {
        return new ProcessBuilder(
                        StorageProcess.command(List.of(), provider(), settings(), data(place), log(place), 1, 5))
                .redirectError(errors)
                .start();
    }

    private void assertRefused(Path place) {
        Storage second = newStorage(place);
        try {
            assertThrows(StorageException.class, second::open);
        } catch (AssertionError accepted) {
            throw new RuleViolation(
                    "a second storage has not refused the same files with a StorageException", LOCK_REMEDY, accepted);
        } finally {
            second.close();
        }
    }

    @Test
    @Remedy("Commit before sync() and put() return, recover in open(), and use no lock that outlives its process.")
    void aStorageOfAnotherProcessIsRefusedUntilThatProcessIsGone() throws IOException, InterruptedException {
        Path place = newPlace("shared");
        Process holder = start(place, ProcessBuilder.Redirect.INHERIT);
        try {
            BufferedReader output =
                    new BufferedReader(new InputStreamReader(holder.getInputStream(), StandardCharsets.UTF_8));
            requireProcess(StorageProcess.OPEN.equals(output.readLine()));
            assertRefused(place);
        } finally {
            holder.destroyForcibly().waitFor();
        }
        try (Storage next = newStorage(place)) {
            next.open();
            InterruptedWorkload.after(1, 5, Integer.MAX_VALUE).verify(next);
        }
    }

    @Test
    @Remedy("Commit before sync() returns, and make put() and deletions atomic. Recover in open().")
    void durableDataSurvivesAKill() throws IOException, InterruptedException {
        for (long seed = 1; seed <= (syncsInNativeCode() ? NATIVE_KILLS : KILLS); seed++) {
            Path place = newPlace("killed-" + seed);
            int begun = runUntilKilled(place, seed, 1 + new Random(seed).nextInt(CALLS_BEFORE_KILL_MAX));
            CrashWorkload workload = InterruptedWorkload.after(seed, STEPS_UNTIL_KILL, begun - 1);
            try (Storage storage = newStorage(place)) {
                storage.open();
                workload.verify(storage);
                workload.run(storage, 2);
                workload.verify(storage);
            } catch (RuntimeException | AssertionError e) {
                throw workload.failure("after a kill during call " + begun + " of seed " + seed, e);
            }
            DirectoryFixture.delete(place);
        }
    }

    /** Kills a process soon after it has begun a number of calls, and returns how many it had begun by then. */
    private int runUntilKilled(Path place, long seed, int calls) throws IOException, InterruptedException {
        List<String> options = List.of("-XX:TieredStopAtLevel=1", "-D" + StorageProcess.REPORT_CALLS + "=true");
        Process process = new ProcessBuilder(StorageProcess.command(
                        options, provider(), settings(), data(place), log(place), seed, STEPS_UNTIL_KILL))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        int begun = 0;
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (line.endsWith(StorageProcess.CALL) && ++begun == calls) {
                    // Unlike the method of Process, this one leaves the output readable.
                    process.toHandle().destroyForcibly();
                }
            }
        } finally {
            process.destroyForcibly().waitFor();
        }
        requireProcess(begun >= calls);
        return begun;
    }

    private static void requireProcess(boolean succeeded) {
        require(
                succeeded,
                "the storage's process has failed",
                "Correct the error in the output of this test. The provider needs a public constructor without parameters.");
    }

    @Test
    @Remedy("Force the changed files and directories before sync(), put(), a truncation or a deletion returns.")
    void durableDataSurvivesPowerLoss() throws IOException, InterruptedException {
        if (syncsInNativeCode()) {
            String untested =
                    "NOT TESTED: power loss of the storage " + provider().id() + ", which syncs in native code."
                            + " A kill keeps the page cache, so the tests do not notice a missing sync. Power off a virtual machine to test that";
            // Maven prints the number of skipped tests, but not their reasons.
            System.getLogger(StorageFilesContract.class.getName()).log(System.Logger.Level.WARNING, untested);
            abort(untested);
        }
        assumeTrue(SuspendableProcess.isPossible(), "power loss can be simulated only on Linux");
        for (long seed = 1; seed <= SEEDS; seed++) {
            Path place = newPlace("powered-" + seed);
            Path shelf = Files.createDirectories(directory.resolve("shelf-" + seed));
            try (PowerLossDirectory folder = new PowerLossDirectory(place, shelf, namesNeedForcedDirectory())) {
                PowerCuts cuts = new PowerCuts(folder, seed);
                long current = seed;
                try (SuspendableProcess process = SuspendableProcess.start(
                        options -> StorageProcess.command(
                                options, provider(), settings(), data(place), log(place), current, STEPS),
                        cuts)) {
                    requireProcess(process.run(StorageProcess.OPEN));
                }
                require(
                        cuts.states > STEPS / 2,
                        "only " + cuts.states + " states were tried",
                        "Force the files in Java or, " + NATIVE_HINT + ".");
            }
        }
    }

    /** Simulates power loss each time the process is suspended, and opens the surviving files. */
    private final class PowerCuts implements SuspendableProcess.Observer {
        private final PowerLossDirectory folder;
        private final long seed;
        private final Random random;
        private int states;

        PowerCuts(PowerLossDirectory folder, long seed) {
            this.folder = folder;
            this.seed = seed;
            random = new Random(seed);
        }

        @Override
        public void stopped(int callsBegun, int callsReturned, List<Long> writtenThrough) throws IOException {
            folder.observe();
            for (long inode : writtenThrough) {
                folder.forced(inode);
            }
            if (states == STATES_MAX) {
                return;
            }
            states++;
            Path left = directory.resolve("left-" + seed + "-" + states);
            folder.survive(left, random);
            CrashWorkload workload = InterruptedWorkload.after(seed, STEPS, callsReturned);
            try (Storage storage = newStorage(left)) {
                storage.open();
                workload.verify(storage);
                workload.run(storage, 2);
            } catch (RuntimeException | AssertionError e) {
                throw workload.failure(
                        "after a loss of power " + (callsBegun > callsReturned ? "during" : "after") + " call "
                                + callsBegun
                                + " of seed " + seed + " (not forced at that moment: " + folder.unforced() + "; "
                                + NATIVE_HINT + ")",
                        e);
            }
            DirectoryFixture.delete(left);
        }

        @Override
        public void forced(long inode) throws IOException {
            folder.forced(inode);
        }

        @Override
        public void forced(long inode, long start, long end) throws IOException {
            folder.forced(inode, start, end);
        }
    }
}
