/**
 * Moves a session between members without its client noticing. Start at {@link io.zookit.relay.SessionRelay}.
 *
 * <p>When its member closes the connection, the relay closes the client's connection instead of moving if:
 *
 * <ul>
 *   <li>The member has not marked the session as movable, or has closed the connection deliberately.
 *   <li>No member starts to accept the session within about a third of its timeout.
 *   <li>No member retains the changes that the session has missed, or the earlier state that one of its reads needs.
 *   <li>The next member grants a shorter timeout, or issues another session password, which the client must receive.
 *   <li>A SASL login is in progress or has no valid ticket, or the session has used challenges in auth packets.
 *   <li>The session has used an opcode other than ZooKeeper's, ClickHouse Keeper's and that of change streams.
 *   <li>Its watches and credentials have exceeded their memory limit.
 *   <li>The client has been inactive for three quarters of its timeout. A move would extend a dead client's session.
 *   <li>The client has received only a part of a response, or its own setWatches is partly complete.
 *   <li>One request has been in flight during eight moves, or the response to closeSession was lost.
 * </ul>
 *
 * <p>A client can lose a connection that it would have kept without a relay only if:
 *
 * <ul>
 *   <li>Its gateway restarts, or a limit of the gateway closes the connection or delays its pings for too long.
 *   <li>A member accepts the session from an unresponsive one, and then denies its credentials. An expired token is not
 *       denied: it only grants no identity.
 *   <li>A member accepts the session and then cannot restore it, and neither can any other, including the previous one.
 *       For example, writes replace more than a quarter of the history while the replay crosses a slow link.
 *   <li>The only address leads a move back to the same member, and that move does not complete in time.
 *   <li>Disks are so slow that a move and one write take two thirds of the timeout, and the client sends no ping.
 *   <li>While a move waits for slow disks, the client exceeds the gateway's limit for a response or for watches.
 *   <li>The session has moved to a member that then fails, and the client times out or a case of the first list applies.
 *   <li>A move away from an unresponsive member commits only after an election, and the next leader also fails before
 *       the relay has reconnected.
 * </ul>
 */
@NullMarked
package io.zookit.relay;

import org.jspecify.annotations.NullMarked;
