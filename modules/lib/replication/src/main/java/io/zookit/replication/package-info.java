/**
 * Connects the Zab state machine ({@code io.zookit.zab}) of an ensemble member to its storage, its connections to other
 * servers (links), and the rest of the local server (the replica).
 * <pre>
 * pipeline ──► EnsembleMember ──► ZabNode ──► EffectDispatcher ──► MemberLinks    votes, packets, bulk transfers
 * links    ──►                                       ├──► StorageBridge  log, values, truncation
 * storage  ──►                                       └──► the replica    commits, roles
 * </pre>
 * The links, clock, randomness, name resolution and event loop are injected ({@link io.zookit.replication.MemberParts}). A
 * server implements them with sockets and threads; the simulator derives them from a seed.
 */
@NullMarked
package io.zookit.replication;

import org.jspecify.annotations.NullMarked;
