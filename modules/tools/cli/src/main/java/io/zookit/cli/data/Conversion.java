package io.zookit.cli.data;

import io.zookit.cli.common.Console;
import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.Progress;
import io.zookit.cli.common.RecoveredState;
import io.zookit.cli.common.ToolException;
import io.zookit.integrity.Damage;
import io.zookit.integrity.IntegrityCheck;
import io.zookit.integrity.StoredValues;
import io.zookit.kernel.Surroundings;
import io.zookit.model.Zxid;
import io.zookit.server.data.CreatedFiles;
import io.zookit.server.data.DataReplacement;
import io.zookit.server.data.DirectoryReplacement;
import io.zookit.server.data.FileOwner;
import io.zookit.server.data.IntegritySettings;
import io.zookit.server.data.OpenData;
import io.zookit.server.data.UnencodedData;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.StoredExtent;
import io.zookit.storagehost.layout.DirectoryMoves;
import io.zookit.storagehost.layout.DirectoryScanner;
import io.zookit.storagehost.layout.StorageOwnership;
import io.zookit.storagehost.layout.StorageResolver;
import io.zookit.storagehost.layout.StoredData;
import io.zookit.wire.StoredValue;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Converts data to another storage plugin. The copy is read back and compared before it replaces anything.
 * The source tree and the copied tree are never in memory together, so the conversion needs no more
 * heap than the server.
 */
record Conversion(DataLocation origin, DataLocation target, boolean setAside, boolean flattens, PrintWriter out) {
    /** A log may keep appended records in memory until they are synced. */
    private static final int SYNC_BYTES = 4 << 20;

    /** The values by which the source and the copy are compared. */
    record StateSummary(long zxid, long digest, int nodeCount, long dataBytes, Map<Long, Integer> sessions) {
        static StateSummary of(RecoveredState state) {
            return new StateSummary(
                    state.zxid(),
                    state.tree().digest(),
                    state.tree().nodeCount(),
                    state.tree().approximateDataBytes(),
                    new TreeMap<>(state.sessions()));
        }

        /** Reads a copy back, and throws a {@link ToolException} if it differs. */
        void verify(Storage copy, long snapshotZxid) {
            RecoveredState state = RecoveredState.ofSnapshot(copy, snapshotZxid);
            state.replayRest();
            if (!equals(of(state))) {
                throw new ToolException("the data written to " + copy.location()
                        + " failed verification and was removed. Check the disk");
            }
        }

        @Override
        public String toString() {
            return nodeCount + " znodes, " + sessions.size() + " sessions, digest " + digest;
        }
    }

    /** Runs the conversion, or completes an interrupted one. */
    void run() throws IOException {
        boolean inPlace = origin.isBeside(target);
        String sourceFiles = sourceFingerprint();
        // A source elsewhere may be another one, or may have been used since an interruption.
        String command = "convert " + target.storage() + (inPlace ? "" : " " + sourceFiles);
        CreatedFiles created = CreatedFiles.since(target.directory().roots());
        if (target.resume("convert", out).equals(Optional.of(command))) {
            finish(created);
            return;
        }
        if (flattens && !hasMovableFolder()) {
            out.println(origin.text() + " already has its data directly in version-2");
            out.flush();
            return;
        }
        long nowMillis = Surroundings.ofMachine("tool").clock().wallMillis();
        DataReplacement replacement = flattens
                ? new DirectoryReplacement(target.directory(), true)
                : target.directory().replacement();
        target.requireStopped();
        if (inPlace) {
            origin.requireStopped();
        }
        ConversionTarget targetCheck = new ConversionTarget(origin, target, setAside, flattens);
        // A member without transactions still has its epochs.
        boolean mayBeEmpty = flattens && origin.directory().hasFolder();
        try (OpenData source =
                origin.requireComplete(mayBeEmpty ? origin.directory().open(OpenData.Access.INTACT) : origin.read())) {
            Console.printRepairs(source, out);
            requireLog();
            targetCheck.requireReplaceable(source.storage());
            if (inPlace && !StorageOwnership.isStandard(origin.storage())) {
                StorageOwnership.claim(origin.config(), source.files());
            }
            replacement.prepare(command, nowMillis, copy -> {
                StateSummary summary = copy(source.storage(), copy);
                summary.verify(copy, copy.snapshots().zxids().get(0));
                // A server may have started during the copy.
                targetCheck.requireReplaceable(source.storage());
                if (inPlace
                        && origin.storage().equals(StoredData.FILES)
                        && !sourceFingerprint().equals(sourceFiles)) {
                    throw new ToolException(origin.text()
                            + " was written during the conversion; nothing was changed. Stop its server first");
                }
                out.println("compared: " + summary + ", now in "
                        + copy.location().replace(File.separator + Directories.STAGING, ""));
                out.flush();
            });
        }
        if (inPlace
                && !origin.directory().hasFolder()
                && origin.directory().ownership().storages().contains(origin.storage())) {
            markConverted();
        }
        swapDirectories(replacement, inPlace, nowMillis);
        finish(created);
    }

