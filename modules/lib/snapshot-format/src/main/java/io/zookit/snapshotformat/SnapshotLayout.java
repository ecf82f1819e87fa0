package io.zookit.snapshotformat;

/**
 * The snapshot format, as defined by Apache ZooKeeper. A <em>seal</em> is the Adler-32 checksum of all preceding bytes,
 * followed by the string {@code /}.
 *
 * <ol>
 *   <li>The header, the sessions and the numbered ACLs.
 *   <li>The znodes, parents before children, terminated by the path {@code /}; then a seal.
 *   <li>The digest with the zxid at which it was computed; then a seal.
 *   <li>The last zxid that the snapshot includes; then a seal.
 * </ol>
 *
 * <p>Servers before 3.6 write neither the digest nor the last zxid, and servers before 3.9 do not write the last zxid.
 * Either part can also be disabled ({@code digest.enabled}, {@code serializeLastProcessedZxid.enabled}).
 *
 * <p>The sessions, ACLs and znodes are the <em>body</em>. A <em>transfer</em> from a leader to a learner consists of the
 * body and a signature, without header or seals.
 */
final class SnapshotLayout {
    static final int MAGIC = 0x5A4B534E;
    static final int VERSION = 2;

    /**
     * Marks a snapshot as written by Zookit. Stored in the database ID field, which Apache ZooKeeper sets to -1 and
     * ignores. The digests of other snapshots are not trusted, because Apache ZooKeeper can record a digest that does
     * not match the znodes in the file. The seals still protect those snapshots.
     */
    static final long OURS = 0x5A4F4F4B4954L;

    static final int DIGEST_VERSION = 2;

    /** Terminates the znodes and follows each checksum. */
    static final String SEAL = "/";

    /** Ends a transfer. */
    static final String SIGNATURE = "BenWasHere";

    /** The serialized path of the root znode. */
    static final String ROOT = "";

    /** The number of the open ACL, which grants all permissions to everyone. It is not listed in the ACL table. */
    static final long OPEN_ACL = -1;

    private SnapshotLayout() {}
}
