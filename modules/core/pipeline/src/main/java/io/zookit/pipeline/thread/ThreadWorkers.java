package io.zookit.pipeline.thread;

import com.lmax.disruptor.BatchEventProcessor;
import com.lmax.disruptor.BatchEventProcessorBuilder;
import com.lmax.disruptor.EventHandler;
import com.lmax.disruptor.ExceptionHandler;
import com.lmax.disruptor.RingBuffer;
import io.zookit.jobs.JobThread;
import io.zookit.jobs.RunningTask;
import io.zookit.jobs.Threads;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs each job on its own thread and tracks the current task of each thread for stall detection. */
public final class ThreadWorkers implements Workers {
    /** The interval at which a waiting thread polls, for example for a free ring slot. Shorter than a log sync. */
    private static final long PAUSE_NANOS = 50_000;

    private static final Logger LOG = LoggerFactory.getLogger(ThreadWorkers.class);

    private final Function<String, ThreadFactory> threads;
    /** One supplier of the current task for each live thread. */
    private final Set<Supplier<Optional<RunningTask>>> busy = ConcurrentHashMap.newKeySet();

    /**
     * Creates the workers without starting any thread.
     *
     * @param threads returns the thread factory for a role
     */
    public ThreadWorkers(Function<String, ThreadFactory> threads) {
        this.threads = threads;
    }

    @Override
    public Handle begin(String role, Job job) {
        TaskTracker at = new TaskTracker(role);
        return JobThread.start(steps -> threads.apply(role).newThread(() -> run(role, at, steps)), () -> work(job, at));
    }

    /** Returns the tasks that the threads are running. Thread-safe. */
    public List<RunningTask> runningTasks() {
        // An idle server runs this once per second, mostly in the interpreter, where streams are slow.
        List<RunningTask> tasks = new ArrayList<>();
        for (Supplier<Optional<RunningTask>> thread : busy) {
            thread.get().ifPresent(tasks::add);
        }
        return tasks;
    }

    private void run(String role, TaskTracker at, Runnable steps) {
        Supplier<Optional<RunningTask>> taskSupplier = at::runningTask;
        busy.add(taskSupplier);
        try {
            steps.run();
        } catch (RuntimeException | Error bug) {
            LOG.error("Thread {} terminated unexpectedly", role, bug);
        } finally {
            busy.remove(taskSupplier);
        }
    }

    private static long work(Job job, TaskTracker at) {
        at.begin();
        try {
            return job.work();
        } finally {
            at.end();
        }
    }

    @Override
    public <T> RingReader read(String role, RingBuffer<T> ring, EventHandler<T> handler, ExceptionHandler<T> failed) {
        BatchEventProcessor<T> processor = new BatchEventProcessorBuilder().build(ring, ring.newBarrier(), handler);
        processor.setExceptionHandler(failed);
        ring.addGatingSequences(processor.getSequence());
        Thread thread = threads.apply(role).newThread(processor);
        Supplier<Optional<RunningTask>> taskSupplier = () -> batch(role, ring, processor, thread);
        busy.add(taskSupplier);
        return new RingReader() {
            @Override
            public void start() {
                thread.start();
            }

            @Override
            public void halt() {
                processor.halt();
            }

            @Override
            public void close() {
                processor.halt();
                Threads.join(thread);
                busy.remove(taskSupplier);
            }
        };
    }

    /** Derives the current task of a ring consumer from its sequence, which advances with each batch. */
    private static Optional<RunningTask> batch(
            String role, RingBuffer<?> ring, BatchEventProcessor<?> processor, Thread thread) {
        long taken = processor.getSequence().get();
        return taken < ring.getCursor() ? Optional.of(new RunningTask(role, thread, taken)) : Optional.empty();
    }

    @Override
    public void pause() {
        LockSupport.parkNanos(this, PAUSE_NANOS);
    }
}
