package io.zookit.transport.selector;

import io.zookit.spi.MemoryBudget;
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
            Setting.standard("tcpKeepAlive", "clientTcpKeepAlive"),
            Setting.standard("closeTimeoutMillis", "nio.shutdownTimeout"),
            new Setting(
                    "partialRequestBytes",
                    "0",
                    "The total size of partially received requests above which the connection with the most"
                            + " is closed; 0 means a quarter of the heap."));

    static SelectorSettings read(Settings settings, MemoryBudget memory) {
        long partial = settings.number("partialRequestBytes", 0, Long.MAX_VALUE);
        // The buffers are on the heap, so a lower limit of the direct memory does not apply.
        return new SelectorSettings(
                settings.flag("tcpKeepAlive"),
                settings.number("closeTimeoutMillis", 0, 3_600_000),
                partial == 0 ? MemoryBudget.of(memory.heapBytes()).inputBufferBytes() : partial);
    }
}
