package io.zookit.benchmarks;

import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/** Numbered paths of 90 characters that do not exist, and that clients watch in the capacity comparison. */
final class WatchedPaths {
    private static final String PREFIX = "/" + "w".repeat(79);
    private static final int EVENT_PATH_OFFSET = 12;

    private WatchedPaths() {}

    static List<String> range(int first, int end) {
        return IntStream.range(first, end).mapToObj(WatchedPaths::path).toList();
    }

    /** Makes each client watch all the paths. */
    static void watch(List<String> paths, List<ClientSocket> watchers) throws IOException {
        ByteBuffer request = RequestFrames.watchMissing(paths);
        for (ClientSocket watcher : watchers) {
            watcher.send(request.rewind());
        }
        for (ClientSocket watcher : watchers) {
            watcher.receiveSuccess();
        }
    }

    /** Creates and deletes a path, checks that each of its watchers receives the event, and sets the watches again. */
    static void verify(int index, List<ClientSocket> watchers) throws IOException {
        String path = path(index);
        ClientSocket writer = watchers.get(0);
        writer.sendNumbered(RequestFrames.multi(
                List.of(RequestFrames.createEphemeral(path, 0), RequestFrames.of(Workload.DELETE, 0, path, 0))));
        for (ClientSocket watcher : watchers) {
            // The event precedes the writer's response, so the writer reads a response here only if the multi failed or
            // the watch is lost.
            ByteBuffer event = watcher.receiveSuccess();
            ClientSocket.checkMulti(event);
            if (!event.position(EVENT_PATH_OFFSET).equals(StandardCharsets.US_ASCII.encode(path))) {
                throw new ProtocolException("watch " + index + " did not fire");
            }
        }
        writer.receiveMultiSuccess();
        watch(List.of(path), watchers);
    }

    private static String path(int index) {
        return PREFIX + (1_000_000_000L + index);
    }
}
