package io.zookit.transport.selector;

import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import java.util.List;

/**
 * Settings of the selector transport.
 *
 * @param tcpKeepAlive whether TCP keepalive is enabled
 * @param closeTimeoutMillis how long a closing connection, or the whole transport, waits for the peer
 * @param partialRequestBytes the memory budget, across all connections, for request bytes that the pipeline has not
 *     consumed
 */
record SelectorSettings(boolean tcpKeepAlive, long closeTimeoutMillis, long partialRequestBytes) {
    static final List<Setting> DECLARED = List.of(
            new Setting(
                    "tcpKeepAlive",
                    "false",
                    "Whether the system probes connections that are silent for long.",
                    List.of("clientTcpKeepAlive")),
            new Setting(
                    "closeTimeoutMillis",
                    "5000",
                    "Milliseconds a closing connection waits for a client that does not take its last bytes.",
                    List.of("nio.shutdownTimeout")),
            new Setting(
                    "partialRequestBytes",
                    "0",
                    "Bytes of requests that have arrived in part, for all clients together, above which the connection with"
                            + " most of them is closed; 0 for a quarter of the heap."));

    static SelectorSettings read(Settings settings) {
        long partial = settings.number("partialRequestBytes", 0, Long.MAX_VALUE);
        return new SelectorSettings(
                settings.flag("tcpKeepAlive"),
                settings.number("closeTimeoutMillis", 0, 3_600_000),
                partial == 0 ? Runtime.getRuntime().maxMemory() / 4 : partial);
    }
}
