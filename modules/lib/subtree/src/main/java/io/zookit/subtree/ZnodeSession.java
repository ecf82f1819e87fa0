package io.zookit.subtree;

import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import java.util.Iterator;
import java.util.List;

/**
 * The requests that this library sends. Each method pipelines its requests, and returns their results in order. Calls
 * and iterators block. A rejection is a result; if the session fails, an implementation throws its own exception.
 */
public interface ZnodeSession {
    Iterator<Reply<Stat>> stats(List<String> paths);

    Iterator<Reply<byte[]>> data(List<String> paths);

    Iterator<Reply<List<Acl>>> acls(List<String> paths);

    Iterator<Reply<List<String>>> children(List<String> paths);

    /** Executes each list of operations atomically, and returns the error that aborted it, or {@code OK}. */
    List<ErrorCode> execute(List<List<Write>> transactions);

    /** Executes one transaction. */
    default ErrorCode execute(Write... transaction) {
        return execute(List.of(List.of(transaction))).get(0);
    }

    /** Waits until the server is up to date, and returns its last zxid, or {@link Long#MAX_VALUE} if it reports none. */
    long sync();

    /** Prepends the session's chroot to a path. */
    default String absolute(String path) {
        return path;
    }

    /** Returns a session with the same ensemble that takes absolute paths. It may have fewer credentials. */
    default ZnodeSession withoutChroot() {
        return this;
    }
}
