package io.zookit.pipeline.stage.decode;

import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.memory.MemoryAccount;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Limits the memory of the frames that are still arriving. A transport buffers a frame until it is complete, so the frame
 * reserves its announced length before the rest is read. Reservations are granted in order of arrival.
 *
 * <p>A slow frame must not keep others waiting, so it exchanges its reservation for a place in a separate budget. While that budget has no
 * capacity for its whole length, it keeps the reservation, because its sender may only have paused, and no connection is closed.
 *
 * <p>The budget is overbooked once a connection cannot wait any longer, or the senders have proven to be slow. It then limits only the bytes that
 * have arrived. When it overflows, the connections whose frames have the fewest bytes are reported, so that they can be closed. The other frames
 * can then complete, even if those clients retry.
 *
 * <p>Thread-safe.
 */
final class ArrivingFrames {
    private static final int SMALL_FRAME_BYTES = 64 << 10;
    private static final int MEDIUM_FRAME_BYTES = 256 << 10;

    /** A longer frame requires a raised {@code jute.maxbuffer}. */
    private static final int LARGE_FRAME_BYTES = 2 << 20;

    /** A frame is slow if it would need more checks than this, and gains less than {@link #FAST_BYTES} between two of them. */
    private static final int FRAME_CHECKS = 20;

    private static final int FAST_BYTES = 50 << 10;

    /** The consecutive slow checks after which a frame may lose its reservation. */
    private static final int RELEASE_CHECKS = 2;

    /** The total of slow checks that distinguishes a slow sender from one that has paused. */
    private static final int SLOW_SENDER_CHECKS = 100;

    /** The states of a frame, in the only order in which it passes them. */
    private enum State {
        /** The frame is in the queue of its size class, and its connection is paused. */
        WAITING,
        RESERVED,
        SLOW
    }

    /** The reservations for one range of lengths. Separate queues keep frames from waiting behind much longer ones. */
    private static final class SizeClass {
        /** The class may reserve {@link MemoryAccount#arrivingBytesMax} divided by this number. */
        final int divisor;

        final Set<Frame> waiting = new LinkedHashSet<>();
        long reservedBytes;

        SizeClass(int divisor) {
            this.divisor = divisor;
        }
    }

    private static final class Frame {
        final ClientConnection connection;
        final int length;
        final SizeClass sizeClass;
        boolean isDirect;
        State state = State.WAITING;
        int receivedBytes;

        /** The received bytes at the previous check. */
        int checkedBytes;

        /** The number of consecutive checks that found the frame slow. */
        int slowChecks;

        int totalSlowChecks;

        Frame(ClientConnection connection, int length, SizeClass sizeClass) {
            this.connection = connection;
            this.length = length;
            this.sizeClass = sizeClass;
        }
    }

    private final MemoryAccount memory;
    private final SizeClass small = new SizeClass(4);
    private final SizeClass medium = new SizeClass(4);
    private final SizeClass large = new SizeClass(1);
    private final SizeClass huge = new SizeClass(2);
    private final List<SizeClass> sizeClasses = List.of(small, medium, large, huge);
    private final Map<ClientConnection, Frame> frames = new LinkedHashMap<>();

    /** The slow frames that are paused because their budget has overflowed. */
    private final Set<Frame> overflowing = new LinkedHashSet<>();

    private final List<Set<Frame>> queues =
            List.of(small.waiting, medium.waiting, large.waiting, huge.waiting, overflowing);

    /** The received bytes of the slow frames. */
    private long slowBytes;

    /** The announced lengths of the slow frames. */
    private long slowLengthBytes;

    /** Whether the slow frames may be unable to complete. Otherwise they all do, also if their budget has shrunk since. */
    private boolean isOverbooked;

    private volatile boolean hasWaiters;

    ArrivingFrames(MemoryAccount memory) {
        this.memory = memory;
    }

    /** Returns whether the current frame of a connection has been passed to {@link #admit} before. */
    synchronized boolean contains(ClientConnection connection) {
        return frames.containsKey(connection);
    }

    /**
     * Returns whether more of a frame may be read. If not, pauses its connection until {@link #admitWaiting} returns it.
     *
     * @param isDirect whether the received bytes are outside the heap
     */
    synchronized boolean admit(ClientConnection connection, int length, int receivedBytes, boolean isDirect) {
        Frame frame = frames.computeIfAbsent(connection, absent -> new Frame(connection, length, sizeClass(length)));
        frame.isDirect = isDirect;
        int arrivedBytes = Math.min(length, receivedBytes);
        boolean isSlow = frame.state == State.SLOW;
        slowBytes += isSlow ? arrivedBytes - frame.receivedBytes : 0;
        frame.receivedBytes = arrivedBytes;
        if (frame.state == State.WAITING && frame.sizeClass.waiting.isEmpty() && fits(frame)) {
            reserve(frame);
        }
        boolean mayRead = isSlow ? (arrivedBytes == length || !hasOverflowed(frame)) : frame.state == State.RESERVED;
        if (!mayRead) {
            frame.connection.input().paused(true);
            (isSlow ? overflowing : frame.sizeClass.waiting).add(frame);
            hasWaiters = true;
        }
        return mayRead;
    }

    private boolean hasOverflowed(Frame frame) {
        return isOverbooked && slowBytes > memory.slowFrameBytesMax(frame.isDirect);
    }

    private SizeClass sizeClass(int length) {
        if (length <= SMALL_FRAME_BYTES) {
            return small;
        } else if (length <= MEDIUM_FRAME_BYTES) {
            return medium;
        }
        return length <= LARGE_FRAME_BYTES ? large : huge;
    }

