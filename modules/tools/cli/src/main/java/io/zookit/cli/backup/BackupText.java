package io.zookit.cli.backup;

import io.zookit.backup.BackupReader;
import io.zookit.backup.BackupSummary;
import io.zookit.backup.DamagedBackupException;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolContext;
import io.zookit.cli.common.ToolException;
import io.zookit.model.Escapes;
import io.zookit.model.Zxid;
import io.zookit.subtree.Plural;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** Output and help text shared by the backup commands. */
public final class BackupText {

    private BackupText() {}

    /** Summarizes a backup in one line, without a line terminator. */
    public static String of(BackupSummary summary) {
        Instant time = Instant.ofEpochMilli(summary.timeMillis()).truncatedTo(ChronoUnit.SECONDS);
        return summary.top() + " of " + Escapes.controls(summary.source()) + " as of " + Zxid.text(summary.zxid())
                + ", taken " + time + ": " + Plural.znodes(summary.znodes()) + ", "
                + Plural.of(summary.dataBytes(), "byte", "bytes") + " of data";
    }

    /**
     * Verifies a backup.
     *
     * @return the exit code, or {@code null} if the argument is not a backup file
     */
    public static @Nullable Integer verify(String place, ToolContext context, PrintWriter out) {
        Path file;
        try {
            file = Path.of(place);
        } catch (InvalidPathException noPath) {
            // On Windows, STORAGE:DATADIR is not a valid path.
            return null;
        }
        try (BackupFile source = BackupFile.toRead(file, context)) {
            if (!source.isPipe() && !BackupReader.mayBeBackup(file)) {
                return null;
            }
            out.println("backup: valid, " + of(BackupReader.verify(source.path())));
            return ExitCodes.NORMAL;
        } catch (DamagedBackupException damaged) {
            out.println("backup: INVALID: " + damaged.getMessage());
            return ExitCodes.FINDINGS;
        } catch (IOException e) {
            throw new ToolException(file + " cannot be read: " + e);
        }
    }
}
