package io.zookit.monitoring;

import io.zookit.model.OpCode;
import io.zookit.monitoring.metrics.Measurements;
import io.zookit.monitoring.metrics.MetricRegistry;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Counts completed requests by operation, for the {@code op_count_*} metrics. Used only by the state thread. */
final class OperationCounts implements MetricRegistry.Source {
    private final long[] counts = new long[OpCode.values().length];

    @SuppressWarnings("EnumOrdinal") // An array index keeps the cost per request at one increment.
    void add(OpCode operation) {
        counts[operation.ordinal()]++;
    }

    @Override
    public void reset() {
        Arrays.fill(counts, 0);
    }

    /** Writes the counts. An operation that has no metric of its own counts only toward the total. */
    @Override
    public void writeTo(Measurements measurements) {
        Map<String, Long> byName = new HashMap<>();
        OpCode[] operations = OpCode.values();
        for (int i = 0; i < operations.length; i++) {
            byName.merge("op_count_" + family(operations[i]).name().toLowerCase(Locale.ROOT), counts[i], Long::sum);
        }
        byName.forEach(measurements::put);
        measurements.put("op_count_total", Arrays.stream(counts).sum());
    }

    /** Maps a variant of an operation, such as create2, to the base operation under which ZooKeeper counts it. */
    private static OpCode family(OpCode operation) {
        return switch (operation) {
            case CREATE2, CREATE_CONTAINER, CREATE_TTL -> OpCode.CREATE;
            case DELETE_CONTAINER -> OpCode.DELETE;
            case GET_CHILDREN2 -> OpCode.GET_CHILDREN;
            case SET_WATCHES2 -> OpCode.SET_WATCHES;
            default -> operation;
        };
    }
}
