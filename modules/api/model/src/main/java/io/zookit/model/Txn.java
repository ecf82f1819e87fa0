package io.zookit.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A transaction: one state change that the leader has already validated. Applying the same transactions in the same
 * order produces the same tree on every server. Applying a transaction requires no further checks or lookups, because
 * ZAB broadcasts incremental state changes rather than commands.
 *
 * <p>Byte arrays are shared without copying and must not be modified.
 */
public sealed interface Txn {
    /** Returns the type code with which the transaction is sent and stored. */
    OpCode type();

    /**
     * Creates a znode.
     *
     * @param type CREATE, CREATE2, CREATE_CONTAINER or CREATE_TTL; together with {@code ephemeral}, it determines the
     *     kind of znode
     * @param path the full path, including any sequence number
     * @param data the data, or {@code null} for none (clients can distinguish this from empty data)
     * @param acl the complete ACL
     * @param ephemeral whether the session in the header owns the znode; only for CREATE and CREATE2
     * @param ttlMillis the TTL for CREATE_TTL, otherwise 0
     * @param parentCversion the parent's stored cversion after this change, or -1 if unknown (very old logs)
     */
    record Create(
            OpCode type,
            String path,
            byte @Nullable [] data,
            List<Acl> acl,
            boolean ephemeral,
            long ttlMillis,
            int parentCversion)
            implements Txn {
        /** Returns the creation of a persistent, container or TTL znode, as its {@link EphemeralOwner} specifies. */
        public static Create ofOwner(
                long owner, String path, byte @Nullable [] data, List<Acl> acl, int parentCversion) {
            OpCode type = owner == EphemeralOwner.CONTAINER ? OpCode.CREATE_CONTAINER : OpCode.CREATE;
            return EphemeralOwner.isTtl(owner)
                    ? new Create(
                            OpCode.CREATE_TTL, path, data, acl, false, EphemeralOwner.ttlMillis(owner), parentCversion)
                    : new Create(type, path, data, acl, false, 0, parentCversion);
        }
    }

    /**
     * Deletes a znode.
     *
     * @param type DELETE, or DELETE_CONTAINER if the server itself deletes a container or TTL znode
     * @param path the path of the znode
     */
    record Delete(OpCode type, String path) implements Txn {}

    /**
     * Sets the data of a znode.
     *
     * @param type SET_DATA, or RECONFIG if the data is a new ensemble configuration
     * @param path the path of the znode
     * @param data the new data, or {@code null} for none
     * @param version the znode's data version after this change
     */
    record SetData(OpCode type, String path, byte @Nullable [] data, int version) implements Txn {}

    /**
     * Sets the ACL of a znode.
     *
     * @param path the path of the znode
     * @param acl the complete new ACL
     * @param aversion the znode's ACL version after this change
     */
    record SetAcl(String path, List<Acl> acl, int aversion) implements Txn {
        @Override
        public OpCode type() {
            return OpCode.SET_ACL;
        }
    }

    /**
     * Records a successful version check of a client. It changes nothing and occurs only inside a {@link Multi}. For
     * the server's internal assertions, see {@link io.zookit.model.Check}.
     *
     * @param path the path of the znode
     * @param version the znode's data version plus one, as ZooKeeper's log format requires
     */
    record Check(String path, int version) implements Txn {
        @Override
        public OpCode type() {
            return OpCode.CHECK;
        }
    }

    /**
     * Creates the session named in the header.
     *
     * @param timeoutMillis the negotiated session timeout
     */
    record CreateSession(int timeoutMillis) implements Txn {
        @Override
        public OpCode type() {
            return OpCode.CREATE_SESSION;
        }
    }

    /**
     * Closes the session named in the header.
     *
     * @param paths the ephemeral znodes to delete with the session, or {@code null} if they are not listed (in old
     *     logs, or if there are too many), in which case each server deletes those that the session owns
     */
    record CloseSession(@Nullable List<String> paths) implements Txn {
        @Override
        public OpCode type() {
            return OpCode.CLOSE_SESSION;
        }
    }

    /**
     * Applies several changes atomically under one zxid. If any part is {@link Rejected}, none is applied.
     *
     * @param parts the changes, in order
     */
    record Multi(List<Txn> parts) implements Txn {
        @Override
        public OpCode type() {
            return OpCode.MULTI;
        }

        /** Returns whether any part was rejected, in which case nothing is applied. */
        public boolean isRejected() {
            for (Txn part : parts) {
                if (part instanceof Rejected) {
                    return true;
                }
            }
            return false;
        }
    }

    /**
     * Records a rejected write. It changes nothing but has a position in the transaction order.
     *
     * @param code the numeric {@link ErrorCode}; kept as a number because old logs and logs from other servers may
     *     contain unknown codes
     */
    record Rejected(int code) implements Txn {
        @Override
        public OpCode type() {
            return OpCode.ERROR;
        }
    }
}
