package io.zookit.backup;

import io.zookit.client.AccessList;
import io.zookit.client.Change;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.Data;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Restores a subtree of a running ensemble to an earlier state while its clients keep working. Unlike {@link Restore},
 * this class writes only the znodes that differ and does not change the epoch. It can be run again after a failure. Not
 * thread-safe.
 */
public final class SubtreeRestore implements AutoCloseable {
    /**
     * The maximum number of znodes in a batch. A batch fits into one multi, so its creates succeed or fail together.
     */
    private static final int BATCH_ZNODES_MAX = 400;

    private static final long BATCH_BYTES_MAX = 200 * 1024;

    /**
     * The maximum number of attempts per batch. A batch is retried if other clients create or delete its znodes between
     * the comparison and the write.
     */
    private static final int ATTEMPTS_MAX = 5;

    private static final long COUNTER_CHILDREN_MAX = 1_000_000;
    private static final String ADVICE = "Run the command again: it continues where it stopped.";

    /** The action that the restore takes for a znode. */
    public enum Action {
        /** The znode is missing and is created. */
        CREATE,
        /** The znode's data or ACL differs and is replaced. */
        UPDATE,
        /** The znode exists and is left unchanged. */
        KEEP,
        /** The znode was deleted and has been created again with other data or another ACL, which are kept. */
        DIFFERENT,
        /** Another client has written or deleted the znode during the restore, so it is left alone. */
        CONFLICT,
        /** The znode is not part of the earlier state and is deleted. */
        DELETE,
        /** The znode is not part of the earlier state but is kept. */
        KEEP_NEWER,
        /** The znode is missing and cannot be created, because its parent is now ephemeral. */
        SKIP
    }

    /** The kinds of change that the restore may make to the live subtree. */
    public enum Mode {
        /** Creates missing znodes. */
        CREATE_MISSING,
        /** Also replaces data and ACLs. */
        OVERWRITE,
        /** Also deletes newer znodes, except ephemeral ones and their ancestors. */
        MIRROR
    }

    /**
     * An earlier state.
     *
     * @param ancestors znodes that are created if they are missing, but never changed
     * @param zxid the last transaction that the state reflects
     * @param versionMargin the amount added to the data version of each created znode that was ever modified
     */
    public record Source(List<ZnodeImage> znodes, List<ZnodeImage> ancestors, long zxid, int versionMargin) {}

    private final Connection connection;
    private final RestoreTarget target;

    /** The zxid at which the first run began, or -1. Later writes of other clients are never replaced. */
    private long startZxid = -1;

    /** The ACL version of each znode when a run first found it. An ACL change has no zxid. */
    private final Map<String, Integer> firstAversions = new HashMap<>();

    /** Starts connecting. Paths are relative to the chroot of the connection, if it has one. */
    public SubtreeRestore(Connection connection) {
        this.connection = connection;
        this.target = new RestoreTarget(connection);
    }

    /**
     * Restores a subtree, or only reports what that would do.
     *
     * @param steps receives the action for each path
     * @return warnings that describe what could not be restored exactly
     * @throws BackupException if the servers cannot be reached or reject a write
     */
    public List<String> run(Source source, Mode mode, boolean dryRun, BiConsumer<Action, String> steps) {
        try {
            // The connected server may lag behind the server from whose history the earlier state was read.
            Client.await(target.client().sync(ZnodePath.ROOT));
            if (startZxid < 0) {
                startZxid = target.currentZxid();
            }
            return new Run(source, mode, dryRun, steps).restore();
        } catch (ClientException failure) {
            throw new BackupException(
                    switch (failure.code()) {
                        case AUTH_FAILED -> Connection.REFUSED;
                        case SESSION_CLOSED_REQUIRE_SASL_AUTH -> Connection.REQUIRED;
                        case NO_AUTH -> failure.path() + ": permission denied. Use the superuser's credentials.";
                        default -> connection.servers() + ": " + failure.getMessage();
                    },
                    failure);
        }
    }

    @Override
    public void close() {
        target.close();
    }

    /** The decision for one znode. */
    private record Step(
            MappedZnode znode,
            Action action,
            boolean newData,
            boolean newAcl,
            @Nullable Stat stat) {}

    private final class Run {
        private final Mode mode;
        private final boolean dryRun;
        private final BiConsumer<Action, String> steps;
        private final List<MappedZnode> znodes = new ArrayList<>();
        private final Set<String> ancestors = new HashSet<>();

        /** The paths under which no child can be created: live ephemeral znodes, and the paths below them. */
        private final Set<String> childless = new HashSet<>();

        private final List<String> withChildren = new ArrayList<>();
        private final TransactionBatcher transactions = new TransactionBatcher(target.client(), ADVICE);
        private final VersionAdvance versions;
        private final ZnodeTally withoutTtl = new ZnodeTally();
        private final ZnodeTally skipped = new ZnodeTally();
        private final ZnodeTally different = new ZnodeTally();
        private final ZnodeTally conflicts = new ZnodeTally();
        private final long stateZxid;

