package io.zookit.subtree;

import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The decision for one znode of a batch. The comparison makes it, and a failed write revises it. */
final class ZnodePlan {
    /** What the caller of the writer has requested. */
    enum Intent {
        WRITE,
        CREATE,
        ANCESTOR,
        DELETE
    }

    /** A transaction names its path up to four times. */
    private static final int PATH_COPIES = 4;

    final SavedZnode saved;
    final Intent intent;

    /** An upper bound for the size of the transaction that writes the znode. */
    final long requestBytes;

    /** The ACL to write. */
    List<Acl> acl;

    Action action;
    ErrorCode error = ErrorCode.OK;

    /** The stat on which writes are conditional, or {@code null} if the znode is missing or unreadable. */
    @Nullable
    Stat stat;

    List<Acl> liveAcl = List.of();
    boolean missing;
    boolean writesData;
    boolean writesAcl;

    /** Whether the znode holds a quota's usage, which the servers must count again. */
    boolean recounts;

    /** The data version to reach, or 0. */
    int version;

    boolean versionRefused;

    ZnodePlan(SavedZnode saved, Intent intent, boolean withAcl) {
        this.saved = saved;
        this.intent = intent;
        this.requestBytes = saved.size() + (long) PATH_COPIES * saved.path().getBytes(StandardCharsets.UTF_8).length;
        this.acl = withAcl && !saved.acl().isEmpty() ? saved.acl() : Acl.OPEN_UNSAFE;
        this.missing = intent == Intent.CREATE;
        this.action = intent == Intent.DELETE ? Action.DELETE : Action.CREATE;
    }

    String path() {
        return saved.path();
    }

    Stat liveStat() {
        return Objects.requireNonNull(stat);
    }

    void refuseVersion() {
        version = 0;
        versionRefused = true;
    }

    /**
     * Records the result of a request.
     *
     * @throws SubtreeException if the error is not specific to this znode
     */
    void record(ErrorCode result) {
        if (result == ErrorCode.OK || (result == ErrorCode.NO_NODE && intent == Intent.DELETE)) {
            return;
        }
        error = result;
        action = switch (result) {
            case NO_NODE -> missing ? Action.SKIP : Action.CONFLICT;
            case NO_CHILDREN_FOR_EPHEMERALS -> Action.SKIP;
            case NODE_EXISTS, BAD_VERSION, NOT_EMPTY -> Action.CONFLICT;
            case NO_AUTH -> Action.DENIED;
            case INVALID_ACL, QUOTA_EXCEEDED, BAD_ARGUMENTS, UNIMPLEMENTED -> Action.REJECTED;
            default -> throw new SubtreeException(result, path());
        };
    }

    /** Prepares another attempt to create the znode. */
    void reset() {
        action = Action.CREATE;
        error = ErrorCode.OK;
    }

    static List<ZnodePlan> select(List<ZnodePlan> plans, Predicate<ZnodePlan> test) {
        return plans.stream().filter(test).toList();
    }

    static List<String> paths(List<ZnodePlan> plans) {
        return plans.stream().map(ZnodePlan::path).toList();
    }
}
