package io.zookit.backup;

import io.zookit.client.Change;
import io.zookit.client.Client;
import io.zookit.client.Data;
import io.zookit.model.ErrorCode;
import io.zookit.model.RestorePaths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Raises the data versions of restored znodes above those in the backup, because clients use versions as unique, increasing numbers. */
final class VersionAdvance {
    private static final String MAY_REPEAT = "Numbers that clients derive from these versions may repeat.";

    private final RestoreTarget target;

    private final int margin;
    private final ZnodeTally notRaised = new ZnodeTally();
    private final ZnodeTally withoutMargin = new ZnodeTally();
    private final ZnodeTally changed = new ZnodeTally();

    VersionAdvance(RestoreTarget target, int margin) {
        this.target = target;

        this.margin = margin;
    }

    /**
     * Raises the versions of znodes that have been written. Znodes that were never modified keep their version. Raising
     * a version also writes the data, so it is conditional on the znode still having the restored data.
     */
    void raise(List<MappedZnode> znodes) {
        List<MappedZnode> modified = new ArrayList<>();
        for (MappedZnode placed : znodes) {
            int version = placed.znode().version();
            if (version > 0 && target.hasExtensions()) {
                modified.add(placed);
            } else if (version != 0) {
                notRaised.add(placed.path());
            }
        }
        List<CompletableFuture<Data>> reads = modified.stream()
                .map(placed -> target.client().get(placed.path(), null))
                .toList();
        List<Attempt> attempts = new ArrayList<>();
        for (int i = 0; i < modified.size(); i++) {
            MappedZnode placed = modified.get(i);
            if (RestoreTarget.outcome(reads.get(i)) != ErrorCode.OK) {
                notRaised.add(placed.path());
                continue;
            }
            Data live = Client.await(reads.get(i));
            if (Arrays.equals(live.bytes(), placed.znode().data())) {
                attempts.add(send(placed, live.stat().version()));
            } else {
                changed.add(placed.path());
            }
        }
        attempts.forEach(this::complete);
    }

    /** A request that raises a version, and the version that results from it. */
    private record Attempt(MappedZnode placed, int version, CompletableFuture<?> response) {}

    private Attempt send(MappedZnode placed, int expected) {
        int version = placed.znode().version();
        if (version > Integer.MAX_VALUE - margin) {
            withoutMargin.add(placed.path());
        } else {
            version += margin;
        }
        String path = target.absolute(placed.path());
        byte[] data = isLarge(placed) ? null : placed.znode().data();
        return new Attempt(
                placed,
                Math.max(version, expected + 1),
                target.multiFromRoot(
                        new Change.Check(path, expected),
                        new Change.SetData(RestorePaths.of(RestorePaths.VERSION, path), data, version)));
    }

    private void complete(Attempt attempt) {
        MappedZnode placed = attempt.placed();
        ErrorCode outcome = RestoreTarget.outcome(attempt.response());
        if (outcome == ErrorCode.OK && isLarge(placed)) {
            outcome = RestoreTarget.outcome(
                    target.client().set(placed.path(), placed.znode().data(), attempt.version()));
            if (outcome != ErrorCode.OK && outcome != ErrorCode.BAD_VERSION) {
                throw new BackupException(placed.path() + " was left without data: " + outcome
                        + ". Run the command again, and overwrite existing znodes.");
            }
        }
        if (outcome == ErrorCode.BAD_VERSION) {
            changed.add(placed.path());
        } else if (outcome != ErrorCode.OK) {
            notRaised.add(placed.path());
        }
    }

    /** Returns a message about the znodes that other clients have written since they were restored. */
    List<String> conflicts() {
        return changed.messages(
                "were changed by other clients after they were restored",
                "They keep the newer data, and their versions were not raised.");
    }

    /**
     * Returns whether the data must be sent separately from the request that raises the version. That request is
     * slightly longer than the setData that stored the data, so data near the size limit would not fit in it.
     */
    private static boolean isLarge(MappedZnode placed) {
        return placed.znode().dataBytes() + placed.path().length() > TransactionBatcher.UNBATCHED_BYTES;
    }

    List<String> warnings() {
        List<String> warnings = new ArrayList<>(notRaised.messages(
                "did not get the backup's data version",
                "Raising a version requires Zookit servers that support it, and READ, WRITE and ADMIN permission. "
                        + MAY_REPEAT));
        warnings.addAll(withoutMargin.messages("have a data version too high to add the margin", MAY_REPEAT));
        return warnings;
    }
}
