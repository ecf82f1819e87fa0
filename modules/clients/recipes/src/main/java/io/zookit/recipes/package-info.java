/**
 * Coordination recipes. Locks, leadership and memberships belong to the client's session and are released when it ends.
 * All recipes continue after a connection loss, and a blocking call fails after five attempts at the same request.
 * Recipes do not wait for the client's callback thread, so callbacks may block and may call them.
 *
 * <p>A request above the server's {@code jute.maxbuffer} uses up the five attempts, and the session stays usable. A
 * lost race with another client does not count as an attempt. Releases and the reads for listeners are retried in the
 * background until the session ends, at intervals that grow to 30 seconds. A release that a server rejects is logged.
 *
 * <p>With a long-lived client, elections, memberships, subscriptions and caches continue in the next session. Every call waits for the servers,
 * until its timeout if it has one, and an outage of any length counts as one attempt. After an expiry the call continues in the next session,
 * unless it needs a barrier entry or a claim of the expired one, or the outcome of its write is unknown.
 *
 * <p>If another client has never been connected, calls that join or wait for something keep waiting until their timeout, if they have one. Its
 * other calls fail after five session timeouts.
 *
 * <p>An interrupt ends every call. A method that does not declare {@code InterruptedException} throws a {@code ClientException} with
 * {@code CONNECTION_LOSS}, and leaves the thread's interrupt status set.
 *
 * <p>Unless the caller passes an ACL, a new znode copies its parent's, which costs one more request. Participants get
 * the further permissions that the recipe needs: DELETE on a parent, DELETE and WRITE on a barrier or a counter, and
 * CREATE on a queue item. Servers hide the hashes of {@code digest} entries from clients without ADMIN permission:
 *
 * <ul>
 *   <li>If one hidden user alone may create children, {@code auth} replaces that user.
 *   <li>Hidden administrators are omitted if the other users can work without them.
 *   <li>If {@code world:anyone} has the necessary permissions, all hidden entries are omitted.
 *   <li>Otherwise, or if the ACL is unreadable, the call fails.
 * </ul>
 *
 * <p>Except in the first case, lock entries and other ephemeral znodes without data get {@code world:anyone:r} instead,
 * and the call succeeds.
 *
 * <p><b>Cost.</b> A lock or an election lists its contenders once, and again whenever its predecessor leaves. A barrier lists its
 * participants at each change during the wait. A group, a balancer and a cache read one znode for each change, and all znodes at the start
 * and after a reconnect. Before ZooKeeper 3.9, they read more at each change, and so does a waiting consumer of a queue.
 */
@NullMarked
package io.zookit.recipes;

import org.jspecify.annotations.NullMarked;
