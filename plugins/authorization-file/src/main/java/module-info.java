/**
 * Authorization by the rules in a file. A rule that never matches can leave a subtree open, so {@code Rule} accepts few characters outside
 * quotes, and rejects identities that no client can have.
 */
module io.zookit.authorization.file {
    requires io.zookit.spi;
    requires static org.jspecify;

    provides io.zookit.spi.authorization.AuthorizerProvider with
            io.zookit.authorization.file.FileAuthorizerProvider;
}
