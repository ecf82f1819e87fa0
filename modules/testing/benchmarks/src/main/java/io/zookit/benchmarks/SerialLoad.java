package io.zookit.benchmarks;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * The loads in which one client repeats an operation of several steps, and waits for each.
 *
 * @param target the servers whose CPU time is measured
 * @param leadIn the time for which the load runs before the window
 * @param measured the length of the window
 */
record SerialLoad(LoadTarget target, Duration leadIn, Duration measured) {
    private static final Duration PAUSE = Duration.ofMillis(1);
    private static final int PAUSED_VALUE_BYTES = 100;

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

    /** An operation is one request for 100 bytes. The client pauses between them, as a script does, so the server goes idle. */
    LoadResult withPauses(InetSocketAddress server, Workload workload) throws IOException {
        String path = "/paused";
        try (ClientSocket socket = ClientSocket.open(server)) {
            socket.call(RequestFrames.of(Workload.CREATE, 0, path, PAUSED_VALUE_BYTES));
            LoadResult result =
                    measure(number -> socket.call(RequestFrames.of(workload, 0, path, PAUSED_VALUE_BYTES)), PAUSE);
            socket.delete(path);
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
        return measure(operation, Duration.ZERO);
    }

    private LoadResult measure(Operation operation, Duration pause) throws IOException {
        long leadInOperations = repeat(operation, 0, leadIn, pause).total();
        LoadMark begin = LoadMark.now(target.processes());
        LatencyHistogram latencies = repeat(operation, leadInOperations, measured, pause);
        return LoadMark.now(target.processes()).since(begin, latencies.total()).result(latencies);
    }

    private static LatencyHistogram repeat(Operation operation, long firstNumber, Duration duration, Duration pause)
            throws IOException {
        LatencyHistogram latencies = new LatencyHistogram();
        long end = System.nanoTime() + duration.toNanos();
        do {
            long began = System.nanoTime();
            operation.run(firstNumber + latencies.total());
            latencies.add(System.nanoTime() - began);
            LockSupport.parkNanos(pause.toNanos());
        } while (System.nanoTime() - end < 0);
        return latencies;
    }
}
