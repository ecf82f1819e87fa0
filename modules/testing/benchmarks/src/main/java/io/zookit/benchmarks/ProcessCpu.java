package io.zookit.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Reads the CPU time of another local process.
 *
 * <p>The time advances in steps of 10 ms, so a nearly idle server needs a longer {@code --seconds}.
 */
final class ProcessCpu {
    private static final int MILLIS_PER_TICK = 10;

    /** The user time of ended children, counted from the field after the name. Their system time follows. */
    private static final int CHILDREN_FIELD = 13;

    /** The position of the stolen time in the first line of {@code /proc/stat}. */
    private static final int STOLEN_FIELD = 8;

    private ProcessCpu() {}

    /** Returns how long a hypervisor has withheld the processors from this machine, in milliseconds, or 0 without Linux's {@code /proc}. */
    static long stolenMillis() throws IOException {
        Path stat = Path.of("/proc/stat");
        return Files.exists(stat)
                ? MILLIS_PER_TICK
                        * Long.parseLong(Files.readAllLines(stat).getFirst().split(" +", -1)[STOLEN_FIELD])
                : 0;
    }

    /** Returns the exact CPU time of the live threads in nanoseconds, or 0 on systems without Linux's {@code /proc}. */
    static long liveThreadNanos(long process) {
        return ProcessThreads.sum(process, "schedstat", text -> Long.parseLong(text.substring(0, text.indexOf(' '))));
    }

    /** Returns the CPU time of all children of this process that have ended, in milliseconds. Needs Linux. */
    static long endedChildrenMillis() throws IOException {
        String stat = Files.readString(Path.of("/proc/self/stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return MILLIS_PER_TICK * (Long.parseLong(fields[CHILDREN_FIELD]) + Long.parseLong(fields[CHILDREN_FIELD + 1]));
    }

    /**
     * Returns the user and system time since the process started, in nanoseconds with a resolution of 10 ms.
     *
     * @throws IllegalStateException if the process does not exist or its CPU time is unavailable
     */
    static long nanos(long process) {
        return ProcessHandle.of(process)
                .flatMap(handle -> handle.info().totalCpuDuration())
                .map(Duration::toNanos)
                .orElseThrow(
                        () -> new IllegalStateException("process " + process + " has no processor time: did it end?"));
    }
}
