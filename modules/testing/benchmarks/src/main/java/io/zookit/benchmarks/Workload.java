package io.zookit.benchmarks;

/** A kind of request that the driver sends, with its opcode and the body length of a successful response. */
public enum Workload {
    /** Reads the data of a znode. */
    GET(4),
    /** Reads the data of a znode that has a {@link DigestAcl}. */
    DIGEST(4),

    /** Replaces the data of a znode, whatever its version. */
    SET(5),

    /** Creates a persistent znode at a new path. */
    CREATE(1),

    /** Reads the stat of a znode. */
    EXISTS(3),

    /** Reads nine times out of ten, and sets once. */
    MIXED(0),

    /** Creates a persistent sequential znode. */
    SEQUENTIAL(1),

    /** Replaces the data of {@link #znodes} znodes in one transaction, which counts as one operation. */
    MULTI(14),

    /** Deletes the znodes of {@link #CREATE} and {@link #SEQUENTIAL} during cleanup. */
    DELETE(2);

    /**
     * The size of the header (type, flag, error) before each operation or result of a multi, and after the last one.
     */
    static final int MULTI_HEADER_BYTES = 9;

    private static final int STAT_BYTES = 68;
    private static final int MULTI_ZNODES = 10;
    private static final int MIXED_PERIOD = 10;

    private final int operation;

    Workload(int operation) {
        this.operation = operation;
    }

    int operation() {
        return operation;
    }

    /** Returns whether each request creates a znode. Other workloads cycle through existing znodes. */
    boolean makesZnodes() {
        return this == CREATE || this == SEQUENTIAL;
    }

    /** Returns the number of znodes that one request accesses. */
    int znodes() {
        return this == MULTI ? MULTI_ZNODES : 1;
    }

    /** Returns the number of requests after which the sequence of kinds repeats. */
    int period() {
        return this == MIXED ? MIXED_PERIOD : 1;
    }

    /** Returns the kind of the request with the given number, which varies only for a mixed workload. */
    Workload at(int number) {
        if (this != MIXED) {
            return this;
        }
        return number % MIXED_PERIOD == MIXED_PERIOD - 1 ? SET : GET;
    }

    /** Returns the body length of a successful response. */
    int replyBodyBytes(int valueBytes) {
        return switch (this) {
            case GET, DIGEST -> 4 + valueBytes + STAT_BYTES;
            case SET, EXISTS -> STAT_BYTES;
            case CREATE, SEQUENTIAL -> 4 + LoadPaths.ZNODE_BYTES;
            case MULTI -> MULTI_ZNODES * (MULTI_HEADER_BYTES + STAT_BYTES) + MULTI_HEADER_BYTES;
            case DELETE -> 0;
            case MIXED -> throw new IllegalArgumentException("each of the mixed requests has its own reply");
        };
    }
}
