package io.zookit.benchmarks;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Counts the voluntary context switches of another local process: waits for other threads, the network or the disk. */
final class ProcessWaits {
    private static final Pattern WAITS = Pattern.compile("^voluntary_ctxt_switches:\\s*(\\d+)$", Pattern.MULTILINE);

    private ProcessWaits() {}

    /** Returns the total for all live threads, or 0 on systems without Linux's {@code /proc}. */
    static long count(long process) {
        return ProcessThreads.sum(process, "status", ProcessWaits::parse);
    }

    /** Extracts the count from a thread's status file. */
    static long parse(String status) {
        Matcher matcher = WAITS.matcher(status);
        return matcher.find() ? Long.parseLong(matcher.group(1)) : 0;
    }
}
