package io.zookit.pipeline.stage.prepare;

import io.zookit.model.Acl;
import io.zookit.model.Txn;
import java.util.List;

/**
 * Estimates the size of a transaction's ACLs in the log. An {@code auth} entry in a request expands to all identities
 * of the client, so ACLs are the only part of a transaction that can be much larger than the request.
 */
final class AclBytes {
    /** The fixed size of an entry: the permissions and two string lengths. */
    private static final int ENTRY_BYTES = 12;

    private AclBytes() {}

    static long of(Txn txn) {
        return switch (txn) {
            case Txn.Create create -> of(create.acl());
            case Txn.SetAcl set -> of(set.acl());
            case Txn.Multi multi -> {
                long bytes = 0;
                for (Txn part : multi.parts()) {
                    bytes += of(part);
                }
                yield bytes;
            }
            case Txn.Delete _, Txn.SetData _, Txn.Check _, Txn.CreateSession _, Txn.CloseSession _, Txn.Rejected _ -> 0;
        };
    }

    private static long of(List<Acl> list) {
        long bytes = 0;
        for (Acl entry : list) {
            bytes +=
                    ENTRY_BYTES + entry.id().scheme().length() + entry.id().id().length();
        }
        return bytes;
    }
}
