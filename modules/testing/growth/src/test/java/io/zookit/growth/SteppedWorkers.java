package io.zookit.growth;

import com.lmax.disruptor.EventHandler;
import com.lmax.disruptor.EventPoller;
import com.lmax.disruptor.ExceptionHandler;
import com.lmax.disruptor.RingBuffer;
import io.zookit.pipeline.thread.Workers;
import io.zookit.spi.ServerClock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/** Runs the work of all threads of a server on the thread that calls {@link #runUntilIdle}. */
final class SteppedWorkers implements Workers, Executor {
    private final ServerClock clock;
    private final Queue<Runnable> tasks = new ArrayDeque<>();

    /** Each does the work of one thread that is due, and returns whether there was any. */
    private final List<BooleanSupplier> threads = new ArrayList<>();

    SteppedWorkers(ServerClock clock) {
        this.clock = clock;
    }

    void runUntilIdle() {
        boolean worked = true;
        while (worked) {
            worked = !tasks.isEmpty();
            for (int left = tasks.size(); left > 0 && !tasks.isEmpty(); left--) {
                tasks.remove().run();
            }
            for (int i = 0; i < threads.size(); i++) {
                worked |= threads.get(i).getAsBoolean();
            }
        }
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
    }

    @Override
    public void pause() {
        runUntilIdle();
    }

    @Override
    public Handle begin(String role, Job job) {
        SteppedJob worker = new SteppedJob(job);
        threads.add(worker::workIfDue);
        return worker;
    }

    @Override
    public <T> RingReader read(String role, RingBuffer<T> ring, EventHandler<T> handler, ExceptionHandler<T> failed) {
        EventPoller<T> poller = ring.newPoller();
        ring.addGatingSequences(poller.getSequence());
        handler.setSequenceCallback(poller.getSequence());
        BooleanSupplier thread = () -> poll(poller, handler);
        return new RingReader() {
            @Override
            public void start() {
                threads.add(thread);
            }

            @Override
            public void halt() {
                threads.remove(thread);
            }

            @Override
            public void close() {
                halt();
            }
        };
    }

    private static <T> boolean poll(EventPoller<T> poller, EventHandler<T> handler) {
        try {
            return poller.poll((event, sequence, endOfBatch) -> {
                        handler.onEvent(event, sequence, endOfBatch);
                        return true;
                    })
                    == EventPoller.PollState.PROCESSING;
        } catch (Exception failure) {
            throw new AssertionError(failure);
        }
    }

    private final class SteppedJob implements Handle {
        private final Job job;
        private long dueMillis;
        private boolean over;

        SteppedJob(Job job) {
            this.job = job;
        }

        boolean workIfDue() {
            if (over || clock.monotonicMillis() < dueMillis) {
                return false;
            }
            dueMillis = Long.MAX_VALUE;
            long restMillis = job.work();
            over = restMillis == OVER;
            if (restMillis != UNTIL_WOKEN) {
                dueMillis = Math.min(dueMillis, clock.monotonicMillis() + restMillis);
            }
            return true;
        }

        @Override
        public void wake() {
            dueMillis = 0;
        }

        @Override
        public void join() {
            while (!over) {
                over = job.work() == OVER;
            }
        }
    }
}
