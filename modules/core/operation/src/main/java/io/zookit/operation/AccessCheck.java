package io.zookit.operation;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Performs the ACL checks of one request and bounds their work.
 *
 * <p>Only an authentication scheme can decide whether an ACL entry matches an identity, so a check compares every entry
 * with every identity of the client. The result for a large ACL is cached for the rest of the request. A request may
 * make about a million comparisons, plus a few for each ACL entry that it checks, so a client with few identities does
 * not reach the limit. Once the limit is reached, further comparisons are treated as mismatches. Not thread-safe.
 */
public final class AccessCheck {
    /**
     * The fixed cost, in work units, of one comparison by an authentication scheme. Each {@link #CHARACTERS_PER_UNIT}
     * characters compared add one unit. Skipping an identity without a comparison costs one unit.
     */
    private static final int MATCH_UNITS = 8;

    private static final int CHARACTERS_PER_UNIT = 64;

    /**
     * The cost, in work units, of each ACL entry produced by expanding an {@code auth} entry. Producing the largest ACL
     * that fits into a transaction stays well below the work limit.
     */
    private static final int EXPANSION_UNITS = 32;

    private static final int ENTRY_ALLOWANCE_UNITS = 128;
    private static final long UNITS_MAX = 10_000_000;

    private final AccessControl access;
    private final LimitListener listener;
    private long unitsLeft = UNITS_MAX;
    private long unitsSpent;
    private boolean reported;
    private @Nullable Boolean isSuper;

    /**
     * The cached results of expensive checks, by ACL. Each value is a bit set with two bits per permission value:
     * "checked" and "granted".
     */
    private @Nullable IdentityHashMap<List<Acl>, Long> results;

    /**
     * Starts the checks of one request of one client.
     *
     * @param listener is notified if the work exceeds the limit
     */
    public AccessCheck(AccessControl access, LimitListener listener) {
        this.access = access;
        this.listener = listener;
    }

    /** Returns whether an ACL grants a permission, as {@link AccessControl#allows} does. The identities must be the same in each call. */
    public boolean allows(List<Acl> acl, int permission, List<Id> identities) {
        if (access.isOpen(acl) || isSuper(identities)) {
            return true;
        }
        long checked = 1L << permission;
        long granted = checked << Integer.SIZE;
        long known = results == null ? 0 : results.getOrDefault(acl, 0L);
        if ((known & checked) != 0) {
            return (known & granted) != 0;
        }
        long spentBefore = unitsSpent;
        boolean allowed = evaluate(acl, permission, identities);
        if (unitsSpent - spentBefore > ENTRY_ALLOWANCE_UNITS) {
            if (results == null) {
                results = new IdentityHashMap<>();
            }
            results.put(acl, known | checked | (allowed ? granted : 0));
        }
        return allowed;
    }

    private boolean isSuper(List<Id> identities) {
        if (isSuper == null) {
            isSuper = AccessControl.isSuper(identities);
        }
        return isSuper;
    }

    private boolean evaluate(List<Acl> acl, int permission, List<Id> identities) {
        for (Acl entry : acl) {
            unitsLeft += ENTRY_ALLOWANCE_UNITS;
            unitsSpent++;
            if ((entry.permissions() & permission) != 0 && matches(entry.id(), identities)) {
                return true;
            }
        }
        return false;
    }

    private boolean matches(Id expression, List<Id> identities) {
        if (expression.equals(Id.ANYONE)) {
            return true;
        }
        for (Id identity : identities) {
            boolean sameScheme = identity.scheme().equals(expression.scheme());
            int characters = identity.id().length() + expression.id().length();
            if (!spend(sameScheme ? MATCH_UNITS + characters / CHARACTERS_PER_UNIT : 1)) {
                return false;
            }
            if (sameScheme && access.matches(identity, expression)) {
                return true;
            }
        }
        return false;
    }

    /** Validates and normalizes a requested ACL, as {@link AccessControl#complete(List, List)} does. */
    @Nullable
    List<Acl> complete(List<Acl> requested, List<Id> identities) {
        return access.complete(requested, identities, this);
    }

    /** Counts one identity in the expansion of an {@code auth} entry, and returns whether the work is within the limit. */
    boolean mayExpand(Id identity) {
        return spend(EXPANSION_UNITS + identity.id().length() / MATCH_UNITS);
    }

    private boolean spend(int units) {
        if (units <= unitsLeft) {
            unitsLeft -= units;
            unitsSpent += units;
            return true;
        }
        // Count a check that exceeded the work limit as expensive, so that its result is cached and the ACL is not
        // scanned again.
        unitsSpent += ENTRY_ALLOWANCE_UNITS;
        if (!reported) {
            reported = true;
            listener.exceeded(
                    Limit.ACL_WORK,
                    () ->
                            "ACL check too expensive: a request compares too many ACL entries with too many identities; the remaining comparisons count as mismatches");
        }
        return false;
    }
}
