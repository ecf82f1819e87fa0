package io.zookit.backup;

import io.zookit.client.Data;
import io.zookit.model.Acl;
import io.zookit.model.SequenceNumbers;
import io.zookit.model.Stat;
import io.zookit.subtree.SavedZnode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A znode as it was read, with the stat fields that reveal later changes.
 *
 * @param czxid the zxid of its creation
 * @param mzxid the zxid of its last data change
 * @param pzxid the zxid of the last creation or deletion of a child
 * @param aversion its ACL version
 */
record ZnodeRead(SavedZnode znode, long czxid, long mzxid, long pzxid, int aversion) {
    static ZnodeRead of(String path, Data data, List<Acl> acl) {
        Stat stat = data.stat();
        SavedZnode znode = new SavedZnode(
                path, data.bytes(), acl, stat.ephemeralOwner(), SequenceNumbers.counter(stat), stat.version());
        return new ZnodeRead(znode, stat.czxid(), stat.mzxid(), stat.pzxid(), stat.aversion());
    }

    /** Returns whether a later stat belongs to the same znode, not to a re-created one. */
    boolean isSame(@Nullable Stat later) {
        return later != null && later.czxid() == czxid;
    }

    /** Returns the znode to write, with the sequence counter of a later stat if there is one. */
    SavedZnode finished(@Nullable Stat later) {
        return later == null || !isSame(later)
                ? znode
                : new SavedZnode(
                        znode.path(),
                        znode.data(),
                        znode.acl(),
                        znode.owner(),
                        SequenceNumbers.counter(later),
                        znode.version());
    }

    byte[] toBytes() {
        byte[] bytes = BackupFormat.encode(znode);
        JuteWriter writer = new JuteWriter(bytes.length + 28);
        writer.writeLong(czxid);
        writer.writeLong(mzxid);
        writer.writeLong(pzxid);
        writer.writeInt(aversion);
        writer.writeRaw(bytes, 0, bytes.length);
        return writer.toByteArray();
    }

    static ZnodeRead of(byte[] bytes) {
        JuteReader reader = JuteReader.of(bytes);
        long czxid = reader.readLong();
        long mzxid = reader.readLong();
        long pzxid = reader.readLong();
        int aversion = reader.readInt();
        SavedZnode znode = BackupFormat.decode(reader.readRequiredString(), reader.readBuffer(), reader, true);
        return new ZnodeRead(znode, czxid, mzxid, pzxid, aversion);
    }
}
