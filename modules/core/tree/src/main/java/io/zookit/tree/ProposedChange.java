package io.zookit.tree;

import org.jspecify.annotations.Nullable;

/** A change that a proposed transaction will make to one znode. */
final class ProposedChange {
    final String path;

    /** The prediction that this change replaced; {@code null} if there was none. */
    final @Nullable ChangedZnode former;

    /** The predicted state of the znode after this change. */
    final ChangedZnode after;

    /** The tree digest before this change. */
    final long formerDigest;

    /** The change in quota usage; {@code null} if there is none. */
    final @Nullable QuotaChange quota;

    /** The links to the previous and the next change in {@link ProposedChanges}. */
    @Nullable
    ProposedChange previous;

    @Nullable
    ProposedChange next;

    /** The predicted change in the tree's heap; {@code null} if there is none. */
    @Nullable
    HeapUsage growth;

    /**
     * Whether {@link #growth} is attributed to a znode that is neither ephemeral nor a container. If a parent's usage
     * changes because a child is created or deleted, that growth is attributed to the child.
     */
    boolean isPersistentGrowth;

    private final boolean creates;

    ProposedChange(
            String path,
            @Nullable ChangedZnode former,
            ChangedZnode after,
            long formerDigest,
            boolean creates,
            @Nullable QuotaChange quota) {
        this.path = path;
        this.former = former;
        this.after = after;
        this.formerDigest = formerDigest;
        this.creates = creates;
        this.quota = quota;
    }

    boolean createsEphemeral() {
        return creates && after.isEphemeral();
    }

    boolean deletesEphemeral() {
        return !after.exists && after.isEphemeral();
    }
}
