package io.zookit.subtree;

import io.zookit.model.CreateMode;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.ErrorCode;
import io.zookit.model.Permissions;
import io.zookit.model.RestorePaths;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Executes the plans of a batch. Each znode has its own transaction, which fails if another client has written the
 * znode since the comparison. A failure therefore affects only that znode. New znodes first try to share a
 * transaction, which is faster.
 *
 * <p>The version does not reveal a znode that was deleted, created again and brought to the same version. A Zookit
 * leader also checks the czxid, except when the write sets an ACL or about 1 MB of data, or when {@code zkCli.sh} uses
 * a chroot.
 */
final class ConditionalWrites {
    /** Above this size, the data has a request of its own, because anything more could exceed {@code jute.maxbuffer}. */
    private static final int LARGE_BYTES = 1_040_000;

    /** The limit for the znodes that share a transaction, which is far below the default {@code jute.maxbuffer}. */
    private static final int GROUP_BYTES_MAX = 64 * 1024;

    private final ZnodeSession session;
    private final ServerFeatures features;
    private final Report report;

    ConditionalWrites(ZnodeSession session, ServerFeatures features, Report report) {
        this.session = session;
        this.features = features;
        this.report = report;
    }

    void execute(List<ZnodePlan> plans) {
        writeData(ZnodePlan.select(
                plans, plan -> plan.action.isChange() && (plan.action != Action.UPDATE || plan.writesData)));
        // ACLs come last, because they may deny the other writes.
        List<ZnodePlan> newAcls = ZnodePlan.select(plans, plan -> plan.action == Action.UPDATE && plan.writesAcl);
        send(
                newAcls,
                plan -> List.of(
                        new Write.SetAcl(plan.path(), plan.acl, plan.liveStat().aversion())),
                ZnodePlan::record);
        if (!newAcls.isEmpty()) {
            // They may also permit a create that was denied.
            List<ZnodePlan> retries = ZnodePlan.select(
                    plans, plan -> plan.missing && (plan.action == Action.DENIED || plan.action == Action.SKIP));
            retries.forEach(ZnodePlan::reset);
            writeData(retries);
        }
    }

    /**
     * Writes the data in up to three steps: the transaction of each znode, the confirmation of deletes, and deferred large data. If
     * raising the version is denied, the write is repeated without it, and so are the creates of its children.
     */
    private void writeData(List<ZnodePlan> plans) {
        List<ZnodePlan> pending = createInGroups(plans);
        // In each pass but the last, at least one znode gives up its version.
        while (!pending.isEmpty()) {
            Map<String, ZnodePlan> retries = new LinkedHashMap<>();
            send(pending, this::transaction, (plan, result) -> {
                if (result == ErrorCode.NO_NODE && plan.missing && retries.containsKey(ZnodePath.parent(plan.path()))) {
                    retries.put(plan.path(), plan);
                } else if (plan.version > 0 && (result == ErrorCode.NO_AUTH || result == ErrorCode.NO_NODE)) {
                    plan.refuseVersion();
                    retries.put(plan.path(), plan);
                } else {
                    plan.record(result);
                }
            });
            pending = List.copyOf(retries.values());
        }
        confirmMissing(ZnodePlan.select(plans, plan -> plan.action == Action.DELETE));
        send(
                ZnodePlan.select(plans, plan -> plan.action.isChange() && defersData(plan)),
                ConditionalWrites::deferredData,
                (plan, result) -> {
                    plan.missing &= result == ErrorCode.OK;
                    plan.record(result);
                    if (result != ErrorCode.OK && plan.action != Action.CONFLICT) {
                        report.withoutData.add(plan.path());
                    }
                });
    }

    /** Creates small znodes in multis, and returns the plans that remain, in order. A failed multi changes nothing. */
    private List<ZnodePlan> createInGroups(List<ZnodePlan> plans) {
        List<List<ZnodePlan>> groups = new ArrayList<>();
        long groupBytesLeft = 0;
        for (ZnodePlan plan : plans) {
            long bytes = plan.requestBytes;
            if (plan.action != Action.CREATE || bytes > GROUP_BYTES_MAX) {
                continue;
            }
            if (bytes > groupBytesLeft) {
                groups.add(new ArrayList<>());
                groupBytesLeft = GROUP_BYTES_MAX;
            }
            groups.getLast().add(plan);
            groupBytesLeft -= bytes;
        }
        Iterator<ErrorCode> results = session.execute(groups.stream()
                        .map(group -> group.stream()
                                .flatMap(plan -> transaction(plan).stream())
                                .toList())
                        .toList())
                .iterator();
        Set<ZnodePlan> created = new HashSet<>();
        for (List<ZnodePlan> group : groups) {
            if (results.next() == ErrorCode.OK) {
                created.addAll(group);
            }
        }
        return ZnodePlan.select(plans, plan -> !created.contains(plan));
    }

