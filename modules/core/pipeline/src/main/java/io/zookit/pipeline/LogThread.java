package io.zookit.pipeline;

import com.lmax.disruptor.ExceptionHandler;
import com.lmax.disruptor.RingBuffer;
import io.zookit.pipeline.stage.log.LogEvent;
import io.zookit.pipeline.stage.log.LogStage;
import io.zookit.pipeline.thread.StateThread;
import io.zookit.pipeline.thread.Workers;

/** Runs the {@link LogStage} on the log ring. A disk error or a bug stops the server, so that nothing later is acknowledged. */
final class LogThread implements ExceptionHandler<LogEvent> {
    private final StateThread stateThread;
    private final Workers.RingReader reader;

    /** Attaches the stage to its ring, without starting the thread. */
    LogThread(Workers workers, RingBuffer<LogEvent> ring, LogStage stage, StateThread stateThread) {
        this.stateThread = stateThread;
        reader = workers.read("log", ring, stage, this);
    }

    void start() {
        reader.start();
    }

    void close() {
        reader.close();
    }

    @Override
    public void handleEventException(Throwable cause, long sequence, LogEvent event) {
        reader.halt();
        stateThread.fail("the transaction log", cause);
    }

    @Override
    public void handleOnStartException(Throwable cause) {
        stateThread.fail("the log thread", cause);
    }

    @Override
    public void handleOnShutdownException(Throwable cause) {
        stateThread.fail("the log thread", cause);
    }
}
