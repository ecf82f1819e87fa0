package io.zookit.console;

import io.zookit.spi.metrics.StateAccess;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Caches the state of each browser session, and charges it to the server's memory account, together with the responses
 * that the running requests hold. Thread-safe.
 */
final class SessionCache {
    /** A call may always hold this much, so that a server that is short of memory can still be inspected. */
    private static final int UNCHARGED_BYTES = 2 << 20;

    private final ChildPages children = new ChildPages();
    private final Traversals searches = new Traversals("search");
    private final Traversals exports = new Traversals("export");
    private final Traversals imports = new Traversals("import");
    private final Traversals deletionPreviews = new Traversals("preview");
    private final Supplier<Optional<StateAccess>> account;

    // All guarded by this.
    private int requests;
    private long largestCallBytes;
    private long chargedBytes;

    SessionCache(Supplier<Optional<StateAccess>> account) {
        this.account = account;
    }

    /** Returns the child lists, which can be reloaded on demand. */
    ChildPages children() {
        return children;
    }

    /** Returns the paused searches, which cannot be restored once evicted. */
    Traversals searches() {
        return searches;
    }

    /** Returns the exports in progress, which cannot be restored once evicted. */
    Traversals exports() {
        return exports;
    }

    /** Returns the imports in progress, with their files. */
    Traversals imports() {
        return imports;
    }

    /** Returns the previews of recursive deletes that are in progress. */
    Traversals deletionPreviews() {
        return deletionPreviews;
    }

    /** Releases the reloadable state of an idle visitor. */
    void rests(WebSession visitor) {
        children.forget(visitor);
        settle();
    }

    /** Releases all state of a visitor that has logged out or expired. */
    void leaves(WebSession visitor) {
        searches.forget(visitor);
        exports.forget(visitor);
        imports.forget(visitor);
        deletionPreviews.forget(visitor);
        rests(visitor);
    }

    synchronized void requestStarted() {
        requests++;
    }

    synchronized void requestEnded() {
        requests--;
        settle();
    }

    /**
     * Returns whether a call to the server may hold a number of bytes, and evicts the child lists if necessary. Requests
     * with large calls run one at a time ({@link BulkPermit}), so only the largest call is charged.
     */
    synchronized boolean admits(long callBytes) {
        if (callBytes <= Math.max(UNCHARGED_BYTES, largestCallBytes)) {
            return true;
        }
        if (!tryCharge(callBytes)) {
            children.clear();
            if (!tryCharge(callBytes)) {
                return false;
            }
        }
        largestCallBytes = callBytes;
        return true;
    }

    private boolean tryCharge(long callBytes) {
        Optional<StateAccess> state = account.get();
        long more = cachedBytes() + callBytes - chargedBytes;
        if (more <= 0 || state.isEmpty()) {
            return true;
        }
        boolean fits = state.get().tryChargeMemory(more);
        chargedBytes += fits ? more : 0;
        return fits;
    }

    /** Adjusts the charge to what is held now. */
    private synchronized void settle() {
        if (requests == 0) {
            largestCallBytes = 0;
        }
        if (!tryCharge(largestCallBytes)) {
            children.clear();
        }
        long held = cachedBytes() + largestCallBytes;
        account.get().ifPresent(state -> {
            state.chargeMemory(held - chargedBytes);
            chargedBytes = held;
        });
    }

    private long cachedBytes() {
        return children.heldBytes()
                + searches.heldBytes()
                + exports.heldBytes()
                + imports.heldBytes()
                + deletionPreviews.heldBytes();
    }
}
