package io.zookit.cli.data;

import io.zookit.cli.backup.BackupText;
import io.zookit.cli.common.Console;
import io.zookit.cli.common.DataCheck;
import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.RecoveredState;
import io.zookit.cli.common.ToolCommand;
import io.zookit.integrity.Damage;
import io.zookit.integrity.Damage.Cost;
import io.zookit.integrity.IntegrityCheck;
import io.zookit.model.Zxid;
import io.zookit.server.data.UnencodedData;
import io.zookit.snapshotting.Recovery;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Reads all stored data, verifies every checksum and digest, and reports what each damage costs. */
@Command(
        name = "verify",
        description = {
            "Verify the checksums of all snapshots and the log, then check whether a server would start.",
            "Changes nothing, and exits with 1 for any corruption. If LOCATION is a backup file, or - for standard"
                    + " input, verifies and summarizes the backup."
        },
        mixinStandardHelpOptions = true)
public final class VerifyCommand extends ToolCommand {
    @Parameters(index = "0", paramLabel = "LOCATION", description = "The data location: " + DataLocation.HELP)
    private String location = "";

    private int damagedFiles;
    private boolean historyHasGap;

    /** What is printed about the state. The tree is not kept, because the heap may not hold it beside that of a snapshot. */
    private record Summary(String text, List<String> warnings, boolean differsFromLog) {
        static Summary of(RecoveredState state) {
            return new Summary(
                    Zxid.text(state.zxid()) + ", " + state.tree().nodeCount() + " znodes, digest "
                            + state.tree().digest(),
                    state.warnings(),
                    state.differsFromLog());
        }
    }

    @Override
    public Integer call() {
        try {
            Integer backup = BackupText.verify(location, context(), out());
            return backup != null ? backup : verify(DataLocation.parse(location, context()));
        } finally {
            out().flush();
        }
    }

    private int verify(DataLocation data) {
        data.requireDirectories();
        try (DataCheck check = new DataCheck(data.directory())) {
            if (check.isEmpty()) {
                throw data.noData();
            }
            // The state is read first, before a running server can purge its files.
            Optional<Summary> state = check.loadState().map(Summary::of);
            check.storage().ifPresent(this::verifyFiles);

            state.ifPresent(loaded -> loaded.warnings().forEach(warning -> out().println("note: " + warning)));
            UnencodedData.warnings(data.config()).forEach(warning -> out().println("note: " + warning));
            check.findings()
                    .forEach(damage -> out().println((damage.cost() == Cost.STATE ? "state" : "values") + ": INVALID: "
                            + check.advice(damage)));
            boolean hasLog = check.storage()
                    .filter(storage -> storage.log().lastZxid() != 0)
                    .isPresent();
            Optional<String> lostLog =
                    hasLog ? Optional.empty() : data.directory().lostApacheLog();
            lostLog.ifPresent(finding -> out().println("state: INVALID: " + finding + "."));
            boolean valid = lostLog.isEmpty() && !check.hasLostState() && report(state.orElseThrow());
            return valid && check.findings().isEmpty() ? ExitCodes.NORMAL : ExitCodes.FINDINGS;
        }
    }

    /** Prints the result for a state that a server would start with, and returns whether all files are valid. */
    private boolean report(Summary state) {
        if (state.differsFromLog()) {
            out().println(
                            "state: INVALID: the data does not match the last digest in the log or the snapshot. A server would start; see \"Digest mismatch\" in the runbook.");
            return false;
        }
        out().println("state: valid, " + state.text());
        if (damagedFiles > 0) {
            out().println(new Damage(
                                    historyHasGap ? Cost.HISTORY : Cost.NONE,
                                    "A server would start without the invalid files")
                            .text()
                    + ".");
        }
        return damagedFiles == 0;
    }

    private void verifyFiles(Storage storage) {
        Console.printPendingRepairs(storage, out());
        List<Long> snapshots = storage.snapshots().zxids();
        long firstFile = IntegrityCheck.firstFileZxid(storage);
        for (long zxid : snapshots) {
            boolean valid = check(
                    "snapshot of " + Zxid.text(zxid),
                    () -> !storage.snapshots().zxids().contains(zxid),
                    () -> {
                        RecoveredState state = RecoveredState.ofSnapshot(storage, zxid);
                        return state.tree().nodeCount() + " znodes, "
                                + state.sessions().size() + " sessions";
                    });
            // The state has been recovered without the newest snapshot, but an older one may be the start of the
            // history.
            historyHasGap |= !valid && zxid != snapshots.get(0);
        }
        historyHasGap |= !check(
                "log", () -> IntegrityCheck.firstFileZxid(storage) > firstFile, () -> readLog(storage, snapshots));
        storage.archive()
                .ifPresent(archive -> verifyRetired(archive, storage.log().firstZxid()));
    }

    private void verifyRetired(StorageArchive archive, long firstLiveZxid) {
        for (StorageArchive.Segment segment : archive.segments()) {
            if (firstLiveZxid == 0 || segment.firstZxid() < firstLiveZxid) {
                historyHasGap |= !check(
                        "history from " + Zxid.text(segment.firstZxid()),
                        () -> false,
                        () -> archive.read(segment).map(VerifyCommand::count).orElse(0L) + " transactions");
            }
        }
    }

    private static long count(LogReader reader) {
        try (reader) {
            long count = 0;
            while (reader.next()) {
                // Fails if a codec cannot decode the record.
                var _ = reader.record();
                count++;
            }
            return count;
        }
    }

    private static String readLog(Storage storage, List<Long> snapshots) {
        long count = 0;
        long previous = 0;
        try (LogReader reader = storage.log().read(-1)) {
            while (reader.next()) {
                long zxid = reader.zxid();
                // Apache ZooKeeper keeps its log when it receives a snapshot, which leaves a gap before that snapshot.
                boolean followsGap = count > 0
                        && !Zxid.follows(zxid, previous)
                        && snapshots.stream().noneMatch(snapshot -> Zxid.follows(zxid, snapshot));
                boolean isAfterOldestSnapshot = !snapshots.isEmpty() && zxid > snapshots.getLast();
                if (followsGap && isAfterOldestSnapshot) {
                    throw new CorruptStorageException("the transactions between " + Zxid.text(previous) + " and "
                            + Zxid.text(zxid) + " are missing");
                }
                Recovery.decode(storage, zxid, reader.record());
                previous = zxid;
                count++;
            }
        }
        return count + " transactions"
                + (count == 0
                        ? ""
                        : " from " + Zxid.text(storage.log().firstZxid()) + " to "
                                + Zxid.text(storage.log().lastZxid()));
    }

    /** @param purged whether a running server has deleted the files during the check */
    private boolean check(String what, BooleanSupplier purged, Supplier<String> reading) {
        try {
            out().println(what + ": valid, " + reading.get());
            return true;
        } catch (StorageException e) {
            if (!e.isDamage() && purged.getAsBoolean()) {
                out().println(what + ": purged during the check");
                return true;
            }
            damagedFiles++;
            out().println(what + ": INVALID: " + e.getMessage());
            return false;
        } finally {
            out().flush();
        }
    }
}
