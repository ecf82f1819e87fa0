package io.zookit.simulator;

import io.zookit.member.state.SessionScope;
import java.util.Set;

/**
 * The features of the servers in a scripted scenario. A random run derives them from its seed instead.
 *
 * @param sessionScope whether new sessions are global or local
 * @param heartbeats whether the members use the heartbeat extension
 * @param smallHistory whether a few writes fill the memory for transactions that a disk or a learner lacks
 * @param apacheMembers the ids of the members that emulate Apache ZooKeeper
 * @param keeperMembers the ids of the members that have the {@code protocol-keeper} plugin
 */
public record FixedFeatures(
        SessionScope sessionScope,
        boolean heartbeats,
        boolean smallHistory,
        Set<Long> apacheMembers,
        Set<Long> keeperMembers) {}
