package io.zookit.benchmarks;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;

/**
 * Sets and measures the delays of the network and of file syncs. This process must run under {@code delayed-network.c}, and
 * the servers preload {@code slow-disk.c}. Both are controlled through files in one directory.
 */
final class InjectedDelays {
    private static final int NETWORK_FIELDS = 3;
    private static final int DELAY_NANOS_FIELD = 0;
    private static final int PACKETS_FIELD = 1;
    private static final int HELD_NANOS_FIELD = 2;
    private static final int SYNC_FIELDS = 2;
    private static final int SYNCS_FIELD = 0;
    private static final int SYNC_MICROS_FIELD = 1;
    private static final long PROBE_INTERVAL_MILLIS = 10;
    private static final int PROBE_TIMEOUT_MILLIS = 10_000;

    private final Path directory;
    private final LongBuffer network;

    /** The number and the total delay of all processes' packets, and of one ensemble's file syncs. */
    record Totals(long packets, long heldNanos, long syncs, long syncMicros) {
        Totals since(Totals earlier) {
            return new Totals(
                    packets - earlier.packets,
                    heldNanos - earlier.heldNanos,
                    syncs - earlier.syncs,
                    syncMicros - earlier.syncMicros);
        }

        double meanHeldMicros() {
            return heldNanos / 1_000.0 / packets;
        }

        double meanSyncMicros() {
            return (double) syncMicros / syncs;
        }
    }

    /** @param directory contains {@code slow-disk.so}, and the file {@code network} that {@code delayed-network} created */
    InjectedDelays(Path directory) throws IOException {
        this.directory = directory.toAbsolutePath();
        try (FileChannel file = FileChannel.open(directory.resolve("network"), READ, WRITE)) {
            network = file.map(FileChannel.MapMode.READ_WRITE, 0, NETWORK_FIELDS * Long.BYTES)
                    .order(ByteOrder.nativeOrder())
                    .asLongBuffer();
        }
        setSyncMicros(0);
    }

    /** Returns a command whose file syncs are replaced with the delay, and which otherwise never waits for the disk. */
    ServerCommand applyTo(ServerCommand command) throws IOException {
        String name = command.name();
        Path totals = Files.write(totalsFile(name), new byte[SYNC_FIELDS * Long.BYTES]);
        ServerCommand delayed = command.with(
                        name, "LD_PRELOAD", directory.resolve("slow-disk.so").toString())
                .with(name, "SYNC_MILLIS_FILE", syncMillisFile().toString())
                .with(name, "SYNC_TOTALS_FILE", totals.toString());
        return command.isZookit() ? delayed.withSetting("storage.mapdb.directWrites", "no") : delayed;
    }

    void setSyncMicros(int micros) throws IOException {
        Path next = Files.writeString(
                directory.resolve("sync-millis.new"), String.format(Locale.ROOT, "%.3f", micros / 1_000.0));
        Files.move(next, syncMillisFile(), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Sets the time for which each packet is held. */
    void setTripMicros(int micros) {
        network.put(DELAY_NANOS_FIELD, micros * 1_000L);
    }

    /**
     * Returns the median time of a one-way trip: half of a TCP handshake, to which the kernel responds as to a ping. Thread-safe.
     *
     * @param continues decides, from the number of probes so far, whether to send another
     */
    static double probeTripMicros(IntPredicate continues) throws IOException, InterruptedException {
        List<Long> roundTripNanos = new ArrayList<>();
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            listener.setSoTimeout(PROBE_TIMEOUT_MILLIS);
            do {
                try (Socket socket = new Socket()) {
                    // Closing sends a reset, which leaves no port in TIME_WAIT.
                    socket.setSoLinger(true, 0);
                    long began = System.nanoTime();
                    socket.connect(listener.getLocalSocketAddress(), PROBE_TIMEOUT_MILLIS);
                    roundTripNanos.add(System.nanoTime() - began);
                    listener.accept().close();
                }
                Thread.sleep(PROBE_INTERVAL_MILLIS);
            } while (continues.test(roundTripNanos.size()));
        }
        return Median.of(roundTripNanos, nanos -> nanos / 2_000.0);
    }

    /** Returns the totals since the start, for a server that was passed to {@link #applyTo}. */
    Totals totals(String server) throws IOException {
        LongBuffer syncs = ByteBuffer.wrap(Files.readAllBytes(totalsFile(server)))
                .order(ByteOrder.nativeOrder())
                .asLongBuffer();
        return new Totals(
                network.get(PACKETS_FIELD),
                network.get(HELD_NANOS_FIELD),
                syncs.get(SYNCS_FIELD),
                syncs.get(SYNC_MICROS_FIELD));
    }

    private Path syncMillisFile() {
        return directory.resolve("sync-millis");
    }

    private Path totalsFile(String server) {
        return directory.resolve("sync-totals-" + server);
    }
}
