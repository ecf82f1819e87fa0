package io.zookit.benchmarks;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Measures the live heap of a server, excluding garbage. */
final class LiveHeap {
    private static final Pattern USED = Pattern.compile("heap\\s+total.*?used (\\d+)K");

    private LiveHeap() {}

    /** Bytes in use after two full collections. */
    static long bytes(ServerProcess server, JavaProgram java) throws IOException, InterruptedException {
        // The first collection may leave objects that become unreachable only as a result of it.
        java.jcmd(server.id(), "GC.run");
        return afterGc(server, java);
    }

    /** Returns the bytes in use after one full collection, which is precise enough for a heap of gigabytes. */
    static long afterGc(ServerProcess server, JavaProgram java) throws IOException, InterruptedException {
        java.jcmd(server.id(), "GC.run");
        String answer = java.jcmd(server.id(), "GC.heap_info");
        Matcher matcher = USED.matcher(answer);
        if (!matcher.find()) {
            throw new IOException("no used heap in the answer; run with -XX:+UseG1GC. It was: " + answer);
        }
        return Long.parseLong(matcher.group(1)) * 1024;
    }
}
