package io.zookit.simulator;

import io.zookit.model.OpCode;
import java.util.List;

/** A request of a simulated client. The request types are limited to those that the simulation's invariants cover. */
public sealed interface ClientOperation {
    /** Creates a znode. The server appends the suffix of a sequential one. */
    record Create(String path, String value, boolean ephemeral, boolean sequential) implements ClientOperation {}

    /** Sets the data if the version matches; -1 matches any version. */
    record SetData(String path, String value, int version) implements ClientOperation {}

    /** Deletes a znode if the version matches; -1 matches any version. */
    record Delete(String path, int version) implements ClientOperation {}

    /** Restricts a znode to one client, or opens it to all clients if the number is negative. */
    record SetAcl(String path, int client) implements ClientOperation {}

    /** Executes several writes atomically. */
    record Multi(List<ClientOperation> parts) implements ClientOperation {}

    /** Reads a znode and optionally sets a watch. */
    record Read(String path, boolean watch) implements ClientOperation {}

    /** Reads the stat of a znode and sets a watch, even if the znode does not exist. */
    record Exists(String path) implements ClientOperation {}

    /** Reads many znodes in one large response. */
    record ReadAll(List<String> paths) implements ClientOperation {}

    /** Any read, with its encoded body. Its response is not decoded. */
    record EncodedRead(OpCode code, byte[] body) implements ClientOperation {}

    /** Makes later reads see all writes that completed before it. */
    record Sync() implements ClientOperation {}

    /** Replaces the ensemble members with those in the given configuration text. */
    record Reconfigure(String members) implements ClientOperation {}

    /** Closes the session. */
    record CloseSession() implements ClientOperation {}

    /** Returns the path of the target znode; empty if there is none or there are several. */
    default String path() {
        return "";
    }

    /** Returns whether the operation is written to the log. */
    default boolean isWrite() {
        return !isRead() && !(this instanceof Sync);
    }

    /** Returns whether the operation reads a znode. */
    default boolean isRead() {
        return this instanceof Read || this instanceof Exists || this instanceof ReadAll || this instanceof EncodedRead;
    }

    /** Returns the opcode with which the operation is forwarded. */
    default int opCode() {
        return operationCode().code();
    }

    private OpCode operationCode() {
        return switch (this) {
            case Create _ -> OpCode.CREATE2;
            case SetData _ -> OpCode.SET_DATA;
            case SetAcl _ -> OpCode.SET_ACL;
            case Delete _ -> OpCode.DELETE;
            case Multi _ -> OpCode.MULTI;
            case Exists _ -> OpCode.EXISTS;
            case ReadAll _ -> OpCode.MULTI_READ;
            case EncodedRead read -> read.code();
            case Sync _ -> OpCode.SYNC;
            case Reconfigure _ -> OpCode.RECONFIG;
            case CloseSession _ -> OpCode.CLOSE_SESSION;
            default -> OpCode.GET_DATA;
        };
    }
}
