package io.zookit.pipeline;

import io.zookit.monitoring.Statistics;
import io.zookit.monitoring.metrics.MetricRegistry;
import io.zookit.pipeline.limits.Limits;
import io.zookit.pipeline.memory.HeapSettings;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.memory.MemoryLimits;
import io.zookit.pipeline.stage.reply.ReplyStage;

/** Creates memory accounts, and stages that use one, for tests that do not depend on the heap. */
public final class Accounts {

    private Accounts() {}

    public static MemoryAccount of(long requestBytes, long outputBytes) {
        return new MemoryAccount(new MemoryLimits(
                HeapSettings.NONE.budget(), requestBytes, Limits.SMALL_REQUEST_BYTES, outputBytes, false));
    }

    public static MemoryAccount unlimited() {
        return of(Long.MAX_VALUE, Long.MAX_VALUE);
    }

    public static ReplyStage replies() {
        return new ReplyStage(new Statistics(new MetricRegistry()), unlimited(), (limit, message) -> {}, false);
    }
}
