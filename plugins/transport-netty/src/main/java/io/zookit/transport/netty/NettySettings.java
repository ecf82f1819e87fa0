package io.zookit.transport.netty;

import io.zookit.spi.MemoryBudget;
import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import io.zookit.tls.ServerTls;
import io.zookit.tls.SharedStores;
import io.zookit.wire.MembershipText;
import io.zookit.wire.ServerLine;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Settings of the Netty transport.
 *
 * @param threads the number of event loops, at least 1
 * @param polling the I/O multiplexing mechanism
 * @param tcpKeepAlive whether TCP keepalive is enabled
 * @param writeHighBytes reading from a connection pauses while more than this many copied bytes are waiting to be
 *     written to it; immutable bytes that are queued without a copy do not count
 * @param writeLowBytes reading resumes when at most this many copied bytes are pending
 * @param partialRequestBytes the memory budget for partially received requests
 * @param closeTimeoutMillis how long a closing connection, or the whole transport, waits for the peer
 * @param portUnification whether the client port accepts both plaintext and TLS
 * @param certReload whether changed keys and certificates are reloaded
 * @param firstByteMillis how long to wait for a client's first byte, which shows whether it uses TLS
 * @param handshakesMax the maximum number of concurrent TLS handshakes, or 0 for no limit
 */
record NettySettings(
        int threads,
        Polling polling,
        boolean tcpKeepAlive,
        long writeHighBytes,
        long writeLowBytes,
        long partialRequestBytes,
        long closeTimeoutMillis,
        boolean portUnification,
        boolean certReload,
        int firstByteMillis,
        int handshakesMax) {
    private static final long BYTES_MAX = 1L << 30;

    /** The direct memory for the read and write buffers of one event loop, which are allocated at startup. */
    private static final long LOOP_BYTES = (1 << 20) / 3;

    private static final String FIRST_BYTE = "ssl.handshakeDetectionTimeoutMillis";

    private static final List<Setting> OWN = List.of(
            new Setting(
                    "threads",
                    "0",
                    "The number of event loop threads, from 0 to 1024; 0 means half of the processors, but"
                            + " at least one. At most three threads are started for each 4 MB of direct memory."),
            new Setting(
                    "nativeTransport",
                    "auto",
                    "Whether to use epoll: auto uses it if it is available, on requires it, and off uses the"
                            + " JDK's selector."),
            Setting.standard("tcpKeepAlive", "clientTcpKeepAlive"),
            new Setting(
                    "writeHighBytes",
                    "262144",
                    "Reading from a client pauses while more than this many bytes are buffered for it."),
            new Setting(
                    "writeLowBytes",
                    "65536",
                    "Reading resumes when at most this many bytes are buffered; at most writeHighBytes."),
            new Setting(
                    "partialRequestBytes",
                    "0",
                    "The total size of partially received requests above which only a few are read at a"
                            + " time; 0 means half of the direct memory, at most half of the heap."),
            Setting.standard("closeTimeoutMillis", "nio.shutdownTimeout"),
            Setting.standard("portUnification", "client.portUnification"),
            Setting.standard("certReload", "client.certReload"),
            Setting.standard("outstandingHandshakeLimit", "netty.server.outstandingHandshake.limit"),
            Setting.standard(OpenSslEngines.SETTING, OpenSslEngines.SETTING),
            Setting.standard(FIRST_BYTE, FIRST_BYTE),
            Setting.standard("members", "server.N"),
            Setting.standard("serverId", "config.serverId"));

    static final List<Setting> DECLARED = Stream.of(OWN, ServerTls.settings("ssl."), SharedStores.settings())
            .flatMap(List::stream)
            .toList();

    /** The I/O multiplexing mechanism of the event loops. */
    enum Polling {
        /** Uses epoll if it is available, otherwise the JDK selector. */
        AUTO,
        /** Requires epoll and fails if it is unavailable. */
        ON,
        /** Uses the JDK selector. */
        OFF
    }

    /** Returns the hosts in this server's line, or none without quorum TLS. */
    static List<String> ownHosts(Settings settings) {
        if (!settings.flag("sslQuorum")) {
            return List.of();
        }
        String id = settings.text("serverId").orElse("");
        return MembershipText.parse(settings.text("members").orElse("")).servers().values().stream()
                .filter(server -> Long.toString(server.id()).equals(id))
                .flatMap(server -> server.addresses().stream())
                .map(ServerLine.Address::host)
                .toList();
    }

    static NettySettings read(Settings settings, MemoryBudget memory) {
        int configured = (int) settings.number("threads", 0, 1024);
        int wanted = configured > 0 ? configured : Runtime.getRuntime().availableProcessors() / 2;
        // Partial requests may take half of the direct memory, and the output needs some too.
        int threads = (int) Math.max(1, Math.min(wanted, memory.directBytes() / 4 / LOOP_BYTES));
        long high = settings.number("writeHighBytes", 1, BYTES_MAX);
        long low = settings.number("writeLowBytes", 0, BYTES_MAX);
        if (low > high) {
            throw settings.invalid("writeLowBytes", "expected at most writeHighBytes, which is " + high);
        }
        long partial = settings.number("partialRequestBytes", 0, Long.MAX_VALUE);
        return new NettySettings(
                threads,
                polling(settings),
                settings.flag("tcpKeepAlive"),
                high,
                low,
                partial == 0 ? 2 * memory.inputBufferBytes() : partial,
                settings.number("closeTimeoutMillis", 0, 3_600_000),
                settings.flag("portUnification"),
                settings.flag("certReload"),
                (int) settings.number(FIRST_BYTE, 1, Integer.MAX_VALUE),
                (int) settings.number("outstandingHandshakeLimit", 0, Integer.MAX_VALUE));
    }

    private static Polling polling(Settings settings) {
        return switch (settings.text("nativeTransport").orElse("auto").toLowerCase(Locale.ROOT)) {
            case "auto" -> Polling.AUTO;
            case "on" -> Polling.ON;
            case "off" -> Polling.OFF;
            default -> throw settings.invalid("nativeTransport", "expected auto, on or off");
        };
    }
}
