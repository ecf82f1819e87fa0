package io.zookit.operation;

import io.zookit.wire.MemberQuery;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Runs an operator's {@link MemberQuery queries} in the background, on this member or on another one. Called on the state thread. */
public interface QueryControl {
    /** A control that starts no query. */
    QueryControl NONE = new QueryControl() {};

    /** Starts an authorized query and returns its id, or empty if too many are in progress. */
    default OptionalLong start(long serverId, MemberQuery query, Caller caller) {
        return OptionalLong.empty();
    }

    /** Reports a query whose caller is not authorized. */
    default void denied(MemberQuery query, Caller caller) {}

    /** Returns and discards the result of one of the caller's queries, as JSON in UTF-8. Returns {@code null} while the query is in progress. */
    default byte @Nullable [] takeResult(long id, Caller caller) {
        return null;
    }
}
