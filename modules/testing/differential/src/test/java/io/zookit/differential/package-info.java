/**
 * Sends the same requests to two servers and compares every byte of their responses.
 *
 * <pre>
 *   StepGenerator  generates server-independent steps from a seed   (Arguments, RequestBody)
 *   Match          runs the slices of one Mode, and repeats stalled ones (Standstill, SliceRun)
 *   Duel           runs steps against both sides and compares the results   (Side, Conversation, Seen)
 *   ReplyMask      masks what must differ: times, session ids, passwords and unspecified orders
 *   Deviation      the intentional differences, listed in docs/reference/compatibility.md
 *   Shrinker       finds the shortest list of steps that still differs
 *   ServerPair     Zookit in this process, and Apache ZooKeeper in a separate one
 * </pre>
 */
@NullMarked
package io.zookit.differential;

import org.jspecify.annotations.NullMarked;
