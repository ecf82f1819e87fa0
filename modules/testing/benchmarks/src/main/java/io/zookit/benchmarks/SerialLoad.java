package io.zookit.benchmarks;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/**
 * The loads in which one client repeats an operation of several steps, and waits for each.
 *
 * @param target the servers whose CPU time is measured
 * @param leadIn the time for which the load runs before the window
 * @param measured the length of the window
 */
record SerialLoad(LoadTarget target, Duration leadIn, Duration measured) {
    @FunctionalInterface
    private interface Operation {
        void run(long number) throws IOException;
    }

    /** An operation is a {@code sync}, and a read after its response. */
    LoadResult syncAndRead(InetSocketAddress server) throws IOException {
        try (ClientSocket socket = ClientSocket.open(server)) {
            LoadResult result = measure(number -> {
                socket.call(RequestFrames.sync("/"));
                socket.call(RequestFrames.of(Workload.GET, 0, "/", 0));
            });
            socket.call(RequestFrames.closeSession(0));
            return result;
        }
    }

    /** An operation connects, creates a session, closes it and disconnects. */
    LoadResult newSessions(InetSocketAddress server) throws IOException {
        return measure(number -> {
            try (ClientSocket socket = ClientSocket.open(server)) {
                socket.call(RequestFrames.closeSession(0));
            }
        });
    }

    /** An operation connects to the next of the servers, resumes one session there, and disconnects. */
    LoadResult resumedSession(List<InetSocketAddress> servers) throws IOException {
        SessionKey session;
        try (ClientSocket socket = ClientSocket.open(servers.get(servers.size() - 1))) {
            session = socket.session();
        }
        LoadResult result = measure(number -> ClientSocket.resume(servers.get((int) (number % servers.size())), session)
                .close());
        try (ClientSocket socket = ClientSocket.resume(servers.get(0), session)) {
            socket.call(RequestFrames.closeSession(0));
        }
        return result;
    }

    private LoadResult measure(Operation operation) throws IOException {
        long leadInOperations = repeat(operation, 0, leadIn).total();
        LoadMark begin = LoadMark.now(target.processes());
        LatencyHistogram latencies = repeat(operation, leadInOperations, measured);
        return LoadMark.now(target.processes()).since(begin, latencies.total()).result(latencies);
    }

    private static LatencyHistogram repeat(Operation operation, long firstNumber, Duration duration)
            throws IOException {
        LatencyHistogram latencies = new LatencyHistogram();
        long end = System.nanoTime() + duration.toNanos();
        do {
            long began = System.nanoTime();
            operation.run(firstNumber + latencies.total());
            latencies.add(System.nanoTime() - began);
        } while (System.nanoTime() - end < 0);
        return latencies;
    }
}
