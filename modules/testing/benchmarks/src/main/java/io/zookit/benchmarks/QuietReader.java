package io.zookit.benchmarks;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/**
 * A client that sends one small read at a fixed interval. It does not wait for earlier responses, so a stall affects
 * as many samples as its length warrants.
 */
final class QuietReader implements AutoCloseable {
    private static final long INTERVAL_MILLIS = 10;

    private final ClientSocket socket;
    private final Queue<Long> sentNanos = new ConcurrentLinkedQueue<>();

    /**
     * The latencies of one measurement.
     *
     * @param disconnected whether the connection ended, or a response took more than a minute. The reads that were
     *     outstanding then count with the time until that moment
     */
    record Result(LatencyHistogram latencies, boolean disconnected) {}

    QuietReader(InetSocketAddress address) throws IOException {
        socket = ClientSocket.open(address);
    }

    /** Reads the root for some time, and waits for all responses. */
    Result measure(Duration duration) {
        long reads = duration.toMillis() / INTERVAL_MILLIS;
        FutureTask<Void> sender = new FutureTask<>(() -> send(reads));
        new Thread(sender, "quiet-reader").start();
        LatencyHistogram latencies = new LatencyHistogram();
        try {
            for (long read = 0; read < reads; read++) {
                socket.receiveSuccess();
                latencies.add(System.nanoTime() - sentNanos.remove());
            }
            return new Result(latencies, false);
        } catch (IOException ended) {
            long nowNanos = System.nanoTime();
            sentNanos.forEach(sent -> latencies.add(nowNanos - sent));
            return new Result(latencies, true);
        } finally {
            // If sending has failed, the connection has ended, which the result reports.
            sender.cancel(true);
        }
    }

    private Void send(long reads) throws IOException, InterruptedException {
        for (int xid = 1; xid <= reads; xid++) {
            sentNanos.add(System.nanoTime());
            socket.send(RequestFrames.of(Workload.GET, xid, "/", 0));
            TimeUnit.MILLISECONDS.sleep(INTERVAL_MILLIS);
        }
        return null;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
