package io.zookit.history;

import io.zookit.model.OpCode;
import io.zookit.model.PersistedStat;
import io.zookit.model.TxnHeader;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the results of history queries for the client port. A response is a series of {@link #CHANGE} and {@link #GAP} records, or of {@link #RECORD}s, and
 * ends with a {@link #RESULT} or a {@link #FAILURE}.
 */
final class HistoryCodec {
    static final byte CHANGE = 1;

    /** Followed by two zxids. */
    static final byte GAP = 2;

    /** Followed by the method's result, and a list of warnings. */
    static final byte RESULT = 3;

    /** Followed by the name of a reason, and a message. */
    static final byte FAILURE = 4;

    /** Followed by a length, and a record of a {@link RecordStream}. The result then lacks the znodes. */
    static final byte RECORD = 5;

    private HistoryCodec() {}

    static <T> void writeList(JuteWriter out, Collection<T> values, BiConsumer<JuteWriter, T> element) {
        out.writeInt(values.size());
        values.forEach(value -> element.accept(out, value));
    }

    static <T> List<T> readList(JuteReader in, Function<JuteReader, T> element) {
        List<T> values = new ArrayList<>();
        for (int left = in.readVectorCount(1); left > 0; left--) {
            values.add(element.apply(in));
        }
        return values;
    }

    static void writeRange(JuteWriter out, HistoryRange range) {
        writeLongs(out, range.fromZxid(), range.fromTime(), range.toZxid(), range.toTime());
        writeList(out, range.gaps(), (same, gap) -> writeLongs(same, gap.afterZxid(), gap.untilZxid()));
    }

    static HistoryRange readRange(JuteReader in) {
        return new HistoryRange(
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                readList(in, same -> new HistoryRange.Gap(same.readLong(), same.readLong())));
    }

    static void writeLongs(JuteWriter out, long... values) {
        for (long value : values) {
            out.writeLong(value);
        }
    }

    static void writeChange(JuteWriter out, ZnodeChange change) {
        TxnHeader header = change.header();
        out.writeLong(header.sessionId());
        out.writeInt(header.cxid());
        writeLongs(out, header.zxid(), header.timeMillis());
        out.writeString(change.type().name());
        out.writeBoolean(change.inMulti());
        out.writeString(change.path());
        writeOptionalZnode(out, change.before());
        writeOptionalZnode(out, change.after());
    }

    static ZnodeChange readChange(JuteReader in) {
        return new ZnodeChange(
                new TxnHeader(in.readLong(), in.readInt(), in.readLong(), in.readLong()),
                OpCode.valueOf(in.readRequiredString()),
                in.readBoolean(),
                in.readRequiredString(),
                in.readBoolean() ? readZnode(in) : null,
                in.readBoolean() ? readZnode(in) : null);
    }

    private static void writeOptionalZnode(JuteWriter out, @Nullable PastZnode znode) {
        out.writeBoolean(znode != null);
        if (znode != null) {
            writeZnode(out, znode);
        }
    }

    static void writeZnode(JuteWriter out, PastZnode znode) {
        out.writeString(znode.path());
        out.writeBuffer(znode.data());
        out.writeAcls(znode.acl());
        ByteBuffer stat = ByteBuffer.allocate(PersistedStat.BYTES);
        znode.stat().write(stat);
        out.writeRaw(stat.array(), 0, PersistedStat.BYTES);
    }

    static PastZnode readZnode(JuteReader in) {
        return new PastZnode(
                in.readRequiredString(),
                in.readBuffer(),
                in.readAcls(),
                PersistedStat.read(ByteBuffer.wrap(in.readRaw(PersistedStat.BYTES))));
    }

    /** @param flush runs after each znode, so that the writer need not hold a copy of the whole subtree */
    static void writeSubtree(JuteWriter out, PastSubtree subtree, Runnable flush) {
        out.writeLong(subtree.zxid());
        for (NavigableMap<String, PastZnode> znodes : List.of(subtree.znodes(), subtree.ancestors())) {
            writeList(out, znodes.values(), (same, znode) -> {
                writeZnode(same, znode);
                flush.run();
            });
        }
    }

    static PastSubtree readSubtree(JuteReader in) {
        return new PastSubtree(in.readLong(), readZnodes(in), readZnodes(in));
    }

    private static NavigableMap<String, PastZnode> readZnodes(JuteReader in) {
        NavigableMap<String, PastZnode> znodes = new TreeMap<>();
        readList(in, HistoryCodec::readZnode).forEach(znode -> znodes.put(znode.path(), znode));
        return znodes;
    }

    static void writeDeletion(JuteWriter out, Deletion deletion) {
        writeLongs(out, deletion.sessionId(), deletion.firstZxid(), deletion.lastZxid());
        writeLongs(out, deletion.firstTime(), deletion.lastTime(), deletion.znodes());
        out.writeString(deletion.root());
    }

    static Deletion readDeletion(JuteReader in) {
        return new Deletion(
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readRequiredString());
    }

    static void writeFound(JuteWriter out, FoundDeletion found) {
        writeDeletion(out, found.deletion());
        out.writeString(found.choice().name());
        out.writeBoolean(found.mayBeginEarlier());
        out.writeBoolean(found.precedesGap());
    }

    static FoundDeletion readFound(JuteReader in, String root) {
        return new FoundDeletion(
                root,
                readDeletion(in),
                FoundDeletion.Choice.valueOf(in.readRequiredString()),
                in.readBoolean(),
                in.readBoolean());
    }

    static void writeDeleted(JuteWriter out, DeletedSubtree deleted, Runnable flush) {
        writeDeletion(out, deleted.deletion());
        writeSubtree(out, deleted.subtree(), flush);
        out.writeStrings(deleted.notes());
    }

    static DeletedSubtree readDeleted(JuteReader in) {
        return new DeletedSubtree(readDeletion(in), readSubtree(in), in.readStrings());
    }

    static void writeRanked(JuteWriter out, RankedDeletions ranked) {
        writeList(out, ranked.deletions(), HistoryCodec::writeDeletion);
        writeList(out, ranked.groups(), (same, group) -> {
            same.writeString(group.parent());
            writeLongs(same, group.deletions(), group.znodes());
        });
        out.writeLong(ranked.omitted());
    }

    static RankedDeletions readRanked(JuteReader in) {
        return new RankedDeletions(
                readList(in, HistoryCodec::readDeletion),
                readList(
                        in,
                        same -> new RankedDeletions.Group(same.readRequiredString(), same.readLong(), same.readLong())),
                in.readLong());
    }
}
