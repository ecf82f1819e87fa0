package io.zookit.backup;

import io.zookit.client.Change;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.RestorePaths;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes the znodes of a backup to a running ensemble. The whole file is validated before anything is written. */
public final class Restore {
    private static final int BATCH_ZNODES_MAX = 1_000;
    private static final long BATCH_BYTES_MAX = 4 * 1024 * 1024;
    private static final String QUOTA_USAGE = "/zookeeper_stats";

    private final Connection connection;
    private final BackupProgress progress;

    /**
     * @param progress called on the thread that runs the restore
     */
    public Restore(Connection connection, BackupProgress progress) {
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
        List<String> warnings = new ArrayList<>();
        PathMapping placement;
        try (BackupReader reader = BackupReader.open(file)) {
            placement = PathMapping.of(reader.header(), options, connection);
            if (!reader.hasVersions()) {
                warnings.add("This backup is in format 1, which has no data versions. Numbers that clients derive"
                        + " from versions may repeat.");
            }
        }
        try {
            if (!options.overwriting()) {
                try (RestoreTarget target = new RestoreTarget(connection)) {
                    new Run(file, options, placement, target).refuseExisting();
                }
            }
            // Raise the epoch before any znode is written, because an empty ensemble permits that without superuser
            // rights.
            warnings.addAll(new EpochAdvance(connection, summary.zxid(), options).run());
            try (RestoreTarget target = new RestoreTarget(connection)) {
                return new Run(file, options, placement, target).restore(summary, warnings);
            }
        } catch (ClientException failure) {
            throw new BackupException(
                    switch (failure.code()) {
                        case AUTH_FAILED -> Connection.REFUSED;
                        case SESSION_CLOSED_REQUIRE_SASL_AUTH -> Connection.REQUIRED;
                        default -> connection.servers() + ": " + failure.getMessage();
                    },
                    failure);
        }
    }

    /** One restore, which makes several passes over the file using one session. */
    private final class Run {
        private final Path file;
        private final RestoreOptions options;
        private final PathMapping placement;
        private final RestoreTarget target;
        private final TransactionBatcher transactions;
        /** False if the chroot has yet to be created. */
        private final boolean rootExists;
        /** Whether the restored subtree has no children at the target. */
        private final boolean empty;

        private final ZnodeTally withoutTtl = new ZnodeTally();
        private final ZnodeTally reserved = new ZnodeTally();
        /**
         * The path length of the topmost missing ancestor of the restored subtree. All ancestors with longer paths were
         * missing too.
         */
        private int missingFromLength = Integer.MAX_VALUE;

        private @Nullable SavedZnode root;
        private long created;
        private long overwritten;
        private int rootAversion;

        /** Znodes that other clients write after this zxid are left alone. */
        private final long startZxid;

        private final ZnodeTally conflicts = new ZnodeTally();

        Run(Path file, RestoreOptions options, PathMapping placement, RestoreTarget target) {
            this.file = file;
            this.options = options;
            this.placement = placement;
            this.target = target;
            this.transactions = new TransactionBatcher(target.client());
            this.rootExists = target.stat(ZnodePath.ROOT) != null;
            this.empty = isEmpty(placement.first());
            this.startZxid = target.currentZxid();
        }

