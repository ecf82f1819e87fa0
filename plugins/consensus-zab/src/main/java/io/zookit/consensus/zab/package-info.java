/**
 * The consensus plugin for an ensemble: the sockets, threads and files that drive {@code io.zookit.replication}.
 * <pre>
 * pipeline ───────────────────┐                                ┌──► ElectionLinks ─► ElectionLink   votes
 * log thread ─────────────────┤► EventLoop ─► EnsembleMember ─►├──► QuorumLinks ─► QuorumLink       packets, transfers
 * link readers ───────────────┘  one at a time                 └──► log thread, storage, pipeline
 * </pre>
 * All inputs become events in one queue. The thread that holds the event loop's lock processes them in cycles and has
 * exclusive access to the member; often it is the thread that queued them ({@link io.zookit.consensus.zab.EventLoop}).
 * A cycle's output for one peer is sent in one write. {@link io.zookit.consensus.zab.SocketRuntime} assembles the
 * components.
 */
@NullMarked
package io.zookit.consensus.zab;

import org.jspecify.annotations.NullMarked;
