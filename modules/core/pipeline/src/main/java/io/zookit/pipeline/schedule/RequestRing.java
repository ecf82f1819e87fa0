package io.zookit.pipeline.schedule;

import com.lmax.disruptor.EventPoller;
import com.lmax.disruptor.RingBuffer;
import com.lmax.disruptor.YieldingWaitStrategy;
import java.util.function.Consumer;

/** The ring buffer that carries requests from many producer threads to the state thread, which polls it. */
public final class RequestRing {
    private final RingBuffer<RequestEvent> ring;
    private final EventPoller<RequestEvent> poller;

    /**
     * Creates the ring.
     *
     * @param size the number of slots, a power of two
     */
    public RequestRing(int size) {
        // The default wait strategy would acquire a monitor for each request.
        this.ring = RingBuffer.createMultiProducer(RequestEvent::new, size, new YieldingWaitStrategy());
        this.poller = ring.newPoller();
        ring.addGatingSequences(poller.getSequence());
    }

    /** Returns the ring buffer to which producers publish. */
    public RingBuffer<RequestEvent> ring() {
        return ring;
    }

    /**
     * Passes the published events to a consumer, in order.
     *
     * @param handler handles an event; it must not retain the event
     */
    public void drain(Consumer<RequestEvent> handler) {
        try {
            poller.poll((event, sequence, endOfBatch) -> {
                handler.accept(event);
                event.clear();
                return true;
            });
        } catch (RuntimeException bug) {
            throw bug;
        } catch (Exception impossible) {
            throw new IllegalStateException("unexpected checked exception", impossible);
        }
    }
}
