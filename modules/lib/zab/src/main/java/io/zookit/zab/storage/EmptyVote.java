package io.zookit.zab.storage;

import io.zookit.wire.Unsynced;

/**
 * Determines whether a server without data votes in leader elections. A new ensemble needs the votes of such servers.
 * However, a server that has lost its data could help to elect a leader that lacks the latest committed transactions,
 * which would then be lost.
 *
 * <p>A server that a leader has fully synchronized votes normally. If synchronization was incomplete, {@link Unsynced}
 * determines whether it votes.
 */
public enum EmptyVote {
    /** The server votes, because an operator has confirmed that starting without data is intended. */
    ALWAYS,
    /** The server votes among other empty servers, and abstains as soon as it finds a server with data. */
    AMONG_EMPTY,
    /** The server does not vote. */
    NEVER
}
