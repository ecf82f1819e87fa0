package io.zookit.assembly.limits;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.SecureEnsemble;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Measures the resources of a member of a {@link SecureEnsemble}. Needs Linux and {@link #JVM_OPTION}. */
final class ResourceUsage {
    /** Lets the JVM report all direct memory, including Netty's, which the buffer pool beans omit. */
    static final String JVM_OPTION = "-XX:NativeMemoryTracking=summary";

    /** A resource, with the amount by which it may vary regardless of its level. */
    enum Resource {
        LIVE_HEAP_KB(2_048),
        DIRECT_MEMORY_KB(8_192),
        FILE_DESCRIPTORS(5),
        THREADS(5),
        DISK_KB(32_768);

        final long variation;

        Resource(long variation) {
            this.variation = variation;
        }
    }

    private ResourceUsage() {}

    static Map<Resource, Long> of(SecureEnsemble ensemble, int id) throws Exception {
        long pid = ensemble.pid(id);
        String jcmd = "'" + Path.of(System.getProperty("java.home"), "bin/jcmd") + "' " + pid;
        Map<Resource, Long> usage = new EnumMap<>(Resource.class);
        String histogram =
                ensemble.run(jcmd + " GC.class_histogram | tail -n 3", id).text();
        usage.put(Resource.LIVE_HEAP_KB, number("Total +\\d+ +(\\d+)", histogram) / 1024);
        String summary =
                ensemble.run(jcmd + " VM.native_memory summary scale=KB", id).text();
        usage.put(Resource.DIRECT_MEMORY_KB, number("Other \\(reserved=\\d+KB, committed=(\\d+)KB", summary));
        usage.put(
                Resource.FILE_DESCRIPTORS,
                number(
                        "(\\d+)",
                        ensemble.run("ls /proc/" + pid + "/fd | wc -l", id).text()));
        try (Stream<Path> threads = Files.list(Path.of("/proc/" + pid + "/task"))) {
            usage.put(Resource.THREADS, threads.count());
        }
        // du reports an error, and still a total, if the server deletes a file meanwhile.
        usage.put(
                Resource.DISK_KB,
                number(
                        "(?m)^(\\d+)\t",
                        ensemble.shell("du -sk '" + ensemble.volume(id) + "'").text()));
        return usage;
    }

    private static long number(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertTrue(matcher.find(), () -> pattern + " in " + text);
        return Long.parseLong(matcher.group(1));
    }
}
