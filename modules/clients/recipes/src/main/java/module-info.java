/**
 * Coordination recipes for the Zookit client: configuration, load balancing, sequence numbers, barriers, group membership, leader election,
 * locks, queues and caches. Any response can be lost, so a recipe finds its znode by a unique id in the name. Time, randomness, timers, threads and
 * blocking come only from {@code Client.environment()}, so that the simulator can run the recipes.
 */
module io.zookit.recipes {
    requires transitive io.zookit.client;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.zookit.recipes;
}
