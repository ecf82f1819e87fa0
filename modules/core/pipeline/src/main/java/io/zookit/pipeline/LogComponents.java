package io.zookit.pipeline;

import com.lmax.disruptor.RingBuffer;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.stage.log.LogEvent;
import io.zookit.pipeline.stage.log.LogQueue;
import io.zookit.pipeline.stage.log.LogStage;
import io.zookit.pipeline.stage.log.LogWaitStrategy;
import io.zookit.pipeline.stage.log.RecordRing;
import io.zookit.pipeline.state.ServerContext;

/** Builds the log ring and the LOG stage, which is its handler. */
final class LogComponents {
    final RecordRing records;
    final LogQueue queue;
    final LogStage stage;
    final RingBuffer<LogEvent> ring;

    LogComponents(PipelineParts parts, ServerContext server, int slots) {
        LogWaitStrategy wait = new LogWaitStrategy();
        // There is one producer at a time, but not always the same thread, so the ring is for many producers.
        ring = RingBuffer.createMultiProducer(LogEvent::new, slots, wait);
        // Records that are sent to other servers outlive their append, so each needs its own array.
        records = new RecordRing(server.role().isStandalone() ? RecordRing.BYTES : 0);
        queue = new LogQueue(ring, wait, records, parts.workers()::pause);
        stage = new LogStage(
                parts.storage().log(),
                parts.consensus(),
                server.clock(),
                server.statistics().logStalls(),
                server.metrics(),
                records);
    }
}
