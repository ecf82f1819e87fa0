/**
 * The session table, session ids, session passwords and timeout negotiation. {@code SessionTransitions} is a table, so that the guarantees
 * can be derived from its rows. Session ids, and the passwords that are generated without a secret, match Apache ZooKeeper's bit for bit.
 */
module io.zookit.session {
    requires transitive io.zookit.model;
    requires static org.jspecify;

    exports io.zookit.session;
}
