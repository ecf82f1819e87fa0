package io.zookit.simulator;

import io.zookit.pipeline.member.state.SessionScope;
import java.util.Set;

/**
 * The deployment of a scripted scenario. A random run derives it from its seed instead.
 *
 * @param sessionScope whether new sessions are global or local
 * @param apacheMembers the ids of the members that emulate Apache ZooKeeper
 * @param keeperMembers the ids of the members that have the {@code protocol-keeper} plugin
 */
public record FixedDeployment(SessionScope sessionScope, Set<Long> apacheMembers, Set<Long> keeperMembers) {}
