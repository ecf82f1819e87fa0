package io.zookit.protocol.keeper;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import io.zookit.model.ZnodePath;
import io.zookit.spi.protocol.ExtendedRead;
import io.zookit.spi.protocol.ReadView;
import io.zookit.spi.protocol.RequestReader;
import io.zookit.spi.protocol.ResponseWriter;
import io.zookit.spi.protocol.ZnodeView;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;

/**
 * Lists the children of a znode, optionally only the persistent or only the ephemeral ones (opcode 500). Opcode 506 can
 * also return their stats and data.
 *
 * @param detailed whether the response has the vectors of stats and data, even if they are empty
 */
record FilteredList(String path, boolean watch, byte filter, boolean detailed, boolean withStat, boolean withData)
        implements ExtendedRead {

    private static final byte ALL = 0;
    private static final byte EPHEMERAL = 2;

    /** Further children are looked up again, because a view can take more heap than its znode. */
    private static final int RETAINED_VIEWS_MAX = 10_000;

    static FilteredList names(RequestReader request) {
        return new FilteredList(request.readString(), request.readBoolean(), request.readByte(), false, false, false);
    }

    static FilteredList withDetails(RequestReader request) {
        return new FilteredList(
                request.readString(),
                request.readBoolean(),
                request.readByte(),
                true,
                request.readBoolean(),
                request.readBoolean());
    }

    @Override
    public ErrorCode execute(ReadView tree, ResponseWriter response) {
        if (filter < ALL || filter > EPHEMERAL) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        ZnodeView parent = tree.find(path);
        if (parent == null) {
            return ErrorCode.NO_NODE;
        }
        if (!parent.allows(Permissions.READ)) {
            return ErrorCode.NO_AUTH;
        }
        List<String> names = parent.childNames();
        List<ZnodeView> children = new ArrayList<>();
        IntFunction<ZnodeView> childAt = index -> index < children.size()
                ? children.get(index)
                : Objects.requireNonNull(tree.find(ZnodePath.child(path, names.get(index))));
        BitSet selected = new BitSet();
        selected.set(0, names.size());
        if (filter != ALL || withStat || withData) {
            for (int i = 0; i < names.size(); i++) {
                ZnodeView child = childAt.apply(i);
                if (!child.allows(Permissions.READ)) {
                    return ErrorCode.NO_AUTH;
                }
                if (filter != ALL && (filter == EPHEMERAL) != (child.stat().ephemeralOwner() != 0)) {
                    selected.clear(i);
                }
                if (i < RETAINED_VIEWS_MAX) {
                    children.add(child);
                }
            }
        }
        writeVector(selected, response, i -> response.writeString(names.get(i)));
        response.writeStat(parent.stat());
        if (detailed) {
            writeVector(
                    withStat ? selected : new BitSet(),
                    response,
                    i -> response.writeStat(childAt.apply(i).stat()));
            writeVector(
                    withData ? selected : new BitSet(),
                    response,
                    i -> response.writeBuffer(childAt.apply(i).data()));
        }
        return watch ? tree.watchChildren(path) : ErrorCode.OK;
    }

    private static void writeVector(BitSet indexes, ResponseWriter response, IntConsumer element) {
        response.writeInt(indexes.cardinality());
        indexes.stream().forEach(element);
    }

    @Override
    public int resultType(int opcode) {
        return detailed ? opcode : OpCode.GET_CHILDREN2.code();
    }
}
