/** A third-party authorization plugin that reads its rules from a file. */
module com.example.zookit.paths {
    requires io.zookit.spi;

    provides io.zookit.spi.authorization.AuthorizerProvider with
            com.example.zookit.paths.PathsAuthorizerProvider;
}
