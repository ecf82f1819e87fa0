package io.zookit.zab.storage;

import io.zookit.model.Txn;
import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import io.zookit.wire.JuteReader;
import io.zookit.wire.TxnCodec;
import io.zookit.wire.WireFormatException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the first client write in a server's transaction history. Session transactions, failed requests and
 * reconfigurations do not count as writes. A history without writes may be discarded if it conflicts with a history
 * that has writes ({@code EmptyHistoryRule}).
 *
 * <p>Election votes carry this value as a comment line in their membership text, between the member list and the
 * {@link HistoryOrigin}. Servers without this extension ignore the comment.
 *
 * @param zxid an upper bound for the zxid of the first write; {@link #NO_ZXID} if there is no write
 * @param committed whether the write is known to be committed
 */
public record FirstWrite(long zxid, boolean committed) {
    /** The value of {@code zxid} for a history without a write. */
    public static final long NO_ZXID = Long.MAX_VALUE;

    /**
     * The value of {@code zxid} for a history whose first write is unknown. Such a history is assumed to contain
     * writes.
     */
    public static final long UNKNOWN_ZXID = 0;

    private static final Pattern LINE = Pattern.compile("\n#firstWrite=([0-7]?[0-9a-f]{1,15})( committed)?\n");

    /** Returns whether a log record changes a znode on behalf of a client. A record that cannot be decoded counts as a write. */
    public static boolean isWrite(ByteBuffer record) {
        try {
            return isWrite(
                    TxnCodec.read(JuteReader.skippingData(record.duplicate())).txn());
        } catch (WireFormatException undecodable) {
            return true;
        }
    }

    private static boolean isWrite(Txn txn) {
        if (txn instanceof Txn.Multi multi) {
            return !multi.isRejected() && multi.parts().stream().anyMatch(FirstWrite::isWrite);
        }
        return txn instanceof Txn.Create
                || txn instanceof Txn.Delete
                || (txn instanceof Txn.SetAcl acl && !acl.path().equals(ZnodePath.CONFIG))
                || (txn instanceof Txn.SetData set && !set.path().equals(ZnodePath.CONFIG));
    }

    /**
     * Returns the first write of this server's own history. A write in epoch 0 always counts as committed, because that
     * epoch belongs to a standalone server, whose whole log is committed.
     *
     * @param floorZxid the newest transaction that is known to be committed
     */
    public static FirstWrite of(long zxid, long floorZxid) {
        return new FirstWrite(zxid, zxid != UNKNOWN_ZXID && (zxid <= floorZxid || Zxid.epoch(zxid) == 0));
    }

    /** Parses the configuration text of a vote. A sender that reports nothing is assumed to have writes. */
    public static FirstWrite in(byte @Nullable [] config) {
        Matcher line = LINE.matcher(config == null ? "" : new String(config, StandardCharsets.UTF_8));
        return line.find()
                ? new FirstWrite(Long.parseLong(line.group(1), 16), line.group(2) != null)
                : new FirstWrite(UNKNOWN_ZXID, false);
    }

    public boolean exists() {
        return zxid != NO_ZXID;
    }

    /** Returns the comment line for a vote. The {@link HistoryOrigin} comment must follow this line. */
    public String comment() {
        return "\n#firstWrite=" + Long.toHexString(zxid) + (committed ? " committed" : "");
    }
}