    /** Returns whether a frame fits into the budget of its size class. A frame that exceeds the whole budget is admitted alone. */
    private boolean fits(Frame frame) {
        long reserved = frame.sizeClass.reservedBytes;
        return reserved == 0 || reserved + frame.length <= memory.arrivingBytesMax() / frame.sizeClass.divisor;
    }

    private static void reserve(Frame frame) {
        frame.state = State.RESERVED;
        frame.sizeClass.reservedBytes += frame.length;
    }

    /** Forgets the frame, if any, of a connection that is closed or whose frame has been decoded. */
    synchronized void release(ClientConnection connection) {
        Frame frame = frames.remove(connection);
        if (frame == null) {
            return;
        }
        switch (frame.state) {
            case WAITING -> frame.sizeClass.waiting.remove(frame);
            case RESERVED -> frame.sizeClass.reservedBytes -= frame.length;
            case SLOW -> {
                slowBytes -= frame.receivedBytes;
                slowLengthBytes -= frame.length;
                isOverbooked &= slowLengthBytes > memory.slowFrameBytesMax(frame.isDirect);
                overflowing.remove(frame);
            }
        }
    }

    boolean hasWaiters() {
        return hasWaiters;
    }

    /** Returns the paused connections. */
    synchronized List<ClientConnection> waiting() {
        return queues.stream()
                .flatMap(Set::stream)
                .map(frame -> frame.connection)
                .toList();
    }

    /**
     * Takes the reservations from the slow frames that others wait for. Call every 50 ms; counting the calls keeps a pause of the
     * server from being mistaken for a slow client.
     *
     * @param canWait returns whether a paused connection is still far from its timeout
     * @return the connections that the caller must close
     */
    synchronized List<ClientConnection> check(Predicate<ClientConnection> canWait) {
        List<Frame> reading = frames.values().stream()
                .filter(frame -> !frame.connection.input().isPaused())
                .toList();
        reading.forEach(ArrivingFrames::measure);
        for (SizeClass sizeClass : sizeClasses) {
            if (!sizeClass.waiting.isEmpty()) {
                boolean mayOverbook = hasSlowSenders(sizeClass)
                        || !sizeClass.waiting.stream().allMatch(frame -> canWait.test(frame.connection));
                reading.stream()
                        .filter(frame -> frame.sizeClass == sizeClass && frame.state == State.RESERVED)
                        .filter(frame -> frame.slowChecks >= RELEASE_CHECKS)
                        .forEach(frame -> moveToSlowBudget(frame, mayOverbook));
            }
        }
        return releaseOverflow();
    }

    /** Measures the progress since the previous check. */
    private static void measure(Frame frame) {
        int gained = frame.receivedBytes - frame.checkedBytes;
        frame.checkedBytes = frame.receivedBytes;
        if (gained < Math.min(FAST_BYTES, frame.length / FRAME_CHECKS)) {
            frame.slowChecks++;
            frame.totalSlowChecks++;
        } else {
            frame.slowChecks = 0;
        }
    }

    /** Returns whether the frames of slow senders amount to half of the reservations of a class. A single frozen client rarely does. */
    private boolean hasSlowSenders(SizeClass sizeClass) {
        long lengthBytes = frames.values().stream()
                .filter(frame -> frame.sizeClass == sizeClass && frame.totalSlowChecks >= SLOW_SENDER_CHECKS)
                .mapToLong(frame -> frame.length)
                .sum();
        return lengthBytes > sizeClass.reservedBytes / 2;
    }

    private void moveToSlowBudget(Frame frame, boolean mayOverbook) {
        boolean fits = slowLengthBytes + frame.length <= memory.slowFrameBytesMax(frame.isDirect);
        if (fits || mayOverbook) {
            frame.state = State.SLOW;
            frame.sizeClass.reservedBytes -= frame.length;
            slowBytes += frame.receivedBytes;
            slowLengthBytes += frame.length;
            isOverbooked = !fits;
        }
    }

    /** Releases slow frames until the others are within their budget, and returns their connections. */
    private List<ClientConnection> releaseOverflow() {
        List<Frame> incompleteSlow = new ArrayList<>();
        long completeSlowBytes = 0;
        for (Frame frame : frames.values()) {
            if (frame.state == State.SLOW && frame.receivedBytes < frame.length) {
                incompleteSlow.add(frame);
            } else if (frame.state == State.SLOW) {
                completeSlowBytes += frame.length;
            }
        }
        // Complete frames only wait for the server, so they are no reason to close a connection.
        incompleteSlow.sort(Comparator.comparingInt(frame -> frame.receivedBytes));
        List<ClientConnection> closing = new ArrayList<>();
        for (Frame frame : incompleteSlow) {
            if (isOverbooked && slowBytes - completeSlowBytes > memory.slowFrameBytesMax(frame.isDirect)) {
                release(frame.connection);
                closing.add(frame.connection);
            }
        }
        return closing;
    }

    /** Returns the paused connections whose frames fit now. */
    synchronized List<ClientConnection> admitWaiting() {
        List<ClientConnection> admitted = new ArrayList<>();
        for (SizeClass sizeClass : sizeClasses) {
            for (Iterator<Frame> waiting = sizeClass.waiting.iterator(); waiting.hasNext(); ) {
                Frame next = waiting.next();
                if (!fits(next)) {
                    break;
                }
                waiting.remove();
                reserve(next);
                admitted.add(next.connection);
            }
        }
        if (!overflowing.isEmpty() && !hasOverflowed(overflowing.iterator().next())) {
            overflowing.forEach(frame -> admitted.add(frame.connection));
            overflowing.clear();
        }
        hasWaiters = queues.stream().anyMatch(queue -> !queue.isEmpty());
        return admitted;
    }
}
