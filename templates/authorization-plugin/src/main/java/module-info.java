/** A third-party authorization plugin that gives each user a subtree. */
module com.example.zookit.paths {
    requires io.zookit.spi;

    provides io.zookit.spi.authorization.AuthorizerProvider with
            com.example.zookit.paths.PathsAuthorizerProvider;
}
