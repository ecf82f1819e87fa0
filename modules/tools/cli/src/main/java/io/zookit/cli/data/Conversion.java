package io.zookit.cli.data;

import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.FileOwner;
import io.zookit.cli.common.Progress;
import io.zookit.cli.common.StoredState;
import io.zookit.cli.common.ToolContext;
import io.zookit.cli.common.ToolException;
import io.zookit.integrity.Damage;
import io.zookit.integrity.IntegrityCheck;
import io.zookit.integrity.StoredValues;
import io.zookit.kernel.Surroundings;
import io.zookit.model.Zxid;
import io.zookit.server.repair.IntegritySettings;
import io.zookit.server.repair.UnencodedData;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.storage.StoredExtent;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Converts data to another storage plugin. The copy is read back and compared, and any failure returns the target to
 * its previous state. The source tree and the copied tree are never in memory together, so the conversion needs no more
 * heap than the server.
 */
final class Conversion {
    /** The keys of the metadata values that are copied with the data. */
    private static final List<String> VALUES = List.of(
            StoredValues.ACCEPTED_EPOCH,
            StoredValues.CURRENT_EPOCH,
            StoredValues.MEMBERSHIP,
            StoredValues.MEMBERSHIP_COPY,
            StoredValues.SESSION_SECRET,
            StoredValues.UNSYNCED,
            StoredValues.FORKED,
            StoredValues.COMMITTED,
            StoredValues.VOTER_LIMITS,
            StoredValues.POSITION);

    /** A log may keep appended records in memory until they are synced. */
    private static final int SYNC_BYTES = 4 << 20;

    private final ToolContext context;
    private final DataLocation origin;
    private final DataLocation target;
    private final boolean setAside;
    private final PrintWriter out;
    /** The actions that restore the target, most recent first. */
    private final Deque<Runnable> undo = new ArrayDeque<>();

    Conversion(ToolContext context, DataLocation origin, DataLocation target, boolean setAside, PrintWriter out) {
        this.context = context;
        this.origin = origin;
        this.target = target;
        this.setAside = setAside;
        this.out = out;
    }

    /** A fingerprint for comparing two states. */
    record Sum(long zxid, long digest, int nodeCount, long dataBytes, Map<Long, Integer> sessions) {
        static Sum of(StoredState state) {
            return new Sum(
                    state.zxid(),
                    state.tree().digest(),
                    state.tree().nodeCount(),
                    state.tree().approximateDataBytes(),
                    new TreeMap<>(state.sessions()));
        }

