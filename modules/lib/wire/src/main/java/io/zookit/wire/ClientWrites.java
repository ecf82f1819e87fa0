package io.zookit.wire;

import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.ZnodePath;
import java.nio.ByteBuffer;

/**
 * Recognizes the log records that change a znode on behalf of a client. Sessions, failed requests, version checks,
 * reconfigurations and the server's own deletions of container and TTL znodes do not count.
 */
public final class ClientWrites {
    private ClientWrites() {}

    /** Returns whether a log record is a client's write. A record that cannot be decoded counts as one. */
    public static boolean isWrite(ByteBuffer record) {
        try {
            return isWrite(
                    TxnCodec.read(JuteReader.skippingData(record.duplicate())).txn());
        } catch (WireFormatException undecodable) {
            return true;
        }
    }

    private static boolean isWrite(Txn txn) {
        return switch (txn) {
            case Txn.Multi multi ->
                !multi.isRejected() && multi.parts().stream().anyMatch(ClientWrites::isWrite);
            case Txn.Create _ -> true;
            case Txn.Delete delete -> delete.type() == OpCode.DELETE;
            case Txn.SetAcl set -> !set.path().equals(ZnodePath.CONFIG);
            case Txn.SetData set -> !set.path().equals(ZnodePath.CONFIG);
            case Txn.Check _, Txn.CreateSession _, Txn.CloseSession _, Txn.Rejected _ -> false;
        };
    }
}
