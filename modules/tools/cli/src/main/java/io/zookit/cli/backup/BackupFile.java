package io.zookit.cli.backup;

import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolContext;
import io.zookit.cli.common.ToolException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The file that a backup command names. For {@code -}, it is a temporary copy of standard input or output: a backup may
 * have to start over, and a restore validates the whole backup before it writes.
 */
public final class BackupFile implements AutoCloseable {
    /** The environment variable that names the directory for the temporary copy. */
    public static final String DIRECTORY_VARIABLE = "TMPDIR";

    static final String PIPE = "-";

    private final Path path;
    private final @Nullable Path temporaryDirectory;

    private BackupFile(Path path, @Nullable Path temporaryDirectory) {
        this.path = path;
        this.temporaryDirectory = temporaryDirectory;
    }

    /** Returns the file to read. For {@code -}, reads standard input to its end. */
    static BackupFile toRead(Path named, ToolContext context) throws IOException {
        if (!named.toString().equals(PIPE)) {
            return new BackupFile(named, null);
        }
        BackupFile file = temporary("standard-input", context);
        try {
            Files.copy(context.standardInput(), file.path);
        } catch (IOException failure) {
            file.close();
            throw unusableDirectory(failure);
        }
        return file;
    }

    /** Returns the file to write. {@link #publish} must follow when it is complete. */
    static BackupFile toWrite(Path named, ToolContext context) {
        if (!named.toString().equals(PIPE)) {
            return new BackupFile(named, null);
        }
        if (context.isOutputTerminal()) {
            throw new ToolException(
                    "A backup is binary. Redirect standard output, or specify a file.", ExitCodes.INVALID);
        }
        return temporary("standard-output", context);
    }

    private static BackupFile temporary(String name, ToolContext context) {
        String parent = context.properties().getOrDefault(DIRECTORY_VARIABLE, "");
        try {
            // Only the owner can enter a temporary directory.
            Path directory = parent.isEmpty()
                    ? Files.createTempDirectory("zookit-")
                    : Files.createTempDirectory(Path.of(parent), "zookit-");
            Path file = directory.resolve(name);
            directory.toFile().deleteOnExit();
            file.toFile().deleteOnExit();
            return new BackupFile(file, directory);
        } catch (IOException failure) {
            throw unusableDirectory(failure);
        }
    }

    private static ToolException unusableDirectory(IOException failure) {
        return new ToolException("Cannot store a temporary copy of the backup: " + failure + ". Set "
                + DIRECTORY_VARIABLE + " to a writable directory with enough free space.");
    }

    Path path() {
        return path;
    }

    boolean isPipe() {
        return temporaryDirectory != null;
    }

    /** Copies the backup to standard output, if that is its destination. */
    void publish(PrintStream out) throws IOException {
        if (isPipe()) {
            Files.copy(path, out);
            if (out.checkError()) {
                throw new ToolException("Cannot write to standard output. The backup is incomplete.");
            }
        }
    }

    @Override
    public void close() throws IOException {
        if (temporaryDirectory != null) {
            Files.deleteIfExists(path);
            Files.delete(temporaryDirectory);
        }
    }
}
