package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Config;
import io.zookit.kernel.StartException;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.transport.TransportException;
import java.io.IOException;
import java.net.BindException;
import java.net.UnknownHostException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import javax.security.auth.login.LoginException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The output when the server or a command to a server fails. */
class MainTest {
    @Test
    void expectedFailureIsPrintedWithoutAStackTrace() {
        assertEquals("tickTime=0: expected more", Main.text(new StartException(List.of("tickTime=0: expected more"))));
        assertEquals("Connection refused", Main.text(new IOException("Connection refused")));
        assertEquals(
                "the server stopped by itself: java.io.IOException: disk",
                Main.text(new ServerFailedException(new IOException("disk"))));
    }

    /** A service manager restarts the server only after exit code 1. */
    @Test
    void transientFailureIsNotAConfigurationError() {
        assertEquals(1, Main.exitCode(new TransportException("2181 is in use", new BindException("in use"))));
        assertEquals(1, Main.exitCode(refused(new LoginException("no ticket"), new UnknownHostException("kdc"))));
        assertEquals(2, Main.exitCode(new StartException(List.of("tickTime=0: expected more"))));
        assertEquals(2, Main.exitCode(refused(new LoginException("no keyTab"), new NoSuchFileException("keyTab"))));
        assertEquals(
                2, Main.exitCode(new TransportException("no TLS", new UnsupportedOperationException("prepareSecure"))));
        assertEquals(3, Main.exitCode(new StorageException("the disk", new IOException("disk"))));
        assertEquals(
                "2181 is in use", Main.text(new TransportException("2181 is in use", new BindException("in use"))));
    }

    private static StartException refused(Throwable cause, Throwable below) {
        StartException refusal = new StartException(List.of("loginConfig"));
        refusal.initCause(cause.initCause(below));
        return refusal;
    }

    @Test
    void aServerWithAnUnresolvedNameExitsBeforeLoadingItsData(@TempDir Path directory) {
        for (String key : List.of("clientPortAddress", "secureClientPortAddress")) {
            Config config = Config.builder()
                    .dataDir(directory)
                    .set("clientPort", 0)
                    .set("secureClientPort", 1)
                    .set(key, "zk1.invalid")
                    .build();
            TransportException refused = assertThrows(TransportException.class, () -> ServerIdentity.of(config));
            assertTrue(
                    String.valueOf(refused.getMessage()).contains("zk1.invalid cannot be resolved"), refused::toString);
            assertEquals(1, Main.exitCode(refused));
        }
    }

    @Test
    void unexpectedFailureIncludesItsStackTrace() {
        String text = Main.text(new NullPointerException());
        assertTrue(text.startsWith("java.lang.NullPointerException"), text);
        assertTrue(text.contains("at io.zookit.server"), text);
        assertTrue(text.contains("MainTest.unexpectedFailureIncludesItsStackTrace"), text);
    }
}
