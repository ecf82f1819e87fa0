/**
 * The request pipeline, built from stages that LMAX Disruptor ring buffers connect. {@link io.zookit.pipeline.PipelineCore}
 * and {@link io.zookit.pipeline.Pipeline} build and run them. The module's README describes each stage.
 *
 * <pre>
 *   client ─► transport thread      AcceptStage · DecodeStage (AuthenticateStage for credentials)
 *                │  request ring (many producers, one consumer)
 *                ▼
 *             state thread          PrepareStage · ProposeStage
 *                │  read: immediate response, unless the connection has a write in flight
 *                ▼  write: becomes a transaction with a zxid
 *             consensus ─► log ring ─► log thread    LogStage: appends a batch, syncs once
 *                │  durable; CommitStage holds the committed zxid
 *                ▼
 *             state thread          ApplyStage · ReplyStage (events before responses, one flush per cycle)
 *                │
 *   client ◄─ transport thread
 * </pre>
 *
 * <p>Only the <em>state thread</em> accesses the tree, the pending changes, the watches and the sessions, so they need
 * no locks. The state thread is a role that one thread holds at a time (see {@code StateExecutor}), and each pass through its
 * work is a <em>cycle</em>.
 *
 * <p>Neither a transport thread nor the state thread blocks on a ring. A transport stops reading when the request ring
 * is full, and <em>proposal credits</em> limit the outstanding writes to the capacity of the log ring.
 */
@NullMarked
package io.zookit.pipeline;

import org.jspecify.annotations.NullMarked;
