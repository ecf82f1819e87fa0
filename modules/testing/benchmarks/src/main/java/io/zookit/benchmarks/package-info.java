/**
 * A load driver and benchmarks for any server that implements the ZooKeeper client protocol.
 *
 * <pre>
 * Main ─► SummaryTrial ─► Comparison, FailoverTrial; FootprintTrial, ProfileTrial and others
 *            │ start, kill, restart                   │ load, measure, clear
 *            ▼                                        ▼
 *         ServerProcess (ServerCommand, ServerResources)   LoadDriver ─► LoadConnection ─► FrameBlock
 * </pre>
 *
 * <p>The driver has its own protocol code instead of using Zookit's codec. This exposes bugs in that codec, and keeps
 * the driver cheap enough to leave the CPU to the server.
 */
@NullMarked
package io.zookit.benchmarks;

import org.jspecify.annotations.NullMarked;
