/**
 * Queries the members of an ensemble and computes its health and fault tolerance. A direct probe takes precedence over the leader's view,
 * because the leader takes longer to detect a frozen member. The leader's view applies only to a member that runs but cannot be queried.
 */
module io.zookit.health {
    requires io.zookit.json;
    requires io.zookit.model;
    requires transitive io.zookit.wire;
    requires static org.jspecify;

    exports io.zookit.health;
}
