package io.zookit.pipeline.memory.monitor;

import io.zookit.pipeline.memory.HeapSettings;

/** Sets the data limit in effect. Called on the state thread. */
public interface DataBudget {
    /** Replaces this server's own limit. */
    void own(HeapSettings heap);

    /** Sets the amount by which this server's limit is lowered, if it is the default one. */
    void withhold(long bytes);
}
