package io.zookit.cli.data;

import io.zookit.cli.common.ConfiguredLines;
import io.zookit.cli.common.ToolException;
import io.zookit.config.Config;
import io.zookit.config.keys.EnsembleKey;
import io.zookit.model.TextFiles;
import io.zookit.server.repair.SetAsideDirectories;
import io.zookit.wire.MembershipRules;
import io.zookit.wire.MembershipText;
import io.zookit.wire.PropertiesText;
import io.zookit.wire.ServerLine;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Changes the configuration file of a member that becomes the only voter. A read-only file stays as it is if the stored
 * membership overrides it. Otherwise its replacement is written to the data directory, for the operator to install.
 */
final class ForcedConfiguration {
    private final Path file;
    private final Path dataDirectory;
    private final String text;
    private final MembershipText lines;
    private final boolean writable;
    private final boolean isDynamic;
    private final boolean overridden;

    ForcedConfiguration(Path file, Config config, ServerLine self) throws IOException {
        this.file = file;
        this.isDynamic = ConfiguredLines.version(config) != 0;
        this.lines = ConfiguredLines.parse(config);
        this.dataDirectory = config.dataDir();
        this.text = withOnlyMember(file, self.withVote(true));
        this.writable =
                Files.isWritable(file) && Files.isWritable(file.toAbsolutePath().resolveSibling("."));
        this.overridden = config.reconfigEnabled() && self.voter();
    }

    private static String withOnlyMember(Path file, ServerLine line) throws IOException {
        String text = TextFiles.read(Files.newInputStream(file), StandardCharsets.ISO_8859_1);
        return PropertiesText.logicalLines(text).stream()
                        .filter(each -> !PropertiesText.isMembershipKey(PropertiesText.key(each))
                                && !PropertiesText.key(each).equals(EnsembleKey.STANDALONE_ENABLED.key()))
                        .collect(Collectors.joining())
                + "standaloneEnabled=false\n" + line + "\n";
    }

    /** Returns whether the server can serve only after the operator has replaced the file. */
    boolean needsInstallation() {
        return !writable && !overridden;
    }

    /** Returns the comment with which the stored membership overrides the old lines, which may be read-only or generated again. */
    String linesComment(String stored) {
        return (isDynamic ? MembershipRules.linesCommentIn(stored) : "") + MembershipRules.linesComment(lines);
    }

    /** Prints the consequence of a read-only file. */
    void describe(PrintWriter out) {
        if (!writable) {
            out.println(file + " is read-only. "
                    + (overridden
                            ? "The membership stored with the data will override its server.N entries, so keep reconfigEnabled=true."
                            : "Its owner will have to install a new version before the server starts."));
        }
    }

    /** Writes a copy of a writable file, or the replacement of a read-only one, and returns its path. Call before changing the data. */
    Optional<Path> prepare(long nowMillis) {
        try {
            if (writable) {
                Path kept = file.resolveSibling(file.getFileName() + SetAsideDirectories.suffix(nowMillis));
                return Optional.of(Files.copy(file, kept, StandardCopyOption.COPY_ATTRIBUTES));
            }
            // Only its owner can read a temporary file, which matters because the text may contain passwords.
            return overridden
                    ? Optional.empty()
                    : Optional.of(write(Files.createTempFile(dataDirectory, "forced-", ".cfg")));
        } catch (IOException failure) {
            throw new ToolException("Cannot write a copy of " + file + ": " + failure + ". Nothing was changed");
        }
    }

    /** Replaces the file, or prints how to do so. Takes the result of {@link #prepare}. */
    void apply(Optional<Path> copy, PrintWriter out) throws IOException {
        if (writable) {
            out.println("The old configuration is kept in " + copy.orElseThrow() + ".");
            write(file);
        } else if (needsInstallation()) {
            out.println("The configuration was not changed. As its owner, run: cp \"" + copy.orElseThrow() + "\" \""
                    + file + "\"");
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
