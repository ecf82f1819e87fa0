package io.zookit.shell;

import io.zookit.export.ExportException;
import io.zookit.export.ExportReader;
import io.zookit.export.ExportWriter;
import io.zookit.export.SubtreeEntry;
import io.zookit.model.Acl;
import io.zookit.subtree.Plural;
import io.zookit.subtree.SavedZnode;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A subtree in an export file. The whole file is validated before its first znode is returned. */
final class FileSubtree implements Subtree {
    static final String PREFIX = "file:";

    /** A line exists in several copies while it is parsed. */
    private static final int LINE_HEAP_DIVISOR = 12;

    private static final int INDEX_HEAP_DIVISOR = 2;

    private final String name;
    private final Path path;
    private @Nullable FileChannel channel;
    private @Nullable ExportReader reader;

    /** The size and the modification time of a regular file when it was validated. */
    private @Nullable List<Object> validatedState;

    FileSubtree(String name) {
        this.name = name;
        this.path = Path.of(name).toAbsolutePath();
    }

    /** Returns whether the file is a pipe, a device or a standard stream, which cannot be read twice or replaced. */
    boolean isStream() {
        return path.startsWith("/dev/fd")
                || path.startsWith("/proc")
                || Path.of("/dev").equals(path.getParent())
                || (Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path));
    }

    @Override
    public Iterator<SubtreeEntry> entries() {
        if (reader == null && !Files.exists(path)) {
            return Collections.emptyIterator();
        }
        Iterator<SubtreeEntry> entries = validated().entries();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                try {
                    if (entries.hasNext()) {
                        return true;
                    }
                } catch (ExportException changed) {
                    throw refusal(changed);
                }
                // A file that an editor has truncated in the meantime ends early.
                requireUnchanged();
                return false;
            }

            @Override
            public SubtreeEntry next() {
                return entries.next();
            }
        };
    }

    @Override
    public String origin(String relativePath) {
        return name + ": line " + validated().lineOf(relativePath);
    }

    private ExportReader validated() {
        if (reader == null) {
            long heapBytes = Runtime.getRuntime().maxMemory();
            try {
                FileChannel opened = open();
                reader = new ExportReader(opened::read, heapBytes / LINE_HEAP_DIVISOR, heapBytes / INDEX_HEAP_DIVISOR);
            } catch (IOException failure) {
                throw CommandException.failed("Cannot read " + name + ": " + failure);
            } catch (UncheckedIOException failure) {
                throw CommandException.failed("Cannot read " + name + ": " + failure.getCause());
            } catch (ExportException invalid) {
                throw refusal(invalid);
            }
        }
        requireUnchanged();
        return reader;
    }

    /** Opens the file, or a private copy of a stream, because a command reads its source several times. */
    private FileChannel open() throws IOException {
        if (!isStream()) {
            validatedState = state();
            channel = FileChannel.open(path);
            return channel;
        }
        FileChannel copy = FileChannel.open(
                Files.createTempFile("zookit-import-", null),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        channel = copy;
        try (InputStream stream = Files.newInputStream(path)) {
            stream.transferTo(Channels.newOutputStream(copy));
        }
        return copy;
    }

    private List<Object> state() throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
        return List.of(attributes.size(), attributes.lastModifiedTime());
    }

    private void requireUnchanged() {
        try {
            if (validatedState != null && !validatedState.equals(state())) {
                throw CommandException.failed(name + " has changed while the command was running. Run it again.");
            }
        } catch (IOException failure) {
            throw CommandException.failed("Cannot read " + name + ": " + failure);
        }
    }

    private CommandException refusal(ExportException invalid) {
        return CommandException.failed(name + ": " + invalid.getMessage()
                + (invalid.isTooLarge() ? ". Raise ZK_CLIENT_HEAP, which is in megabytes." : ""));
    }

    /**
     * Replaces the file with one that only its owner can read. The old file is kept until the new one is complete.
     *
     * @return the number of znodes written
     * @throws CommandException if there are no entries
     */
    long write(Iterator<SubtreeEntry> entries, boolean withAcl, PrintStream warnings) {
        if (!entries.hasNext()) {
            throw CommandException.failed("There is nothing to write to " + name);
        }
        Path directory = path.getParent();
        if (directory == null) {
            throw CommandException.failed(name + " is not a file name");
        }
        try {
            if (isStream()) {
                return append(entries, withAcl, path, warnings);
            }
            Path unfinished = Files.createTempFile(directory, path.getFileName() + ".", ".unfinished");
            try {
                long count = append(entries, withAcl, unfinished, warnings);
                try (FileChannel written = FileChannel.open(unfinished, StandardOpenOption.WRITE)) {
                    written.force(true);
                }
                close();
                Files.move(unfinished, path, StandardCopyOption.ATOMIC_MOVE);
                return count;
            } finally {
                Files.deleteIfExists(unfinished);
            }
        } catch (IOException failure) {
            throw CommandException.failed("Cannot write " + name + ": " + failure);
        }
    }

    private static long append(Iterator<SubtreeEntry> entries, boolean withAcl, Path file, PrintStream warnings)
            throws IOException {
        ExportWriter export = new ExportWriter();
        long count = 0;
        long masked = 0;
        try (Writer writer = Files.newBufferedWriter(file, StandardOpenOption.APPEND)) {
            for (; entries.hasNext(); count++) {
                SubtreeEntry entry = entries.next();
                List<Acl> acl = withAcl ? entry.acl() : Acl.OPEN_UNSAFE;
                masked += acl.stream().anyMatch(SavedZnode::isMasked) ? 1 : 0;
                writer.write(export.line(new SubtreeEntry(entry.relativePath(), entry.data(), acl, entry.counter())));
            }
            writer.write(export.closingLine());
        }
        if (masked > 0) {
            warnings.println("Warning: the server has hidden the password hashes of " + Plural.znodes(masked)
                    + ", so the file cannot restore those ACLs. Export as a user with the permission ADMIN.");
        }
        return count;
    }

    @Override
    public void close() {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
