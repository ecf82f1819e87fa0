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

/**
 * Limits the memory of the frames that are still arriving. A transport buffers a frame until it is complete, so the frame
 * reserves its announced length before the rest is read. Reservations are granted in order of arrival.
 *
 * <p>A slow frame must not keep others waiting. It gives up its reservation, and is then charged only for the bytes that have
 * arrived, in a separate budget. When that budget overflows, the connections whose frames have the fewest bytes are
 * reported, so that they can be closed. The other frames can then complete, even if those clients retry.
 *
 * <p>A frame is in one of four states until it is released. A slow frame never gets a reservation again.
 *
 * <pre>
 * state        flag        queue               next state
 * waiting      none        SizeClass.waiting   reserved, when it fits into its size class
 * reserved     isReserved  none                slow, when it arrives slowly while others wait
 * slow         isSlow      none                overflowing, when the slow frames exceed their budget
 * overflowing  isSlow      overflowing         slow, when they are within the budget again
 * </pre>
 *
 * <p>The connection of a frame in a queue is paused. Thread-safe.
 */
final class ArrivingFrames {
    private static final int MEDIUM_FRAME_BYTES = 64 << 10;

    /** A longer frame requires a raised {@code jute.maxbuffer}. */
    private static final int LARGE_FRAME_BYTES = 2 << 20;

    /** A frame is slow if it would need more checks than this, and gains less than {@link #FAST_BYTES} between two of them. */
    private static final int FRAME_CHECKS = 20;

    private static final int FAST_BYTES = 50 << 10;

    /** The consecutive slow checks after which a frame may lose its reservation. */
    private static final int RELEASE_CHECKS = 2;

    /** The same for a frame that needs more than half of the budget for slow frames, and so risks being closed there. */
    private static final int EXTENDED_RELEASE_CHECKS = 40;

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
        boolean isReserved;
        boolean isSlow;
        int receivedBytes;

        /** The received bytes at the previous check. */
        int checkedBytes;

        /** The number of consecutive checks that found the frame slow. */
        int slowChecks;

        Frame(ClientConnection connection, int length, SizeClass sizeClass) {
            this.connection = connection;
            this.length = length;
            this.sizeClass = sizeClass;
        }
    }

    private final MemoryAccount memory;
    private final SizeClass medium = new SizeClass(2);
    private final SizeClass large = new SizeClass(1);
    private final SizeClass huge = new SizeClass(2);
    private final List<SizeClass> sizeClasses = List.of(medium, large, huge);
    private final Map<ClientConnection, Frame> frames = new LinkedHashMap<>();

    /** The slow frames that are paused because their budget has overflowed. */
    private final Set<Frame> overflowing = new LinkedHashSet<>();

    private final List<Set<Frame>> queues = List.of(medium.waiting, large.waiting, huge.waiting, overflowing);
    private long slowBytes;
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
        slowBytes += frame.isSlow ? arrivedBytes - frame.receivedBytes : 0;
        frame.receivedBytes = arrivedBytes;
        if (!frame.isSlow && !frame.isReserved && frame.sizeClass.waiting.isEmpty() && fits(frame)) {
            reserve(frame);
        }
        boolean mayRead = frame.isSlow ? (arrivedBytes == length || !hasOverflowed(frame)) : frame.isReserved;
        if (!mayRead) {
            frame.connection.input().paused(true);
            (frame.isSlow ? overflowing : frame.sizeClass.waiting).add(frame);
            hasWaiters = true;
        }
        return mayRead;
    }

    private boolean hasOverflowed(Frame frame) {
        return slowBytes > memory.slowFrameBytesMax(frame.isDirect);
    }

    private SizeClass sizeClass(int length) {
        if (length <= MEDIUM_FRAME_BYTES) {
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
        frame.isReserved = true;
        frame.sizeClass.reservedBytes += frame.length;
    }

    private static void unreserve(Frame frame) {
        frame.sizeClass.reservedBytes -= frame.isReserved ? frame.length : 0;
        frame.isReserved = false;
    }

    /** Forgets the frame, if any, of a connection that is closed or whose frame has been decoded. */
    synchronized void release(ClientConnection connection) {
        Frame frame = frames.remove(connection);
        if (frame != null) {
            unreserve(frame);
            slowBytes -= frame.isSlow ? frame.receivedBytes : 0;
            frame.sizeClass.waiting.remove(frame);
            overflowing.remove(frame);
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
     * @return the connections that the caller must close
     */
    synchronized List<ClientConnection> check() {
        List<Frame> incompleteSlow = new ArrayList<>();
        long completeSlowBytes = 0;
        for (Frame frame : frames.values()) {
            if (!frame.connection.input().isPaused() || overflowing.contains(frame)) {
                measure(frame);
            }
            if (frame.isSlow && frame.receivedBytes < frame.length) {
                incompleteSlow.add(frame);
            } else if (frame.isSlow) {
                completeSlowBytes += frame.length;
            }
        }
        // Complete frames only wait for the server, so they are no reason to close a connection.
        incompleteSlow.sort(Comparator.comparingInt(frame -> frame.receivedBytes));
        List<ClientConnection> closing = new ArrayList<>();
        for (Frame frame : incompleteSlow) {
            if (slowBytes - completeSlowBytes > memory.slowFrameBytesMax(frame.isDirect)) {
                release(frame.connection);
                closing.add(frame.connection);
            }
        }
        return closing;
    }

    /** Measures the progress since the previous check, and takes the reservation from a slow frame that others wait for. */
    private void measure(Frame frame) {
        int gained = frame.receivedBytes - frame.checkedBytes;
        frame.checkedBytes = frame.receivedBytes;
        frame.slowChecks = gained < Math.min(FAST_BYTES, frame.length / FRAME_CHECKS) ? frame.slowChecks + 1 : 0;
        boolean dominatesSlowBudget = frame.length > memory.slowFrameBytesMax(frame.isDirect) / 2;
        if (frame.isReserved
                && !frame.sizeClass.waiting.isEmpty()
                && frame.slowChecks >= (dominatesSlowBudget ? EXTENDED_RELEASE_CHECKS : RELEASE_CHECKS)) {
            unreserve(frame);
            frame.isSlow = true;
            slowBytes += frame.receivedBytes;
        }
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
