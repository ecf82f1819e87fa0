package com.example.zookit.counter;

import io.zookit.model.ErrorCode;
import io.zookit.model.Permissions;
import io.zookit.spi.protocol.AppliedChange;
import io.zookit.spi.protocol.ExtendedWrite;
import io.zookit.spi.protocol.ResponseWriter;
import io.zookit.spi.protocol.WriteView;
import io.zookit.spi.protocol.ZnodeView;
import java.nio.ByteBuffer;
import java.util.List;

/** Adds to the big-endian number in a znode, and returns the sum. An empty znode holds 0, and an overflow wraps around. */
record Add(String path, long amount) implements ExtendedWrite {
    /** Runs on the leader. */
    @Override
    public ErrorCode execute(WriteView tree) {
        ZnodeView node = tree.find(path);
        if (node == null) {
            return ErrorCode.NO_NODE;
        }
        // The result reveals the data. setData checks only WRITE permission.
        if (!node.allows(Permissions.READ)) {
            return ErrorCode.NO_AUTH;
        }
        byte[] data = node.data();
        if (data.length > Long.BYTES) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        ByteBuffer number = ByteBuffer.allocate(Long.BYTES).put(Long.BYTES - data.length, data);
        return tree.setData(path, number.putLong(0, number.getLong(0) + amount).array());
    }

    /** Runs on the client's server, which knows only the request and the committed changes. */
    @Override
    public void respond(List<AppliedChange> changes, ResponseWriter response) {
        response.writeLong(ByteBuffer.wrap(changes.get(0).data()).getLong());
    }
}
