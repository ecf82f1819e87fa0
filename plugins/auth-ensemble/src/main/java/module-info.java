/** Plugin for the {@code ensemble} scheme, which keeps clients from connecting to the wrong ensemble. */
module io.zookit.auth.ensemble {
    requires io.zookit.spi;
    requires static org.jspecify;

    provides io.zookit.spi.auth.AuthSchemeProvider with
            io.zookit.auth.ensemble.EnsembleSchemeProvider;
}
