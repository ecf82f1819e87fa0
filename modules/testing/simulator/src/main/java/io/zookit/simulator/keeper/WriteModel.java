package io.zookit.simulator.keeper;

import static io.zookit.model.ErrorCode.BAD_ARGUMENTS;
import static io.zookit.model.ErrorCode.BAD_VERSION;
import static io.zookit.model.ErrorCode.NODE_EXISTS;
import static io.zookit.model.ErrorCode.NOT_EMPTY;
import static io.zookit.model.ErrorCode.NO_AUTH;
import static io.zookit.model.ErrorCode.NO_CHILDREN_FOR_EPHEMERALS;
import static io.zookit.model.ErrorCode.NO_NODE;

import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.model.Stat;
import io.zookit.model.TxnHeader;
import io.zookit.model.ZnodePath;
import io.zookit.simulator.keeper.KeeperRequest.CheckStat;
import io.zookit.simulator.keeper.KeeperRequest.Create;
import io.zookit.simulator.keeper.KeeperRequest.Recursive;
import io.zookit.simulator.keeper.KeeperRequest.SetData;
import io.zookit.simulator.keeper.KeeperRequest.Versioned;
import io.zookit.simulator.keeper.ModelTree.Node;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Executes the writes and check operations of one client on a model tree. Each method checks its rules in the order in
 * which Keeper does; the standard operations follow ZooKeeper.
 *
 * @param header provides the session, zxid and time of the changes
 */
record WriteModel(ModelTree tree, Id identity, TxnHeader header) {
    private static final Result UNCHANGED = new Result(Set.of(), Set.of());

    /**
     * The result of one operation. A failed operation changes nothing.
     *
     * @param errors the errors of which the server must return one; empty on success
     */
    record Result(Set<ErrorCode> errors, Set<Change> changes) {
        boolean failed() {
            return !errors.isEmpty();
        }
    }

    Result execute(KeeperRequest request) {
        return switch (request.type()) {
            case CREATE -> create((Create) request);
            case CREATE_IF_NOT_EXISTS -> createIfNotExists((Create) request);
            case SET_DATA -> setData((SetData) request);
            case DELETE -> delete((Versioned) request);
            case TRY_REMOVE -> tryRemove((Versioned) request);
            case REMOVE_RECURSIVE -> removeRecursive((Recursive) request);
            case CHECK -> check(((Versioned) request).path(), ((Versioned) request).version());
            case CHECK_NOT_EXISTS -> checkNotExists((Versioned) request);
            case CHECK_STAT -> checkStat((CheckStat) request);
            default -> throw new IllegalArgumentException("Not a write or condition: " + request);
        };
    }

    private Result create(Create request) {
        Node parent = tree.find(ZnodePath.parent(request.path()));
        if (parent == null) {
            return failure(NO_NODE);
        } else if (!parent.allows(identity, Permissions.CREATE)) {
            return failure(NO_AUTH);
        } else if (tree.find(request.path()) != null) {
            return failure(NODE_EXISTS);
        } else if (parent.isEphemeral()) {
            return failure(NO_CHILDREN_FOR_EPHEMERALS);
        }
        long owner = request.ephemeral() ? header.sessionId() : 0;
        tree.create(request.path(), request.data(), request.acl(), owner, header.zxid(), header.timeMillis());
        return changed(Change.Kind.CREATED, request.path());
    }

    private Result createIfNotExists(Create request) {
        Node parent = tree.find(ZnodePath.parent(request.path()));
        if (parent == null) {
            return failure(NO_NODE);
        } else if (!request.sequential() && tree.find(request.path()) != null) {
            return UNCHANGED;
        } else if (!parent.allows(identity, Permissions.CREATE)) {
            return failure(NO_AUTH);
        } else if (parent.isEphemeral()) {
            return failure(NO_CHILDREN_FOR_EPHEMERALS);
        } else if (request.sequential()) {
            return failure(BAD_ARGUMENTS);
        }
        return create(request);
    }

    private Result setData(SetData request) {
        Node node = tree.find(request.path());
        if (node == null) {
            return failure(NO_NODE);
        } else if (!node.allows(identity, Permissions.WRITE)) {
            return failure(NO_AUTH);
        }
        tree.setData(request.path(), request.data(), header.zxid(), header.timeMillis());
        return changed(Change.Kind.DATA_CHANGED, request.path());
    }

