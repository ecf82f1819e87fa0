package io.zookit.transport.netty;

import org.junit.jupiter.api.Tag;

/** Repeats the TLS connection tests with BoringSSL. */
@Tag("slow")
class OpenSslConnectionTest extends SecureConnectionTest {
    OpenSslConnectionTest() throws Exception {}

    @Override
    String provider() {
        return "OPENSSL";
    }
}
