package io.zookit.benchmarks;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Sends requests for the znodes of a {@link TreeShape}, in pipelined batches on one connection. Unlike the {@link
 * LoadDriver}, it encodes each request, and can therefore address any path.
 *
 * @param znodes the size of the tree
 */
record TreeLoad(TreeShape shape, int znodes) {
    /** The number of requests in flight that saturates a server. */
    static final int SATURATING = 512;

    /** The number of batches in flight, and thus the minimum number of requests in flight. */
    static final int BATCHES = 4;

    private static final int CREATES_PER_MULTI = 500;
    private static final int BUFFER_BYTES = 1 << 20;
    private static final int ERROR_OFFSET = 12;
    private static final int HEADER_BYTES = 16;

    /** The first integer in the response body of a failed multi, whose header reports no error. */
    private static final int FAILED_MULTI = -1;

    private record Batch(int end, long sentNanos) {}

    /** Returns a condition that holds for the given time after its first evaluation. */
    static IntPredicate during(Duration duration) {
        long[] began = new long[1];
        return sent -> {
            if (sent == 0) {
                began[0] = System.nanoTime();
            }
            return System.nanoTime() - began[0] < duration.toNanos();
        };
    }

    int fillTransactions() {
        return (znodes - 1) / CREATES_PER_MULTI + 1;
    }

    /** Creates the tree with large multis. */
    void fill(LoadTarget target) throws IOException {
        send(target, BATCHES, sent -> sent < fillTransactions(), number -> {
            int first = number * CREATES_PER_MULTI;
            return RequestFrames.multi(IntStream.range(first, first + Math.min(CREATES_PER_MULTI, znodes - first))
                    .mapToObj(index -> request(Workload.CREATE, index))
                    .toList());
        });
    }

    /** Returns whether the last znode of the tree exists. */
    boolean isFilled(LoadTarget target) throws IOException {
        try (ClientSocket socket = ClientSocket.open(target.address(0))) {
            boolean exists = socket.exists(shape.path(znodes - 1));
            socket.endSession(socket.lastXid());
            return exists;
        }
    }

    /** Reads or sets random znodes. A set keeps the data length. */
    LoadResult atRandom(LoadTarget target, Workload workload, int inFlight, IntPredicate continues) throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        return send(target, inFlight, continues, number -> request(workload, random.nextInt(znodes)));
    }

    ByteBuffer request(Workload workload, int index) {
        return RequestFrames.of(workload, 0, shape.path(index), shape.valueBytes(index));
    }

    /**
     * Sends numbered requests to the first server of a target, and waits for all responses.
     *
     * @param continues receives the number of requests sent so far, and returns whether to send another
     * @throws IOException if a request fails
     */
    static LoadResult send(LoadTarget target, int inFlight, IntPredicate continues, IntFunction<ByteBuffer> requests)
            throws IOException {
        return target.under(() -> {
            try (ClientSocket socket = ClientSocket.open(target.address(0))) {
                LatencyHistogram histogram = new LatencyHistogram();
                LoadMark begin = LoadMark.now(target.processes());
                int count = exchange(socket, inFlight / BATCHES, continues, requests, histogram);
                LoadWindow window = LoadMark.now(target.processes()).since(begin, count);
                socket.endSession(count);
                return window.result(histogram);
            }
        });
    }

    private static int exchange(
            ClientSocket socket,
            int batchSize,
            IntPredicate continues,
            IntFunction<ByteBuffer> requests,
            LatencyHistogram histogram)
            throws IOException {
        DataInputStream input =
                new DataInputStream(new BufferedInputStream(SecureAddress.input(socket.channel()), BUFFER_BYTES));
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        ArrayDeque<Batch> batches = new ArrayDeque<>();
        int sent = 0;
        int received = 0;
        boolean more = continues.test(0);
        while (more || !batches.isEmpty()) {
            buffer.clear();
            if (more && batches.size() < BATCHES) {
                for (int end = sent + batchSize; more && sent < end; more = continues.test(++sent)) {
                    buffer.put(requests.apply(sent).putInt(RequestFrames.XID_OFFSET, sent + 1));
                }
                batches.add(new Batch(sent, System.nanoTime()));
                socket.send(buffer.flip());
            } else {
                Batch oldest = batches.remove();
                while (received < oldest.end) {
                    receive(input, buffer, ++received);
                }
                histogram.add(System.nanoTime() - oldest.sentNanos);
            }
        }
        return sent;
    }

    private static void receive(DataInputStream input, ByteBuffer response, int xid) throws IOException {
        input.readFully(response.array(), response.arrayOffset(), Integer.BYTES);
        int length = response.getInt(0);
        if (length < HEADER_BYTES || length > response.capacity()) {
            throw new ProtocolException("the response to xid %d has %d bytes".formatted(xid, length));
        }
        input.readFully(response.array(), response.arrayOffset(), length);
        if (response.getInt(0) != xid || response.getInt(ERROR_OFFSET) != 0) {
            throw new ProtocolException("expected xid %d; the server sent xid %d and error %d"
                    .formatted(xid, response.getInt(0), response.getInt(ERROR_OFFSET)));
        }
        if (length > HEADER_BYTES && response.getInt(HEADER_BYTES) == FAILED_MULTI) {
            throw new ProtocolException("the multi with xid " + xid + " failed");
        }
    }
}
