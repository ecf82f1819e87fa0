/** Plugin for the {@code sasl} scheme, which authenticates with Kerberos (GSSAPI) or DIGEST-MD5. */
module io.zookit.auth.sasl {
    requires io.zookit.sasl;
    requires io.zookit.spi;
    requires java.security.jgss;
    requires org.slf4j;
    requires static org.jspecify;

    provides io.zookit.spi.auth.AuthSchemeProvider with
            io.zookit.auth.sasl.SaslSchemeProvider;
}
