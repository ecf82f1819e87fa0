package io.zookit.pipeline.thread;

import com.lmax.disruptor.EventHandler;
import com.lmax.disruptor.ExceptionHandler;
import com.lmax.disruptor.RingBuffer;
import io.zookit.jobs.JobRunner;

/**
 * Runs the background jobs and ring consumers of the pipeline. In a server each job has its own thread ({@link ThreadWorkers}). In a
 * simulation, the seed determines which job runs next.
 */
public interface Workers extends JobRunner {
    /**
     * Creates a consumer that processes the events of a ring buffer in batches, starting with the first event.
     *
     * @param failed receives any exception that the handler throws; consumption then stops
     */
    <T> RingReader read(String role, RingBuffer<T> ring, EventHandler<T> handler, ExceptionHandler<T> failed);

    /** Waits briefly so that another thread, such as the state thread or the consumer of a full ring, can proceed. */
    void pause();

    /** The consumer of a ring buffer. */
    interface RingReader extends AutoCloseable {
        void start();

        /** Stops consuming without waiting. May be called from any thread, including the consumer's own. */
        void halt();

        /** Stops consuming and waits until the consumer has stopped. */
        @Override
        void close();
    }
}
