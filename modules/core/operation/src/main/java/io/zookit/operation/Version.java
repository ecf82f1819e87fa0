package io.zookit.operation;

/** The version check of conditional writes. */
final class Version {
    /** The expected version that matches any actual version. */
    private static final int ANY = -1;

    private Version() {}

    static boolean matches(int expected, int actual) {
        return expected == ANY || expected == actual;
    }

    /**
     * Returns the version after a change. When the counter wraps around, it skips -1, because in a conditional write -1
     * means "any version".
     */
    static int next(int version) {
        return version + 1 == ANY ? 0 : version + 1;
    }
}
