package io.zookit.ensemble;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.PersistedStat;
import io.zookit.model.ZnodePath;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.wire.MembershipFormatException;
import io.zookit.wire.WireFormatException;
import io.zookit.zab.Membership;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Incrementally parses the snapshot stream that follows a SNAP packet, in the format of {@link SnapshotStream}. A
 * snapshot from another server may be fuzzy, that is, contain the effects of some later transactions. The leader sends
 * those transactions again after the snapshot, and replaying them is harmless.
 *
 * <p>A znode in the stream may even refer to an ACL that the stream lacks. Apache ZooKeeper writes the ACL table before
 * the znodes, so the table misses any ACL that is first used during the transfer. No client may access such a znode
 * until the transaction that set its ACL arrives.
 */
final class SnapshotDecoder {
    /** The maximum length of one field, which is more than a znode can hold. */
    private static final int PART_BYTES_MAX = 64 << 20;

    private static final int STAT_BYTES = 60;

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotDecoder.class);

    /** The kind of record that is expected next. */
    private enum Part {
        SESSION_COUNT,
        SESSION,
        LIST_COUNT,
        LIST,
        ZNODE,
        LAST_WORD,
        NOTHING
    }

    private final Map<Long, List<Acl>> lists = new HashMap<>();
    private Part part = Part.SESSION_COUNT;
    /** The number of remaining records of the current kind. */
    private int left;

    private @Nullable Membership members;

    SnapshotDecoder() {
        lists.put(SnapshotStream.OPEN, Acl.OPEN_UNSAFE);
    }

    /** Returns the membership in the snapshot, or {@code null} if it has none. Valid once the stream is complete. */
    @Nullable
    Membership members() {
        return members;
    }

    /**
     * Parses all complete records and leaves the position after the last one.
     *
     * @param sink receives the sessions and znodes. This method does not end the sink, so the caller decides when the
     *     snapshot becomes durable
     * @return whether the closing signature has arrived
     * @throws WireFormatException if the stream is malformed
     */
    boolean take(ByteBuffer arrived, SnapshotSink sink) {
        while (part != Part.NOTHING) {
            int begin = arrived.position();
            Consumer<SnapshotSink> next;
            try {
                next = next(arrived);
            } catch (BufferUnderflowException incomplete) {
                arrived.position(begin);
                return false;
            }
            next.accept(sink);
        }
        return true;
    }

    /** Parses one record. If it is incomplete, the parser's state is unchanged. */
    private Consumer<SnapshotSink> next(ByteBuffer in) {
        return switch (part) {
            case SESSION_COUNT -> begin(count(in, "sessions"), Part.SESSION, Part.LIST_COUNT);
            case SESSION -> {
                long id = in.getLong();
                int timeoutMillis = in.getInt();
                countDown(Part.LIST_COUNT);
                yield sink -> sink.session(id, timeoutMillis);
            }
            case LIST_COUNT -> begin(count(in, "ACL lists"), Part.LIST, Part.ZNODE);
            case LIST -> {
                long number = in.getLong();
                lists.put(number, list(in));
                countDown(Part.ZNODE);
                yield sink -> {};
            }
            case ZNODE -> {
                String path = string(in);
                if (path.equals(SnapshotStream.END)) {
                    part = Part.LAST_WORD;
                    yield sink -> {};
                }
                yield znode(path, in);
            }
            case LAST_WORD -> {
                if (!string(in).equals(SnapshotStream.SIGNATURE)) {
                    throw new WireFormatException("the leader's snapshot has an invalid signature");
                }
                part = Part.NOTHING;
                yield sink -> {};
            }
            case NOTHING -> throw new IllegalStateException("the snapshot stream has already ended");
        };
    }

    private Consumer<SnapshotSink> begin(int count, Part each, Part after) {
        left = count;
        part = count > 0 ? each : after;
        return sink -> {};
    }

    private void countDown(Part after) {
        left--;
        part = left > 0 ? part : after;
    }

    private Consumer<SnapshotSink> znode(String path, ByteBuffer in) {
        int length = length(in);
        byte[] data = length < 0 ? null : bytes(in, length);
        if (in.remaining() < Long.BYTES + STAT_BYTES) {
            throw new BufferUnderflowException();
        }
        long number = in.getLong();
        PersistedStat stat = stat(in);
        if (data != null && path.equals(ZnodePath.CONFIG)) {
            members = membersIn(data);
        }
        List<Acl> acl = listOf(path, number);
        return sink -> sink.node(path.isEmpty() ? "/" : path, data == null ? null : ByteBuffer.wrap(data), acl, stat);
    }

    private List<Acl> listOf(String path, long number) {
        List<Acl> acl = lists.get(number);
        if (acl == null) {
            LOG.warn(
                    "In the leader's snapshot, {} refers to the missing ACL {}. Only the superuser can access this znode"
                            + " unless a later transaction sets its ACL",
                    path,
                    number);
            acl = Acl.NOBODY;
            lists.put(number, acl);
        }
        return acl;
    }

    /** Parses the config znode. Invalid content, which only a direct write by a superuser can produce, is ignored. */
    private static @Nullable Membership membersIn(byte[] data) {
        try {
            return data.length == 0 ? null : Membership.parse(data);
        } catch (MembershipFormatException e) {
            LOG.warn(
                    "{} in the leader's snapshot is not a valid membership ({}); using the membership from the leader's"
                            + " other messages",
                    ZnodePath.CONFIG,
                    e.getMessage());
            return null;
        }
    }

    private static PersistedStat stat(ByteBuffer fixed) {
        return new PersistedStat(
                fixed.getLong(),
                fixed.getLong(),
                fixed.getLong(),
                fixed.getLong(),
                fixed.getInt(),
                fixed.getInt(),
                fixed.getInt(),
                fixed.getLong(),
                fixed.getLong());
    }

    private static List<Acl> list(ByteBuffer in) {
        List<Acl> list = new ArrayList<>();
        for (int count = count(in, "ACL entries"); count > 0; count--) {
            int permissions = in.getInt();
            list.add(new Acl(permissions, new Id(string(in), string(in))));
        }
        return List.copyOf(list);
    }

    private static int count(ByteBuffer in, String what) {
        int count = in.getInt();
        if (count < -1) {
            throw new WireFormatException("the leader's snapshot claims " + count + " " + what);
        }
        return count;
    }

    private static String string(ByteBuffer in) {
        int length = length(in);
        return length <= 0 ? "" : new String(bytes(in, length), StandardCharsets.UTF_8);
    }

    /**
     * Reads a field of the given length. The array is allocated only after all its bytes have arrived, so an invalid
     * length cannot exhaust memory.
     */
    private static byte[] bytes(ByteBuffer in, int length) {
        if (in.remaining() < length) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    private static int length(ByteBuffer in) {
        int length = in.getInt();
        if (length < -1 || length > PART_BYTES_MAX) {
            throw new WireFormatException("the leader's snapshot declares a field of " + length + " bytes");
        }
        return length;
    }
}
