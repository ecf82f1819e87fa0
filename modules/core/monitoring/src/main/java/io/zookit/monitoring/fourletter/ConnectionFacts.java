package io.zookit.monitoring.fourletter;

import org.jspecify.annotations.Nullable;

/**
 * A snapshot of one connection's statistics.
 *
 * @param address the remote address as {@code /address:port}
 * @param port the local port that accepted the connection
 * @param reading whether requests are expected from it; false once it has sent a four-letter command
 * @param queued the number of outstanding requests
 * @param received the number of packets received
 * @param sent the number of responses and events sent
 * @param service the session statistics; {@code null} if the connection has no session
 */
public record ConnectionFacts(
        String address,
        int port,
        boolean reading,
        int queued,
        long received,
        long sent,
        @Nullable Service service) {

    /** Returns the session ID, or 0 if the connection has no session. */
    public long sessionId() {
        return service == null ? 0 : service.sessionId();
    }

    /**
     * The statistics of a session on one connection.
     *
     * @param lastOperation the short name of the last completed operation, or {@code NA} if there is none
     * @param establishedMillis the time the connection was accepted, since the Unix epoch
     * @param timeoutMillis the session timeout
     * @param lastXid the xid of the last request, or -1 if there is none
     * @param lastZxid the zxid of the last response, or -1 if there is none
     * @param lastReplyMillis the time of the last response on the monotonic clock, or 0 if there is none
     * @param lastLatencyMillis the latency of the last request
     * @param latency the latency of all requests since the last reset
     */
    public record Service(
            long sessionId,
            String lastOperation,
            long establishedMillis,
            int timeoutMillis,
            long lastXid,
            long lastZxid,
            long lastReplyMillis,
            long lastLatencyMillis,
            ServerFacts.Latency latency) {}

    /** Formats the connection for {@code stat}, without the session fields of {@link #detailed}. */
    String brief() {
        return summary() + ")\n";
    }

    /** Formats the connection for {@code cons}. */
    String detailed() {
        return service == null ? brief() : summary() + details(service) + ")\n";
    }

    private String summary() {
        return " " + address + (reading ? "[1]" : "[0]") + "(queued=" + queued + ",recved=" + received + ",sent="
                + sent;
    }

    private static String details(Service service) {
        return ",sid=" + TextFormats.session(service.sessionId)
                + ",lop=" + service.lastOperation
                + ",est=" + service.establishedMillis
                + ",to=" + service.timeoutMillis
                + (service.lastXid >= 0 ? ",lcxid=0x" + Long.toHexString(service.lastXid) : "")
                + ",lzxid=0x" + Long.toHexString(service.lastZxid)
                + ",lresp=" + service.lastReplyMillis
                + ",llat=" + service.lastLatencyMillis
                + ",minlat=" + service.latency.min()
                + ",avglat=" + (long) service.latency.average()
                + ",maxlat=" + service.latency.max();
    }
}
