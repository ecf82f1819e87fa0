package io.zookit.zab.membership;

import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.wire.JuteReader;
import io.zookit.wire.MembershipFormatException;
import io.zookit.wire.TxnCodec;
import io.zookit.wire.WireFormatException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Extracts the membership from a reconfiguration transaction. */
public final class Reconfiguration {
    /** The offset of the type field in a transaction header. */
    private static final int TYPE_OFFSET = 28;

    private static final int HEADER_BYTES = 32;

    private Reconfiguration() {}

    /** Returns whether a transaction is a reconfiguration. Called for every transaction, so it does not allocate. */
    public static boolean is(byte[] record) {
        return record.length >= HEADER_BYTES
                && record[TYPE_OFFSET + 3] == OpCode.RECONFIG.code()
                && record[TYPE_OFFSET + 2] == 0
                && record[TYPE_OFFSET + 1] == 0
                && record[TYPE_OFFSET] == 0;
    }

    /**
     * Like the {@code ByteBuffer} overload, but returns {@code null} for other transaction types without allocating.
     */
    public static @Nullable Membership in(long zxid, byte[] record) {
        return is(record) ? in(zxid, ByteBuffer.wrap(record)) : null;
    }

    /**
     * Returns the membership in a transaction, with the transaction's zxid as its version.
     *
     * @return {@code null} if the transaction has another type or contains no valid membership
     */
    public static @Nullable Membership in(long zxid, ByteBuffer record) {
        if (record.remaining() < HEADER_BYTES
                || record.getInt(record.position() + TYPE_OFFSET) != OpCode.RECONFIG.code()) {
            return null;
        }
        try {
            Txn txn = TxnCodec.read(new JuteReader(record.duplicate())).txn();
            byte[] data = ((Txn.SetData) txn).data();
            return data == null ? null : Membership.parse(data).withVersion(zxid);
        } catch (WireFormatException | MembershipFormatException e) {
            return null;
        }
    }
}
