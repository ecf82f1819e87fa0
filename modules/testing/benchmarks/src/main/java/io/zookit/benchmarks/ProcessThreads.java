package io.zookit.benchmarks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Sums a counter over the threads of another local process. */
final class ProcessThreads {
    private ProcessThreads() {}

    /**
     * Returns the total for all live threads, or 0 on systems without Linux's {@code /proc}.
     *
     * @param file the name of the file in each thread's directory
     * @param counter extracts the counter from the text of that file
     */
    static long sum(long process, String file, ToLongFunction<String> counter) {
        Path tasks = Path.of("/proc", Long.toString(process), "task");
        if (!Files.isDirectory(tasks)) {
            return 0;
        }
        try (Stream<Path> threads = Files.list(tasks)) {
            return threads.flatMap(thread -> read(thread.resolve(file)).stream())
                    .mapToLong(counter)
                    .sum();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Returns the text of a thread's file, or empty if the thread has ended, so that the file is missing or unreadable. */
    static Optional<String> read(Path file) {
        try {
            return Optional.of(Files.readString(file));
        } catch (IOException ended) {
            return Optional.empty();
        }
    }
}
