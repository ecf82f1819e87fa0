/** Queries of the change history. Start with {@link io.zookit.history.History}. */
@NullMarked
package io.zookit.history;

import org.jspecify.annotations.NullMarked;
