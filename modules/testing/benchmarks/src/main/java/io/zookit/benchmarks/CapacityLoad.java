package io.zookit.benchmarks;

import java.io.IOException;

/** A workload of the capacity comparison, on one ensemble. A method throws if the ensemble does not carry the load. */
interface CapacityLoad {
    /** Raises the load to a size, in the unit of its {@link CapacityDimension}. */
    void growTo(int target) throws IOException, InterruptedException;

    /** Returns the size that the load has reached, or was about to reach when it failed. */
    int size();

    /** Moves the clients to the new leader, and checks that the load is intact. */
    void resumeAndVerify() throws IOException, InterruptedException;
}
