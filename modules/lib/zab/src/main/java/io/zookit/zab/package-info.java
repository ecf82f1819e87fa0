/**
 * The Zab consensus protocol as a state machine without I/O.
 * <pre>
 * events: time, links, messages, storage completions, replica requests
 *      │
 *   ZabNode      Looking ──► Following / Observing ──► Looking        one role at a time, one class each
 *                        └─► Leading ───────────────► Looking
 *      │
 * effects, in order: {@link io.zookit.zab.ZabEffects}
 * </pre>
 * {@link io.zookit.zab.ZabNode} is the entry point. {@link io.zookit.zab.Membership} lists the voters,
 * {@link io.zookit.zab.Quorum} decides whether a set of them is a quorum, and {@link io.zookit.zab.SyncPlan} chooses
 * how to synchronize a learner. The message types are in {@code io.zookit.wire}. The mutable classes are not
 * thread-safe.
 */
@NullMarked
package io.zookit.zab;

import org.jspecify.annotations.NullMarked;
