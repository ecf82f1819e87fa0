package io.zookit.pipeline.schedule;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides which thread does what a round of the consensus has left to the owner of the state. The thread of the consensus does little things
 * itself at the end of its round, and wakes another thread for many, which would keep it from its links.
 */
public final class OwnerVisits {
    /** One write, and what belongs to it. */
    private static final int PIECES_MAX = 3;

    private final Turns turns;
    /** How much was left since the last round has ended. */
    private final AtomicLong left = new AtomicLong();

    private volatile boolean saysWhenRoundsEnd;

    public OwnerVisits(Turns turns) {
        this.turns = turns;
    }

    /**
     * There is work for the owner. A consensus that does not say when its rounds end is not waited for.
     *
     * @param pieces how much, as far as it is known; it counts as one at least
     */
    public void announce(long pieces) {
        if (saysWhenRoundsEnd) {
            left.addAndGet(Math.max(1, pieces));
        } else {
            turns.request();
        }
    }

    /** A round of the consensus is over, and its thread holds nothing. From the first time on each round is relied on to end so. */
    public void roundEnded() {
        if (!saysWhenRoundsEnd) {
            saysWhenRoundsEnd = true;
            turns.request();
            return;
        }
        long pieces = left.get() == 0 ? 0 : left.getAndSet(0);
        if (pieces > PIECES_MAX) {
            turns.request();
        } else if (pieces > 0) {
            turns.visit();
        }
    }

    /** Whether the consensus tells of the end of each round, so that work can be left until then. */
    public boolean saysWhenRoundsEnd() {
        return saysWhenRoundsEnd;
    }
}
