package io.zookit.history;

import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Recognizes the deletes that lose data: not those of ephemeral znodes, or of znodes that the same multi created. */
final class ClientDeletes {
    private final Map<String, Long> owners = new HashMap<>();
    private final Set<String> created = new HashSet<>();

    /** Begins the next transaction. */
    void begin(Txn txn, long sessionId) {
        created.clear();
        if (txn instanceof Txn.CloseSession close) {
            var paths = close.paths();
            if (paths == null) {
                owners.values().removeIf(owner -> owner == sessionId);
            } else {
                paths.forEach(owners::remove);
            }
        }
    }

    /** Takes the next write, and returns whether it is such a delete. */
    boolean losesData(Txn write, long sessionId) {
        String path = Writes.path(write);
        if (write instanceof Txn.Create create) {
            created.add(path);
            if (create.ephemeral()) {
                owners.put(path, sessionId);
            } else {
                owners.remove(path);
            }
        }
        return write.type() == OpCode.DELETE && owners.remove(path) == null && !created.contains(path);
    }
}
