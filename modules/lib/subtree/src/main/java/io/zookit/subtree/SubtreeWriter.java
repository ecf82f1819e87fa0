package io.zookit.subtree;

import io.zookit.model.EphemeralOwner;
import io.zookit.model.ErrorCode;
import io.zookit.model.RestorePaths;
import io.zookit.model.Stat;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes saved znodes to a live tree without replacing what other clients write at the same time. The caller passes
 * parents before their children, and calls {@link #flush} at the end. The writer holds one batch in memory. A dry run
 * also holds the paths of existing znodes, and needs depth-first or alphabetical order. A znode that cannot be written goes into the {@link Report}, and the others are still written.
 * {@link CounterAdvance} raises the sequence counters afterwards. Not thread-safe.
 *
 * <p>Any method may throw {@link SubtreeException}.
 */
public final class SubtreeWriter {
    private static final int BATCH_ZNODES_MAX = 1_000;
    private static final long BATCH_BYTES_MAX = 1024 * 1024;

    private final ZnodeSession session;
    private final WriteOptions options;
    private final Baseline baseline;
    private final Report report;
    private final ServerFeatures features;
    private final ZnodeComparison comparison;
    private final PermissionCheck permissions;
    private final ConditionalWrites writes;
    private final List<ZnodePlan> batch = new ArrayList<>();
    private long batchBytes;

    public SubtreeWriter(ZnodeSession session, WriteOptions options, Baseline baseline, Report report) {
        this.session = session;
        this.options = options;
        this.baseline = baseline;
        this.report = report;
        this.features = new ServerFeatures(session);
        this.comparison = new ZnodeComparison(session, options, baseline);
        this.permissions = new PermissionCheck(session);
        this.writes = new ConditionalWrites(session, features, report);
    }

    /** Creates a znode, or treats the existing one as the mode specifies. */
    public void write(SavedZnode znode) {
        add(new ZnodePlan(znode, ZnodePlan.Intent.WRITE, options.withAcls()));
    }

    /** Creates a znode that the caller has found missing. If it exists by now, it is left alone in every mode. */
    public void create(SavedZnode znode) {
        add(new ZnodePlan(znode, ZnodePlan.Intent.CREATE, options.withAcls()));
    }

    /** Creates a znode if it is missing. An existing one is neither changed nor reported. */
    public void createAncestor(SavedZnode znode) {
        add(new ZnodePlan(znode, ZnodePlan.Intent.ANCESTOR, options.withAcls()));
    }

    /** Deletes a znode unless it has changed since the caller read its stat. Children must precede their parents. */
    public void delete(String path, Stat stat) {
        ZnodePlan plan = new ZnodePlan(SavedZnode.persistent(path, null, List.of(), 0), ZnodePlan.Intent.DELETE, false);
        plan.stat = stat;
        if (options.dryRun()) {
            baseline.remember(path, stat);
        }
        if (baseline.hasNewerData(stat) || baseline.hasNewerAcl(path, stat)) {
            plan.record(ErrorCode.BAD_VERSION);
        }
        add(plan);
    }

    private void add(ZnodePlan plan) {
        if (plan.intent != ZnodePlan.Intent.DELETE && RestorePaths.isReserved(session.absolute(plan.path()))) {
            report.reserved.add(plan.path());
            return;
        }
        batch.add(plan);
        batchBytes += plan.saved.size();
        if (batch.size() >= BATCH_ZNODES_MAX || batchBytes >= BATCH_BYTES_MAX) {
            flush();
        }
    }

    /** Writes and reports the znodes that are still in memory. */
    public void flush() {
        comparison.decide(ZnodePlan.select(
                batch, plan -> plan.intent == ZnodePlan.Intent.WRITE || plan.intent == ZnodePlan.Intent.ANCESTOR));
        batch.forEach(this::planVersion);
        if (options.dryRun()) {
            permissions.check(batch);
        } else {
            writes.execute(batch);
            acceptEqualCreations();
        }
        batch.forEach(this::report);
        batch.clear();
        batchBytes = 0;
    }

    /** Plans to raise the data version, because clients use versions as unique, increasing numbers. */
    private void planVersion(ZnodePlan plan) {
        int savedVersion = plan.saved.version();
        boolean raisesExisting = options.mode() == WriteOptions.Mode.OVERWRITE_WITH_VERSIONS
                && plan.intent == ZnodePlan.Intent.WRITE
                && (plan.action == Action.UPDATE || plan.action == Action.KEEP);
        if (savedVersion == 0 || plan.recounts || (plan.action != Action.CREATE && !raisesExisting)) {
            return;
        }
        boolean overflows = savedVersion > Integer.MAX_VALUE - options.versionMargin();
        int targetVersion = overflows ? savedVersion : savedVersion + options.versionMargin();
        if (overflows) {
            report.withoutMargin.add(plan.path());
        }
        if (savedVersion < 0 || !features.raisesVersions()) {
            plan.refuseVersion();
        } else if (!raisesExisting) {
            plan.version = targetVersion;
        } else if (plan.liveStat().version() < targetVersion) {
            plan.version = targetVersion;
            plan.writesData = true;
            plan.action = Action.UPDATE;
        }
    }

    /** Withdraws the conflict where another client was first to create a znode, but with the saved content, or as an ephemeral one. */
    private void acceptEqualCreations() {
        List<ZnodePlan> createdConcurrently =
                ZnodePlan.select(batch, plan -> plan.missing && plan.error == ErrorCode.NODE_EXISTS);
        createdConcurrently.forEach(ZnodePlan::reset);
        comparison.decide(createdConcurrently);
        ZnodePlan.select(
                        createdConcurrently,
                        plan -> plan.action != Action.KEEP
                                && (plan.stat == null || !EphemeralOwner.isSession(plan.stat.ephemeralOwner())))
                .forEach(plan -> plan.record(ErrorCode.NODE_EXISTS));
    }

    private void report(ZnodePlan plan) {
        if (plan.intent == ZnodePlan.Intent.ANCESTOR && plan.action == Action.KEEP) {
            return;
        }
        if (plan.missing) {
            report.addMissing();
        }
        if (plan.versionRefused && plan.error == ErrorCode.OK) {
            report.withoutVersion.add(plan.path());
        }
        if (plan.action == Action.CREATE && EphemeralOwner.isTtl(plan.saved.owner()) && !features.hasTtlZnodes()) {
            report.withoutTtl.add(plan.path());
        }
        report.add(plan.action, plan.path(), plan.error);
    }
}
