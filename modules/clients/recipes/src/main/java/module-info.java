/**
 * Coordination recipes for the Zookit client: configuration, load balancing, sequence numbers, barriers, group
 * membership, leader election, locks and queues.
 */
module io.zookit.recipes {
    requires transitive io.zookit.client;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.zookit.recipes;
}
