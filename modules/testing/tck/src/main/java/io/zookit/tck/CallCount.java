package io.zookit.tck;

/** Counts the storage calls of one thread, so that an observing process can determine which call is in progress. */
class CallCount {
    private int begun;
    private int returned;

    /** Records the start of a call. */
    void before() {
        begun++;
    }

    /**
     * Records that a call has returned.
     *
     * @param promising whether the call guarantees that data is now durable
     */
    final void after(boolean promising) {
        returned++;
        if (promising) {
            promised();
        }
    }

    /**
     * The breakpoint at which {@link SuspendableProcess} suspends the process to simulate power loss after a call that
     * guarantees durability.
     */
    void promised() {}

    final int begun() {
        return begun;
    }

    final int returned() {
        return returned;
    }
}
