package io.zookit.pipeline.memory.monitor;

import io.zookit.pipeline.memory.HeapSettings;

/** Sets the data limit in effect. Called on the state thread. */
public interface DataBudget {
    /** Replaces this server's own limit. */
    void own(HeapSettings heap);

    /** Sets the part of the pool that the data must leave on this server. */
    void demand(long bytes);
}
