package io.zookit.simulator;

import io.zookit.model.OpCode;
import io.zookit.wire.JuteWriter;
import java.util.List;
import java.util.function.Consumer;

/** One read of each kind, for the comparison of throughput in {@link TwinScenario}. */
final class TwinReads {
    static final List<ClientOperation> ALL = List.of(
            new ClientOperation.Read("/", false),
            new ClientOperation.Exists("/"),
            new ClientOperation.ReadAll(List.of("/", "/absent")),
            new ClientOperation.Sync(),
            ofRoot(OpCode.GET_CHILDREN, body -> body.writeBoolean(true)),
            ofRoot(OpCode.GET_CHILDREN2, body -> body.writeBoolean(false)),
            ofRoot(OpCode.GET_ACL, body -> {}),
            ofRoot(OpCode.GET_EPHEMERALS, body -> {}),
            ofRoot(OpCode.GET_ALL_CHILDREN_NUMBER, body -> {}),
            ofRoot(OpCode.ADD_WATCH, body -> body.writeInt(0)),
            ofRoot(OpCode.CHECK_WATCHES, body -> body.writeInt(3)),
            ofRoot(OpCode.REMOVE_WATCHES, body -> body.writeInt(3)),
            new ClientOperation.EncodedRead(OpCode.WHO_AM_I, new byte[0]));

    private TwinReads() {}

    private static ClientOperation ofRoot(OpCode code, Consumer<JuteWriter> arguments) {
        JuteWriter body = new JuteWriter(16);
        body.writeString("/");
        arguments.accept(body);
        return new ClientOperation.EncodedRead(code, body.toByteArray());
    }
}