        RestoreSummary restore(BackupSummary summary, List<String> warnings) throws IOException {
            createAncestors();
            inBatches(false, this::write);
            transactions.finish();
            CounterAdvance counters = new CounterAdvance(target, transactions, options.numbersMax());
            VersionAdvance versions = new VersionAdvance(target, options.versionMargin());
            inBatches(false, batch -> {
                List<MappedZnode> written = batch.stream()
                        .filter(each -> !isReserved(each) && !isQuotaUsage(each))
                        .toList();
                counters.raise(written);
                versions.raise(written);
            });
            // Restore quotas last, because an exhausted quota would reject even the temporary children that are created
            // to advance sequence counters.
            inBatches(true, this::write);
            // The root's ACL comes last, because that ACL may deny this session's credentials any further write.
            if (root != null && options.withAcls()) {
                transactions.setAcls(List.of(new TransactionBatcher.AclChange(
                        creation(new MappedZnode(ZnodePath.ROOT, root)), rootAversion)));
            }
            transactions.finish();
            List<String> notes = new ArrayList<>(counters.notes());
            notes.addAll(withoutTtl.messages(
                    "with a TTL were restored as persistent znodes",
                    "To keep TTLs, set extendedTypesEnabled=true on the servers."));
            notes.addAll(reserved.messages("were skipped", "Paths below " + RestorePaths.ROOT + " are reserved."));
            notes.addAll(
                    conflicts.messages("were changed by other clients during the restore", "They were left alone."));
            notes.addAll(versions.conflicts());
            warnings.addAll(versions.warnings());
            return new RestoreSummary(summary, created, overwritten, List.copyOf(notes), List.copyOf(warnings));
        }

        private boolean isEmpty(String path) {
            Stat stat = target.stat(path);
            boolean hasSystemChild = connection.isWholeTree() && path.equals(ZnodePath.ROOT);
            return stat == null || stat.numChildren() == (hasSystemChild ? 1 : 0);
        }

        void refuseExisting() throws IOException {
            ZnodeTally existing = new ZnodeTally();
            Consumer<List<MappedZnode>> check = batch -> {
                List<String> possible = batch.stream()
                        .filter(each -> !isExistingRoot(each))
                        .filter(each -> !empty
                                || each.path().equals(placement.first())
                                || placement.isQuota(each.znode().path()))
                        .map(MappedZnode::path)
                        .toList();
                List<@Nullable Stat> stats = target.stats(possible);
                for (int i = 0; i < stats.size(); i++) {
                    if (stats.get(i) != null) {
                        existing.add(possible.get(i));
                    }
                }
            };
            inBatches(false, check);
            inBatches(true, check);
            List<String> refusal = existing.messages(
                    "of the backup exist already",
                    "The restore was refused and nothing was written. Restore below another path (--path), or"
                            + " overwrite them (--overwrite).");
            if (!refusal.isEmpty()) {
                throw new BackupException(refusal.get(0));
            }
        }

        /**
         * Creates the missing ancestors that the backup does not contain. Ancestors that are in the backup are restored
         * with the subtree.
         */
        private void createAncestors() {
            String first = placement.first();
            String path = first;
            while (!path.equals(ZnodePath.ROOT) && target.stat(ZnodePath.parent(path)) == null) {
                path = ZnodePath.parent(path);
                missingFromLength = path.length();
            }
            for (int end = missingFromLength; end > 0 && end < first.length(); end = first.indexOf('/', end + 1)) {
                String missing = first.substring(0, end);
                if (!placement.isInBackup(missing)) {
                    transactions.add(new Change.Create(missing, null));
                    created++;
                }
            }
        }

        private void write(List<MappedZnode> batch) {
            List<@Nullable Stat> stats = options.overwriting()
                    ? target.stats(batch.stream().map(MappedZnode::path).toList())
                    : List.of();
            List<TransactionBatcher.AclChange> newAcls = new ArrayList<>();
            for (int i = 0; i < batch.size(); i++) {
                MappedZnode placed = batch.get(i);
                Stat existing = options.overwriting() ? stats.get(i) : null;
                if (existing == null && isExistingRoot(placed)) {
                    existing = target.stat(ZnodePath.ROOT);
                }
                if (isReserved(placed)) {
                    reserved.add(placed.path());
                } else if (existing != null && existing.mzxid() > startZxid && !isQuotaUsage(placed)) {
                    conflicts.add(placed.path());
                } else if (existing != null && isExistingRoot(placed)) {
                    root = placed.znode();
                    rootAversion = existing.aversion();
                    transactions.add(new Change.SetData(ZnodePath.ROOT, root.data(), existing.version()));
                } else if (existing == null) {
                    create(placed);
                } else if (EphemeralOwner.isSession(existing.ephemeralOwner())) {
                    throw new BackupException(placed.path()
                            + " exists as an ephemeral znode. Restore it after the session that owns it has ended.");
                } else if (isQuotaUsage(placed)) {
                    recount(placed);
                    overwritten++;
                } else {
                    transactions.add(
                            new Change.SetData(placed.path(), placed.znode().data(), existing.version()));
                    newAcls.add(new TransactionBatcher.AclChange(creation(placed), existing.aversion()));
                    overwritten++;
                }
            }
            if (options.withAcls() && !newAcls.isEmpty()) {
                transactions.setAcls(newAcls);
            }
            progress.read(created + overwritten);
        }

