package io.zookit.shell;

import io.zookit.export.SubtreeEntry;
import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.ZnodePath;
import io.zookit.subtree.SavedZnode;
import io.zookit.subtree.Write;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Finds the ACLs that {@code cp} or {@code mirror} cannot write, before the first write. Any method may throw {@link CommandException}. */
final class AclCheck {
    private static final int BATCH_ACLS_MAX = 1_000;

    private final Subtree source;
    private final ClusterSubtree target;

    /** The ACLs that the server has yet to validate, each with the first znode that has it. */
    private final Map<List<Acl>, String> pending = new LinkedHashMap<>();

    AclCheck(Subtree source, ClusterSubtree target) {
        this.source = source;
        this.target = target;
    }

    /** Rejects an ACL that is missing, or that would lock out a user. */
    void requireCopyable(SubtreeEntry entry) {
        if (entry.acl().isEmpty()) {
            throw refusal(entry.relativePath(), "has no ACL. Add one, such as world:anyone:cdrwa, or use --no-acl.");
        }
        if (entry.acl().stream().anyMatch(SavedZnode::isMasked)) {
            throw refusal(
                    entry.relativePath(),
                    "has an ACL whose password hash the server has hidden. Read the source as a user with the"
                            + " permission ADMIN, or use --no-acl.");
        }
    }

    /** Checks an ACL that will be written. One from a file may be mistyped, so the server validates it too. */
    void add(SubtreeEntry entry) {
        requireCopyable(entry);
        if (source instanceof FileSubtree && !entry.acl().equals(Acl.OPEN_UNSAFE)) {
            pending.putIfAbsent(entry.acl(), entry.relativePath());
            if (pending.size() == BATCH_ACLS_MAX) {
                flush();
            }
        }
    }

    /** Sets the pending ACLs on a znode that does not exist. A server validates the ACL before it looks for the znode. */
    void flush() {
        String missing = ZnodePath.child(target.top(), "zookit-acl-check-" + UUID.randomUUID());
        Iterator<ErrorCode> results = target.session()
                .execute(pending.keySet().stream()
                        .map(acl -> List.<Write>of(new Write.SetAcl(missing, acl, Write.WRONG_VERSION)))
                        .toList())
                .iterator();
        for (String relativePath : pending.values()) {
            if (results.next() == ErrorCode.INVALID_ACL) {
                throw refusal(relativePath, "has an ACL that the server rejects. Check its schemes and ids.");
            }
        }
        pending.clear();
    }

    private CommandException refusal(String relativePath, String problem) {
        return CommandException.failed(source.origin(relativePath) + " " + problem);
    }
}
