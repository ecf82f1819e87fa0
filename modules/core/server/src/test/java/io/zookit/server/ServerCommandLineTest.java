package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class ServerCommandLineTest {
    @Test
    void positionalArgumentsArePassedToTheConfiguration() {
        ServerCommandLine plain = ServerCommandLine.read("2181", "/data", "2000", "60");
        assertEquals(List.of("2181", "/data", "2000", "60"), plain.arguments());
        assertNull(plain.plugins());
        assertNull(plain.fourLetterCommand());
        assertFalse(plain.isHelpRequested() || plain.isVersionRequested() || plain.isPluginListRequested());
    }

    @Test
    void optionsAreAcceptedAnywhereWithAttachedOrSeparateValues() {
        ServerCommandLine mixed =
                ServerCommandLine.read("--plugins=a=b", "zoo.cfg", "--list-plugins", "--host", "-odd");
        assertEquals("a=b", mixed.plugins());
        assertEquals(List.of("zoo.cfg"), mixed.arguments());
        assertTrue(mixed.isPluginListRequested());
        assertEquals("-odd", mixed.host());
    }

    @Test
    void fourLetterCommandTargetsLocalhostByDefault() {
        ServerCommandLine srvr = ServerCommandLine.read("--word", "srvr");
        assertEquals("srvr 127.0.0.1 2181", srvr.fourLetterCommand() + " " + srvr.host() + " " + srvr.port());
        assertEquals(2182, ServerCommandLine.read("--port=2182").port());
    }

    @Test
    void helpAndVersionHaveShortNames() {
        assertTrue(ServerCommandLine.read("-h").isHelpRequested());
        assertTrue(ServerCommandLine.read("--help").isHelpRequested());
        assertTrue(ServerCommandLine.read("-V").isVersionRequested());
        assertTrue(ServerCommandLine.read("--version").isVersionRequested());
    }

    @Test
    void invalidArgumentsAreReported() {
        assertRefused("Unknown option: '--foo'", "--foo");
        assertRefused("Unknown option: '--list-plugins=3'", "--list-plugins=3");
        assertRefused("Missing required parameter for option '--port' (PORT)", "zoo.cfg", "--port");
        assertRefused("Invalid value for option '--port': 'x' is not an int", "--port", "x");
        assertRefused("option '--host' should be specified only once", "--host=a", "--host=b");
    }

    private static void assertRefused(String reason, String... args) {
        assertEquals(
                reason,
                assertThrows(IllegalArgumentException.class, () -> ServerCommandLine.read(args))
                        .getMessage());
    }
}
