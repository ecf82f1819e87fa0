package io.zookit.tck;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Applies calls to a {@link SimulatedDisk}, either immediately or in order under the test's control. Guarded by the
 * disk's lock.
 */
final class SlowCalls {
    /**
     * A pending call.
     *
     * @param isForce whether the call makes data durable
     */
    private record Call(boolean isForce, Runnable effect) {}

    /** The calls that have not reached the disk, oldest first. */
    private final Deque<Call> waiting = new ArrayDeque<>();

    private boolean holdsBack;

    void holdBack() {
        holdsBack = true;
    }

    void send(boolean isForce, Runnable effect) {
        if (holdsBack) {
            waiting.addLast(new Call(isForce, effect));
        } else {
            effect.run();
        }
    }

    boolean isForceNext() {
        return !waiting.isEmpty() && waiting.getFirst().isForce;
    }

    /** Applies one force, or all calls before the next force, and returns whether more are queued. */
    boolean letThrough() {
        Call first = waiting.pollFirst();
        if (first != null) {
            first.effect.run();
            while (!first.isForce && !waiting.isEmpty() && !waiting.getFirst().isForce) {
                waiting.removeFirst().effect.run();
            }
        }
        return !waiting.isEmpty();
    }
}
