package io.zookit.protocol.keeper;

import io.zookit.model.ErrorCode;
import io.zookit.model.Permissions;
import io.zookit.model.ZnodePath;
import io.zookit.spi.protocol.ExtendedRead;
import io.zookit.spi.protocol.ReadView;
import io.zookit.spi.protocol.RequestReader;
import io.zookit.spi.protocol.ResponseWriter;
import io.zookit.spi.protocol.ZnodeView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Lists the paths of a znode's descendants, level by level (opcode 507). The result omits subtrees that the client may
 * not read, and is truncated at the limit given in the request.
 */
record ListRecursive(String path, long limit) implements ExtendedRead {

    static ListRecursive decode(RequestReader request) {
        return new ListRecursive(request.readString(), Integer.toUnsignedLong(request.readInt()));
    }

    @Override
    public ErrorCode execute(ReadView tree, ResponseWriter response) {
        ZnodeView top = tree.find(path);
        if (top == null) {
            return ErrorCode.NO_NODE;
        }
        if (!top.allows(Permissions.READ)) {
            return ErrorCode.NO_AUTH;
        }
        List<Descendant> found = new ArrayList<>();
        addChildren(tree, null, found);
        for (int i = 0; i < found.size() && found.size() < limit; i++) {
            addChildren(tree, found.get(i), found);
        }
        response.writeInt(found.size());
        found.forEach(each -> response.writeString(pathOf(each)));
        return ErrorCode.OK;
    }

    /** Identifies a znode without its path, because the paths of a subtree can take far more memory than the subtree. */
    private record Descendant(@Nullable Descendant parent, List<String> siblings, int index) {}

    private String pathOf(@Nullable Descendant znode) {
        Deque<String> names = new ArrayDeque<>();
        for (Descendant each = znode; each != null; each = each.parent()) {
            names.push(each.siblings().get(each.index()));
        }
        return names.isEmpty() ? path : ZnodePath.child(path, String.join("/", names));
    }

    private void addChildren(ReadView tree, @Nullable Descendant parent, List<Descendant> found) {
        String parentPath = pathOf(parent);
        List<String> names = Objects.requireNonNull(tree.find(parentPath)).childNames();
        for (int i = 0; i < names.size() && found.size() < limit; i++) {
            if (Objects.requireNonNull(tree.find(ZnodePath.child(parentPath, names.get(i))))
                    .allows(Permissions.READ)) {
                found.add(new Descendant(parent, names, i));
            }
        }
    }
}
