package io.zookit.pipeline.session;

/**
 * What becomes of sessions.
 *
 * @param connects answers connect requests
 * @param all keeps sessions
 * @param local keeps those that this server alone knows
 * @param moves moves sessions between connections in an ensemble
 * @param leases decides for how long a member may respond to a client
 */
public record SessionSteps(
        ConnectStep connects, SessionStep all, LocalSessionStep local, SessionMoves moves, SessionLeases leases) {}
