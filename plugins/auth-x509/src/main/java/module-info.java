/** Plugin for the {@code x509} scheme, which identifies clients by their TLS certificate. */
module io.zookit.auth.certificate {
    requires io.zookit.spi;
    requires org.slf4j;
    requires static org.jspecify;

    provides io.zookit.spi.auth.AuthSchemeProvider with
            io.zookit.auth.certificate.CertificateSchemeProvider;
}
