package io.zookit.simulator.keeper;

import static io.zookit.simulator.keeper.KeeperChecker.expect;

import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.model.TxnHeader;
import io.zookit.model.ZnodePath;
import io.zookit.simulator.keeper.KeeperRequest.Children;
import io.zookit.simulator.keeper.KeeperRequest.Filter;
import io.zookit.simulator.keeper.KeeperRequest.Get;
import io.zookit.simulator.keeper.KeeperRequest.Operation;
import io.zookit.simulator.keeper.KeeperRequest.Recursive;
import io.zookit.simulator.keeper.ModelTree.Node;
import io.zookit.wire.JuteReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Compares the results of one client's reads with a model tree. */
record ReadModel(ModelTree tree, Id identity) {

    /** Returns the error with which a read must complete. */
    ErrorCode error(KeeperRequest request) {
        if (request instanceof Get get) {
            return access(get.path());
        } else if (request instanceof Recursive list) {
            return access(list.path());
        } else if (request instanceof Children list) {
            ErrorCode error = access(list.path());
            boolean revealsChildren = list.filter() != Filter.ALL || list.withStat() || list.withData();
            return error == ErrorCode.OK
                            && revealsChildren
                            && !tree.children(list.path()).stream().allMatch(this::isReadable)
                    ? ErrorCode.NO_AUTH
                    : error;
        }
        // The request is a check operation. It changes nothing, so the write model can evaluate it with a dummy
        // transaction header.
        Set<ErrorCode> errors = new WriteModel(tree, identity, new TxnHeader(0, 0, 0, 0))
                .execute(request)
                .errors();
        return errors.isEmpty() ? ErrorCode.OK : errors.iterator().next();
    }

    private ErrorCode access(String path) {
        if (tree.find(path) == null) {
            return ErrorCode.NO_NODE;
        }
        return isReadable(path) ? ErrorCode.OK : ErrorCode.NO_AUTH;
    }

    private boolean isReadable(String path) {
        return tree.get(path).allows(identity, Permissions.READ);
    }

    /** Reads and checks the body of a successful result. */
    void checkBody(KeeperRequest request, JuteReader body) {
        if (request instanceof Get get) {
            Node node = tree.get(get.path());
            if (get.type() == Operation.GET_DATA) {
                expect(node.data(), body.readString(), "data", request);
            }
            expect(node.stat(), body.readStat(), "stat", request);
        } else if (request instanceof Children list) {
            checkChildren(list, body);
        } else if (request instanceof Recursive list) {
            checkDescendants(list, body.readStrings());
        }
    }

    private void checkChildren(Children request, JuteReader body) {
        List<String> expected = tree.children(request.path()).stream()
                .filter(path ->
                        request.filter() != (tree.get(path).isEphemeral() ? Filter.PERSISTENT : Filter.EPHEMERAL))
                .toList();
        List<String> paths = body.readStrings().stream()
                .map(name -> ZnodePath.child(request.path(), name))
                .toList();
        expect(expected, paths.stream().sorted().toList(), "children", request);
        if (request.type() != Operation.GET_CHILDREN) {
            expect(tree.get(request.path()).stat(), body.readStat(), "stat of the parent", request);
        }
        if (request.type() == Operation.LIST_WITH_STAT_AND_DATA) {
            expect(request.withStat() ? paths.size() : 0, body.readInt(), "number of stats", request);
            if (request.withStat()) {
                paths.forEach(path -> expect(tree.get(path).stat(), body.readStat(), "stat of " + path, request));
            }
            List<String> data =
                    paths.stream().map(path -> tree.get(path).data()).toList();
            expect(request.withData() ? data : List.of(), body.readStrings(), "data of the children", request);
        }
    }

    /**
     * Checks the result of a recursive list. The order within one level of the tree is unspecified, so a result that
     * the limit truncates may contain any subset of its last level.
     */
    private void checkDescendants(Recursive request, List<String> paths) {
        int position = 0;
        List<String> level = readableChildren(List.of(request.path()));
        while (!level.isEmpty() && position < request.limit()) {
            int count = (int) Math.min(level.size(), request.limit() - position);
            List<String> listed = paths.stream().skip(position).limit(count).toList();
            long valid = listed.stream().filter(level::contains).distinct().count();
            expect((long) count, valid, "number of paths from " + level + " in " + paths, request);
            position += count;
            level = readableChildren(level);
        }
        expect(position, paths.size(), "length of " + paths, request);
    }

    private List<String> readableChildren(List<String> parents) {
        List<String> children = new ArrayList<>();
        parents.forEach(parent ->
                tree.children(parent).stream().filter(this::isReadable).forEach(children::add));
        return children;
    }
}
