package io.zookit.cli.data;

import io.zookit.cli.common.ConfiguredLines;
import io.zookit.config.Config;
import io.zookit.wire.MembershipRules;
import io.zookit.wire.MembershipText;
import io.zookit.wire.ServerLine;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Changes the configuration file of a member that becomes the only voter. A read-only file stays as it is if the stored
 * membership overrides it.
 */
final class ForcedConfiguration {
    private final ConfigurationEdit edit;
    private final MembershipText lines;
    private final boolean isDynamic;
    private final boolean overridden;

    ForcedConfiguration(Path file, Config config, ServerLine self) throws IOException {
        List<String> entries =
                List.of("standaloneEnabled=false", self.withVote(true).toString());
        this.edit = new ConfigurationEdit(file, config.dataDir(), ConfigurationEdit.withMembers(file, entries));
        this.isDynamic = ConfiguredLines.version(config) != 0;
        this.lines = ConfiguredLines.parse(config);
        this.overridden = config.reconfigEnabled() && self.voter();
    }

    /** Returns whether the server can serve only after the operator has replaced the file. */
    boolean needsInstallation() {
        return !edit.isWritable() && !overridden;
    }

    /** Returns the comment with which the stored membership overrides the old lines, which may be read-only or generated again. */
    String linesComment(String stored) {
        return (isDynamic ? MembershipRules.linesCommentIn(stored) : "") + MembershipRules.linesComment(lines);
    }

    /** Prints the consequence of a read-only file. */
    void describe(PrintWriter out) {
        if (!edit.isWritable()) {
            out.println(edit.file() + " is read-only. "
                    + (overridden
                            ? "The membership stored with the data will override its server.N entries, so keep reconfigEnabled=true."
                            : "Its owner will have to install a new version before the server starts."));
        }
    }

    /** Calls {@link ConfigurationEdit#prepare}, unless the file stays as it is. Call before changing the data. */
    Optional<Path> prepare(long nowMillis) {
        return edit.isWritable() || !overridden ? Optional.of(edit.prepare(nowMillis)) : Optional.empty();
    }

    /** Replaces the file, or prints how to do so. Takes the result of {@link #prepare}. */
    void apply(Optional<Path> copy, PrintWriter out) throws IOException {
        if (copy.isPresent()) {
            edit.apply(copy.get(), out);
        }
    }
}
