package io.zookit.history;

/**
 * A series of consecutive deletes that one session made within a subtree, for example by running one {@code deleteall}.
 *
 * @param sessionId 0 if the server removed a container or TTL znode
 * @param root the deepest path that is at or above every deleted znode
 * @param znodes the number of deletes
 */
public record Deletion(
        long sessionId, long firstZxid, long lastZxid, long firstTime, long lastTime, long znodes, String root) {}