    /** Checks that deleted znodes are gone. {@code NO_NODE} may also come from a new leader that lacks the creation check. */
    private void confirmMissing(List<ZnodePlan> deleted) {
        Iterator<Reply<Stat>> stats = session.stats(ZnodePlan.paths(deleted));
        for (ZnodePlan plan : deleted) {
            if (stats.next().ifReadable() != null) {
                plan.record(ErrorCode.NODE_EXISTS);
            }
        }
    }

    private void send(
            List<ZnodePlan> plans,
            Function<ZnodePlan, List<Write>> transaction,
            BiConsumer<ZnodePlan, ErrorCode> handler) {
        Iterator<ErrorCode> results =
                session.execute(plans.stream().map(transaction).toList()).iterator();
        plans.forEach(plan -> handler.accept(plan, results.next()));
    }

    /** Returns the operations that write one znode, on the condition that it is unchanged since the comparison. */
    private List<Write> transaction(ZnodePlan plan) {
        String path = plan.path();
        byte[] data = defersData(plan) ? null : plan.saved.data();
        if (plan.recounts) {
            // Servers count a quota's usage only when this znode is created.
            return List.of(new Write.Delete(path, plan.liveStat().version()), new Write.Create(path, data, plan.acl));
        }
        List<Write> writes = new ArrayList<>();
        if (plan.action == Action.CREATE) {
            // With a version, the data follows. The limits of a quota may be empty until then, but not null.
            writes.add(creation(plan, plan.version > 0 ? new byte[0] : data));
        } else {
            Stat stat = plan.liveStat();
            if ((!isLarge(plan) || defersData(plan)) && features.checksCreation()) {
                // The version alone does not reveal a znode that was deleted and created again.
                writes.add(new Write.Check(RestorePaths.of(RestorePaths.CREATED, path), (int) stat.czxid()));
            }
            if (plan.action == Action.DELETE) {
                writes.add(new Write.Delete(path, stat.version()));
            } else {
                writes.add(
                        plan.version > 0
                                ? new Write.Check(path, stat.version())
                                : new Write.SetData(path, data, stat.version()));
            }
        }
        if (plan.version > 0) {
            writes.add(new Write.SetData(RestorePaths.of(RestorePaths.VERSION, path), data, raisedVersion(plan)));
        }
        return writes;
    }

    private Write creation(ZnodePlan plan, byte @Nullable [] data) {
        long owner = plan.saved.owner();
        if (EphemeralOwner.isTtl(owner) && features.hasTtlZnodes()) {
            return new Write.Create(
                    plan.path(), data, CreateMode.PERSISTENT_WITH_TTL, plan.acl, EphemeralOwner.ttlMillis(owner));
        }
        CreateMode mode = owner == EphemeralOwner.CONTAINER ? CreateMode.CONTAINER : CreateMode.PERSISTENT;
        return new Write.Create(plan.path(), data, mode, plan.acl, 0);
    }

    private static List<Write> deferredData(ZnodePlan plan) {
        return List.of(new Write.SetData(plan.path(), plan.saved.data(), plan.version > 0 ? raisedVersion(plan) : 0));
    }

    /** Returns the version after the first transaction. Deferred data adds one more. */
    private static int raisedVersion(ZnodePlan plan) {
        int current = plan.stat == null ? 0 : plan.stat.version();
        return Math.max(current + 1, plan.version - (defersData(plan) ? 1 : 0));
    }

    private static boolean isLarge(ZnodePlan plan) {
        return plan.requestBytes > LARGE_BYTES;
    }

    /** Returns whether the data follows in a second transaction. A read-only znode must be created with its data. */
    private static boolean defersData(ZnodePlan plan) {
        return plan.saved.dataBytes() > 0
                && isLarge(plan)
                && (plan.version > 0
                        || (plan.action == Action.CREATE
                                && plan.acl.stream()
                                        .anyMatch(entry -> (entry.permissions() & Permissions.WRITE) != 0)));
    }
}
