package io.zookit.transport.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.MemoryBudget;
import io.zookit.spi.Setting;
import io.zookit.spi.SettingException;
import io.zookit.spi.Settings;
import io.zookit.spi.transport.TransportProvider;
import io.zookit.tck.PluginUnderTest;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;

class NettySettingsTest {
    @Test
    void theServiceLoaderFindsTheProvider() {
        assertTrue(ServiceLoader.load(TransportProvider.class).stream()
                .anyMatch(provider -> provider.get().id().equals("netty")));
    }

    @Test
    void theDefaultsAreUsable() {
        NettySettings settings = read(settings(Map.of()));
        assertTrue(settings.threads() >= 1);
        assertEquals(NettySettings.Polling.AUTO, settings.polling());
        assertEquals(false, settings.tcpKeepAlive());
        assertTrue(settings.writeLowBytes() <= settings.writeHighBytes());
    }

    @Test
    void theStandardNamesAreAliases() {
        assertEquals(List.of("clientTcpKeepAlive"), declared("tcpKeepAlive").aliases());
        assertEquals(
                List.of("nio.shutdownTimeout"), declared("closeTimeoutMillis").aliases());
    }

    @Test
    void readsConfiguredValues() {
        NettySettings settings = read(settings(Map.of(
                "threads", "3",
                "nativeTransport", "OFF",
                "tcpKeepAlive", "true",
                "writeHighBytes", "10",
                "writeLowBytes", "10",
                "partialRequestBytes", "9",
                "closeTimeoutMillis", "7",
                "portUnification", "true",
                "certReload", "false",
                "ssl.handshakeDetectionTimeoutMillis", "5")));
        assertEquals(new NettySettings(3, NettySettings.Polling.OFF, true, 10, 10, 9, 7, true, false, 5, 0), settings);
    }

    @Test
    void unknownPollingModeIsRejected() {
        assertThrows(SettingException.class, () -> read(settings(Map.of("nativeTransport", "kqueue"))));
    }

    @Test
    void refusesALowMarkAboveTheHighOne() {
        SettingException failure = assertThrows(
                SettingException.class, () -> read(settings(Map.of("writeLowBytes", "11", "writeHighBytes", "10"))));
        assertTrue(failure.getMessage().contains("10"), failure.getMessage());
    }

    @Test
    void aBindFailureNamesAddressReasonAndRemedy() {
        InetSocketAddress address = InetSocketAddress.createUnresolved("zoo1", 2181);
        assertEquals(
                "Cannot listen on zoo1:2181: the host name cannot be resolved."
                        + " Correct clientPortAddress or the DNS configuration.",
                BindFailure.message(address, new BindException("whatever")));
        BindException translated = new BindException("Keine Angabe");
        InetAddress local = InetAddress.getLoopbackAddress();
        assertTrue(BindFailure.message(new InetSocketAddress(local, 2181), translated)
                .contains(":2181: the port is in use. Stop"));
        assertTrue(BindFailure.message(new InetSocketAddress(local, 81), translated)
                .contains("Keine Angabe. Choose a port above 1023"));
        // This address is reserved for documentation, so no machine has it.
        assertTrue(BindFailure.message(new InetSocketAddress("192.0.2.1", 2181), translated)
                .contains("does not belong to this machine"));
        assertTrue(BindFailure.message(new InetSocketAddress(local, 0), translated)
                .contains("Keine Angabe. Check clientPort"));
    }

    private static Setting declared(String name) {
        return NettySettings.DECLARED.stream()
                .filter(setting -> setting.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static Settings settings(Map<String, String> given) {
        return PluginUnderTest.settings(NettySettings.DECLARED, given);
    }

    private static NettySettings read(Settings settings) {
        return NettySettings.read(settings, MemoryBudget.ofThisJvm());
    }

    @Test
    void theDirectMemoryBoundsTheThreads() {
        Settings many = PluginUnderTest.settings(NettySettings.DECLARED, Map.of("threads", "1024"));
        assertEquals(96, NettySettings.read(many, MemoryBudget.of(128L << 20)).threads());
        assertEquals(
                1024, NettySettings.read(many, MemoryBudget.of(2048L << 20)).threads());
    }

    @Test
    void everyAddressOfTheOwnLineIsAHostForItsCertificate() {
        Map<String, String> given = Map.of(
                "members", "server.11=other:1:2\nserver.1=a:1:2|b:1:2;2181", "serverId", "1", "sslQuorum", "true");
        assertEquals(
                List.of("a", "b"), NettySettings.ownHosts(PluginUnderTest.settings(NettySettings.DECLARED, given)));
        assertEquals(List.of(), NettySettings.ownHosts(PluginUnderTest.settings(NettySettings.DECLARED, Map.of())));
    }
}
