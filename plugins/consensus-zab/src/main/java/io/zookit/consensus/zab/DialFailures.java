package io.zookit.consensus.zab;

import io.zookit.consensus.zab.Sockets.Target;
import io.zookit.wire.Endpoint;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Warns about a member whose port stays unreachable. Short failures are normal during a start or an election. Thread-safe. */
final class DialFailures {
    static final long FIRST_MILLIS = 5_000;
    static final long REPEAT_MILLIS = 60_000;

    private final String port;
    private final LongSupplier clockMillis;
    private final Consumer<String> warningLog;
    private final Map<Long, Long> dueMillis = new HashMap<>();

    /** @param port the name of the port */
    DialFailures(String port, LongSupplier clockMillis, Consumer<String> warningLog) {
        this.port = port;
        this.clockMillis = clockMillis;
        this.warningLog = warningLog;
    }

    /** @param targets the member's addresses; empty for a server that is no member */
    synchronized void failed(long serverId, List<Target> targets, IOException failure) {
        long now = clockMillis.getAsLong();
        if (!targets.isEmpty() && now >= dueMillis.computeIfAbsent(serverId, id -> now + FIRST_MILLIS)) {
            dueMillis.put(serverId, now + REPEAT_MILLIS);
            warningLog.accept("Cannot connect to the " + port + " port of server " + serverId + " at "
                    + targets.stream()
                            .map(target -> new Endpoint(target.host(), target.port()).toString())
                            .collect(Collectors.joining(" or "))
                    + ": " + failure
                    + ". Check that server, its server.N entry and the firewall");
        }
    }

    synchronized void succeeded(long serverId) {
        dueMillis.remove(serverId);
    }
}
