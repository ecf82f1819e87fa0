package io.zookit.benchmarks;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Follows the output of a server, and detects that its heap is exhausted. Not thread-safe. */
final class HeapLog {
    /** The JVM options that produce the output. */
    static final List<String> JAVA_OPTIONS =
            List.of("-Xlog:gc", "-XX:+ExitOnOutOfMemoryError", "-XX:-HeapDumpOnOutOfMemoryError");

    private static final Pattern FULL_COLLECTION = Pattern.compile("Pause Full.*->(\\d+)M\\((\\d+)M\\)");
    private static final double FULL_SHARE = 0.95;
    private static final int THRASHING_COLLECTIONS = 3;

    private final Path file;
    private long position;
    private int futileCollections;

    HeapLog(Path file) {
        this.file = file;
    }

    /** Reads the complete lines that are new, and returns the fault that they show, or {@code null}. */
    @Nullable
    String poll() throws IOException {
        String text;
        try (RandomAccessFile input = new RandomAccessFile(file.toFile(), "r")) {
            byte[] bytes = new byte[Math.toIntExact(input.length() - position)];
            input.seek(position);
            input.readFully(bytes);
            text = new String(bytes, StandardCharsets.ISO_8859_1);
        }
        int end = text.lastIndexOf('\n') + 1;
        position += end;
        if (text.contains("java.lang.OutOfMemoryError") || text.contains("OutOfDirectMemoryError")) {
            return "crashed (OutOfMemoryError)";
        }
        Matcher collection = FULL_COLLECTION.matcher(text).region(0, end);
        while (collection.find()) {
            boolean futile =
                    Integer.parseInt(collection.group(1)) >= FULL_SHARE * Integer.parseInt(collection.group(2));
            futileCollections = futile ? futileCollections + 1 : 0;
            if (futileCollections == THRASHING_COLLECTIONS) {
                return "exhausted the heap";
            }
        }
        return null;
    }
}