        /** Reads a copy back, and throws a {@link ToolException} if it differs. */
        void verify(Storage copy, long snapshotZxid) {
            StoredState state = StoredState.ofSnapshot(copy.snapshots(), snapshotZxid);
            state.replayRest(copy);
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

    /**
     * The result of writing the copy.
     *
     * @param keptIn the directories to which the target's previous data was moved
     */
    private record Written(Sum sum, DataLocation.Opened copy, List<Path> keptIn) {}

    /**
     * Runs the conversion.
     *
     * @param source an open storage
     * @throws RuntimeException if it fails; the target is then restored
     */
    void run(Storage source) {
        if (setAside && origin.isBeside(target) && target.holdsData(context)) {
            refuseNewerTarget(StoredExtent.of(source));
        }
        Written written;
        try {
            written = write(source);
            compare(written.sum(), written.copy().storage());
            if (origin.isBeside(target)) {
                origin.claim(source);
            }
            target.claim(written.copy().storage());
            if (origin.isBeside(target)) {
                source.values().put(StoredExtent.GIVEN_TO, target.storage().getBytes(StandardCharsets.UTF_8));
            }
            written.copy().close();
        } catch (RuntimeException | Error failure) {
            undo.forEach(step -> tryStep(step, failure));
            if (failure instanceof OutOfMemoryError) {
                throw new ToolException(
                        "the tree does not fit in the tool's heap, so nothing was changed. Increase the heap, for example"
                                + " with JVMFLAGS=-Xmx4g");
            }
            throw failure;
        }
        noteOwner(written.copy().newcomers().giveToOwners().isEmpty());
        written.keptIn().forEach(folder -> out.println("the old data is kept in " + folder));
        if (origin.isBeside(target)) {
            out.println("a server with plugin.storage=" + origin.storage()
                    + " will not start on the converted source data");
        }
        if (origin.storage().equals(DataLocation.APACHE_STORAGE)
                && !target.storage().equals(origin.storage())) {
            origin.paths()
                    .forEach(folder -> out.println("WARNING: " + folder
                            + " will no longer be updated, so backup jobs that copy it will save outdated data."
                            + " Switch them to zkTool.sh backup, and replace ZooKeeper's cleanup job with autopurge.purgeInterval=1."
                            + " Once the server runs, make forgotten jobs fail: mv \""
                            + folder + "\" \"" + folder + ".converted\""));
        }
        UnencodedData.warnings(target.config(), List.of(origin.config(), target.config()))
                .forEach(warning -> out.println("WARNING: " + warning));
        out.flush();
    }

    /**
     * Fails if the target has newer data, even after an earlier conversion: the source may have been written since. If
     * each is newer in some respect, the operator's choice of the source applies.
     */
    private void refuseNewerTarget(StoredExtent own) {
        StoredExtent other;
        try (DataLocation.Opened opened = target.read(context)) {
            other = StoredExtent.of(opened.storage());
        } catch (StorageException damaged) {
            if (own.givenAway()) {
                throw damaged;
            }
            return;
        }
        if (own.isOlderThan(other) && !other.isOlderThan(own)) {
            throw new ToolException(target.text() + " (" + other + ") has newer data than " + origin.text() + " (" + own
                    + "); nothing was changed. To lose the newer data, first move " + target.paths()
                    + " to another directory");
        }
    }

    private void tryStep(Runnable step, Throwable failure) {
        try {
            step.run();
        } catch (RuntimeException left) {
            out.println("the rollback is incomplete: " + left.getMessage());
            failure.addSuppressed(left);
        }
    }

    /**
     * Writes the copy. Only this method references the source tree, so the tree can be garbage-collected before the
     * copy is read.
     */
    private Written write(Storage source) {
        for (Damage damage : new IntegrityCheck(source, IntegritySettings.of(origin.config())).values()) {
            if (damage.cost() == Damage.Cost.STATE) {
                throw new CorruptStorageException(damage.text() + ". Nothing was converted");
            }
        }
        // A snapshot must contain only committed data, but the log of a member may end with proposals that the next
        // leader discards. Only a standalone server writes in epoch 0.
        long logged = source.log().lastZxid();
        StoredState state = StoredState.committed(
                source,
                Zxid.epoch(logged) == 0 ? logged : new StoredValues(source.values(), source.location()).commitFloor());
        out.println("read " + Zxid.text(Math.max(state.zxid(), logged)) + " from " + source.location());
        if (logged == 0 && origin.storage().equals(DataLocation.APACHE_STORAGE)) {
            out.println("WARNING: the source has no transaction log. If its server has another dataLogDir, the copy"
                    + " lacks the latest writes; convert again from files:PATH/zoo.cfg");
        }
        out.flush();
        List<Path> keptIn = List.of();
        if (setAside && target.holdsData(context)) {
            DirectoryRenames old = DirectoryRenames.of(
                    target, Surroundings.ofMachine("tool").clock().wallMillis());
            undo.push(old::restore);
            keptIn = old.folders();
        }
        DataLocation.Opened copy = target.openEmpty(context);
        undo.push(copy::undo);
        write(state, source, copy.storage());
        state.warnings().forEach(warning -> out.println("note: " + warning));
        return new Written(Sum.of(state), copy, keptIn);
    }

    private void write(StoredState state, Storage source, Storage copy) {
        // Omit the digest in Apache ZooKeeper's format, because with digest.enabled=false Apache ZooKeeper cannot read
        // a snapshot that has one.
        boolean withDigest = !target.storage().equals(DataLocation.APACHE_STORAGE);
        Progress progress = new Progress(out, "znodes written");
        try (SnapshotWriter writer = copy.snapshots().write(state.zxid())) {
            state.writeTo(writer, progress, withDigest);
        }
        if (source.log().lastZxid() > state.zxid()) {
            copyLog(source.log(), state.zxid(), copy.log());
            state.replayRest(source);
        }
        for (String name : VALUES) {
            byte[] value = StoredValues.ifIntact(source.values(), name);
            if (value != null) {
                copy.values().put(name, value);
            }
        }
        progress.end();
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

    private void compare(Sum sum, Storage copy) {
        sum.verify(copy, copy.snapshots().zxids().get(0));
        out.println("compared: " + sum + ", now in " + copy.location());
        out.flush();
    }

    /**
     * Prints a {@code chown} command if file ownership could prevent a server from opening the copy.
     *
     * @param given whether all new files now belong to the owner of their directory
     */
    private void noteOwner(boolean given) {
        for (Path directory : target.directories()) {
            Optional<FileOwner> owner = FileOwner.ofDirectory(directory);
            Optional<FileOwner> before = FileOwner.ofDirectory(origin.config().dataDir());
            boolean roots = owner.filter(FileOwner::isRoot).isPresent()
                    && !before.map(FileOwner::isRoot).orElse(true);
            if (!given || roots) {
                out.println("note: some files in " + directory
                        + " are not owned by the server's user. Before startup, run: chown -R "
                        + (roots ? before : owner).map(FileOwner::toString).orElse("") + " \"" + directory + "\"");
            }
        }
    }
}
