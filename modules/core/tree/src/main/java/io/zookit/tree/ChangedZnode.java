package io.zookit.tree;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.wire.LeafRecord;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The predicted state of a znode after a proposed transaction. It is never modified once it is in a
 * {@link PendingTree}; each further change creates a new instance.
 */
final class ChangedZnode implements PendingZnode {
    /** The zxid of the transaction that produces this state. */
    final long zxid;

    /**
     * The corresponding znode of the committed tree; {@code null} if the znode's creation had not been applied when
     * this prediction was made.
     */
    final @Nullable Znode committed;

    boolean exists = true;

    /** Whether the znode is expected to be a {@link PackedLeaf}. An object never becomes one. */
    boolean packed;

    private final long czxid;
    private long mzxid;
    private long pzxid;
    private final long ctime;
    private long mtime;
    private int version;
    private int cversion;
    private int aversion;
    private final long ephemeralOwner;
    private final boolean ephemeral;
    private int childCount;
    private List<Acl> acl;
    private byte[] content;
    private int dataOffset;
    private int dataLength;

    /** Its contribution to the tree digest (see {@link NodeDigest}); 0 if it is excluded from the digest. */
    int digest;

    /** Copies a committed or predicted znode, as the basis for the change of one more transaction. */
    ChangedZnode(PendingZnode basis, long zxid) {
        this.zxid = zxid;
        committed = basis instanceof ChangedZnode changed ? changed.committed : (Znode) basis;
        packed = isPacked(basis);
        czxid = basis.czxid();
        mzxid = basis.mzxid();
        pzxid = basis.pzxid();
        ctime = basis.ctime();
        mtime = basis.mtime();
        version = basis.version();
        cversion = basis.cversion();
        aversion = basis.aversion();
        ephemeralOwner = basis.ephemeralOwner();
        ephemeral = basis.isEphemeral();
        childCount = basis.childCount();
        acl = basis.acl();
        content = basis.content();
        dataOffset = basis.dataOffset();
        dataLength = basis.dataLength();
    }

    /** Creates the prediction for a new znode. */
    ChangedZnode(PersistedStat stat, boolean ephemeral, List<Acl> acl, byte[] content, int dataLength) {
        zxid = stat.czxid();
        committed = null;
        czxid = stat.czxid();
        mzxid = stat.mzxid();
        pzxid = stat.pzxid();
        ctime = stat.ctime();
        mtime = stat.mtime();
        version = stat.version();
        cversion = stat.cversion();
        aversion = stat.aversion();
        ephemeralOwner = stat.ephemeralOwner();
        this.ephemeral = ephemeral;
        this.acl = acl;
        this.content = content;
        this.dataLength = dataLength;
    }

    static int digest(PendingZnode node) {
        return node instanceof ChangedZnode changed ? changed.digest : ((Znode) node).digest();
    }

    static boolean isPacked(PendingZnode node) {
        return node instanceof ChangedZnode changed ? changed.packed : node instanceof PackedLeaf;
    }

    ChangedZnode gone() {
        exists = false;
        return this;
    }

    ChangedZnode withData(byte[] data, int length, int newVersion, long timeMillis) {
        packed &= LeafRecord.fits(length, timeMillis);
        content = data;
        dataOffset = 0;
        dataLength = length;
        version = newVersion;
        mzxid = zxid;
        mtime = timeMillis;
        return this;
    }

    ChangedZnode withAcl(List<Acl> newAcl, int newAversion) {
        acl = newAcl;
        aversion = newAversion;
        return asObject();
    }

    ChangedZnode withChildren(int count, int newCversion, long newPzxid) {
        childCount = count;
        cversion = newCversion;
        pzxid = newPzxid;
        return asObject();
    }

    /** Also copies the data if it is in the cell of a packed leaf, which an earlier proposal may give to another leaf. */
    private ChangedZnode asObject() {
        packed = false;
        if (committed instanceof PackedLeaf && content == committed.content()) {
            content = Arrays.copyOfRange(content, dataOffset, dataOffset + Math.max(0, dataLength));
            dataOffset = 0;
        }
        return this;
    }

    @Override
    public long czxid() {
        return czxid;
    }

    @Override
    public long mzxid() {
        return mzxid;
    }

    @Override
    public long pzxid() {
        return pzxid;
    }

    @Override
    public long ctime() {
        return ctime;
    }

    @Override
    public long mtime() {
        return mtime;
    }

    @Override
    public int version() {
        return version;
    }

    @Override
    public int cversion() {
        return cversion;
    }

    @Override
    public int aversion() {
        return aversion;
    }

    @Override
    public long ephemeralOwner() {
        return ephemeralOwner;
    }

    @Override
    public boolean isEphemeral() {
        return ephemeral;
    }

    @Override
    public int childCount() {
        return childCount;
    }

    @Override
    public List<Acl> acl() {
        return acl;
    }

    @Override
    public byte[] content() {
        return content;
    }

    @Override
    public int dataOffset() {
        return dataOffset;
    }

    @Override
    public int dataLength() {
        return dataLength;
    }
}
