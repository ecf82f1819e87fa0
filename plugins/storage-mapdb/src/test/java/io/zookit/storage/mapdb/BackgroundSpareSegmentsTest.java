package io.zookit.storage.mapdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.disk.DiskBlocks;
import io.zookit.disk.UnfinishedFiles;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.StorageException;
import io.zookit.tck.SimulatedDisk;
import io.zookit.tck.TestClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
final class BackgroundSpareSegmentsTest {
    private static final Path DIRECTORY = Path.of("/log");
    private static final int BYTES = 3 * DiskBlocks.BYTES;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final List<Thread> threads = new ArrayList<>();
    private final BackgroundSpareSegments spares =
            new BackgroundSpareSegments(disk, ServerClock.system(), DIRECTORY, BYTES, this::thread);

    private Thread thread(Runnable work) {
        Thread thread = new Thread(work, "prefill");
        threads.add(thread);
        return thread;
    }

    @BeforeEach
    void makeTheDirectory() throws IOException {
        disk.createDirectories(DIRECTORY);
    }

    @AfterEach
    void everyThreadIsOverAfterClosing() {
        spares.close();
        spares.close();
        assertTrue(threads.stream().noneMatch(Thread::isAlive));
    }

    private void requestAndAwait() {
        spares.request(0);
        // The thread takes the monitor to deliver; nothing here depends on how long that takes.
        while (!spares.isReady()) {
            Thread.onSpinWait();
        }
    }

    private void takeAndDiscard(long bytesMin, boolean filled, long room) {
        SpareFile spare = spares.take(bytesMin);
        assertEquals(filled, spare.isFilled());
        assertEquals(room, spare.bytes());
        assertEquals(filled ? room : 0, spare.volume().length());
        spare.discard(disk);
    }

    @Test
    void closingSucceedsAfterACleanupJobHasDeletedTheFile() throws IOException {
        requestAndAwait();
        disk.delete(DIRECTORY.resolve("unfinished.log.spare"));

        spares.close();

        assertEquals(List.of(), disk.list(DIRECTORY));
    }

