package io.zookit.snapshotformat;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Serializes a snapshot. Callers write the header, sessions and ACLs first, then the znodes, and then the trailer. Not
 * thread-safe.
 */
public final class SnapshotEncoder {
    private final SnapshotOutput out;

    /** A session entry of a snapshot. */
    public record Session(long id, int timeoutMillis) {}

    /**
     * Creates an encoder.
     *
     * @param out the destination; it need not be buffered
     */
    public SnapshotEncoder(OutputStream out) {
        this.out = new SnapshotOutput(out);
    }

    /** Writes everything that precedes the znodes: the header, the sessions and the ACL table. */
    public void head(List<Session> sessions, SnapshotAclTable lists) throws IOException {
        out.writeInt(SnapshotLayout.MAGIC);
        out.writeInt(SnapshotLayout.VERSION);
        out.writeLong(SnapshotLayout.OURS);
        beginBody(sessions, lists);
    }

    void beginBody(List<Session> sessions, SnapshotAclTable lists) throws IOException {
        out.writeInt(sessions.size());
        for (Session session : sessions) {
            out.writeLong(session.id());
            out.writeInt(session.timeoutMillis());
        }
        out.writeInt(lists.all().size());
        for (Map.Entry<List<Acl>, Long> list : lists.all().entrySet()) {
            out.writeLong(list.getValue());
            writeList(list.getKey());
        }
    }

    private void writeList(List<Acl> list) throws IOException {
        out.writeInt(list.size());
        for (Acl entry : list) {
            out.writeInt(entry.permissions());
            out.writeText(entry.id().scheme());
            out.writeText(entry.id().id());
        }
    }

    /**
     * Writes a znode. Its parent must already have been written.
     *
     * @param list the number of the znode's ACL in the ACL table
     */
    public void node(String path, @Nullable ByteBuffer data, long list, PersistedStat stat) throws IOException {
        out.writeText(path.equals("/") ? SnapshotLayout.ROOT : path);
        out.writeData(data);
        out.writeLong(list);
        out.writeStat(stat);
    }

    /** Copies znodes that another encoder has serialized. */
    public void nodes(ByteBuffer written) throws IOException {
        out.write(written);
    }

    /**
     * Ends the snapshot with its digest and last zxid, and flushes.
     *
     * @param zxid the zxid of the last transaction that the snapshot includes
     * @param digest the digest of the tree, or {@code null} if it is unknown
     */
    public void end(long zxid, @Nullable Long digest) throws IOException {
        endZnodes();
        // A zxid of 0 marks the digest as unknown.
        out.writeLong(digest == null ? 0 : zxid);
        out.writeInt(SnapshotLayout.DIGEST_VERSION);
        out.writeLong(digest == null ? 0 : digest);
        out.writeSeal();
        out.writeLong(zxid);
        out.writeSeal();
        out.flush();
    }

    /**
     * Ends the snapshot without a digest or last zxid, and flushes. The file name must supply the zxid. Every Apache
     * ZooKeeper version can read this form, even with {@code digest.enabled=false}; with that setting Apache ZooKeeper
     * cannot read any snapshot that has a digest, including its own.
     */
    public void end() throws IOException {
        endZnodes();
        out.flush();
    }

    void endTransfer() throws IOException {
        out.writeText(SnapshotLayout.SEAL);
        out.writeText(SnapshotLayout.SIGNATURE);
        out.flush();
    }

    private void endZnodes() throws IOException {
        out.writeText(SnapshotLayout.SEAL);
        out.writeSeal();
    }

    /** Writes all buffered bytes to the underlying stream. */
    public void flush() throws IOException {
        out.flush();
    }
}
