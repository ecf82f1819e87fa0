package io.zookit.assembly.faults;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Faults that start and end together. The ensemble recovers fully between two steps.
 *
 * @param millis the minimum duration
 * @param awaitsProgress whether the faults also last until every healthy member has completed a write
 */
public record FaultStep(List<Fault> faults, int millis, boolean awaitsProgress) {
    /** Returns a step that ends as soon as every healthy member has completed a write. */
    public static FaultStep untilProgress(Fault... faults) {
        return new FaultStep(List.of(faults), 0, true);
    }

    /** Returns a step that ends after a fixed time, whatever the ensemble is doing then. */
    static FaultStep lasting(int millis, Fault... faults) {
        return new FaultStep(List.of(faults), millis, false);
    }

    boolean keepsConnections() {
        return faults.stream().allMatch(Fault::keepsConnections);
    }

    /** Returns the faults without their duration. */
    String title() {
        return faults.stream().map(Fault::toString).collect(Collectors.joining(" and "));
    }

    @Override
    public String toString() {
        return title() + " for " + (awaitsProgress ? "at least " : "") + millis + " ms";
    }
}
