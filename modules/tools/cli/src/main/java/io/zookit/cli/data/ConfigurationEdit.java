package io.zookit.cli.data;

import io.zookit.cli.common.ToolException;
import io.zookit.model.TextFiles;
import io.zookit.storagehost.layout.SetAsideDirectories;
import io.zookit.wire.PropertiesText;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Replaces the text of a configuration file, and keeps the old one. The replacement of a read-only file is written to the data directory,
 * for the operator to install.
 */
record ConfigurationEdit(Path file, Path dataDirectory, String text) {
    /** Returns the text of a file with some entries in place of its membership, and of other entries with their keys. */
    static String withMembers(Path file, List<String> entries) throws IOException {
        String text = TextFiles.read(Files.newInputStream(file), StandardCharsets.ISO_8859_1);
        List<String> keys = entries.stream().map(PropertiesText::key).toList();
        return Stream.concat(
                        PropertiesText.logicalLines(text).stream()
                                .filter(each -> !PropertiesText.isMembershipKey(PropertiesText.key(each))
                                        && !keys.contains(PropertiesText.key(each))),
                        entries.stream().map(entry -> entry + "\n"))
                .collect(Collectors.joining());
    }

    boolean isWritable() {
        return Files.isWritable(file) && Files.isWritable(file.toAbsolutePath().resolveSibling("."));
    }

    /** Writes a copy of a writable file, or the replacement of a read-only one, and returns its path. */
    Path prepare(long nowMillis) {
        try {
            if (!isWritable()) {
                // Only its owner can read a temporary file, which matters because the text may contain passwords.
                return write(Files.createTempFile(dataDirectory, "zoo-", ".cfg"));
            }
            // A plan may change the file twice within the second that the name shows.
            Path kept = file;
            for (long millis = nowMillis; Files.exists(kept); millis += 1_000) {
                kept = file.resolveSibling(file.getFileName() + SetAsideDirectories.suffix(millis));
            }
            return Files.copy(file, kept, StandardCopyOption.COPY_ATTRIBUTES);
        } catch (IOException failure) {
            throw new ToolException("Cannot write a copy of " + file + ": " + failure + ". Nothing was changed");
        }
    }

    /** Replaces the file, or prints how to do so. Takes the result of {@link #prepare}. */
    void apply(Path copy, PrintWriter out) throws IOException {
        if (isWritable()) {
            out.println("The old configuration is kept in " + copy + ".");
            write(file);
        } else {
            out.println("The configuration was not changed. As its owner, run: cp \"" + copy + "\" \"" + file + "\"");
        }
    }

    private Path write(Path target) throws IOException {
        return Files.writeString(
                target,
                text,
                StandardCharsets.ISO_8859_1,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.SYNC);
    }
}