    /** Returns whether the source has an older layout, and fails if its folder could not be moved away. */
    private boolean hasMovableFolder() throws IOException {
        origin.requireDirectories();
        new DirectoryScanner(origin.config()).separateMapdbFolder().ifPresent(folder -> {
            throw new ToolException(
                    folder
                            + " is a mount point or a symbolic link, so the data would leave its volume; nothing was changed."
                            + " First put its files into a plain directory of that name, on a volume that contains all of version-2");
        });
        return !(origin.directory().isFlat() && origin.directory().hasFolder());
    }

    /** Puts the verified copy in place, and prints where the old data is kept. */
    private void swapDirectories(DataReplacement replacement, boolean inPlace, long nowMillis) throws IOException {
        List<String> kept = new ArrayList<>(replacement.complete());
        // The target may have another dataLogDir than its source.
        for (Path path : inPlace ? origin.directory().paths() : List.<Path>of()) {
            Path parent = path.resolveSibling("");
            if (!Files.isSameFile(parent, target.config().dataDir())
                    && !Files.isSameFile(parent, target.config().dataLogDir())) {
                kept.add(new DirectoryMoves(origin.config())
                        .setAsideOutside(path, nowMillis)
                        .toString());
            }
        }
        kept.forEach(folder -> out.println("the old data is kept in " + folder));
    }

