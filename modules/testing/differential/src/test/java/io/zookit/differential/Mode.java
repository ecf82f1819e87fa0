package io.zookit.differential;

import java.util.List;

/** The test modes, with their shares of the requests. */
enum Mode {
    /** A client waits for each reply. */
    SERIAL(7, false, true),
    /** Clients send up to twenty requests before they read. */
    BURSTS(2, true, true),
    /** Like {@link #SERIAL}, with TTL znodes disabled. */
    WITHOUT_TTL(1, false, false);

    /** The number of requests after which the trees are compared and cleared. */
    static final int SLICE_REQUESTS = 1_000;

    final int tenths;
    final boolean bursts;
    final boolean extendedTypes;

    Mode(int tenths, boolean bursts, boolean extendedTypes) {
        this.tenths = tenths;
        this.bursts = bursts;
        this.extendedTypes = extendedTypes;
    }

    List<Step> steps(long seed) {
        return new StepGenerator(seed, bursts).steps(SLICE_REQUESTS);
    }
}
