package io.zookit.client;

/** Selects the threads on which a view of a {@link Client} delivers responses and events. */
enum Delivery {
    /** Responses and events on the callback thread. */
    QUEUED,
    /** Responses on the I/O thread, which only wakes the caller. Events on the callback thread. */
    BLOCKING,
    /** Responses and events on the I/O thread. */
    DIRECT
}