    @Test
    void closingEndsThePauseAfterAStepThatTookVeryLong() {
        AtomicLong hours = new AtomicLong();
        ServerClock slow = new ServerClock() {
            @Override
            public long wallMillis() {
                return 0;
            }

            @Override
            public long monotonicNanos() {
                return TimeUnit.HOURS.toNanos(hours.incrementAndGet());
            }
        };
        BackgroundSpareSegments paused = new BackgroundSpareSegments(disk, slow, DIRECTORY, 3L << 20, this::thread);
        paused.request(0);
        while (threads.get(0).getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        paused.close();
        assertEquals(List.of(), disk.files());
    }

    /** The log thread wishes for files, and its write is durable by then. */
    @Test
    void logContinuesWithoutAThreadAndGetsAFileLater() {
        TestClock clock = new TestClock(Instant.EPOCH);
        AtomicBoolean hasThreads = new AtomicBoolean();
        BackgroundSpareSegments poor = new BackgroundSpareSegments(
                disk, clock, DIRECTORY, BYTES, work -> hasThreads.get() ? thread(work) : new MissingThread());
        poor.request(0);
        assertFalse(poor.isReady());
        poor.take(1).discard(disk);
        hasThreads.set(true);
        poor.request(0);
        assertEquals(List.of(), threads, "the next try comes later");
        clock.forward(Duration.ofMinutes(1));
        poor.request(0);
        assertEquals(1, threads.size());
        poor.close();
    }

    /** The system has no room for it. */
    private static final class MissingThread extends Thread {
        @Override
        public synchronized void start() {
            throw new OutOfMemoryError("unable to create native thread, as a test wants it");
        }
    }

    @Test
    void aFileIsFilledAheadWhenItIsWishedFor() {
        requestAndAwait();
        spares.request(0);
        takeAndDiscard(1, true, BYTES);
        assertFalse(spares.isReady());
        assertEquals(List.of(), disk.files());
    }

    @Test
    void emptyFileIsReturnedImmediatelyIfNoneWasRequested() {
        takeAndDiscard(BYTES, false, BYTES);
        takeAndDiscard(BYTES, false, BYTES);
    }

    @Test
    void largeFileHasEnoughSpace() {
        requestAndAwait();
        takeAndDiscard(10 * BYTES, false, 10 * BYTES);
        takeAndDiscard(1, true, BYTES);
    }

    @Test
    void aFileThatNoLogTakesWaitsForTheNextStart() {
        requestAndAwait();
        spares.close();
        assertEquals(List.of(DIRECTORY.resolve(SpareFile.KEPT)), disk.files());
        BackgroundSpareSegments next = again(BYTES);
        assertTrue(next.isReady());
        SpareFile spare = next.take(1);
        assertTrue(spare.isFilled());
        assertEquals(BYTES, spare.volume().length());
        assertTrue(UnfinishedFiles.isOne(String.valueOf(spare.volume().path().getFileName())));
        spare.discard(disk);
        assertEquals(List.of(), disk.files());
    }

    @Test
    void aFileOfAnotherLengthIsDeletedAtTheNextStart() {
        requestAndAwait();
        spares.close();
        assertFalse(again(2 * BYTES).isReady());
        assertEquals(List.of(), disk.files());
    }

    private BackgroundSpareSegments again(long bytes) {
        return new BackgroundSpareSegments(disk, ServerClock.system(), DIRECTORY, bytes, this::thread);
    }

    @Test
    void logContinuesWithEmptyFilesUntilItIsClosed() {
        requestAndAwait();
        spares.close();
        spares.request(0);
        takeAndDiscard(1, false, BYTES);
    }

    @Test
    void failurePropagatesToTheCallerThatNeedsTheFile() {
        disk.usableBytes(DiskBlocks.BYTES - 1);
        StorageException e = assertThrows(StorageException.class, () -> spares.take(1));
        assertTrue(e.getMessage().contains("preAllocSize"), e.getMessage());
        disk.usableBytes(2 * BYTES);
        takeAndDiscard(1, false, BYTES);
    }

    @Test
    void lowDiskSpaceShrinksFilesAndDisablesPreallocation() {
        disk.usableBytes(2 * BYTES - 1);
        spares.request(0);
        takeAndDiscard(1, false, BYTES);
        disk.usableBytes(2 * DiskBlocks.BYTES);
        takeAndDiscard(1, false, DiskBlocks.BYTES);
        takeAndDiscard(2 * DiskBlocks.BYTES, false, 2 * DiskBlocks.BYTES);
        assertFalse(spares.isReady());
    }

    /** Reason: the log wishes for one with each write, and on a full disk each attempt takes the room that the writes need. */
    @Test
    void afterAFailureNoFileIsFilledForAWhile() throws InterruptedException {
        TestClock clock = new TestClock(Instant.EPOCH);
        BackgroundSpareSegments retrying = new BackgroundSpareSegments(disk, clock, DIRECTORY, BYTES, this::thread);
        disk.failFrom(2);
        retrying.request(0);
        threads.get(0).join();
        disk.heal();
        retrying.request(0);
        clock.forward(Duration.ofSeconds(59));
        retrying.request(0);
        assertEquals(1, threads.size());
        clock.forward(Duration.ofSeconds(1));
        retrying.request(0);
        threads.get(1).join();
        assertTrue(retrying.isReady());
        retrying.take(1).discard(disk);
        retrying.request(0);
        assertEquals(3, threads.size(), "the last attempt was not in vain");
        threads.get(2).join();
        retrying.close();
        assertEquals(List.of(DIRECTORY.resolve(SpareFile.KEPT)), disk.files());
    }

    @ParameterizedTest
    @CsvSource({"0, 4", "5, 5", "100, 6"})
    void aFileHoldsTheWritesOfAMinuteWithinBounds(long writtenMegabytes, long expectedMegabytes) {
        LogGrowthRate rate = new LogGrowthRate();
        rate.fileBegins(0, BYTES);
        try (BackgroundSpareSegments first = again(6 << 20)) {
            first.request(rate.wantedBytes(TimeUnit.MINUTES.toNanos(1), BYTES + (writtenMegabytes << 20)));
            while (!first.isReady()) {
                Thread.onSpinWait();
            }
        }
        try (BackgroundSpareSegments restarted = again(6 << 20)) {
            assertFalse(restarted.take((expectedMegabytes << 20) + 1).isFilled());
            assertEquals(expectedMegabytes << 20, restarted.take(1).filledBytes());
        }
    }
}
