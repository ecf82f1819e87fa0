package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Preallocates one zero-filled file for the next transaction log segment on a background thread, so that the log thread
 * does not write zeros while clients wait. Each file gets its own thread, which exits when the file is complete.
 */
final class BackgroundSpareSegments implements SpareSegments {
    private static final Logger LOGGER = LoggerFactory.getLogger(BackgroundSpareSegments.class);

    /** State of the preallocation. Guarded by the enclosing instance. */
    private enum State {
        /** No file is available or requested. */
        IDLE,
        /** A file has been requested and is being filled. */
        WANTED,
        /** {@link #spare} is available. */
        READY,
        /** No further files are prepared. */
        CLOSED
    }

    /** Length of the pause after each fill step, as a multiple of the duration of that step. */
    private static final int PAUSES_PER_STEP = 3;

    /**
     * Delay after a failed preallocation. The log requests a spare file on every write, and an immediate retry would
     * fail the same way.
     */
    private static final long RETRY_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Recovery reads all unused zeros, so a log that grows slowly gets files of this size. */
    static final long FILLED_BYTES_MIN = 4 << 20;

    private static final String NAME = "log.spare";

    private final DiskCalls disk;
    private final ServerClock clock;
    private final Path directory;
    private final long bytes;
    private final ThreadFactory threads;
    private State state;
    private @Nullable SpareFile spare;
    private @Nullable Thread thread;
    private boolean wasInVain;
    private long triedNanos;
    private final CountDownLatch closes = new CountDownLatch(1);
    /** Used only by the background thread. */
    private long stepBeganNanos;

    /**
     * Creates the preallocator and reuses the spare file of the previous run, if there is one.
     *
     * @param directory the directory in which files are created
     * @param bytes the largest size of an ordinary segment
     * @param threads creates one thread per file; {@link #close} waits for that thread
     */
    BackgroundSpareSegments(DiskCalls disk, ServerClock clock, Path directory, long bytes, ThreadFactory threads) {
        this.disk = disk;
        this.clock = clock;
        this.directory = directory;
        this.bytes = bytes;
        this.threads = threads;
        this.spare = left();
        this.state = spare == null ? State.IDLE : State.READY;
    }

    private @Nullable SpareFile left() {
        try {
            return SpareFile.kept(disk, directory, NAME, filledBytes(0), bytes);
        } catch (StorageException e) {
            LOGGER.warn("Cannot reuse the preallocated log file: {}", e.getMessage());
            return null;
        }
    }

    private long filledBytes(long wantedBytes) {
        return Math.min(bytes, Math.max(FILLED_BYTES_MIN, wantedBytes));
    }

    private void prepare(long length) {
        SpareFile made = null;
        stepBeganNanos = clock.monotonicNanos();
        try {
            made = usableBytes() < 2 * bytes
                    ? null
                    : SpareFile.filled(disk, directory, NAME, length, this::stopsAfterPause);
        } catch (StorageException e) {
            // The log continues without a spare file. If the disk is full, the log's next write fails and stops the
            // log.
            LOGGER.warn("Cannot preallocate a log file: {}", e.getMessage());
        }
        deliver(made);
    }

    private synchronized void deliver(@Nullable SpareFile made) {
        spare = made;
        wasInVain = made == null;
        triedNanos = clock.monotonicNanos();
        if (state != State.CLOSED) {
            state = made == null ? State.IDLE : State.READY;
        }
    }

    /**
     * Pauses between two zero-fill steps and returns whether to stop filling. The pause frees the disk for the
     * transaction log; without it, every fsync of the log would wait for a whole step.
     */
    private boolean stopsAfterPause() {
        long stepMillis = TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - stepBeganNanos);
        try {
            boolean stops = closes.await(PAUSES_PER_STEP * stepMillis, TimeUnit.MILLISECONDS);
            stepBeganNanos = clock.monotonicNanos();
            return stops;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    @Override
    public synchronized void request(long wantedBytes) {
        boolean isTooEarly = wasInVain && clock.monotonicNanos() - triedNanos < RETRY_NANOS;
        if (state == State.IDLE && !isTooEarly) {
            state = State.WANTED;
            thread = threads.newThread(() -> prepare(filledBytes(wantedBytes)));
            start(thread);
        }
    }

    /** Starts the thread. Preallocation is only an optimization, so a failure must not reach the log thread. */
    private void start(Thread preparing) {
        try {
            preparing.start();
        } catch (OutOfMemoryError noThread) {
            LOGGER.warn("Cannot start the thread that preallocates a log file: {}", noThread.getMessage());
            deliver(null);
        }
    }

    @Override
    public synchronized boolean isReady() {
        return state == State.READY;
    }

    @Override
    public SpareFile take(long bytesMin) {
        SpareFile filled = takeFilled(bytesMin);
        if (filled != null && !exists(filled.volume().path())) {
            filled.volume().close();
            filled = null;
        }
        return filled != null ? filled : SpareFile.empty(disk, directory, "log.empty", fitting(bytesMin));
    }

    /** The file may have been deleted since it was prepared. */
    private boolean exists(Path file) {
        try {
            disk.open(file, DiskCalls.Access.READ).close();
            return true;
        } catch (IOException gone) {
            return false;
        }
    }

    /**
     * Returns the default size or half of the free space, whichever is smaller, but at least the given minimum. The log
     * thus continues in ever smaller files until the disk is full.
     */
    private long fitting(long bytesMin) {
        return Math.max(bytesMin, Math.min(bytes, usableBytes() / 2));
    }

    /**
     * Returns the free space, which limits preallocation. Preallocation is only an optimization and must not use space
     * that writes need.
     */
    private long usableBytes() {
        try {
            return disk.usableBytes(directory);
        } catch (IOException untold) {
            // If the problem persists, creating the file reports it.
            return Long.MAX_VALUE;
        }
    }

    private synchronized @Nullable SpareFile takeFilled(long bytesMin) {
        if (state != State.READY || spare == null || spare.bytes() < bytesMin) {
            return null;
        }
        SpareFile taken = spare;
        spare = null;
        state = State.IDLE;
        return taken;
    }

    @Override
    public void close() {
        Thread last;
        synchronized (this) {
            state = State.CLOSED;
            last = thread;
        }
        closes.countDown();
        boolean interrupted = false;
        while (last != null && last.isAlive()) {
            try {
                last.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        SpareFile left = takeLeft();
        if (left != null) {
            left.keep(disk);
        }
    }

    private synchronized @Nullable SpareFile takeLeft() {
        SpareFile left = spare;
        spare = null;
        return left;
    }
}
