package io.zookit.benchmarks;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;

/** A client that keeps many requests in flight on one connection, from a thread of its own. */
final class HeavyClient implements AutoCloseable {
    private final ClientSocket socket;
    private final FutureTask<Double> throughput;
    private volatile boolean stopping;

    /** @param requests encodes the request with a given xid */
    HeavyClient(InetSocketAddress address, int inFlight, IntFunction<ByteBuffer> requests) throws IOException {
        socket = ClientSocket.open(address);
        throughput = new FutureTask<>(() -> run(inFlight, requests));
        new Thread(throughput, "heavy-client").start();
    }

    private double run(int inFlight, IntFunction<ByteBuffer> requests) throws IOException {
        long startNanos = System.nanoTime();
        int sent = 0;
        int received = 0;
        do {
            while (!stopping && sent - received < inFlight) {
                socket.send(requests.apply(++sent));
            }
            if (received < sent) {
                socket.receiveSuccess();
                received++;
            }
        } while (received < sent || !stopping);
        return received * 1e9 / (System.nanoTime() - startNanos);
    }

    /** Stops sending, waits for the outstanding responses, and returns the responses per second. */
    double stop() throws IOException, InterruptedException {
        stopping = true;
        try {
            return throughput.get();
        } catch (ExecutionException failure) {
            throw new IOException("the heavy client failed: " + failure.getCause(), failure);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
