package io.zookit.subtree;

import io.zookit.model.Acl;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Compares saved znodes with the live tree, and decides the action for each. */
final class ZnodeComparison {
    private static final String QUOTA_USAGE = "/zookeeper_stats";

    private final ZnodeSession session;
    private final WriteOptions options;
    private final Baseline baseline;
    private final boolean overwrites;

    /** The top of the last subtree that was found missing. If a client creates one of its znodes meanwhile, the write of that znode fails. */
    private @Nullable String missingTop;

    ZnodeComparison(ZnodeSession session, WriteOptions options, Baseline baseline) {
        this.session = session;
        this.options = options;
        this.baseline = baseline;
        this.overwrites = options.mode() != WriteOptions.Mode.CREATE_MISSING;
    }

    /** Reads the stats first, so that a write on their versions fails if anything has changed since the comparison. */
    void decide(List<ZnodePlan> plans) {
        String top = missingTop;
        Predicate<ZnodePlan> isMissing = plan -> top != null
                && !plan.missing
                && plan.intent == ZnodePlan.Intent.WRITE
                && ZnodePath.isWithin(plan.path(), top);
        Iterator<Reply<Stat>> stats = session.stats(ZnodePlan.paths(ZnodePlan.select(plans, isMissing.negate())));
        List<ZnodePlan> existing = new ArrayList<>();
        for (ZnodePlan plan : plans) {
            if (needsContent(
                    plan, isMissing.test(plan) ? new Reply<>(plan.path(), ErrorCode.NO_NODE, null) : stats.next())) {
                existing.add(plan);
            } else if (plan.missing && (missingTop == null || !ZnodePath.isWithin(plan.path(), missingTop))) {
                missingTop = plan.path();
            }
        }
        // Data is read only if its length matches, so the responses are no larger than the batch.
        List<ZnodePlan> sameLength = ZnodePlan.select(existing, plan -> !plan.writesData);
        Iterator<Reply<byte[]>> data = session.data(ZnodePlan.paths(sameLength));
        for (ZnodePlan plan : sameLength) {
            Reply<byte[]> live = data.next();
            plan.record(live.error());
            // Applications create parents again with null or with empty data, which mean the same to them.
            plan.writesData = (mayOverwrite(plan) || plan.saved.dataBytes() > 0)
                    && !Arrays.equals(live.value(), plan.saved.data());
        }
        Iterator<Reply<List<Acl>>> acls = session.acls(ZnodePlan.paths(existing));
        for (ZnodePlan plan : existing) {
            Reply<List<Acl>> live = acls.next();
            plan.record(live.error());
            if (plan.error == ErrorCode.OK) {
                decideByContent(plan, Objects.requireNonNull(live.value()));
            }
        }
    }

    private boolean mayOverwrite(ZnodePlan plan) {
        return overwrites && plan.intent == ZnodePlan.Intent.WRITE;
    }

    /** Decides by the stat, or returns true if that is not enough. */
    private boolean needsContent(ZnodePlan plan, Reply<Stat> reply) {
        Stat stat = reply.ifReadable();
        plan.stat = stat;
        plan.missing = reply.error() == ErrorCode.NO_NODE;
        if (plan.missing) {
            if (baseline.hadZnode(plan.path())) {
                // A client has deleted the znode since the dry run, which is a conflict.
                plan.record(ErrorCode.BAD_VERSION);
            }
            return false;
        }
        plan.action = Action.KEEP;
        if (plan.intent == ZnodePlan.Intent.ANCESTOR) {
            return false;
        }
        if (stat == null) {
            plan.record(reply.error());
            return false;
        }
        if (EphemeralOwner.isSession(stat.ephemeralOwner())) {
            plan.action = Action.DIFFERENT;
            return false;
        }
        if (options.dryRun()) {
            baseline.remember(plan.path(), stat);
        }
        plan.writesData = stat.dataLength() != plan.saved.dataBytes();
        return overwrites || !baseline.isOriginal(stat);
    }

    private void decideByContent(ZnodePlan plan, List<Acl> liveAcl) {
        Stat stat = plan.liveStat();
        plan.liveAcl = liveAcl;
        plan.acl = options.withAcls() ? plan.acl : liveAcl;
        plan.writesAcl = !plan.acl.equals(liveAcl);
        if (!mayOverwrite(plan)) {
            plan.action = plan.writesData || plan.writesAcl ? Action.DIFFERENT : Action.KEEP;
        } else if (plan.path().endsWith(QUOTA_USAGE)
                && session.absolute(plan.path()).startsWith(ZnodePath.QUOTA + "/")) {
            plan.recounts = true;
            plan.writesData = true;
            plan.writesAcl = false;
            plan.action = Action.UPDATE;
        } else if ((plan.writesData && baseline.hasNewerData(stat))
                || (plan.writesAcl && baseline.hasNewerAcl(plan.path(), stat))) {
            plan.record(ErrorCode.BAD_VERSION);
        } else if (plan.writesData || plan.writesAcl) {
            plan.action = Action.UPDATE;
        }
    }
}
