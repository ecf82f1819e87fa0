package io.zookit.subtree;

import io.zookit.model.Acl;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.ErrorCode;
import io.zookit.model.RestorePaths;
import io.zookit.model.ZnodePath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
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

    /**
     * A transaction that tests a permission.
     *
     * @param key the kind of request, and what determines its permission
     * @param isOptional whether the znode can be written without this permission, though not with its version
     */
    private record Probe(List<Object> key, boolean isOptional, List<Write> transaction) {
        Probe(List<Object> key, Write... transaction) {
            this(key, false, List.of(transaction));
        }
    }

    private final ZnodeSession session;
    private final String missingName = "zookit-dry-run-" + UUID.randomUUID();
    private final Map<String, Planned> planned = new HashMap<>();

    /** The paths that cannot get children. */
    private final Set<String> childless = new HashSet<>();

    private final Map<List<Object>, ErrorCode> results = new HashMap<>();

    PermissionCheck(ZnodeSession session) {
        this.session = session;
    }

    /** Revises a batch of plans. Except in deletes, the batches must be in depth-first or alphabetical order. */
    void check(List<ZnodePlan> batch) {
        // The check of a znode depends on that of its parent, so only the znodes of one depth share a round trip.
        Map<Integer, List<ZnodePlan>> levels = new TreeMap<>();
        batch.forEach(plan -> levels.computeIfAbsent(depth(plan.path()), each -> new ArrayList<>())
                .add(plan));
        for (List<ZnodePlan> level : levels.values()) {
            List<List<Probe>> probes = level.stream().map(this::probes).toList();
            Map<List<Object>, List<Write>> unknown = new LinkedHashMap<>();
            probes.forEach(ofPlan -> ofPlan.stream()
                    .filter(probe -> !results.containsKey(probe.key()))
                    .forEach(probe -> unknown.putIfAbsent(probe.key(), probe.transaction())));
            Iterator<ErrorCode> errors =
                    session.execute(List.copyOf(unknown.values())).iterator();
            unknown.keySet().forEach(key -> results.put(key, errors.next()));
            for (int i = 0; i < level.size(); i++) {
                revise(level.get(i), probes.get(i));
            }
        }
        // In both orders, only a prefix of the last path can be the parent of a later one.
        planned.keySet()
                .removeIf(path -> !batch.isEmpty() && !batch.getLast().path().startsWith(path));
    }

    private static int depth(String path) {
        int depth = 0;
        for (int slash = 0; slash >= 0 && path.length() > 1; slash = path.indexOf('/', slash + 1)) {
            depth++;
        }
        return depth;
    }

    private void revise(ZnodePlan plan, List<Probe> probes) {
        String path = plan.path();
        if (plan.action == Action.CREATE && probes.isEmpty()) {
            plan.record(ErrorCode.NO_NODE);
        }
        for (Probe probe : probes) {
            ErrorCode result = results.get(probe.key());
            if (result == ErrorCode.NO_AUTH || result == ErrorCode.INVALID_ACL) {
                if (probe.isOptional() && plan.action == Action.CREATE) {
                    plan.refuseVersion();
                } else if (!probe.isOptional()) {
                    plan.record(result);
                }
            }
        }
        if (plan.action == Action.CREATE) {
            Planned parent = planned.get(ZnodePath.parent(path));
            planned.put(path, new Planned(plan.acl, parent == null ? path : parent.top()));
        }
        // Children cannot be created below a znode that remains missing, or below an ephemeral one.
        if (plan.stat == null
                ? plan.missing && plan.action != Action.CREATE
                : EphemeralOwner.isSession(plan.stat.ephemeralOwner())) {
            childless.add(path);
        }
    }

    private List<Probe> probes(ZnodePlan plan) {
        String path = plan.path();
        return switch (plan.action) {
            case CREATE -> createProbes(plan);
            case UPDATE -> updateProbes(plan);
            case DELETE ->
                List.of(new Probe(
                        List.of("delete", ZnodePath.parent(path)),
                        new Write.Delete(path, Write.WRONG_VERSION),
                        failingCheck(path)));
            default -> List.of();
        };
    }

    private List<Probe> updateProbes(ZnodePlan plan) {
        List<Probe> probes = new ArrayList<>();
        if (plan.writesData) {
            probes.add(new Probe(
                    List.of("setData", plan.liveAcl),
                    new Write.SetData(plan.path(), null, Write.WRONG_VERSION),
                    failingCheck(plan.path())));
        }
        if (plan.writesAcl) {
            // A multi cannot contain a setACL, so only the version aborts this request.
            int wrongVersion = plan.liveStat().aversion() < 0 ? Integer.MAX_VALUE : Write.WRONG_VERSION;
            probes.add(new Probe(
                    List.of("setACL", plan.liveAcl, plan.acl), new Write.SetAcl(plan.path(), plan.acl, wrongVersion)));
        }
        return probes;
    }

    /** Returns no probe if the parent cannot get children. */
    private List<Probe> createProbes(ZnodePlan plan) {
        String parentPath = ZnodePath.parent(plan.path());
        if (childless.contains(parentPath)) {
            return List.of();
        }
        Planned parent = planned.get(parentPath);
        String top = parent == null ? plan.path() : parent.top();
        Write abort = failingCheck(top);
        Write create = new Write.Create(top, null, plan.acl);
        // If the parent does not exist yet, try its ACL at a path that can be created now.
        Probe creation = parent == null
                ? new Probe(List.of("create", parentPath, plan.acl), create, abort)
                : new Probe(
                        List.of("create", parent.acl(), plan.acl),
                        new Write.Create(top, null, parent.acl()),
                        new Write.Create(ZnodePath.child(top, "child"), null, plan.acl),
                        abort);
        if (plan.version == 0) {
            return List.of(creation);
        }
        Write raise = new Write.SetData(RestorePaths.of(RestorePaths.VERSION, top), null, plan.version);
        return List.of(creation, new Probe(List.of("version", plan.acl), true, List.of(create, raise, abort)));
    }

    /** Returns a check that fails. It is below the planned znode, because an authorization plugin may deny other subtrees. */
    private Write failingCheck(String path) {
        return new Write.Check(ZnodePath.child(path, missingName), Write.WRONG_VERSION);
    }
}
