/** The data tree. */
module io.zookit.tree {
    requires transitive io.zookit.model;
    requires transitive io.zookit.wire;

    exports io.zookit.tree;

    requires static org.jspecify;
}
