package io.zookit.tree;

import io.zookit.model.Acl;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Interns ACLs by value, with reference counts. Even a million znodes usually share only a few distinct ACLs. */
final class AclTable {
    private final Map<List<Acl>, SharedAcl> byValue = new TreeMap<>(AclOrder::compareLists);

    private final IdTable<SharedAcl> byId = new IdTable<>();

    /** Caches the last result, because consecutive creates usually have the same ACL. */
    private @Nullable SharedAcl last;

    /** The heap of all ACLs in the table. */
    final HeapUsage usage = new HeapUsage();

    /** Returns whether a znode uses an ACL. */
    boolean contains(List<Acl> acl) {
        return (last != null && last.list.equals(acl)) || byValue.containsKey(acl);
    }

    SharedAcl get(int id) {
        return byId.get(id);
    }

    /** Returns the shared copy of an ACL and increments its reference count. */
    SharedAcl use(List<Acl> acl) {
        SharedAcl shared = last;
        if (shared == null || !shared.list.equals(acl)) {
            shared = byValue.get(acl);
            if (shared == null) {
                // Reuse the constant, so that access checks can recognize the open ACL by identity.
                shared = new SharedAcl(acl.equals(Acl.OPEN_UNSAFE) ? Acl.OPEN_UNSAFE : List.copyOf(acl));
                byValue.put(shared.list, shared);
                shared.id = byId.add(shared);
                usage.addAcl(shared.list, 1);
            }
            last = shared;
        }
        shared.uses++;
        return shared;
    }

    /** Decrements the reference count of an ACL and removes the ACL if it is no longer used. */
    void release(SharedAcl shared) {
        shared.uses--;
        if (shared.uses == 0) {
            byValue.remove(shared.list);
            byId.release(shared.id);
            usage.addAcl(shared.list, -1);
            if (last == shared) {
                last = null;
            }
        }
    }

    /** Returns the distinct ACLs in use. */
    List<List<Acl>> all() {
        return List.copyOf(byValue.keySet());
    }

    /** Returns the number of distinct ACLs in use. */
    int size() {
        return byValue.size();
    }

    /** An ACL with the number of znodes that use it. */
    static final class SharedAcl {
        private static final long ENTRY_BYTES = 92;

        final List<Acl> list;

        /** The approximate heap of the list, computed once because an ACL can have thousands of entries. */
        final int bytes;

        /** The id by which packed leaves refer to this ACL. */
        int id;

        int uses;

        private SharedAcl(List<Acl> list) {
            this.list = list;
            long sum = 0;
            for (Acl entry : list) {
                sum += ENTRY_BYTES + entry.id().id().length();
            }
            bytes = (int) Math.min(Integer.MAX_VALUE / 2, sum);
        }
    }
}
