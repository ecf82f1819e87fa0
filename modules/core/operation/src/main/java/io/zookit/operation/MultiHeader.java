package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;

/**
 * The protocol's MultiHeader record. In both requests and responses, it precedes each part of a multi or multiRead and
 * follows the last one.
 *
 * @param type the opcode of the part, or that of {@link OpCode#ERROR}
 * @param done whether this header ends the list
 * @param error the part's error code in a response; -1 where it is unused
 */
record MultiHeader(int type, boolean done, int error) {
    /** The header that ends the list of parts. */
    static final MultiHeader END = new MultiHeader(OpCode.ERROR.code(), true, -1);

    static MultiHeader read(JuteReader body) {
        return new MultiHeader(body.readInt(), body.readBoolean(), body.readInt());
    }

    /** Returns the header of a successful part. */
    static MultiHeader result(OpCode type) {
        return new MultiHeader(type.code(), false, ErrorCode.OK.code());
    }

    /** Writes the header and body of a failed part. */
    static void writeError(JuteWriter response, ErrorCode error) {
        new MultiHeader(OpCode.ERROR.code(), false, error.code()).write(response);
        response.writeInt(error.code());
    }

    void write(JuteWriter writer) {
        writer.writeInt(type);
        writer.writeBoolean(done);
        writer.writeInt(error);
    }
}
