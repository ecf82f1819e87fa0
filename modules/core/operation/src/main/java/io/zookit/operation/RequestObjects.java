package io.zookit.operation;

import io.zookit.model.Acl;
import java.util.List;

/**
 * Estimates the heap used by the repeated elements of a decoded request, such as ACL entries or the operations of a
 * multi. These objects can take up to twenty times their encoded size.
 */
final class RequestObjects {
    /**
     * The heap usage of one operation in a multi: the decoded request, its transaction, its predicted changes and its
     * outcome.
     */
    static final long WRITE_PART_BYTES = 480;

    static final long READ_PART_BYTES = 104;
    static final long PATH_BYTES = 52;

    private static final long ACL_ENTRY_BYTES = 140;

    private RequestObjects() {}

    /**
     * Returns the heap usage of an ACL's entries. The first entry is not counted, because every create request has one.
     */
    static long aclBytes(List<Acl> acl) {
        return Math.max(0, acl.size() - 1) * ACL_ENTRY_BYTES;
    }
}
