/**
 * Connects the session state machine ({@code io.zookit.session.SessionTransitions}) to the pipeline. Each class is a
 * source of events: {@code SessionLifecycle} for requests and transactions, {@code SessionTracker} for timeouts,
 * {@code SessionLeases} for renewals, {@code SessionOwners} for the leader's decisions, and
 * {@code ConnectionRetention} for elections.
 */
@NullMarked
package io.zookit.pipeline.session;

import org.jspecify.annotations.NullMarked;
