package io.zookit.backup;

import io.zookit.client.Change;
import io.zookit.model.ErrorCode;
import io.zookit.model.RestorePaths;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Raises the data versions of restored znodes above those in the backup, because clients use versions as unique, increasing numbers. */
final class VersionAdvance {
    private static final String MAY_REPEAT = "Numbers that clients derive from these versions may repeat.";

    private final RestoreTarget target;
    private final TransactionBatcher transactions;
    private final int margin;
    private final ZnodeTally notRaised = new ZnodeTally();
    private final ZnodeTally withoutMargin = new ZnodeTally();

    VersionAdvance(RestoreTarget target, TransactionBatcher transactions, int margin) {
        this.target = target;
        this.transactions = transactions;
        this.margin = margin;
    }

    /** Raises the versions of znodes that have been written. Znodes that were never modified keep their version. */
    void raise(List<MappedZnode> znodes) {
        List<MappedZnode> sent = new ArrayList<>();
        List<CompletableFuture<?>> responses = new ArrayList<>();
        List<MappedZnode> failed = new ArrayList<>();
        for (MappedZnode placed : znodes) {
            int version = placed.znode().version();
            if (version > 0 && target.hasExtensions()) {
                sent.add(placed);
                responses.add(send(placed));
            } else if (version != 0) {
                failed.add(placed);
            }
        }
        for (int i = 0; i < sent.size(); i++) {
            MappedZnode placed = sent.get(i);
            if (RestoreTarget.outcome(responses.get(i)) != ErrorCode.OK) {
                failed.add(placed);
            } else if (isLarge(placed)) {
                transactions.add(
                        new Change.SetData(placed.path(), placed.znode().data()));
                transactions.finish();
            }
        }
        failed.forEach(placed -> notRaised.add(placed.path()));
    }

    private CompletableFuture<?> send(MappedZnode placed) {
        int version = placed.znode().version();
        if (version > Integer.MAX_VALUE - margin) {
            withoutMargin.add(placed.path());
        } else {
            version += margin;
        }
        String path = RestorePaths.of(RestorePaths.VERSION, target.absolute(placed.path()));
        return target.multiFromRoot(
                new Change.SetData(path, isLarge(placed) ? null : placed.znode().data(), version));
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
                "Raising a version requires Zookit servers that support it, and WRITE and ADMIN permission. "
                        + MAY_REPEAT));
        warnings.addAll(withoutMargin.messages("have a data version too high to add the margin", MAY_REPEAT));
        return warnings;
    }
}
