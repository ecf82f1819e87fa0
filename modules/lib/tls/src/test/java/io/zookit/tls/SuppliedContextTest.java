package io.zookit.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.pkitesting.X509Bundle;
import io.zookit.spi.ServerClock;
import io.zookit.spi.SettingException;
import io.zookit.tck.PluginUnderTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A class that supplies the TLS context instead of files. */
class SuppliedContextTest {
    private static ServerTls server(String className) {
        return ServerTls.open(
                PluginUnderTest.settings(ServerTls.settings("ssl."), Map.of(SuppliedContext.SETTING, className)),
                ServerClock.system(),
                "ssl.");
    }

    @Test
    void clientsConnectWithTheSuppliedContext() throws Exception {
        ServerTls server = server(OperatorContext.class.getName());
        X509Bundle own = KeyFiles.issued("client", OperatorContext.AUTHORITY);
        assertEquals(
                List.of(own.getCertificate()),
                Handshake.run(Handshake.client(OperatorContext.AUTHORITY, own), server.engine(KeyFiles.ANYWHERE)));
        server.refresh();
        assertTrue(server.health().expiring().isEmpty());
    }

    @Test
    void invalidSupplierClassIsReported() {
        assertRefused("com.example.Missing", "class not found. Add the jar to lib/ or to CLASSPATH");
        assertRefused("java.lang.String", "the class must be a java.util.function.Supplier of an SSLContext");
        assertRefused("java.lang.Math", "the class must be public and have a public no-argument constructor");
    }

    private static void assertRefused(String className, String reason) {
        SettingException refused = assertThrows(SettingException.class, () -> server(className));
        assertEquals(SuppliedContext.SETTING + ": " + reason, refused.getMessage());
    }
}
