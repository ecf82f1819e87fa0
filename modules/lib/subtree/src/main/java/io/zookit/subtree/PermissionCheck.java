package io.zookit.subtree;

import io.zookit.model.Acl;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.ErrorCode;
import io.zookit.model.RestorePaths;
import io.zookit.model.ZnodePath;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Finds the writes of a dry run that the server would deny. Only the server can evaluate an ACL, so this class sends
 * transactions that are certain to be aborted after their permission checks. It sends one for each combination of ACLs.
 *
 * <p>It does not check quotas, or the permission to raise sequence counters.
 */
final class PermissionCheck {
    /** A znode that would be created, and its topmost ancestor that would be created too, or itself. */
    private record Planned(List<Acl> acl, String top) {}

    private final ZnodeSession session;
    private final String missingName = "zookit-dry-run-" + UUID.randomUUID();
    private final Map<String, Planned> planned = new HashMap<>();

    /** The paths that cannot get children. */
    private final Set<String> childless = new HashSet<>();

    /** The results by the kind of request and by what determines its permission. */
    private final Map<List<Object>, ErrorCode> results = new HashMap<>();

    PermissionCheck(ZnodeSession session) {
        this.session = session;
    }

    /** Revises a plan. Parents must precede their children, except in deletes. */
    void check(ZnodePlan plan) {
        String path = plan.path();
        if (plan.action == Action.CREATE) {
            checkCreate(plan);
        } else if (plan.action == Action.DELETE) {
            plan.record(probe(
                    List.of("delete", ZnodePath.parent(path)),
                    new Write.Delete(path, Write.WRONG_VERSION),
                    failingCheck(path)));
        } else if (plan.action == Action.UPDATE) {
            checkUpdate(plan);
        }
        // Children cannot be created below a znode that remains missing, or below an ephemeral one.
        if (plan.stat == null
                ? plan.missing && plan.action != Action.CREATE
                : EphemeralOwner.isSession(plan.stat.ephemeralOwner())) {
            childless.add(path);
        }
    }

    private void checkUpdate(ZnodePlan plan) {
        if (plan.writesData) {
            plan.record(probe(
                    List.of("setData", plan.liveAcl),
                    new Write.SetData(plan.path(), null, Write.WRONG_VERSION),
                    failingCheck(plan.path())));
        }
        if (plan.writesAcl) {
            // A multi cannot contain a setACL, so only the version aborts this request.
            int wrongVersion = plan.liveStat().aversion() < 0 ? Integer.MAX_VALUE : Write.WRONG_VERSION;
            plan.record(probe(
                    List.of("setACL", plan.liveAcl, plan.acl), new Write.SetAcl(plan.path(), plan.acl, wrongVersion)));
        }
    }

    private void checkCreate(ZnodePlan plan) {
        String parentPath = ZnodePath.parent(plan.path());
        Planned parent = planned.get(parentPath);
        String top = parent == null ? plan.path() : parent.top();
        Write abort = failingCheck(top);
        if (childless.contains(parentPath)) {
            plan.record(ErrorCode.NO_NODE);
        } else if (parent == null) {
            plan.record(probe(List.of("create", parentPath, plan.acl), new Write.Create(top, null, plan.acl), abort));
        } else {
            // The parent does not exist yet, so try its ACL at a path that can be created now.
            plan.record(probe(
                    List.of("create", parent.acl(), plan.acl),
                    new Write.Create(top, null, parent.acl()),
                    new Write.Create(ZnodePath.child(top, "child"), null, plan.acl),
                    abort));
        }
        if (plan.action == Action.CREATE) {
            planned.put(plan.path(), new Planned(plan.acl, top));
            Write raise = new Write.SetData(RestorePaths.of(RestorePaths.VERSION, top), null, plan.version);
            if (plan.version > 0
                    && probe(List.of("version", plan.acl), new Write.Create(top, null, plan.acl), raise, abort)
                            != ErrorCode.OK) {
                plan.refuseVersion();
            }
        }
    }

    /** Returns a check that fails. It is below the planned znode, because an authorization plugin may deny other subtrees. */
    private Write failingCheck(String path) {
        return new Write.Check(ZnodePath.child(path, missingName), Write.WRONG_VERSION);
    }

    /** Returns the error of a transaction if an ACL has caused it, and otherwise {@code OK}. */
    private ErrorCode probe(List<Object> key, Write... transaction) {
        ErrorCode result = results.computeIfAbsent(key, absent -> session.execute(transaction));
        return result == ErrorCode.NO_AUTH || result == ErrorCode.INVALID_ACL ? result : ErrorCode.OK;
    }
}
