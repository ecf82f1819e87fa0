/** Plugin for the {@code ip} scheme, which identifies clients by address. */
module io.zookit.auth.ip {
    requires io.zookit.spi;
    requires static org.jspecify;

    provides io.zookit.spi.auth.AuthSchemeProvider with
            io.zookit.auth.ip.IpSchemeProvider;
}
