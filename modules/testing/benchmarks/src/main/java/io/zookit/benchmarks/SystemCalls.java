package io.zookit.benchmarks;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Counts the system calls of other local processes with Linux's {@code perf}, which must be allowed to read tracepoints. */
final class SystemCalls implements AutoCloseable {
    private static final String EVENT = "raw_syscalls:sys_enter";
    private static final Pattern COUNT = Pattern.compile("^(\\d+),[^,]*," + EVENT, Pattern.MULTILINE);

    /** The counters run as long as the inner shell, which reports its start and ends with its input. */
    private static final String SCRIPT =
            "LC_ALL=C exec perf stat -x, -e " + EVENT + " -p $0 -- sh -c 'echo; read line'";

    private final Process perf;

    private SystemCalls(Process perf) {
        this.perf = perf;
    }

    /** Returns once the counting has started or failed. */
    static SystemCalls start(List<Long> processes) throws IOException {
        String ids = processes.stream().map(String::valueOf).collect(Collectors.joining(","));
        Process perf = new ProcessBuilder("sh", "-c", SCRIPT, ids).start();
        var _ = perf.getInputStream().read();
        return new SystemCalls(perf);
    }

    /** Stops counting. The result is empty if {@code perf} is missing or not permitted. */
    OptionalLong stop() throws IOException {
        perf.getOutputStream().close();
        return parse(new String(perf.getErrorStream().readAllBytes(), StandardCharsets.UTF_8));
    }

    static OptionalLong parse(String report) {
        Matcher count = COUNT.matcher(report);
        return count.find() ? OptionalLong.of(Long.parseLong(count.group(1))) : OptionalLong.empty();
    }

    @Override
    public void close() {
        perf.destroy();
    }
}
