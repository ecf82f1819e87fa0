package io.zookit.benchmarks;

import java.util.List;

/**
 * Opens the workloads that use Apache ZooKeeper's Java client. Its jars cannot be on the module path, so the
 * implementation is in the test sources, and {@code compare.sh} puts it on the class path.
 */
public interface ClientWorkloadProvider {
    /** The sessions and znodes of one measurement. */
    interface ClientWorkload {
        /** Returns the number of threads that call {@link #operate} concurrently. */
        int threads();

        /** Performs one operation and validates its result. */
        void operate(int thread) throws Exception;

        /** Deletes the znodes and closes the sessions. */
        void end() throws Exception;
    }

    /** Opens sessions that compete for one Curator lock. An operation acquires and releases it. */
    ClientWorkload lock(List<String> servers, int sessions) throws Exception;

    /** Creates a tree. An operation loads it into a new {@code CuratorCache}. */
    ClientWorkload cache(List<String> servers, int znodes) throws Exception;

    /** Opens one session for several threads. An operation is a synchronous get or, once in ten, a set. */
    ClientWorkload sharedSession(List<String> servers, int threads) throws Exception;
}
