package io.zookit.fuzz;

import io.zookit.model.OpCode;
import io.zookit.wire.ChangesRequest;
import io.zookit.wire.ChildPageRequest;
import io.zookit.wire.JuteWriter;
import java.util.List;

/** Generates a well-formed request body for each operation, with values from {@link RandomValues}. */
public final class RequestBodies {
    /** The supported operations. */
    public static final List<OpCode> OPERATIONS = List.of(
            OpCode.CREATE,
            OpCode.CREATE2,
            OpCode.CREATE_CONTAINER,
            OpCode.CREATE_TTL,
            OpCode.DELETE,
            OpCode.EXISTS,
            OpCode.GET_DATA,
            OpCode.SET_DATA,
            OpCode.GET_ACL,
            OpCode.SET_ACL,
            OpCode.GET_CHILDREN,
            OpCode.GET_CHILDREN2,
            OpCode.SYNC,
            OpCode.PING,
            OpCode.MULTI,
            OpCode.MULTI_READ,
            OpCode.CHECK_WATCHES,
            OpCode.REMOVE_WATCHES,
            OpCode.SET_WATCHES,
            OpCode.SET_WATCHES2,
            OpCode.ADD_WATCH,
            OpCode.GET_EPHEMERALS,
            OpCode.GET_ALL_CHILDREN_NUMBER,
            OpCode.RECONFIG,
            OpCode.SASL,
            OpCode.WHO_AM_I,
            OpCode.NOTIFICATION);

    private static final List<OpCode> WRITE_PARTS = List.of(
            OpCode.CREATE,
            OpCode.CREATE2,
            OpCode.CREATE_CONTAINER,
            OpCode.CREATE_TTL,
            OpCode.DELETE,
            OpCode.SET_DATA,
            OpCode.CHECK);
    private static final List<OpCode> READ_PARTS = List.of(OpCode.GET_DATA, OpCode.GET_CHILDREN);

    private final RandomValues random;

    /** @param random the source of the values */
    public RequestBodies(RandomValues random) {
        this.random = random;
    }

    /** Returns the opcode of an operation on the wire. */
    public static int number(OpCode operation) {
        return operation == OpCode.NOTIFICATION ? ChangesRequest.NUMBER : operation.code();
    }

    /** Writes a body of an operation. */
    public void write(OpCode operation, JuteWriter body) {
        switch (operation) {
            case CREATE, CREATE2, CREATE_CONTAINER -> create(body);
            case CREATE_TTL -> {
                create(body);
                body.writeLong(random.anyLong());
            }
            case DELETE, CHECK, CHECK_WATCHES, REMOVE_WATCHES, ADD_WATCH -> {
                body.writeString(random.path());
                body.writeInt(random.anyInt());
            }
            case SET_DATA -> {
                body.writeString(random.path());
                body.writeBuffer(random.anyBytes());
                body.writeInt(random.anyInt());
            }
            case SET_ACL -> {
                body.writeString(random.path());
                body.writeAcls(random.acls());
                body.writeInt(random.anyInt());
            }
            case EXISTS, GET_DATA, GET_CHILDREN, GET_CHILDREN2 -> {
                if (operation == OpCode.GET_CHILDREN2 && random.oneIn(2)) {
                    byte[] page = ChildPageRequest.encode(random.path(), random.of("", "0".repeat(24), "x"));
                    body.writeRaw(page, 0, page.length);
                } else {
                    body.writeString(random.path());
                    body.writeBoolean(random.oneIn(2));
                }
            }
            case GET_ACL, SYNC, GET_EPHEMERALS, GET_ALL_CHILDREN_NUMBER -> body.writeString(random.path());
            case MULTI -> parts(body, WRITE_PARTS);
            case MULTI_READ -> parts(body, READ_PARTS);
            case SET_WATCHES -> watches(body, 3);
            case SET_WATCHES2 -> watches(body, 5);
            case NOTIFICATION -> {
                body.writeString(random.path());
                body.writeLong(random.anyLong());
            }
            case SASL -> body.writeBuffer(random.anyBytes());
            case RECONFIG -> {
                body.writeString(random.path());
                body.writeString(random.path());
                body.writeString(random.path());
                body.writeLong(random.anyLong());
            }
            default -> {
                // Ping, whoAmI and closeSession have no body.
            }
        }
    }

    private void create(JuteWriter body) {
        create(body, random.oneIn(2) ? random.below(8) : random.anyInt());
    }

    private void create(JuteWriter body, int flags) {
        body.writeString(random.path());
        body.writeBuffer(random.anyBytes());
        body.writeAcls(random.acls());
        body.writeInt(flags);
    }

    /**
     * In a multi, the flags determine the type of a create, and some flags are invalid. These flags match the given
     * opcode.
     */
    private void writePart(OpCode part, JuteWriter body) {
        switch (part) {
            case CREATE, CREATE2 -> create(body, random.below(4));
            case CREATE_CONTAINER -> create(body, random.below(5));
            case CREATE_TTL -> {
                create(body, 5 + random.below(2));
                body.writeLong(random.anyLong());
            }
            default -> write(part, body);
        }
    }

    private void watches(JuteWriter body, int lists) {
        body.writeLong(random.anyLong());
        for (int i = 0; i < lists; i++) {
            body.writeStrings(random.paths());
        }
    }

    private void parts(JuteWriter body, List<OpCode> kinds) {
        int count = random.oneIn(60) ? random.below(200) : random.below(5);
        for (int i = 0; i < count; i++) {
            OpCode part = kinds.get(random.below(kinds.size()));
            header(body, part.code(), false);
            if (kinds == READ_PARTS) {
                // A multiRead sets no watches, so its watch flag is ignored.
                body.writeString(random.path());
                body.writeBoolean(false);
            } else {
                writePart(part, body);
            }
        }
        header(body, OpCode.ERROR.code(), true);
    }

    private static void header(JuteWriter body, int type, boolean done) {
        body.writeInt(type);
        body.writeBoolean(done);
        body.writeInt(-1);
    }
}