        Run(Source source, Mode mode, boolean dryRun, BiConsumer<Action, String> steps) {
            this.mode = mode;
            this.dryRun = dryRun;
            this.steps = steps;
            this.versions = new VersionAdvance(target, source.versionMargin());
            this.stateZxid = source.zxid();
            source.ancestors().forEach(image -> ancestors.add(image.path()));
            for (List<ZnodeImage> images : List.of(source.ancestors(), source.znodes())) {
                images.forEach(image -> znodes.add(new MappedZnode(image.path(), image.saved())));
            }
            znodes.sort(Comparator.comparing(MappedZnode::path));
        }

        List<String> restore() {
            List<List<MappedZnode>> batches = batches();
            batches.forEach(this::restore);
            List<String> notes = new ArrayList<>();
            if (mode != Mode.CREATE_MISSING) {
                Set<String> wanted = new HashSet<>();
                znodes.forEach(znode -> wanted.add(znode.path()));
                ExtraZnodeFinder newer = new ExtraZnodeFinder(target, wanted, startZxid);
                withChildren.forEach(newer::findBelow);
                newer.forEachChildFirst((delete, deletable) -> newer(delete, deletable && mode == Mode.MIRROR));
                if (mode == Mode.MIRROR) {
                    notes.addAll(newer.conflicts());
                }
                transactions.finish();
            }
            // Creating a child advances its parent's sequence counter, so the sequence counters are adjusted last.
            CounterAdvance counters = new CounterAdvance(target, transactions, COUNTER_CHILDREN_MAX);
            if (!dryRun) {
                batches.forEach(batch -> counters.raise(batch.stream()
                        .filter(znode -> !childless.contains(znode.path()))
                        .toList()));
            }
            notes.addAll(
                    different.messages(
                            "exist again with other data or ACLs and were not restored",
                            "To replace them, use undelete --overwrite, or recover without --missing-only. To keep both, use export and restore --path."));
            notes.addAll(
                    conflicts.messages("were changed by other clients during the restore", "They were left alone."));
            notes.addAll(versions.conflicts());
            notes.addAll(counters.notes(ADVICE));
            notes.addAll(versions.warnings());
            notes.addAll(withoutTtl.messages(
                    "with a TTL become persistent", "To keep TTLs, set extendedTypesEnabled=true on the servers."));
            notes.addAll(skipped.messages(
                    "are below a znode that is now ephemeral or was just deleted",
                    "Run the command again when the parent can be created."));
            return notes;
        }

        private void newer(Change.Delete change, boolean delete) {
            if (delete && !dryRun) {
                transactions.add(change);
            }
            steps.accept(delete ? Action.DELETE : Action.KEEP_NEWER, change.path());
        }

        private List<List<MappedZnode>> batches() {
            List<List<MappedZnode>> batches = new ArrayList<>();
            int start = 0;
            long bytes = 0;
            for (int i = 0; i < znodes.size(); i++) {
                long size = znodes.get(i).znode().size();
                if (i > start && (i - start == BATCH_ZNODES_MAX || bytes + size > BATCH_BYTES_MAX)) {
                    batches.add(znodes.subList(start, i));
                    start = i;
                    bytes = 0;
                }
                bytes += size;
            }
            batches.add(znodes.subList(start, znodes.size()));
            return batches;
        }

        private void restore(List<MappedZnode> batch) {
            List<Step> decided = compare(batch);
            for (int attempt = 1; !dryRun && !write(decided, attempt == ATTEMPTS_MAX); attempt++) {
                decided = compare(batch);
            }
            for (Step step : decided) {
                String path = step.znode().path();
                boolean isAncestor = ancestors.contains(path);
                if (!isAncestor || step.action() == Action.CREATE) {
                    steps.accept(step.action(), path);
                }
                if (step.action() == Action.DIFFERENT) {
                    different.add(path);
                } else if (step.action() == Action.CONFLICT) {
                    conflicts.add(path);
                }
                Stat stat = step.stat();
                if (!isAncestor && stat != null && stat.numChildren() > 0) {
                    withChildren.add(path);
                }
                if (step.action() == Action.SKIP) {
                    skipped.add(path);
                }
                if (step.action() == Action.CREATE
                        && EphemeralOwner.isTtl(step.znode().znode().owner())
                        && !target.hasTtlZnodes()) {
                    withoutTtl.add(path);
                }
            }
        }

        private List<Step> compare(List<MappedZnode> batch) {
            List<@Nullable Stat> stats =
                    target.stats(batch.stream().map(MappedZnode::path).toList());
            List<CompletableFuture<Step>> decided = new ArrayList<>();
            for (int i = 0; i < batch.size(); i++) {
                MappedZnode znode = batch.get(i);
                Stat stat = stats.get(i);
                Action action = stat == null ? Action.CREATE : Action.KEEP;
                if (stat == null && childless.contains(ZnodePath.parent(znode.path()))) {
                    action = Action.SKIP;
                    childless.add(znode.path());
                } else if (stat == null
                        && firstAversions.containsKey(znode.path())
                        && !ancestors.contains(znode.path())) {
                    action = Action.CONFLICT;
                    childless.add(znode.path());
                } else if (stat != null && EphemeralOwner.isSession(stat.ephemeralOwner())) {
                    action = Action.DIFFERENT;
                    childless.add(znode.path());
                } else if (stat != null
                        && !ancestors.contains(znode.path())
                        && (mode != Mode.CREATE_MISSING || stat.czxid() > stateZxid)) {
                    decided.add(compareContent(znode, stat).exceptionally(failure -> unreadable(znode, stat, failure)));
                    continue;
                }
                decided.add(CompletableFuture.completedFuture(new Step(znode, action, false, false, null)));
            }
            return decided.stream().map(Client::await).toList();
        }

