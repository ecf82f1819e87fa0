package io.zookit.assembly.faults;

import io.zookit.simulator.ClientFrame;
import io.zookit.simulator.ClientOperation;
import io.zookit.simulator.history.ZnodeModel.Answer;
import io.zookit.simulator.history.ZnodeModel.Question;

/** Translates requests for a shared znode, and their responses, into the terms of the linearizability checker. */
final class SharedZnodeRequests {
    private SharedZnodeRequests() {}

    static Question question(ClientOperation operation) {
        if (operation instanceof ClientOperation.Create create) {
            return new Question.Create(create.value());
        } else if (operation instanceof ClientOperation.SetData set) {
            return new Question.SetData(set.value(), set.version());
        } else if (operation instanceof ClientOperation.Delete delete) {
            return new Question.Delete(delete.version());
        }
        return new Question.Read();
    }

    static Answer answer(ClientOperation operation, ClientFrame.Reply reply) {
        return switch (reply.error()) {
            case OK -> success(operation, reply);
            case NO_NODE -> new Answer.NoNode();
            case NODE_EXISTS -> new Answer.NodeExists();
            case BAD_VERSION -> new Answer.BadVersion();
            default -> throw new AssertionError("Unexpected response " + reply + " to " + operation);
        };
    }

    private static Answer success(ClientOperation operation, ClientFrame.Reply reply) {
        if (operation instanceof ClientOperation.SetData) {
            return new Answer.DoneWith(reply.stat().version());
        }
        return operation.isRead() ? new Answer.Value(reply.value(), reply.stat().version()) : new Answer.Done();
    }
}
