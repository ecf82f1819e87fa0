package io.zookit.differential;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/** A thread that periodically reports the time, so that a gap reveals a pause of the process. */
final class PauseDetector implements AutoCloseable {
    private static final long PERIOD_MILLIS = 100;

    private final CountDownLatch ended = new CountDownLatch(1);
    private final Thread thread;

    /** @param beat receives {@link System#nanoTime} ten times a second, on a thread that {@link #close} stops */
    PauseDetector(LongConsumer beat) {
        thread = new Thread(() -> run(beat), "differential-heartbeat");
        thread.setDaemon(true);
        thread.start();
    }

    private void run(LongConsumer beat) {
        try {
            while (!ended.await(PERIOD_MILLIS, TimeUnit.MILLISECONDS)) {
                beat.accept(System.nanoTime());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        ended.countDown();
        try {
            thread.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
