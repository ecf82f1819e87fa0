package io.zookit.zab.membership;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The status of an ensemble as one of its servers sees it. Immutable.
 *
 * @param membership the active membership
 * @param proposed the proposed but uncommitted membership, or {@code null}
 * @param synced this leader and its synchronized followers, including those that are not members yet; empty if this
 *     server is not leading
 */
public record MembershipStatus(
        Membership membership, @Nullable Membership proposed, SortedSet<Long> synced) {
    /** Copies the set. */
    public MembershipStatus {
        synced = Collections.unmodifiableSortedSet(new TreeSet<>(synced));
    }
}