        private void create(MappedZnode placed) {
            Change.Create plain = creation(placed);
            long owner = placed.znode().owner();
            CreateMode mode = owner == EphemeralOwner.CONTAINER ? CreateMode.CONTAINER : CreateMode.PERSISTENT;
            long ttlMillis = 0;
            if (EphemeralOwner.isTtl(owner)) {
                if (target.hasTtlZnodes()) {
                    mode = CreateMode.PERSISTENT_WITH_TTL;
                    ttlMillis = EphemeralOwner.ttlMillis(owner);
                } else {
                    withoutTtl.add(placed.path());
                }
            }
            transactions.add(new Change.Create(plain.path(), plain.data(), mode, plain.acl(), ttlMillis));
            created++;
        }

        private Change.Create creation(MappedZnode placed) {
            SavedZnode znode = placed.znode();
            List<Acl> acl = options.withAcls() && !znode.acl().isEmpty() ? znode.acl() : Acl.OPEN_UNSAFE;
            return new Change.Create(placed.path(), znode.data(), CreateMode.PERSISTENT, acl, 0);
        }

        /**
         * Deletes and re-creates a quota's usage znode to make the servers recount the usage. Servers count the usage
         * only when that znode is created, and afterwards adjust the usage incrementally.
         */
        private void recount(MappedZnode usage) {
            List<Acl> acl = options.withAcls()
                    ? creation(usage).acl()
                    : Client.await(target.client().accessList(usage.path())).entries();
            transactions.addTogether(
                    new Change.Delete(usage.path()),
                    new Change.Create(usage.path(), usage.znode().data(), CreateMode.PERSISTENT, acl, 0));
        }

        private boolean isQuotaUsage(MappedZnode placed) {
            return placed.path().endsWith(QUOTA_USAGE)
                    && target.absolute(placed.path()).startsWith(ZnodePath.QUOTA + "/");
        }

        private boolean isReserved(MappedZnode placed) {
            return RestorePaths.isReserved(target.absolute(placed.path()));
        }

        private boolean isExistingRoot(MappedZnode placed) {
            return rootExists && placed.path().equals(ZnodePath.ROOT);
        }

        /**
         * Reads the file and passes the znodes to restore to {@code step} in batches: only the quota znodes if
         * {@code quotas} is true, otherwise all other znodes.
         */
        private void inBatches(boolean quotas, Consumer<List<MappedZnode>> step) throws IOException {
            try (BackupReader reader = BackupReader.open(file)) {
                List<MappedZnode> batch = new ArrayList<>();
                long bytes = 0;
                for (SavedZnode znode = reader.next(); znode != null; znode = reader.next()) {
                    String path = pathOf(znode.path());
                    if (path == null || placement.isQuota(znode.path()) != quotas) {
                        continue;
                    }
                    MappedZnode placed = new MappedZnode(path, quotas ? SavedQuotas.wellFormed(znode) : znode);
                    if (isExistingRoot(placed) && !empty && !options.overwriting()) {
                        continue;
                    }
                    batch.add(placed);
                    bytes += znode.size() + path.length();
                    if (batch.size() >= BATCH_ZNODES_MAX || bytes >= BATCH_BYTES_MAX) {
                        step.accept(batch);
                        batch = new ArrayList<>();
                        bytes = 0;
                    }
                }
                step.accept(batch);
            }
        }

        private @Nullable String pathOf(String path) {
            String above = placement.above(path);
            return above != null && above.length() >= missingFromLength ? above : placement.of(path);
        }
    }
}
