/** Authentication with JSON Web Tokens. */
module io.zookit.auth.jwt {
    requires io.zookit.spi;
    requires com.nimbusds.jose.jwt;
    requires org.slf4j;
    requires static org.jspecify;

    provides io.zookit.spi.auth.AuthSchemeProvider with
            io.zookit.auth.jwt.JwtSchemeProvider;
}
