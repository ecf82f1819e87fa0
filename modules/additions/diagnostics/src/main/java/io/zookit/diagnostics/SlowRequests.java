package io.zookit.diagnostics;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The recent slow requests of a server. It keeps only the slowest few of each second, so that one burst does not displace all others. Not thread-safe. */
final class SlowRequests {
    /** The latency from which a request is slow. */
    static final long THRESHOLD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    static final int ENTRIES_MAX = 128;
    static final int PER_SECOND_MAX = 4;

    /**
     * Where a request has spent its time, in milliseconds.
     *
     * @param queue waiting for earlier requests, memory, a lease or a leader
     * @param disk waiting for this member's transaction log
     * @param quorum the rest of the wait for the commit, which includes the other members' disks
     * @param execution building the response
     */
    record Phases(long queue, long disk, long quorum, long execution) {
        long total() {
            return queue + disk + quorum + execution;
        }
    }

    /** One request, without its data. */
    record Entry(
            long wallMillis,
            long sessionId,
            String user,
            String address,
            String operation,
            @Nullable String path,
            Phases phases) {}

    private final ArrayDeque<Entry> earlier = new ArrayDeque<>();
    private final List<Entry> ofThisSecond = new ArrayList<>();
    private long second;

    /** Creates an empty list. */
    SlowRequests() {}

    /** Offers a request. Its entry is built only if it is kept. */
    void offer(long nowNanos, long totalMillis, Supplier<Entry> entry) {
        if (TimeUnit.NANOSECONDS.toSeconds(nowNanos) != second) {
            second = TimeUnit.NANOSECONDS.toSeconds(nowNanos);
            earlier.addAll(ofThisSecond);
            ofThisSecond.clear();
            while (earlier.size() > ENTRIES_MAX - PER_SECOND_MAX) {
                earlier.remove();
            }
        }
        if (ofThisSecond.size() == PER_SECOND_MAX) {
            if (totalMillis <= ofThisSecond.get(0).phases().total()) {
                return;
            }
            ofThisSecond.removeFirst();
        }
        ofThisSecond.add(entry.get());
        ofThisSecond.sort(Comparator.comparingLong(each -> each.phases().total()));
    }

    List<Entry> entries() {
        return Stream.concat(earlier.stream(), ofThisSecond.stream()).toList();
    }
}
