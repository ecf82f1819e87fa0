package io.zookit.subtree;

import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.RestorePaths;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An operation of a transaction. */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
public sealed interface Write {
    /** The version that matches every version. */
    int ANY_VERSION = -1;

    /** A version that makes a request fail after its permission check. */
    int WRONG_VERSION = -2;

    String path();

    /** Creates a znode. */
    record Create(String path, byte @Nullable [] data, CreateMode mode, List<Acl> acl, long ttlMillis)
            implements Write {
        public Create(String path, byte @Nullable [] data, List<Acl> acl) {
            this(path, data, CreateMode.PERSISTENT, acl, 0);
        }
    }

    /** Sets the data of a znode that has the expected version. */
    record SetData(String path, byte @Nullable [] data, int version) implements Write {}

    /** Sets the ACL of a znode that has the expected ACL version. Must be the only operation of its transaction. */
    record SetAcl(String path, List<Acl> acl, int aversion) implements Write {}

    /** Deletes a znode that has the expected version. */
    record Delete(String path, int version) implements Write {}

    /** Aborts the transaction unless a znode has the expected version. */
    record Check(String path, int version) implements Write {}

    /** Returns whether a transaction must be sent as a multi. A request for a single operation has room for more data. */
    static boolean needsMulti(List<Write> transaction) {
        Write first = transaction.get(0);
        return transaction.size() > 1 || first instanceof Check || RestorePaths.isReserved(first.path());
    }
}
