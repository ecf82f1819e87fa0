package io.zookit.wire;

import io.zookit.model.Acl;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Sibling leaves that have the same ACL. They are never below {@code /zookeeper}.
 *
 * @param parent the path of their parent; empty for the root
 * @param records consecutive {@link LeafRecord}s that fill the array, which is never modified
 * @param count the number of records
 */
@SuppressWarnings("ArrayRecordComponent")
public record Leaves(String parent, List<Acl> acl, byte[] records, int count) {
    /** Returns the full path of the leaf whose record starts at an offset. */
    public String path(int at) {
        int length = LeafRecord.nameLength(records, at);
        return parent + "/" + new String(records, at + LeafRecord.HEADER_BYTES, length, StandardCharsets.ISO_8859_1);
    }
}
