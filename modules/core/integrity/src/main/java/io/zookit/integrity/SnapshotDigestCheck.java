package io.zookit.integrity;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides about a snapshot whose checksums are valid, but whose content does not match its digest. After a memory error the
 * content is wrong, so an older snapshot and the log are preferred. But a bug in the digest affects every snapshot of every
 * member. If nothing can replace the snapshot, it is therefore used, and the state has a digest mismatch. Thread-safe.
 */
public final class SnapshotDigestCheck {
    private final boolean rejects;
    private volatile @Nullable String mismatch;

    private SnapshotDigestCheck(boolean rejects) {
        this.rejects = rejects;
    }

    /** Returns a check that treats a mismatch as corruption. */
    public static SnapshotDigestCheck rejecting() {
        return new SnapshotDigestCheck(true);
    }

    /** Runs a recovery. If it has rejected a snapshot and then fails, runs it again with a check that accepts a mismatch. */
    public static <T> T recover(Function<SnapshotDigestCheck, T> recovery) {
        SnapshotDigestCheck first = rejecting();
        try {
            return recovery.apply(first);
        } catch (CorruptStorageException failure) {
            if (!first.hasRejected()) {
                throw failure;
            }
            return recovery.apply(new SnapshotDigestCheck(false));
        }
    }

    /**
     * Compares the digest of a loaded snapshot with the recorded one, if there is one.
     *
     * @throws CorruptStorageException if the snapshot is rejected
     */
    public void compare(long zxid, @Nullable Long recorded, long computed) {
        if (recorded != null && recorded != computed) {
            report(zxid, "recorded digest " + recorded + ", computed digest " + computed);
        }
    }

    /**
     * Reports a mismatch.
     *
     * @throws CorruptStorageException if the snapshot is rejected
     */
    public void report(long zxid, String problem) {
        String text = "snapshot of " + Zxid.text(zxid) + ": " + problem;
        mismatch = text;
        if (rejects) {
            throw new CorruptStorageException(text);
        }
    }

    public boolean hasRejected() {
        return rejects && mismatch != null;
    }

    /** Returns the description of the mismatch that was accepted, if there is one. */
    public Optional<String> accepted() {
        return rejects ? Optional.empty() : Optional.ofNullable(mismatch);
    }
}
