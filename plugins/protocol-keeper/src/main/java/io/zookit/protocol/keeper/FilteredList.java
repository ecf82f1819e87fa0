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
import java.util.function.Consumer;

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
        BitSet selected = new BitSet();
        selected.set(0, names.size());
        if (filter != ALL || withStat || withData) {
            for (int i = 0; i < names.size(); i++) {
                ZnodeView child = Objects.requireNonNull(tree.find(ZnodePath.child(path, names.get(i))));
                if (!child.allows(Permissions.READ)) {
                    return ErrorCode.NO_AUTH;
                }
                if (filter != ALL && (filter == EPHEMERAL) != (child.stat().ephemeralOwner() != 0)) {
                    selected.clear(i);
                } else if (withStat || withData) {
                    children.add(child);
                }
            }
        }
        response.writeInt(selected.cardinality());
        selected.stream().forEach(index -> response.writeString(names.get(index)));
        response.writeStat(parent.stat());
        if (detailed) {
            writeVector(withStat ? children : List.of(), response, child -> response.writeStat(child.stat()));
            writeVector(withData ? children : List.of(), response, child -> response.writeBuffer(child.data()));
        }
        return watch ? tree.watchChildren(path) : ErrorCode.OK;
    }

    private static void writeVector(List<ZnodeView> children, ResponseWriter response, Consumer<ZnodeView> element) {
        response.writeInt(children.size());
        children.forEach(element);
    }

    @Override
    public int resultType(int opcode) {
        return detailed ? opcode : OpCode.GET_CHILDREN2.code();
    }
}
