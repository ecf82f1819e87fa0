package io.zookit.integrity;

import java.util.OptionalLong;
import java.util.concurrent.CancellationException;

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
    boolean isDamageGone(InspectedData data, Runnable progress) {
        InspectedData.Extent extent = data.readState(() -> {
            if (cancelled) {
                throw new CancellationException("the repair has begun");
            }
            progress.run();
        });
        readableZxid = OptionalLong.of(extent.zxid());
        checkFindsDamage |= !extent.isIntact();
        return checkFindsDamage && extent.isIntact() && extent.zxid() >= requiredZxid;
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
