/**
 * JAAS logins and SASL exchanges for authenticating clients and servers. A Kerberos ticket is renewed on demand by logging in again, which
 * needs no renewal thread and no {@code kinit}.
 */
module io.zookit.sasl {
    requires java.security.jgss;
    requires transitive java.security.sasl;
    requires transitive io.zookit.spi;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.zookit.sasl;
}
