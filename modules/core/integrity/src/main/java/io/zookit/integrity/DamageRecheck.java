package io.zookit.integrity;

import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides whether the damage that the startup has found is gone, for example after a transient read error. Only one thread at a
 * time may call {@link #isDamageGone}. The other methods are thread-safe.
 *
 * <p>A waiting member checks every five seconds, or less often if its files are large.
 */
final class DamageRecheck {
    /** What the data must reach before the damage counts as gone. Otherwise deleting the files would end the wait. */
    private final long requiredZxid;

    private boolean checkFindsDamage;
    private volatile boolean cancelled;
    private volatile OptionalLong readableZxid = OptionalLong.empty();

    /**
     * @param checkFindsDamage whether reading the files is known to find the damage. If only building the tree or a write finds
     *     it, a clean check proves nothing
     */
    DamageRecheck(long durableZxid, boolean checkFindsDamage) {
        this.requiredZxid = Math.max(durableZxid, 1);
        this.checkFindsDamage = checkFindsDamage;
    }

    /**
     * Reads the files that a restart needs, and updates {@link #readableZxid}.
     *
     * @param progress runs for each record, and may throw an exception to abort the check
     * @throws CancellationException if {@link #cancel} is called meanwhile
     */
    boolean isDamageGone(InspectedData data, IntegrityOptions options, Runnable progress) {
        Runnable checkpoint = () -> {
            if (cancelled) {
                throw new CancellationException("the repair has begun");
            }
            progress.run();
        };
        AtomicLong reached = new AtomicLong();
        boolean isReadable = data.readable()
                .map(storage -> new IntegrityCheck(storage, options).state(checkpoint, reached::set))
                .filter(found -> found.stream().noneMatch(damage -> damage.cost() == Damage.Cost.STATE))
                .isPresent();
        boolean isIntact = isReadable && data.lostState().isEmpty();
        readableZxid = OptionalLong.of(reached.get());
        checkFindsDamage |= !isIntact;
        return checkFindsDamage && isIntact && reached.get() >= requiredZxid;
    }

    /** Returns how far the last check could read. */
    OptionalLong readableZxid() {
        return readableZxid;
    }

    /** Ends the checks permanently, because even a failed repair may have moved some of the files. */
    void cancel() {
        cancelled = true;
    }

    boolean isCancelled() {
        return cancelled;
    }
}
