package io.zookit.pipeline.ensemble;

import io.zookit.model.Id;
import io.zookit.operation.Limit;
import io.zookit.operation.LimitListener;
import io.zookit.pipeline.limits.MemoryAccount;
import io.zookit.spi.consensus.ForwardedRequest;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Holds the requests of learners that wait for proposal credits at the leader, and charges them to the memory account.
 *
 * <p>Requests keep their order of arrival, also across links: a learner that rejoins relies on its first sync following
 * the requests of its previous link. Each learner shares its own credits fairly before it forwards a request. The
 * leader cannot stop reading from a link, which also carries acknowledgements, so it refuses the large writes that do
 * not fit.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class LearnerRequestQueue {
    /** The heap of an entry, or of an identity, without its variable parts. */
    private static final int OVERHEAD_BYTES = 128;

    /** A write up to this size is always queued. The credits of the learners limit the number of such writes. */
    private static final int SMALL_WRITE_BYTES = 4_096;

    private record Entry(Runnable action, long bytes) {}

    private final ArrayDeque<Entry> entries = new ArrayDeque<>();
    private final MemoryAccount memory;
    private final LimitListener limits;

    public LearnerRequestQueue(MemoryAccount memory, LimitListener limits) {
        this.memory = memory;
        this.limits = limits;
    }

    /** Queues an action that retains little memory. */
    void add(Runnable action) {
        add(action, OVERHEAD_BYTES);
    }

    private void add(Runnable action, long bytes) {
        memory.chargeForwarded(bytes);
        entries.add(new Entry(action, bytes));
    }

    /** Queues an action that retains a write. Returns false if there is no memory for it. */
    boolean offer(ForwardedRequest write, Runnable action) {
        long bytes = heapBytes(write);
        if (bytes > SMALL_WRITE_BYTES && !entries.isEmpty() && !memory.admitsForwarded(bytes)) {
            limits.exceeded(
                    Limit.FORWARDED_BYTES,
                    () -> "the leader has no memory for a write of session 0x" + Long.toHexString(write.sessionId())
                            + " from another member. Give all members the same heap");
            return false;
        }
        add(action, bytes);
        return true;
    }

    private static long heapBytes(ForwardedRequest request) {
        long bytes = (long) OVERHEAD_BYTES + request.body().length;
        List<Id> ids = request.ids();
        if (ids != null) {
            for (Id id : ids) {
                bytes += OVERHEAD_BYTES + (long) Character.BYTES * id.id().length();
            }
        }
        return bytes;
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Removes and returns the oldest action. */
    Runnable remove() {
        Entry oldest = entries.remove();
        memory.chargeForwarded(-oldest.bytes());
        return oldest.action();
    }

    void clear() {
        while (!isEmpty()) {
            remove();
        }
    }
}
