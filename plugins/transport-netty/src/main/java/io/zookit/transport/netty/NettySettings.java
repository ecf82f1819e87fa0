package io.zookit.transport.netty;

import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import io.zookit.tls.ServerTls;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Settings of the Netty transport.
 *
 * @param threads the number of event loops, at least 1
 * @param polling the I/O multiplexing mechanism
 * @param tcpKeepAlive whether TCP keepalive is enabled
 * @param writeHighBytes reading from a connection pauses while more than this many copied bytes are pending
 * @param writeLowBytes reading resumes when at most this many copied bytes are pending
 * @param partialRequestBytes the memory budget for partially received requests
 * @param closeTimeoutMillis how long a closing connection, or the whole transport, waits for the peer
 * @param portUnification whether the client port accepts both plaintext and TLS
 * @param certReload whether changed keys and certificates are reloaded
 * @param firstByteMillis how long to wait for a client's first byte, which shows whether it uses TLS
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
        int firstByteMillis) {
    private static final long BYTES_MAX = 1L << 30;
    /** The default budget is a quarter of the heap size, which by default is also the limit for direct memory. */
    private static final int PARTIAL_REQUESTS_SHARE = 4;

    private static final String FIRST_BYTE = "ssl.handshakeDetectionTimeoutMillis";

    private static final List<Setting> OWN = List.of(
            new Setting(
                    "threads",
                    "0",
                    "Number of event loop threads, 0 to 1024; 0 for half of the processors, at least one."),
            new Setting(
                    "nativeTransport",
                    "auto",
                    "auto uses epoll where the system has it, on insists on it, off uses the selector of the JDK."),
            new Setting(
                    "tcpKeepAlive",
                    "false",
                    "Whether the system probes connections that are silent for long.",
                    List.of("clientTcpKeepAlive")),
            new Setting(
                    "writeHighBytes",
                    "262144",
                    "Reading from a client pauses while more bytes than this were copied for it and wait to be written."),
            new Setting(
                    "writeLowBytes",
                    "65536",
                    "Reading goes on when no more bytes than this wait; at most writeHighBytes."),
            new Setting(
                    "partialRequestBytes",
                    "0",
                    "Bytes of requests that have arrived in part, for all clients together, above which only a few are read to"
                            + " their end at a time; 0 for a quarter of the heap."),
            new Setting(
                    "closeTimeoutMillis",
                    "5000",
                    "Milliseconds a closing connection waits for a client that does not take its last bytes.",
                    List.of("nio.shutdownTimeout")),
            new Setting(
                    "portUnification",
                    "false",
                    "Whether the client port takes clients by TLS and others.",
                    List.of("client.portUnification")),
            new Setting(
                    "certReload",
                    "true",
                    "Whether changed files of keys and certificates count without a restart.",
                    List.of("client.certReload")),
            new Setting(
                    FIRST_BYTE,
                    "5000",
                    "Milliseconds a client may be silent on a port for TLS; on one for both kinds it then counts as one without.",
                    List.of(FIRST_BYTE)));

    static final List<Setting> DECLARED =
            Stream.of(OWN, ServerTls.settings("ssl.")).flatMap(List::stream).toList();

    /** The I/O multiplexing mechanism of the event loops. */
    enum Polling {
        /** Uses epoll if it is available, otherwise the JDK selector. */
        AUTO,
        /** Requires epoll and fails if it is unavailable. */
        ON,
        /** Uses the JDK selector. */
        OFF
    }

    static NettySettings read(Settings settings) {
        int asked = (int) settings.number("threads", 0, 1024);
        int threads = asked > 0 ? asked : Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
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
                partial == 0 ? Runtime.getRuntime().maxMemory() / PARTIAL_REQUESTS_SHARE : partial,
                settings.number("closeTimeoutMillis", 0, 3_600_000),
                settings.flag("portUnification"),
                settings.flag("certReload"),
                (int) settings.number(FIRST_BYTE, 1, Integer.MAX_VALUE));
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
