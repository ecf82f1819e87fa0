package io.zookit.pipeline.member.write;

import io.zookit.model.Id;
import io.zookit.operation.Limit;
import io.zookit.operation.LimitListener;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.spi.consensus.ForwardedRequest;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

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

    /** A larger array can leave up to half of its heap region unused, so it counts as the next power of two. */
    private static final int DENSE_ARRAY_BYTES = 256 << 10;

    private record Entry(LearnerRequest request, long bytes, long sessionId) {}

    /** The number of large writes in the queue, by session id. */
    private final Map<Long, Integer> largeWrites = new HashMap<>();

    private final ArrayDeque<Entry> entries = new ArrayDeque<>();
    private final MemoryAccount memory;
    private final LimitListener limits;

    public LearnerRequestQueue(MemoryAccount memory, LimitListener limits) {
        this.memory = memory;
        this.limits = limits;
    }

    /** Queues a request that retains little memory. */
    void add(LearnerRequest request) {
        add(request, OVERHEAD_BYTES, 0);
    }

    private void add(LearnerRequest request, long bytes, long sessionId) {
        memory.chargeForwarded(bytes);
        entries.add(new Entry(request, bytes, sessionId));
        if (bytes > SMALL_WRITE_BYTES) {
            largeWrites.merge(sessionId, 1, Integer::sum);
        }
    }

    /** Queues a request, and charges it with the size in which it was forwarded. Returns false if there is no memory for it. */
    boolean offer(ForwardedRequest write, LearnerRequest request) {
        long bytes = heapBytes(write);
        if (bytes > SMALL_WRITE_BYTES
                && !entries.isEmpty()
                && !memory.admitsForwarded(bytes, largeWrites.containsKey(write.sessionId()))) {
            limits.exceeded(
                    Limit.FORWARDED_BYTES,
                    () -> "the leader has no memory for a write of session 0x" + Long.toHexString(write.sessionId())
                            + " from another member. Increase the heap, or pipeline fewer large writes");
            return false;
        }
        add(request, bytes, write.sessionId());
        return true;
    }

    private static long heapBytes(ForwardedRequest request) {
        long bytes = (long) OVERHEAD_BYTES + request.body().length;
        if (bytes > DENSE_ARRAY_BYTES) {
            bytes = 2 * Long.highestOneBit(bytes - 1);
        }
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

    /** Removes and returns the oldest request. */
    LearnerRequest remove() {
        Entry oldest = entries.remove();
        memory.chargeForwarded(-oldest.bytes());
        if (oldest.bytes() > SMALL_WRITE_BYTES) {
            largeWrites.computeIfPresent(oldest.sessionId(), (session, count) -> count == 1 ? null : count - 1);
        }
        return oldest.request();
    }

    void clear() {
        while (!isEmpty()) {
            remove();
        }
    }
}
