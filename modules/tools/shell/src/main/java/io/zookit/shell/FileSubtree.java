package io.zookit.shell;

import io.zookit.model.Acl;
import io.zookit.model.SubtreeFormat;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.Iterator;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A subtree in a file in {@link SubtreeFormat}. */
final class FileSubtree implements Subtree {
    static final String PREFIX = "file:";

    private final String name;
    private @Nullable BufferedReader reader;

    FileSubtree(String name) {
        this.name = name;
    }

    @Override
    public Iterator<Entry> entries() {
        try {
            close();
            if (!Files.exists(Path.of(name))) {
                return Collections.emptyIterator();
            }
            BufferedReader opened = Files.newBufferedReader(Path.of(name));
            reader = opened;
            int version = SubtreeFormat.version(opened.readLine());
            if (version == 0) {
                throw CommandException.failed(
                        name + " was not written by cp or mirror: its first line is not " + SubtreeFormat.HEADER);
            }
            AtomicLong lineNumber = new AtomicLong(1);
            return opened.lines()
                    .<Entry>mapMulti((line, entries) -> {
                        long number = lineNumber.incrementAndGet();
                        if (!line.isBlank()) {
                            entries.accept(entry(line, number, version));
                        }
                    })
                    .iterator();
        } catch (IOException failure) {
            throw CommandException.failed("Cannot read " + name + ": " + failure);
        }
    }

    private Entry entry(String line, long lineNumber, int version) {
        try {
            SubtreeFormat.Entry entry = SubtreeFormat.parse(line, version);
            return new Entry(entry.place(), entry.data(), entry.acl(), entry.counter());
        } catch (IllegalArgumentException invalid) {
            throw CommandException.failed(name + " is corrupt: line " + lineNumber + " " + invalid.getMessage());
        }
    }

    /**
     * Replaces the file with one that only its owner can read. The old file is kept until the new one is complete.
     *
     * @return the number of znodes written
     * @throws CommandException if there are no entries
     */
    long write(Iterator<Entry> entries, boolean withAcl) {
        if (!entries.hasNext()) {
            throw CommandException.failed("There is nothing to write to " + name);
        }
        Path target = Path.of(name).toAbsolutePath();
        Path directory = target.getParent();
        if (directory == null) {
            throw CommandException.failed(name + " is not a file name");
        }
        try {
            Path unfinished = Files.createTempFile(directory, target.getFileName() + ".", ".unfinished");
            try {
                long count = write(entries, withAcl, unfinished);
                Files.move(unfinished, target, StandardCopyOption.REPLACE_EXISTING);
                return count;
            } finally {
                Files.deleteIfExists(unfinished);
            }
        } catch (IOException failure) {
            throw CommandException.failed("Cannot write " + name + ": " + failure);
        }
    }

    private static long write(Iterator<Entry> entries, boolean withAcl, Path file) throws IOException {
        long count = 0;
        try (BufferedWriter writer = Files.newBufferedWriter(file)) {
            writer.write(SubtreeFormat.HEADER + "\n");
            while (entries.hasNext()) {
                writer.write(line(entries.next(), withAcl));
                count++;
            }
        }
        return count;
    }

    private static String line(Entry entry, boolean withAcl) {
        return SubtreeFormat.format(new SubtreeFormat.Entry(
                entry.relativePath(), entry.data(), withAcl ? entry.acl() : Acl.OPEN_UNSAFE, entry.counter()));
    }

    @Override
    public void close() {
        try {
            if (reader != null) {
                reader.close();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
