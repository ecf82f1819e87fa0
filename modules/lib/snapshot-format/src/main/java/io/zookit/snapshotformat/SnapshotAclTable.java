package io.zookit.snapshotformat;

import io.zookit.model.Acl;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The ACL table of a snapshot, which assigns each distinct ACL a number, starting at 1. Not thread-safe. */
public final class SnapshotAclTable {
    private final Map<List<Acl>, Long> numbers = new LinkedHashMap<>();
    private @Nullable List<Acl> last;
    private long lastNumber;

    /** Creates an empty table. */
    public SnapshotAclTable() {}

    /** Returns the number of an ACL, assigning the next free number if the ACL is new. */
    public long of(List<Acl> list) {
        // Most znodes share the ACL instance of the previous znode, which avoids computing its hash.
        if (list != last) {
            lastNumber = numbers.computeIfAbsent(List.copyOf(list), absent -> numbers.size() + 1L);
            last = list;
        }
        return lastNumber;
    }

    /** Returns all ACLs in the order of their numbers. */
    Map<List<Acl>, Long> all() {
        return numbers;
    }
}
