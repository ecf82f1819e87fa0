/**
 * The facts that one server reports about itself, their text form, and a client for the four-letter commands that return them. Every server
 * needs this module. The optional module {@code health} combines the reports of all members.
 */
module io.zookit.memberstatus {
    requires io.zookit.model;
    requires transitive io.zookit.wire;
    requires static org.jspecify;

    exports io.zookit.memberstatus;
}
