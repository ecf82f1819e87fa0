package io.zookit.snapshotting;

import io.zookit.model.Zxid;
import java.util.concurrent.atomic.AtomicLong;

/** The progress of a recovery. One thread updates it, and any thread may read it. */
public final class RecoveryProgress {
    private volatile long snapshotZxid;
    private volatile long lastZxid;
    private final AtomicLong znodes = new AtomicLong();
    private volatile long transactions;
    private volatile long zxid;

    /** Creates an instance that shows no progress. */
    public RecoveryProgress() {}

    /** Starts a recovery whose log ends at the given zxid. */
    public void begin(long logZxid) {
        lastZxid = logZxid;
        transactions = 0;
        zxid = 0;
    }

    /** Records that loading of a snapshot has started. */
    public void snapshot(long ofZxid) {
        snapshotZxid = ofZxid;
        znodes.set(0);
    }

    // The non-atomic increments are safe because there is only one writer. A lazy store needs no memory fence.
    public void znodes(int count) {
        znodes.lazySet(znodes.get() + count);
    }

    @SuppressWarnings("NonAtomicVolatileUpdate")
    public void transaction(long ofZxid) {
        transactions++;
        zxid = ofZxid;
    }

    /** Returns a one-line, human-readable description of the progress. */
    public String text() {
        String snapshot = snapshotZxid == 0 ? "" : znodes + " znodes of the snapshot of " + Zxid.text(snapshotZxid);
        String log = transactions == 0
                ? ""
                : transactions + " transactions of the log, up to " + Zxid.text(zxid) + " of " + Zxid.text(lastZxid);
        String both = snapshot + (snapshot.isEmpty() || log.isEmpty() ? "" : " and ") + log;
        return "reading the stored state" + (both.isEmpty() ? "" : ": " + both);
    }
}
