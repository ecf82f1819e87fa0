package io.zookit.assembly;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.stream.IntStream;

/**
 * Assigns loopback ports to the processes that tests start. Each JVM takes them from a range of its own below the
 * ephemeral ports, so no other test and no outgoing connection takes a port while its server is down. Thread-safe.
 */
final class Ports {
    private static final int FIRST = 12_000;
    private static final int END = 32_000;
    private static final int RANGE_SIZE = 1_000;

    /** Listens on the first port of the range until the JVM exits, which reserves the range. */
    private static final ServerSocket RESERVATION = reserveRange();

    private static int nextOffset = 1;

    private Ports() {}

    /** Returns a port on which no process listens. */
    static int free() {
        return freeSequence(1);
    }

    /** Returns the first of {@code count} consecutive free ports. The range is used in order, because earlier ports may not be bound yet. */
    static synchronized int freeSequence(int count) {
        for (int attempt = 0; attempt < RANGE_SIZE; attempt++) {
            if (nextOffset + count > RANGE_SIZE) {
                nextOffset = 1;
            }
            int first = RESERVATION.getLocalPort() + nextOffset;
            nextOffset += count;
            if (IntStream.range(first, first + count).allMatch(Ports::isFree)) {
                return first;
            }
        }
        throw new IllegalStateException("no free ports in the range that starts at " + RESERVATION.getLocalPort());
    }

    private static ServerSocket reserveRange() {
        for (int first = FIRST; first < END; first += RANGE_SIZE) {
            try {
                return listen(first);
            } catch (IOException reserved) {
                // Another JVM has this range.
            }
        }
        throw new IllegalStateException("all port ranges from " + FIRST + " to " + END + " are reserved");
    }

    private static boolean isFree(int port) {
        try {
            listen(port).close();
            return true;
        } catch (IOException inUse) {
            return false;
        }
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }
}