        /**
         * Compares the data and ACL of a live znode with the earlier state. The live data is fetched only if its length
         * matches, so the responses are no larger than the batch.
         */
        private CompletableFuture<Step> compareContent(MappedZnode znode, Stat stat) {
            SavedZnode saved = znode.znode();
            int aversion = firstAversions.computeIfAbsent(znode.path(), path -> stat.aversion());
            CompletableFuture<Boolean> sameData = stat.dataLength() != saved.dataBytes()
                    ? CompletableFuture.completedFuture(false)
                    : target.client()
                            .get(znode.path(), null)
                            .thenApply((Data live) -> Arrays.equals(live.bytes(), saved.data()));
            return sameData.thenCombine(target.client().accessList(znode.path()), (Boolean same, AccessList live) -> {
                boolean newAcl = !live.entries().equals(acl(saved));
                if (same && !newAcl) {
                    return new Step(znode, Action.KEEP, false, false, stat);
                }
                if (mode == Mode.CREATE_MISSING) {
                    // Clients create parents with null or with empty data, which mean the same.
                    boolean empty = !newAcl && stat.dataLength() == 0 && saved.dataBytes() == 0;
                    return new Step(znode, empty ? Action.KEEP : Action.DIFFERENT, false, false, stat);
                }
                boolean concurrent = stat.czxid() > startZxid
                        || (!same && stat.mzxid() > startZxid)
                        || (newAcl && stat.aversion() != aversion);
                return concurrent
                        ? new Step(znode, Action.CONFLICT, false, false, stat)
                        : new Step(znode, Action.UPDATE, !same, newAcl, stat);
            });
        }

        /** Returns the step for a live znode that could not be compared, or rethrows a failure that ends the restore. */
        private Step unreadable(MappedZnode znode, Stat stat, Throwable failure) {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            ErrorCode code = cause instanceof ClientException refused ? refused.code() : null;
            if (code == ErrorCode.NO_NODE) {
                return new Step(znode, Action.CONFLICT, false, false, null);
            }
            if (code == ErrorCode.NO_AUTH && mode == Mode.CREATE_MISSING) {
                return new Step(znode, Action.DIFFERENT, false, false, stat);
            }
            throw new CompletionException(cause);
        }

        /** Writes a batch. Returns false if the batch must be compared with the live znodes again. */
        private boolean write(List<Step> decided, boolean lastAttempt) {
            TransactionBatcher batch = new TransactionBatcher(target.client(), ADVICE);
            List<MappedZnode> created = new ArrayList<>();
            List<TransactionBatcher.AclChange> newAcls = new ArrayList<>();
            try {
                for (Step step : decided) {
                    SavedZnode saved = step.znode().znode();
                    if (step.action() == Action.CREATE) {
                        batch.add(creation(saved));
                        created.add(step.znode());
                    }
                    Stat stat = step.stat();
                    if (stat != null && step.newData()) {
                        batch.add(new Change.SetData(saved.path(), saved.data(), stat.version()));
                    }
                    if (stat != null && step.newAcl()) {
                        newAcls.add(new TransactionBatcher.AclChange(creation(saved), stat.aversion()));
                    }
                }
                batch.setAcls(newAcls);
                batch.finish();
            } catch (BackupException rejected) {
                ErrorCode code = batch.failure();
                if (lastAttempt
                        || (code != ErrorCode.NODE_EXISTS
                                && code != ErrorCode.NO_NODE
                                && code != ErrorCode.BAD_VERSION)) {
                    throw rejected;
                }
                return false;
            }
            versions.raise(created);
            return true;
        }

        private Change.Create creation(SavedZnode saved) {
            long owner = saved.owner();
            if (EphemeralOwner.isTtl(owner) && target.hasTtlZnodes()) {
                long ttlMillis = EphemeralOwner.ttlMillis(owner);
                return new Change.Create(
                        saved.path(), saved.data(), CreateMode.PERSISTENT_WITH_TTL, acl(saved), ttlMillis);
            }
            CreateMode type = owner == EphemeralOwner.CONTAINER ? CreateMode.CONTAINER : CreateMode.PERSISTENT;
            return new Change.Create(saved.path(), saved.data(), type, acl(saved), 0);
        }
    }

    private static List<Acl> acl(SavedZnode saved) {
        return saved.acl().isEmpty() ? Acl.OPEN_UNSAFE : saved.acl();
    }
}
