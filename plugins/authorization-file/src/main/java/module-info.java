/** Authorization by the rules in a file. */
module io.zookit.authorization.file {
    requires io.zookit.spi;
    requires static org.jspecify;

    provides io.zookit.spi.authorization.AuthorizerProvider with
            io.zookit.authorization.file.FileAuthorizerProvider;
}
