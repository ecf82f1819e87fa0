package io.zookit.tck;

import java.io.IOException;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** Counts the calls to a {@link SimulatedDisk} and decides which of them fail. Guarded by the disk's lock. */
final class PlannedFailures {
    private int calls;
    private boolean failed;
    private int forces;
    private int cutAt = Integer.MAX_VALUE;
    private int fullAt = Integer.MAX_VALUE;
    private int failedForce = Integer.MAX_VALUE;
    private Random losses = new Random(0);

    int calls() {
        return calls;
    }

    int forces() {
        return forces;
    }

    void cutPowerAt(int call) {
        cutAt = calls + call;
    }

    void failFrom(int call) {
        fullAt = calls + call;
    }

    void failForce(int force, Random random) {
        failedForce = forces + force;
        losses = random;
    }

    void stop() {
        fullAt = Integer.MAX_VALUE;
        failedForce = Integer.MAX_VALUE;
    }

    boolean isFull() {
        return calls >= fullAt;
    }

    /** Whether a call has failed. */
    boolean hasFailed() {
        return failed;
    }

    /** Counts a modifying call and returns whether there is space for it. */
    boolean next() {
        calls++;
        failed |= isFull();
        return !isFull();
    }

    /**
     * Counts a call that forces a file to disk. If this call is planned to fail, returns the random source that selects
     * which data is lost; otherwise returns {@code null}.
     */
    @Nullable
    Random nextForce() {
        forces++;
        failed |= forces == failedForce;
        return forces == failedForce ? losses : null;
    }

    void requirePower() throws IOException {
        if (calls >= cutAt) {
            throw new SimulatedDisk.PowerCut();
        }
    }
}
