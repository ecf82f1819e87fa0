package io.zookit.simulator.keeper;

/** A change to a znode, or the watch event that reports it. */
record Change(Kind kind, String path) {
    /** The watch event types. */
    enum Kind {
        CREATED,
        DELETED,
        DATA_CHANGED,
        CHILDREN_CHANGED
    }
}
