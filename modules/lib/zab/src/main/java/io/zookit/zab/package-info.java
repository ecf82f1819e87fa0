/**
 * The Zab consensus protocol as a state machine without I/O. {@link io.zookit.zab.ZabNode} receives the events and passes
 * them to the current role. The message types are in {@code io.zookit.wire}. The mutable classes are not thread-safe.
 */
@NullMarked
package io.zookit.zab;

import org.jspecify.annotations.NullMarked;
