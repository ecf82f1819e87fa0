package io.zookit.backup;

import io.zookit.subtree.SavedZnode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.jspecify.annotations.Nullable;

/**
 * Constants of the backup file format. All numbers are big-endian; strings, buffers and ACLs are encoded as in the client protocol.
 *
 * <pre>
 * ZKBACKUP                 8 bytes
 * format version           4 bytes: 1 or 2
 * length, header           4 bytes, then zxid, time, source and top; optionally the absolute path of the top, and
 *                          the ACL of each ancestor below the root, which readers may ignore
 * znodes                   zlib stream: a 4-byte length and a record for each znode, parents before children;
 *                          then the length -1, and 8 bytes each for the number of znodes and the bytes of data
 * ZKBACKED                 8 bytes
 * checksum                 32 bytes: SHA-256 of all preceding bytes
 *
 * record                   path, data, ACL, owner (8 bytes; encodes the node type), sequence counter (4 bytes),
 *                          and from format version 2 the data version (4 bytes)
 * </pre>
 */
final class BackupFormat {
    static final int VERSION = 2;
    static final int VERSION_WITHOUT_DATA_VERSIONS = 1;
    static final int CHECKSUM_BYTES = 32;
    static final int MARK_BYTES = 8;
    /** The end marker, which is written after the last znode in place of a record length. */
    static final int NO_MORE = -1;

    static final int END_BYTES = MARK_BYTES + CHECKSUM_BYTES;

    /** The maximum data length of a znode, which equals the client's maximum response size. */
    static final int DATA_BYTES_MAX = 64 * 1024 * 1024;
    /** The maximum length of the header, and of a record excluding its data. */
    static final int METADATA_BYTES_MAX = 8 * 1024 * 1024;

    private static final String BEGIN = "ZKBACKUP";
    private static final String END = "ZKBACKED";

    private BackupFormat() {}

    static byte[] beginMark() {
        return BEGIN.getBytes(StandardCharsets.US_ASCII);
    }

    static byte[] endMark() {
        return END.getBytes(StandardCharsets.US_ASCII);
    }

    static MessageDigest checksum() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Encodes a record. */
    static byte[] encode(SavedZnode znode) {
        JuteWriter writer = new JuteWriter(Math.toIntExact(znode.size()));
        writer.writeString(znode.path());
        writer.writeBuffer(znode.data());
        writer.writeAcls(znode.acl());
        writer.writeLong(znode.owner());
        writer.writeInt(znode.nextNumber());
        writer.writeInt(znode.version());
        return writer.toByteArray();
    }

    /** Decodes the fields of a record that follow the data. */
    static SavedZnode decode(String path, byte @Nullable [] data, JuteReader rest, boolean withVersion) {
        return new SavedZnode(
                path, data, rest.readAcls(), rest.readLong(), rest.readInt(), withVersion ? rest.readInt() : 0);
    }
}