    private Result delete(Versioned request) {
        Node node = tree.find(request.path());
        if (parentForbidsDelete(request.path())) {
            return failure(NO_AUTH);
        } else if (node == null) {
            return failure(NO_NODE);
        } else if (!matches(request.version(), node.stat().version())) {
            return failure(BAD_VERSION);
        } else if (!tree.children(request.path()).isEmpty()) {
            return failure(NOT_EMPTY);
        }
        tree.delete(request.path(), header.zxid());
        return changed(Change.Kind.DELETED, request.path());
    }

    private Result tryRemove(Versioned request) {
        if (parentForbidsDelete(request.path())) {
            return failure(NO_AUTH);
        }
        Result result = delete(request);
        return result.failed() ? UNCHANGED : result;
    }

    private Result removeRecursive(Recursive request) {
        String top = request.path();
        if (top.equals(ZnodePath.ROOT)) {
            return failure(BAD_ARGUMENTS);
        } else if (parentForbidsDelete(top)) {
            return failure(NO_AUTH);
        } else if (tree.find(top) == null) {
            return UNCHANGED;
        }
        List<String> subtree = new ArrayList<>(List.of(top));
        subtree.addAll(tree.descendants(top));
        // If both NO_AUTH and NOT_EMPTY apply, accept either one, because the result depends on the traversal order.
        Set<ErrorCode> errors = EnumSet.noneOf(ErrorCode.class);
        if (subtree.stream().anyMatch(path -> !tree.get(path).allows(identity, Permissions.DELETE))) {
            errors.add(NO_AUTH);
        }
        if (subtree.size() > 1 && subtree.size() > request.limit()) {
            errors.add(NOT_EMPTY);
        }
        Set<Change> changes = new HashSet<>();
        for (int i = subtree.size() - 1; i >= 0 && errors.isEmpty(); i--) {
            tree.delete(subtree.get(i), header.zxid());
            changes.add(new Change(Change.Kind.DELETED, subtree.get(i)));
        }
        return new Result(errors, changes);
    }

    private boolean parentForbidsDelete(String path) {
        Node parent = tree.find(ZnodePath.parent(path));
        return parent != null && !parent.allows(identity, Permissions.DELETE);
    }

    private Result check(String path, int version) {
        Node node = tree.find(path);
        if (node == null) {
            return failure(NO_NODE);
        } else if (!node.allows(identity, Permissions.READ)) {
            return failure(NO_AUTH);
        }
        return matches(version, node.stat().version()) ? UNCHANGED : failure(BAD_VERSION);
    }

    private Result checkNotExists(Versioned request) {
        Result exists = check(request.path(), request.version());
        if (exists.errors().contains(NO_AUTH)) {
            return exists;
        }
        return exists.failed() ? UNCHANGED : failure(NODE_EXISTS);
    }

    private Result checkStat(CheckStat request) {
        Result exists = check(request.path(), request.version());
        if (exists.failed()) {
            return exists;
        }
        long[] wanted = fields(request.stat());
        long[] actual = fields(tree.get(request.path()).stat());
        return IntStream.range(0, wanted.length).allMatch(i -> matches(wanted[i], actual[i]))
                ? UNCHANGED
                : failure(BAD_VERSION);
    }

    /** Returns the fields of a stat in wire order. */
    static long[] fields(Stat stat) {
        return new long[] {
            stat.czxid(),
            stat.mzxid(),
            stat.ctime(),
            stat.mtime(),
            stat.version(),
            stat.cversion(),
            stat.aversion(),
            stat.ephemeralOwner(),
            stat.dataLength(),
            stat.numChildren(),
            stat.pzxid()
        };
    }

    private static boolean matches(long wanted, long actual) {
        return wanted == KeeperRequest.ANY || wanted == actual;
    }

    private static Result failure(ErrorCode error) {
        return new Result(Set.of(error), Set.of());
    }

    private static Result changed(Change.Kind kind, String path) {
        return new Result(Set.of(), Set.of(new Change(kind, path)));
    }
}
