package io.zookit.protocol.keeper;

import io.zookit.model.ErrorCode;
import io.zookit.model.Permissions;
import io.zookit.model.ZnodePath;
import io.zookit.spi.protocol.ExtendedWrite;
import io.zookit.spi.protocol.RequestReader;
import io.zookit.spi.protocol.WriteView;
import io.zookit.spi.protocol.ZnodeView;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Deletes a subtree atomically, children before their parents (opcode 503). A subtree that is too large fails with NotEmpty (-111). */
record RemoveRecursive(String path, long limit) implements ExtendedWrite {

    /**
     * The maximum number of znodes to delete, regardless of the limit in the request. With default settings, a subtree
     * exceeds the maximum transaction size before it reaches this number.
     */
    private static final int ZNODES_MAX = 100_000;

    /**
     * The maximum total length of the paths in the subtree. It keeps the traversal within the work limit of a request.
     */
    private static final int CHARACTERS_MAX = 8 << 20;

    static RemoveRecursive decode(RequestReader request) {
        return new RemoveRecursive(request.readString(), Integer.toUnsignedLong(request.readInt()));
    }

    @Override
    public ErrorCode execute(WriteView tree) {
        ErrorCode allowed = TryRemove.mayRemove(tree, path);
        if (allowed != ErrorCode.OK || tree.find(path) == null) {
            return allowed;
        }
        long countMax = Math.clamp(limit, 1, ZNODES_MAX);
        long characters = path.length();
        List<String> paths = new ArrayList<>(List.of(path));
        for (int i = 0; i < paths.size(); i++) {
            String parent = paths.get(i);
            ZnodeView node = Objects.requireNonNull(tree.find(parent));
            if (!node.allows(Permissions.DELETE) || !tree.isAuthorized(parent, Permissions.DELETE)) {
                return ErrorCode.NO_AUTH;
            }
            long children = node.stat().numChildren();
            characters += children * parent.length();
            if (paths.size() + children > countMax || characters > CHARACTERS_MAX) {
                return ErrorCode.NOT_EMPTY;
            }
            for (String name : node.childNames()) {
                String child = ZnodePath.child(parent, name);
                characters += child.length();
                if (characters > CHARACTERS_MAX) {
                    return ErrorCode.NOT_EMPTY;
                }
                paths.add(child);
            }
        }
        for (int i = paths.size() - 1; i >= 0; i--) {
            ErrorCode error = tree.delete(paths.get(i));
            if (error != ErrorCode.OK) {
                return error == ErrorCode.QUOTA_EXCEEDED ? ErrorCode.NOT_EMPTY : error;
            }
        }
        return ErrorCode.OK;
    }

    @Override
    public boolean grows() {
        return false;
    }
}
