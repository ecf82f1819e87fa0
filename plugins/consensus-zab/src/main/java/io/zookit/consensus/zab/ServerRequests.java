package io.zookit.consensus.zab;

import java.util.concurrent.Executor;

/**
 * Passes events from the request pipeline to the consensus {@link EventLoop}. If a batch of requests produces only a
 * few events, the pipeline's thread runs the loop itself and avoids a thread switch. More events are left to the loop's
 * own thread, so that both threads work in parallel. Not thread-safe; used only by the pipeline's state thread, which
 * executes requests.
 */
final class ServerRequests implements Executor {
    /** The most events that the state thread processes itself: one client write and one related event. */
    private static final int FEW = 2;

    private final EventLoop loop;
    private boolean reportsCycleEnds;
    private int waiting;

    ServerRequests(EventLoop loop) {
        this.loop = loop;
    }

    @Override
    public void execute(Runnable event) {
        if (reportsCycleEnds) {
            loop.enqueueRequest(event);
            waiting++;
        } else {
            loop.submit(event);
        }
    }

    /**
     * Ends a pipeline cycle and has its queued events processed. Once this method has been called, events wait for the
     * next call, so the pipeline must call it after every cycle.
     */
    void cycleEnded() {
        reportsCycleEnds = true;
        int events = waiting;
        waiting = 0;
        if (events > FEW) {
            loop.handOff();
        } else if (events > 0) {
            loop.runRequests();
        }
    }
}
