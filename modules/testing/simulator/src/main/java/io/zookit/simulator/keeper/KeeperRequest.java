package io.zookit.simulator.keeper;

import io.zookit.model.Acl;
import io.zookit.model.Stat;
import io.zookit.wire.JuteWriter;
import java.util.List;

/** A request of a client that uses Keeper's operations, or one operation within a multi or multiRead. */
public sealed interface KeeperRequest {
    /** The value of a version or a stat field that matches any value. */
    int ANY = -1;

    /** The operations, with their opcodes. */
    enum Operation {
        CREATE(1),
        DELETE(2),
        EXISTS(3),
        GET_DATA(4),
        SET_DATA(5),
        GET_CHILDREN(8),
        GET_CHILDREN2(12),
        CHECK(13),
        MULTI(14),
        MULTI_READ(22),
        FILTERED_LIST(500),
        CHECK_NOT_EXISTS(501),
        CREATE_IF_NOT_EXISTS(502),
        REMOVE_RECURSIVE(503),
        CHECK_STAT(504),
        TRY_REMOVE(505),
        LIST_WITH_STAT_AND_DATA(506),
        LIST_RECURSIVE(507);

        private final int opcode;

        Operation(int opcode) {
            this.opcode = opcode;
        }

        /** Returns the opcode. */
        public int opcode() {
            return opcode;
        }
    }

    /** Selects the children in a list. */
    enum Filter {
        ALL,
        PERSISTENT,
        EPHEMERAL
    }

    /** Returns the operation. */
    Operation type();

    /** Writes the body of the request. */
    void encode(JuteWriter body);

    /** Returns whether the request is logged when it is sent alone. */
    default boolean isWrite() {
        return switch (type()) {
            case CREATE, DELETE, SET_DATA, MULTI, CREATE_IF_NOT_EXISTS, REMOVE_RECURSIVE, TRY_REMOVE -> true;
            default -> false;
        };
    }

    /** A create or a create-if-not-exists. */
    record Create(Operation type, String path, String data, List<Acl> acl, boolean ephemeral, boolean sequential)
            implements KeeperRequest {
        @Override
        public void encode(JuteWriter body) {
            body.writeString(path);
            body.writeString(data);
            body.writeAcls(acl);
            body.writeInt((ephemeral ? 1 : 0) | (sequential ? 2 : 0));
        }
    }

    /** A delete, try-remove, check or check-not-exists. */
    record Versioned(Operation type, String path, int version) implements KeeperRequest {
        @Override
        public void encode(JuteWriter body) {
            body.writeString(path);
            body.writeInt(version);
        }
    }

    /** A recursive remove or a recursive list. The limit is an unsigned 32-bit number. */
    record Recursive(Operation type, String path, long limit) implements KeeperRequest {
        @Override
        public void encode(JuteWriter body) {
            body.writeString(path);
            body.writeInt((int) limit);
        }
    }

    /** A setData for any version. */
    record SetData(String path, String data) implements KeeperRequest {
        @Override
        public Operation type() {
            return Operation.SET_DATA;
        }

        @Override
        public void encode(JuteWriter body) {
            body.writeString(path);
            body.writeString(data);
            body.writeInt(ANY);
        }
    }

    /** A check-stat. */
    record CheckStat(String path, int version, Stat stat) implements KeeperRequest {
        @Override
        public Operation type() {
            return Operation.CHECK_STAT;
        }

        @Override
        public void encode(JuteWriter body) {
            body.writeString(path);
            body.writeInt(version);
            body.writeStat(stat);
        }
    }

    /** An exists or a getData. */
    record Get(Operation type, String path, boolean watch) implements KeeperRequest {
        @Override
        public void encode(JuteWriter body) {
            body.writeString(path);
            body.writeBoolean(watch);
        }
    }

    /**
     * One of the four requests that list children. If the request type has no filter, the filter is {@code ALL}; any
     * other option that the type lacks is {@code false}.
     */
    record Children(Operation type, String path, boolean watch, Filter filter, boolean withStat, boolean withData)
            implements KeeperRequest {
        @Override
        public void encode(JuteWriter body) {
            body.writeString(path);
            body.writeBoolean(watch);
            if (type == Operation.FILTERED_LIST || type == Operation.LIST_WITH_STAT_AND_DATA) {
                body.writeByte(filter == Filter.ALL ? 0 : filter == Filter.PERSISTENT ? 1 : 2);
            }
            if (type == Operation.LIST_WITH_STAT_AND_DATA) {
                body.writeBoolean(withStat);
                body.writeBoolean(withData);
            }
        }
    }

    /** A multi or a multiRead. */
    record Batch(Operation type, List<KeeperRequest> parts) implements KeeperRequest {
        @Override
        public void encode(JuteWriter body) {
            for (KeeperRequest part : parts) {
                new PartHeader(part.type().opcode(), false, -1).write(body);
                part.encode(body);
            }
            PartHeader.END.write(body);
        }
    }
}
