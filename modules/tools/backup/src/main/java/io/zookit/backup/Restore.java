package io.zookit.backup;

import io.zookit.client.ClientException;
import io.zookit.model.Acl;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.ErrorCode;
import io.zookit.model.Escapes;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import io.zookit.subtree.Action;
import io.zookit.subtree.Baseline;
import io.zookit.subtree.CounterAdvance;
import io.zookit.subtree.LiveSubtree;
import io.zookit.subtree.PendingNames;
import io.zookit.subtree.Report;
import io.zookit.subtree.SavedZnode;
import io.zookit.subtree.SubtreeWriter;
import io.zookit.subtree.Write;
import io.zookit.subtree.WriteOptions;
import io.zookit.subtree.ZnodeSession;
import io.zookit.subtree.ZnodeTally;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Writes the znodes of a backup to a running ensemble. The whole file is validated before anything is written.
 *
 * <p>The server recalculates the usage of restored quotas, and deletes restored containers that once had children and
 * are now empty. A data version or sequence counter gets no margin if it would then exceed {@link Integer#MAX_VALUE}.
 */
public final class Restore {
    private static final long BATCH_BYTES_MAX = 128 * 1024;
    private static final String NOTHING_WRITTEN = "No znodes were written.";
    private static final String REPEAT = "Run the restore again with --overwrite.";

    private final ConnectionSettings connection;
    private final BackupProgress progress;

    /**
     * @param progress called on the thread that runs the restore
     */
    public Restore(ConnectionSettings connection, BackupProgress progress) {
        this.connection = connection;
        this.progress = progress;
    }

    /**
     * Restores a backup.
     *
     * @throws DamagedBackupException if the file is corrupt
     * @throws BackupException if the servers or their existing znodes prevent the restore
     */
    public RestoreSummary run(Path file, RestoreOptions options) throws IOException {
        BackupSummary summary = BackupReader.verify(file);
        List<String> formatWarnings;
        PathMapping mapping;
        AncestorAcls ancestors;
        SavedZnode top;
        try (BackupReader reader = BackupReader.open(file)) {
            mapping = PathMapping.of(reader.header(), options, connection);
            formatWarnings = formatWarnings(reader, options);
            ancestors = reader.header().ancestors();
            top = reader.next();
            if (top == null
                    || (!top.path().equals(mapping.selectedRoot()) && !contains(reader, mapping.selectedRoot()))) {
                throw new BackupException(mapping.selectedRoot() + " is not in the backup. " + NOTHING_WRITTEN);
            }
        }

        String targetPath = connection.toServer(mapping.targetRoot());
        List<SavedZnode> missing = RestoreTarget.run(connection, NOTHING_WRITTEN, session -> {
            List<SavedZnode> above = ancestors.missingAbove(targetPath, session);
            if (options.withAcls() && !above.isEmpty()) {
                checkAncestors(above, top.at(targetPath), session);
            }
            return above;
        });
        if (!options.overwriting()) {
            List<String> refusal = RestoreTarget.run(
                            connection,
                            NOTHING_WRITTEN,
                            session -> new Run(file, options, mapping, session).findExisting())
                    .messages(
                            "of the backup exists already",
                            "of the backup exist already",
                            "The restore was refused and nothing was written. Restore below another path (--path), or overwrite them (--overwrite).");
            if (!refusal.isEmpty()) {
                throw new BackupException(refusal.get(0));
            }
        }
        EpochAdvance epoch = new EpochAdvance(connection, summary.zxid(), options);
        List<String> lostMargins;
        try {
            // Raise the epoch before any znode is written, because an empty ensemble permits that without superuser
            // rights.
            lostMargins = epoch.run();
        } catch (ClientException failure) {
            throw RestoreTarget.failure(connection, failure, NOTHING_WRITTEN);
        }
        return RestoreTarget.run(
                connection,
                "The znodes written so far remain. " + REPEAT,
                session -> new Run(file, options, mapping, session)
                        .restore(summary, missing, formatWarnings, lostMargins, epoch.reachedEpoch()));
    }

    static List<String> formatWarnings(BackupReader reader, RestoreOptions options) {
        return reader.hasVersions() || options.versionMargin() == 0
                ? List.of()
                : List.of("This backup is in format 1, which has no data versions. Numbers that clients derive"
                        + " from versions may repeat.");
    }

    /** Refuses ancestors that would expose the subtree, or whose ACLs would keep this session from restoring it. */
    private static void checkAncestors(List<SavedZnode> missing, SavedZnode top, ZnodeSession session) {
        String remedy = "Create them with the ACLs that they need, and retry. " + NOTHING_WRITTEN;
        if (!top.acl().equals(Acl.OPEN_UNSAFE) && !withoutAcl(missing).isEmpty()) {
            throw new BackupException("The ancestors " + withoutAcl(missing)
                    + " do not exist, and the backup has no ACLs for them. If they were open, any client could replace "
                    + top.path() + ". " + remedy);
        }
        // Test the ACLs with a multi request that creates the ancestors and the top znode, but never commits.
        List<Write> trial = new ArrayList<>();
        for (SavedZnode znode : missing) {
            trial.add(new Write.Create(znode.path(), null, znode.acl().isEmpty() ? Acl.OPEN_UNSAFE : znode.acl()));
        }
        // The second creation always aborts the transaction.
        trial.addAll(Collections.nCopies(2, new Write.Create(top.path(), null, Acl.OPEN_UNSAFE)));
        ErrorCode error = session.execute(List.of(trial)).get(0);
        if (error == ErrorCode.NO_AUTH || error == ErrorCode.INVALID_ACL) {
            throw new BackupException(
                    "The ancestors " + missing.stream().map(SavedZnode::path).toList()
                            + " do not exist, and with their saved ACLs, this user cannot create " + top.path() + " ("
                            + error + "). " + remedy);
        }
    }

    private static List<String> withoutAcl(List<SavedZnode> ancestors) {
        return ancestors.stream()
                .filter(znode -> znode.acl().isEmpty())
                .map(SavedZnode::path)
                .toList();
    }

    private static boolean contains(BackupReader reader, String path) throws IOException {
        for (SavedZnode znode = reader.next(); znode != null; znode = reader.next()) {
            if (znode.path().equals(path)) {
                return true;
            }
        }
        return false;
    }

    /** The parts of a backup, which are treated differently. */
    private enum Part {
        /** An ancestor of the restored subtree. */
        ANCESTOR,
        /** A znode that is restored to the root or chroot, if that exists. */
        ROOT,
        /** The same if the target holds other znodes and is not overwritten. It is only compared. */
        KEPT_ROOT,
        /** A built-in ancestor of the quotas. It is treated like the root if it lacks a saved restriction. */
        ABOVE_QUOTAS,
        QUOTA,
        OTHER
    }

    /** One restore, which makes several passes over the file using one session. */
    private final class Run {
        private final Path file;
        private final RestoreOptions options;
        private final PathMapping mapping;
        private final ZnodeSession session;
        private final Baseline baseline;

        /** The absolute path of the restored subtree. */
        private final String top;

        private final boolean topExists;

        /** Whether the restored subtree has no children at the target. */
        private final boolean targetIsEmpty;

        private final boolean mayHaveEphemerals;

        private final Set<String> createdAncestors = new TreeSet<>();
        private long processed;

        Run(Path file, RestoreOptions options, PathMapping mapping, ZnodeSession session) {
            this.file = file;
            this.options = options;
            this.mapping = mapping;
            this.session = session;
            this.baseline = Baseline.now(session);
            this.top = connection.toServer(mapping.targetOfSelectedRoot());
            Stat stat = session.stats(List.of(top)).next().unlessMissing();
            this.topExists = stat != null;
            // The root always has the built-in child /zookeeper.
            this.targetIsEmpty = stat == null || stat.numChildren() == (top.equals(ZnodePath.ROOT) ? 1 : 0);
            this.mayHaveEphemerals = !targetIsEmpty || (stat != null && stat.ephemeralOwner() != 0);
        }

        ZnodeTally findExisting() throws IOException {
            ZnodeTally existing = new ZnodeTally();
            PendingNames batch = new PendingNames(Long.MAX_VALUE);
            forEachZnode((part, znode) -> {
                if (part == Part.QUOTA
                        || (part == Part.OTHER
                                && (!targetIsEmpty || znode.path().equals(top)))) {
                    batch.push(znode.path());
                }
                if (batch.bytes() > BATCH_BYTES_MAX) {
                    addExisting(batch, existing);
                }
            });
            addExisting(batch, existing);
            return existing;
        }

        private void addExisting(PendingNames batch, ZnodeTally existing) {
            while (!batch.isEmpty()) {
                session.stats(batch.take(Integer.MAX_VALUE)).forEachRemaining(reply -> {
                    if (reply.error() == ErrorCode.NO_AUTH || reply.unlessMissing() != null) {
                        existing.add(reply.path());
                    }
                });
            }
        }

        RestoreSummary restore(
                BackupSummary summary,
                List<SavedZnode> ancestors,
                List<String> formatWarnings,
                List<String> lostMargins,
                long raisedEpoch)
                throws IOException {
            Report report = new Report(this::onWrite);
            SubtreeWriter writer = new SubtreeWriter(
                    session,
                    new WriteOptions(
                            WriteOptions.Mode.OVERWRITE_WITH_VERSIONS,
                            options.withAcls(),
                            options.versionMargin(),
                            false),
                    baseline,
                    report);
            Consumer<SavedZnode> write = options.overwriting() ? writer::write : writer::create;
            List<SavedZnode> writtenLast = new ArrayList<>();
            List<String> notes = new ArrayList<>();
            ancestors.forEach(writer::createAncestor);
            writer.flush();
            forEachZnode((part, znode) -> {
                switch (part) {
                    case ANCESTOR -> writer.createAncestor(znode);
                    case ROOT -> writtenLast.add(znode);
                    case KEPT_ROOT -> notes.addAll(compareRoot(znode));
                    case ABOVE_QUOTAS -> {
                        if (lacksAcl(znode) && (targetIsEmpty || options.overwriting())) {
                            writtenLast.add(znode);
                        } else if (lacksAcl(znode)) {
                            notes.addAll(compareRoot(znode));
                        }
                    }
                    case OTHER -> write.accept(znode);
                    case QUOTA -> {}
                }
            });
            writer.flush();
            CounterAdvance counters = raiseCounters();
            notes.addAll(counters.notes("Restore again with --overwrite and a higher --numbers, or raise the quota."));
            // Quotas come after the counters, because an exhausted quota would reject even a temporary child.
            forEachZnode((part, znode) -> {
                if (part == Part.QUOTA) {
                    write.accept(SavedQuotas.wellFormed(znode));
                }
            });
            writer.flush();
            long overwritten = report.count(Action.UPDATE) + report.count(Action.KEEP);
            // The root comes last, because its ACL may deny this session any further write.
            writtenLast.forEach(znode -> writer.write(options.overwriting() ? znode : keepRestrictedAcl(znode, notes)));
            writer.flush();
            notes.addAll(0, report.notes(REPEAT));
            if (raisedEpoch > 0 && mayHaveEphemerals) {
                notes.addAll(findEarlierEphemerals(raisedEpoch));
            }
            boolean marginsApplied = lostMargins.isEmpty()
                    && counters.lostMargins().isEmpty()
                    && (options.versionMargin() == 0 || report.versionWarnings().isEmpty());
            List<String> warnings = new ArrayList<>(formatWarnings);
            warnings.addAll(lostMargins);
            warnings.addAll(report.versionWarnings());
            warnings.addAll(counters.lostMargins());
            warnings.addAll(counters.unsupportedMargins());
            List<String> open = withoutAcl(ancestors).stream()
                    .filter(createdAncestors::contains)
                    .toList();
            if (options.withAcls() && !open.isEmpty()) {
                warnings.add("The backup has no ACLs for the ancestors " + open
                        + ", so they are open to everyone, like the top of the backup.");
            }
            return new RestoreSummary(
                    summary,
                    report.count(Action.CREATE),
                    overwritten,
                    List.copyOf(notes),
                    List.copyOf(warnings),
                    marginsApplied);
        }

        /** Returns a note for each session with an ephemeral znode in the subtree whose zxid lacks the margin. */
        private List<String> findEarlierEphemerals(long epoch) {
            Map<Long, String> notes = new TreeMap<>();
            ZnodeTally unreadable = new ZnodeTally();
            LiveSubtree.forEach(session, top, znode -> {
                Stat stat = znode.value();
                if (stat == null) {
                    unreadable.add(Escapes.unprintable(znode.path()));
                } else if (EphemeralOwner.isSession(stat.ephemeralOwner()) && Zxid.epoch(stat.czxid()) < epoch) {
                    notes.computeIfAbsent(
                            stat.ephemeralOwner(),
                            id -> "The ephemeral znode " + Escapes.unprintable(znode.path())
                                    + " is from before epoch " + epoch
                                    + ", so its fencing token may be too low. Close its session: zkTool.sh session close 0x"
                                    + Long.toHexString(id) + " --server "
                                    + connection.withoutChroot().servers());
                }
            });
            String unknown = "cannot be read, and may be ephemeral and older than epoch " + epoch;
            return Stream.concat(
                            notes.values().stream(),
                            unreadable.messages(unknown, unknown, "Use the superuser's credentials.").stream())
                    .toList();
        }

        private void onWrite(Action action, String path) {
            if (action == Action.CREATE && path.length() < top.length()) {
                createdAncestors.add(path);
            }
            progress.read(++processed);
        }

        /** Returns the saved root with the target's ACL if that is restricted, and adds a note if the saved restriction differs. */
        private SavedZnode keepRestrictedAcl(SavedZnode saved, List<String> notes) {
            List<Acl> acl = session.acls(List.of(saved.path())).next().ifReadable();
            if (acl == null || acl.equals(Acl.OPEN_UNSAFE)) {
                return saved;
            }
            if (options.withAcls()
                    && !saved.acl().equals(Acl.OPEN_UNSAFE)
                    && !saved.acl().equals(acl)) {
                notes.add(saved.path() + " did not get the backup's ACL, because it has a restricted one. " + REPEAT);
            }
            return new SavedZnode(saved.path(), saved.data(), acl, saved.owner(), saved.nextNumber(), saved.version());
        }

        /** Returns a note if the saved root has data or a restricted ACL that the target's root lacks. */
        private List<String> compareRoot(SavedZnode saved) {
            List<String> path = List.of(saved.path());
            boolean lacksAcl = lacksAcl(saved);
            boolean lacksData = saved.dataBytes() > 0
                    && !Arrays.equals(saved.data(), session.data(path).next().ifReadable());
            return lacksAcl || lacksData
                    ? List.of(saved.path() + " did not get the backup's " + (lacksAcl ? "ACL" : "data")
                            + ", because the target holds other znodes. " + REPEAT)
                    : List.of();
        }

        /** Returns whether a saved znode has a restricted ACL that the target's lacks. */
        private boolean lacksAcl(SavedZnode saved) {
            return options.withAcls()
                    && !saved.acl().equals(Acl.OPEN_UNSAFE)
                    && !saved.acl()
                            .equals(session.acls(List.of(saved.path())).next().ifReadable());
        }

        private CounterAdvance raiseCounters() throws IOException {
            CounterAdvance counters = CounterAdvance.afterRestore(session, options.numbersMax());
            forEachZnode((part, znode) -> {
                boolean isCreatedAncestor = part == Part.ANCESTOR && createdAncestors.contains(znode.path());
                if (isCreatedAncestor || part == Part.ROOT || part == Part.OTHER) {
                    counters.add(znode, options.counterMargin());
                }
            });
            counters.finish();
            return counters;
        }

        /** Reads the file, and visits the znodes to restore under their absolute target paths. */
        private void forEachZnode(BiConsumer<Part, SavedZnode> visitor) throws IOException {
            try (BackupReader reader = BackupReader.open(file)) {
                for (SavedZnode znode = reader.next(); znode != null; znode = reader.next()) {
                    String above = mapping.targetOfAncestor(znode.path());
                    String path = above != null ? above : mapping.targetOf(znode.path());
                    if (path == null) {
                        if (mapping.isAboveQuotas(znode.path())) {
                            visitor.accept(Part.ABOVE_QUOTAS, znode);
                        }
                        continue;
                    }
                    SavedZnode placed = znode.at(connection.toServer(path));
                    if (above != null) {
                        visitor.accept(Part.ANCESTOR, placed);
                    } else if (!topExists || !path.equals(ZnodePath.ROOT)) {
                        visitor.accept(mapping.isQuota(znode.path()) ? Part.QUOTA : Part.OTHER, placed);
                    } else {
                        visitor.accept(targetIsEmpty || options.overwriting() ? Part.ROOT : Part.KEPT_ROOT, placed);
                    }
                }
            }
        }
    }
}
