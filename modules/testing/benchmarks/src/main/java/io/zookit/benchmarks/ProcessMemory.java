package io.zookit.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the resident memory of another local process. Needs Linux. */
final class ProcessMemory {
    private static final Pattern RESIDENT = Pattern.compile("^VmRSS:\\s*(\\d+) kB$", Pattern.MULTILINE);

    private ProcessMemory() {}

    /** Returns the resident set size in MiB, including mapped files. */
    static double residentMegabytes(long process) throws IOException {
        Matcher resident = RESIDENT.matcher(Files.readString(Path.of("/proc", Long.toString(process), "status")));
        if (!resident.find()) {
            throw new IOException("process " + process + " has ended");
        }
        return Long.parseLong(resident.group(1)) / 1024.0;
    }
}
