package io.zookit.pipeline.arrival;

import com.lmax.disruptor.EventPoller;
import com.lmax.disruptor.RingBuffer;
import com.lmax.disruptor.YieldingWaitStrategy;
import java.util.function.Predicate;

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

    /** Returns the sequence of the newest claimed slot, which another thread may still be filling. */
    long publishedSequence() {
        return ring.getCursor();
    }

    /** Returns the sequence of the newest consumed event. */
    long consumedSequence() {
        return poller.getSequence().get();
    }

    /** Returns the number of free slots. */
    public long freeSlots() {
        return ring.remainingCapacity();
    }

    /**
     * Passes events to a consumer in order, until none is left or the consumer returns false.
     *
     * @param handler handles an event and returns whether to continue; it must not retain the event
     */
    public void poll(Predicate<RequestEvent> handler) {
        try {
            poller.poll((event, sequence, endOfBatch) -> {
                boolean more = handler.test(event);
                event.clear();
                return more;
            });
        } catch (RuntimeException bug) {
            throw bug;
        } catch (Exception impossible) {
            throw new IllegalStateException("unexpected checked exception", impossible);
        }
    }
}
