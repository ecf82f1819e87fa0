package io.zookit.diagnostics;

import java.util.List;

/**
 * The watch count of one connection.
 *
 * @param address the client's host address
 * @param users the users that the client has authenticated as
 * @param watches the number of watches, possibly 0
 */
record ConnectionWatchCount(String address, List<String> users, long watches) {}
