package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.ZnodePath;
import io.zookit.tree.PagedListing;
import io.zookit.tree.Znode;
import io.zookit.watch.WatcherType;
import io.zookit.wire.ChildPageRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;

/**
 * The getChildren and getChildren2 operations, which list the names of a znode's children in no particular order. The
 * latter also returns the stat, and only one page of the names if it is a {@link ChildPageRequest}.
 *
 * @param code GET_CHILDREN or GET_CHILDREN2
 * @param hasPages false for a part of a multiRead, whose further bytes belong to the next part
 */
record GetChildrenOperation(OpCode code, boolean hasPages) implements ReadOperation<PathRequest> {

    GetChildrenOperation(OpCode code) {
        this(code, false);
    }

    @Override
    public PathRequest decode(JuteReader body) {
        String path = body.readString();
        boolean watch = body.readBoolean();
        return new PathRequest(path, watch, hasPages && !watch ? ChildPageRequest.readCursor(body) : null);
    }

    @Override
    public ErrorCode respond(PathRequest request, ReadContext context, JuteWriter response) {
        String path = request.path();
        Znode node = context.find(path);
        ErrorCode mayRead = context.mayRead(path, node);
        if (path == null || node == null || mayRead != ErrorCode.OK) {
            return mayRead;
        }
        if (request.cursor() != null) {
            PagedListing page =
                    PagedListing.of(context.tree(), path.isEmpty() ? ZnodePath.ROOT : path, node, request.cursor());
            if (page == null) {
                return ErrorCode.BAD_ARGUMENTS;
            }
            response.writeStrings(page.names());
            response.writeStat(node.stat());
            response.writeString(page.cursor());
            return ErrorCode.OK;
        }
        ErrorCode watched = context.watch(request.watch(), path, WatcherType.CHILDREN);
        if (watched != ErrorCode.OK) {
            return watched;
        }
        if (context.znodes() == context.tree()) {
            response.writeEncodedVector(node.childCount(), context.childLists().names(node));
        } else {
            response.writeStrings(node.childNames());
        }
        if (code == OpCode.GET_CHILDREN2) {
            response.writeStat(node.stat());
        }
        return ErrorCode.OK;
    }

    @Override
    public long responseBytes(PathRequest request, ReadContext context) {
        Znode node = context.find(request.path());
        long bytes = node == null ? 0 : (long) Integer.BYTES * node.childCount() + node.childNameBytes();
        return request.cursor() == null ? bytes : Math.min(bytes, 2L * PagedListing.BYTES);
    }

    @Override
    public long readableBytes(PathRequest request, ReadContext context) {
        return context.isReadable(request.path()) ? responseBytes(request, context) : 0;
    }
}
