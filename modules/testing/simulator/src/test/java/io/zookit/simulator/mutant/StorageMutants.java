package io.zookit.simulator.mutant;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** The source edits of the mutants of the production storages. Production code contains none of them. */
public final class StorageMutants {
    private static final String FILES = "storage-files";
    private static final String MAPDB = "storage-mapdb";
    private static final String DISK = "disk";

    private static final Map<Mutant, List<Edit>> EDITS = Map.ofEntries(
            entry(
                    Mutant.APPENDED_WITHOUT_SYNC,
                    List.of(new Edit(
                            MAPDB, "SegmentedLog", "if (options.forceSync()) {", "if (!options.forceSync()) {"))),
            entry(Mutant.EPOCHS_WITHOUT_SYNC, List.of(new Edit(DISK, "ValueFiles", "file.force();", ""))),
            entry(
                    Mutant.EPOCHS_WITHOUT_DIRECTORY_SYNC,
                    List.of(new Edit(DISK, "ValueFiles", "disk.forceDirectory(directory);", ""))),
            entry(
                    Mutant.NEW_SEGMENT_WITHOUT_DIRECTORY_SYNC,
                    List.of(new Edit(
                            MAPDB,
                            "LogRecovery",
                            "renamedTo(path);\n            disk.forceDirectory(directory);",
                            "renamedTo(path);"))),
            entry(
                    Mutant.TRUNCATION_WITHOUT_SYNC,
                    List.of(new Edit(
                            FILES,
                            "LogRecovery",
                            "file.truncate(end);\n        file.force();",
                            "file.truncate(end);"))),
            entry(
                    Mutant.TRUNCATION_KEEPS_LATER_SEGMENTS,
                    List.of(new Edit(
                            MAPDB,
                            "SegmentedLog",
                            "keepOldest(all, keptCount);",
                            "replaceFiles(all.subList(0, keptCount));"))),
            entry(
                    Mutant.SNAPSHOT_WITHOUT_SYNC,
                    List.of(new Edit(
                            FILES,
                            "SnapshotFileWriter",
                            "writeFile(file, digest);\n                file.force();",
                            "writeFile(file, digest);"))),
            entry(
                    Mutant.RECOVERY_LEAVES_THE_TORN_TAIL,
                    List.of(new Edit(
                            MAPDB,
                            "LogRecovery",
                            "volume.clear(end, scan.nonZeroEnd());",
                            "end = FrameLayout.padded((int) scan.nonZeroEnd());"))),
            entry(
                    Mutant.RECOVERY_SKIPS_A_TORN_RECORD,
                    List.of(new Edit(
                            FILES,
                            "LogCursor",
                            "return bad(\"the entry fails its checksum\");",
                            "offset += LogFormat.entryBytes(length);\n            return next(limit);"))),
            entry(
                    Mutant.DAMAGE_TAKEN_FOR_A_TORN_TAIL,
                    List.of(new Edit(
                            MAPDB,
                            "LogRecovery",
                            "if (scan.witnessOffset() >= 0) {",
                            "if (scan.witnessOffset() < -1) {"))),
            entry(
                    Mutant.CHECKSUMS_NOT_LOOKED_AT,
                    List.of(new Edit(
                            FILES,
                            "LogCursor",
                            "if (LogFormat.checksum(found) != checksum) {",
                            "if (LogFormat.checksum(found) < 0) {"))),
            entry(
                    Mutant.FAILED_SYNC_TRIED_AGAIN,
                    List.of(new Edit(
                            MAPDB,
                            "DiskVolume",
                            "throw DiskFailure.of(\"force\", path, e);",
                            "try {\n                file.force();\n            } catch (IOException again) {\n"
                                    + "                throw DiskFailure.of(\"force\", path, again);\n            }"))),
            entry(
                    Mutant.FAILED_WRITE_IGNORED,
                    List.of(
                            new Edit(
                                    MAPDB,
                                    "DiskVolume",
                                    "throw DiskFailure.of(\"write \" + length + \" bytes at offset \" + offset + \" of\", path, e);",
                                    "return;"),
                            new Edit(MAPDB, "DiskVolume", "throw DiskFailure.of(\"force\", path, e);", "return;"))),
            entry(
                    Mutant.HOLE_TAKEN_FOR_HISTORY,
                    List.of(new Edit(
                            MAPDB,
                            "SegmentedLog",
                            "public long unbrokenFrom() {",
                            "public long unbrokenFrom() {\n        if (!files().isEmpty()) {\n"
                                    + "            return firstZxid();\n        }"))),
            entry(
                    Mutant.DIRECTORY_LOCK_GIVEN_AWAY,
                    List.of(
                            new Edit(
                                    DISK,
                                    "DirectoryLock",
                                    "return new DirectoryLock(path, lock);",
                                    "DirectoryLock held = new DirectoryLock(path, lock);\n        held.close();\n        return held;"))));

    private StorageMutants() {}

    /** Returns whether a mutant belongs to this group. */
    public static boolean has(Mutant mutant) {
        return EDITS.containsKey(mutant);
    }

    /** Runs code with a mutant applied to the storages. */
    public static <T> T with(Mutant mutant, Supplier<T> run) {
        List<Edit> edits = Objects.requireNonNull(EDITS.get(mutant), mutant::name);
        Thread thread = Thread.currentThread();
        ClassLoader usual = thread.getContextClassLoader();
        thread.setContextClassLoader(new EditedClasses(usual, edits));
        try {
            return run.get();
        } finally {
            thread.setContextClassLoader(usual);
        }
    }
}
