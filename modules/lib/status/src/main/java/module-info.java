/** Queries the members of an ensemble and computes its health and fault tolerance. */
module io.zookit.status {
    requires io.zookit.model;
    requires transitive io.zookit.wire;
    requires static org.jspecify;

    exports io.zookit.status;
}