    /** Returns a hash of the source's path, and of the names, sizes and times of its logs and snapshots. */
    private String sourceFingerprint() {
        StringBuilder text =
                new StringBuilder(origin.storage() + origin.config().dataDir().toAbsolutePath());
        for (Path file : origin.directory().files()) {
            text.append(List.of(file, file.toFile().length(), file.toFile().lastModified()));
        }
        return UUID.nameUUIDFromBytes(text.toString().getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** Records in the source which storage now has its data. A source without local files cannot be set aside. */
    private void markConverted() {
        try (OpenData source = origin.directory().open(OpenData.Access.WRITABLE)) {
            source.storage()
                    .values()
                    .put(StoredExtent.GIVEN_TO, target.storage().getBytes(StandardCharsets.UTF_8));
        }
    }

    private void finish(CreatedFiles created) throws IOException {
        // This lets the storage record the final place of its log.
        target.directory().withoutWrappers().open(OpenData.Access.WRITABLE).close();
        noteOwner(created.giveToOwners().isEmpty());
        if (flattens) {
            out.println("start the server. Purge jobs on version-2/log.* and snapshot.* now take effect");
        } else if (origin.isBeside(target)) {
            out.println("start the server with plugin.storage=" + target.storage()
                    + (StorageOwnership.isStandard(target.storage()) ? ", or without that key" : ""));
        }
        boolean isOutsideVersion2 = target.directory().paths().stream().noneMatch(StoredData::isApacheFolder);
        if (isOutsideVersion2 && StorageOwnership.isStandard(origin.storage())) {
            out.println(
                    "WARNING: " + StoredData.apacheFolder(origin.config().dataDir())
                            + " will no longer be updated, so backup jobs that copy it will not save the current data."
                            + " Switch them to zkTool.sh backup, and replace ZooKeeper's cleanup job with autopurge.purgeInterval=1");
        }
        if (isOutsideVersion2) {
            for (Path folder : StorageResolver.separateApacheFolders(target.config())) {
                out.println(
                        "WARNING: " + folder
                                + " is a mount point or a symbolic link, and the converted data is outside it. Unless its parent is on a persistent volume, convert the data back");
            }
        }
        UnencodedData.warnings(target.config(), List.of(origin.config(), target.config()))
                .forEach(warning -> out.println("WARNING: " + warning));
        out.flush();
    }

    /**
     * Refuses a source in ZooKeeper's format whose log directory may have been omitted. The data directory of Apache ZooKeeper does not show that its
     * log is elsewhere.
     */
    private void requireLog() {
        if (origin.storage().equals(StoredData.FILES) && origin.mayOmitLogDirectory()) {
            throw new ToolException(origin.text()
                    + " has no transaction log, so the copy could lack the latest writes; nothing was changed."
                    + " Specify files:PATH/zoo.cfg, or files:" + origin.config().dataDir()
                    + ",DATALOGDIR. If there is no log, repeat the data directory as DATALOGDIR");
        }
        Optional<String> lostLog =
                origin.directory().roots().size() > 1 ? origin.directory().lostApacheLog() : Optional.empty();
        if (lostLog.isPresent()) {
            throw new ToolException(lostLog.get() + ". Nothing was changed. Mount the volume of the log, or accept the"
                    + " snapshots with: zkTool.sh salvage PATH/zoo.cfg --restored");
        }
    }

    /**
     * Writes the copy. Only this method references the source tree, so the tree can be garbage-collected before the
     * copy is read.
     */
    private StateSummary copy(Storage source, Storage copy) {
        for (Damage damage : new IntegrityCheck(source, IntegritySettings.of(origin.config())).values()) {
            if (damage.cost() == Damage.Cost.STATE) {
                throw new CorruptStorageException(damage.text() + ". Nothing was converted");
            }
        }
        // A snapshot must contain only committed data, but the log of a member may end with proposals that the next
        // leader discards. Only a standalone server writes in epoch 0.
        long logEnd = source.log().lastZxid();
        RecoveredState state = RecoveredState.committed(
                source,
                Zxid.epoch(logEnd) == 0
                        ? logEnd
                        : StoredValues.read(source.values(), source.location()).commitFloor());
        out.println("read " + Zxid.text(Math.max(state.zxid(), logEnd)) + " from " + source.location());
        if (logEnd == 0 && origin.storage().equals(StoredData.FILES)) {
            out.println("note: the source has no transaction log in "
                    + origin.config().dataLogDir());
        }
        out.flush();
        write(state, source, copy);
        state.warnings().forEach(warning -> out.println("note: " + warning));
        return StateSummary.of(state);
    }

    private void write(RecoveredState state, Storage source, Storage copy) {
        // Omit the digest in Apache ZooKeeper's format, because with digest.enabled=false Apache ZooKeeper cannot read
        // a snapshot that has one.
        boolean withDigest = !target.storage().equals(StoredData.FILES);
        Progress progress = new Progress(out, "znodes written");
        try (SnapshotWriter writer = copy.snapshots().write(state.zxid())) {
            state.writeTo(writer, progress, withDigest);
        }
        if (source.log().lastZxid() > state.zxid()) {
            copyLog(source.log(), state.zxid(), copy.log());
            state.replayRest();
        }
        for (StoredValue stored : StoredValue.values()) {
            byte[] value = stored.survivesConversion() ? StoredValues.ifIntact(source.values(), stored.key()) : null;
            if (value != null) {
                copy.values().put(stored.key(), value);
            }
        }
        // The copied log may create or delete znodes after the snapshot.
        progress.end(state.tree().nodeCount());
    }

    /** Includes the snapshot's own transaction, because Apache ZooKeeper can truncate a log only after a record in it. */
    private static void copyLog(TransactionLog source, long snapshotZxid, TransactionLog copy) {
        long unsynced = 0;
        try (LogReader reader = source.read(snapshotZxid - 1)) {
            while (reader.next()) {
                byte[] record = new byte[reader.record().remaining()];
                reader.record().duplicate().get(record);
                copy.append(reader.zxid(), record);
                unsynced += record.length;
                if (unsynced >= SYNC_BYTES) {
                    copy.sync();
                    unsynced = 0;
                }
            }
        }
        copy.sync();
    }

    /**
     * Prints a {@code chown} command if file ownership could prevent a server from opening the copy.
     *
     * @param ownersAssigned whether all new files now belong to the owner of their directory
     */
    private void noteOwner(boolean ownersAssigned) {
        for (Path directory : target.directory().roots()) {
            Optional<FileOwner> owner = FileOwner.ofDirectory(directory);
            Optional<FileOwner> before = FileOwner.ofDirectory(origin.config().dataDir());
            boolean toRoot = owner.filter(FileOwner::isRoot).isPresent()
                    && !before.map(FileOwner::isRoot).orElse(true);
            if (!ownersAssigned || toRoot) {
                out.println("note: some files in " + directory
                        + " are not owned by the server's user. Before startup, run: chown -R "
                        + (toRoot ? before : owner).map(FileOwner::toString).orElse("") + " \"" + directory + "\"");
            }
        }
    }
}
