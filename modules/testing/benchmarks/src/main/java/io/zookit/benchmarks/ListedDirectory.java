package io.zookit.benchmarks;

import java.io.IOException;
import java.util.stream.IntStream;

/**
 * A znode with many children, for the workloads that list it. Its name is its number of children. It is created on first
 * use and then kept, because creating it takes longer than a measurement.
 *
 * @param children the number of children
 */
record ListedDirectory(int children) {
    /** The largest listing that fits into the default {@code jute.maxbuffer} of a client, rounded down. */
    static final int MAX_CHILDREN = 45_000;

    private static final String ROOT = "/list";
    private static final int NAME_BYTES = 17;
    private static final int STAT_BYTES = 68;

    ListedDirectory {
        if (children < 1 || children > MAX_CHILDREN) {
            throw new IllegalArgumentException(
                    "a directory has 1 to %d children, not %d".formatted(MAX_CHILDREN, children));
        }
    }

    /** Returns the body length of the response to {@code getChildren2}. */
    static int bodyBytes(int children) {
        return Integer.BYTES + children * (Integer.BYTES + NAME_BYTES) + STAT_BYTES;
    }

    String path() {
        return ROOT + "/" + children;
    }

    String child(int number) {
        return "%s/member-%010d".formatted(path(), number);
    }

    /** Creates the directory and its children unless they exist. */
    void create(ClientSocket socket) throws IOException {
        socket.create(ROOT);
        socket.create(path());
        if (socket.countChildren(path()) != children) {
            socket.createAll(IntStream.range(0, children).mapToObj(this::child).toList());
        }
    }
}
