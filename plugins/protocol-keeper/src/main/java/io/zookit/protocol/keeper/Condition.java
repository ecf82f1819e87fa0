package io.zookit.protocol.keeper;

import io.zookit.model.ErrorCode;
import io.zookit.model.Permissions;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import io.zookit.spi.protocol.ExtendedRead;
import io.zookit.spi.protocol.ExtendedWrite;
import io.zookit.spi.protocol.ReadView;
import io.zookit.spi.protocol.RequestReader;
import io.zookit.spi.protocol.ResponseWriter;
import io.zookit.spi.protocol.TreeView;
import io.zookit.spi.protocol.WriteView;
import io.zookit.spi.protocol.ZnodeView;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a znode does not exist (opcode 501), or that its stat has the expected values (opcode 504). The check can
 * be sent as a separate read request or as a precondition in a multi.
 *
 * @param version the data version, or -1 for any
 * @param expected the expected stat, in which a field of -1 matches any value; {@code null} to check that no znode with
 *     the given version exists
 */
record Condition(String path, int version, @Nullable Stat expected) implements ExtendedRead, ExtendedWrite {

    static Condition notExists(RequestReader request) {
        return new Condition(request.readString(), request.readInt(), null);
    }

    static Condition stat(RequestReader request) {
        return new Condition(request.readString(), request.readInt(), request.readStat());
    }

    @Override
    public ErrorCode execute(ReadView tree, ResponseWriter response) {
        return check(tree);
    }

    @Override
    public ErrorCode execute(WriteView tree) {
        return check(tree);
    }

    private ErrorCode check(TreeView tree) {
        if (ZnodePath.problem(path) != null) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        ZnodeView node = tree.find(path);
        if (node == null) {
            return expected == null ? ErrorCode.OK : ErrorCode.NO_NODE;
        }
        if (!node.allows(Permissions.READ)) {
            return ErrorCode.NO_AUTH;
        }
        Stat actual = node.stat();
        boolean sameVersion = matches(version, actual.version());
        if (expected == null) {
            return sameVersion ? ErrorCode.NODE_EXISTS : ErrorCode.OK;
        }
        return sameVersion && matches(expected, actual) ? ErrorCode.OK : ErrorCode.BAD_VERSION;
    }

    private static boolean matches(Stat wanted, Stat actual) {
        return matches(wanted.czxid(), actual.czxid())
                && matches(wanted.mzxid(), actual.mzxid())
                && matches(wanted.ctime(), actual.ctime())
                && matches(wanted.mtime(), actual.mtime())
                && matches(wanted.version(), actual.version())
                && matches(wanted.cversion(), actual.cversion())
                && matches(wanted.aversion(), actual.aversion())
                && matches(wanted.ephemeralOwner(), actual.ephemeralOwner())
                && matches(wanted.dataLength(), actual.dataLength())
                && matches(wanted.numChildren(), actual.numChildren())
                && matches(wanted.pzxid(), actual.pzxid());
    }

    private static boolean matches(long wanted, long actual) {
        return wanted == -1 || wanted == actual;
    }

    @Override
    public boolean grows() {
        return false;
    }
}
