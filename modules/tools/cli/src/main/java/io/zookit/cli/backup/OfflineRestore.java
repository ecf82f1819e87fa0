package io.zookit.cli.backup;

import io.zookit.backup.BackupContent;
import io.zookit.backup.BackupReader;
import io.zookit.backup.BackupSummary;
import io.zookit.backup.RestoreOptions;
import io.zookit.backup.RestoreSummary;
import io.zookit.cli.common.ConfiguredLines;
import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.StatMargins;
import io.zookit.cli.common.ToolException;
import io.zookit.config.Mode;
import io.zookit.model.Zxid;
import io.zookit.subtree.Plural;
import io.zookit.wire.AdmissionState;
import io.zookit.wire.ForcedOrigin;
import io.zookit.wire.MemberRecord;
import io.zookit.wire.MembershipRules;
import io.zookit.wire.MembershipText;
import io.zookit.wire.StoredValue;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.TreeMap;

/**
 * Turns a backup into the data of a stopped server: one snapshot without sessions, which begins a new history in a later epoch. That history has
 * an origin of its own, so that it never overwrites the data of another member.
 */
record OfflineRestore(DataLocation place, RestoreOptions options, boolean setAside, PrintWriter out) {
    /** Restores a file, and returns the exit code. */
    int run(Path file) throws IOException {
        boolean isMember = place.config().mode() == Mode.QUORUM;
        if (isMember && !ConfiguredLines.isVoter(place.config())) {
            throw new ToolException("This server is no voter. Restore the backup on a voter.", ExitCodes.INVALID);
        }
        BackupSummary backup = BackupReader.verify(file);
        out.println("backup: " + BackupText.of(backup));
        try (OldData old = new OldData(place, "restore", setAside, out)) {
            int margin = options.epochMargin() == null ? RestoreOptions.EPOCH_MARGIN : options.epochMargin();
            int epoch = StatMargins.raiseEpoch(Math.max(old.epoch(), Zxid.epoch(backup.zxid())), margin);
            RestoredTree restored = new RestoredTree(Zxid.of(epoch, 1), System.currentTimeMillis());
            RestoreSummary summary =
                    new BackupContent(options, place.config().extendedTypesEnabled(), restored::add).read(file, backup);
            StatMargins margins = new StatMargins(options.versionMargin(), options.counterMargin());
            old.replace(values(epoch, isMember), storage -> restored.writeTo(storage, margins, out));
            out.println("restored: " + Plural.znodes(summary.created()) + " created, in epoch " + epoch);
            summary.notes().forEach(note -> out.println("note: " + note));
            summary.warnings().forEach(warning -> out.println("warning: " + warning));
            boolean isComplete = margins.report(out) && summary.notes().isEmpty();
            out.println(isMember ? "Start the servers after prepare-member on all others." : "Start the server.");
            return isComplete ? ExitCodes.NORMAL : ExitCodes.FINDINGS;
        }
    }

    /** Returns the values of a new history. Its membership has a version above that of any dynamic file of the old ensemble. */
    private Map<String, String> values(int epoch, boolean isMember) {
        MembershipText lines = ConfiguredLines.parse(place.config());
        long origin = ForcedOrigin.of(epoch, new SecureRandom().nextLong());
        String members = MembershipRules.linesComment(lines) + String.join("\n", lines.lines());
        Map<String, String> values = new TreeMap<>(MemberRecord.forced(epoch, origin, members));
        if (isMember) {
            // The first leader already has data to protect. Without a secret, its learners pass at their listed
            // addresses.
            values.put(StoredValue.ADMISSION.key(), new AdmissionState(true, false).text());
        } else {
            values.remove(StoredValue.MEMBERSHIP.key());
        }
        return values;
    }
}
