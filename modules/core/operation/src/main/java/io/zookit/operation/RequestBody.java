package io.zookit.operation;

import io.zookit.tree.Outcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The decoded body of a request. The concrete type depends on the operation. */
public interface RequestBody {
    /** The body of a request without fields. */
    RequestBody EMPTY = new RequestBody() {};

    /** Returns the requested path, which is not validated, or {@code null} if the request has no path or several. */
    default @Nullable String path() {
        return null;
    }

    /** Returns the heap that the parts, ACL entries or paths of this request take while it is in flight, in addition to their encoded size. */
    default long objectBytes() {
        return 0;
    }

    /** Returns the parts of a multi or multiRead, or an empty list for other requests. */
    default List<RequestBody> requests() {
        return List.of();
    }

    /**
     * Returns the path of the one znode that a successful read has found, or {@code null} if the request does not read
     * exactly one znode.
     */
    default @Nullable String znode() {
        return null;
    }

    /** Returns whether this is a write that only a leader with this server's protocol extensions can execute. */
    default boolean usesExtension() {
        return false;
    }

    /**
     * Returns, for each operation in a successful multi transaction, the operation of this request that produced it.
     */
    default List<RequestBody> origins(Outcome outcome) {
        return requests();
    }
}
