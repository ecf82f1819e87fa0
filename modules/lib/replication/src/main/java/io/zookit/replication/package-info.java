/**
 * Connects the Zab state machine ({@code io.zookit.zab}) of an ensemble member to its storage, its connections to other
 * servers (links), and the rest of the local server (the replica).
 * <pre>
 * pipeline ──┐                    ┌──► MemberLinks    votes, packets, bulk transfers
 * links ─────┼──► EnsembleMember ─┼──► StorageBridge  log, values, truncation
 * storage ───┘    with a ZabNode  └──► the replica    commits, roles
 * </pre>
 * The clock, the randomness and the {@link io.zookit.replication.MemberRuntime} with the links and the event loop are injected.
 */
@NullMarked
package io.zookit.replication;

import org.jspecify.annotations.NullMarked;
