module com.example.key {
    requires io.zookit.spi;

    provides io.zookit.spi.auth.AuthSchemeProvider with com.example.key.KeyProvider;
}
