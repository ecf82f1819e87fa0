/**
 * The web console, which shows the znodes, clients, members and metrics of a server. It is an ordinary client with the browser's address
 * and the user's credentials, so the server enforces its ACLs and limits. Long operations advance one step for each HTTP request. Znode
 * content is inserted as text, never as markup.
 */
module io.zookit.console {
    requires io.zookit.export;
    requires io.zookit.json;
    requires io.zookit.model;
    requires io.zookit.spi;
    requires io.zookit.health;
    requires io.zookit.subtree;
    requires io.zookit.wire;
    requires org.slf4j;
    requires static org.jspecify;

    provides io.zookit.spi.management.ManagementProvider with
            io.zookit.console.ConsoleProvider;
}
