package io.zookit.console;

import java.util.Map;

/** A traversal of the tree that advances by a bounded amount for each HTTP request. Implementations are thread-safe. */
interface Traversal {
    /**
     * Advances the traversal and returns the fields of the response. The field {@code done} is true in the last
     * response.
     */
    Map<String, Object> next();

    /** Returns the approximate memory that is held between requests. Does not block. */
    long heldBytes();
}
