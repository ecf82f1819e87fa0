package io.zookit.operation;

import io.zookit.model.Acl;
import io.zookit.model.Escapes;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.model.ZnodePath;
import io.zookit.spi.auth.AccessMatcher;
import io.zookit.spi.auth.AccessRequest;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Performs the access checks of one request and bounds their work. A client needs the consent of the ACL and of the
 * authorization plugins.
 *
 * <p>Only an authentication scheme can decide whether an ACL entry matches an identity, so a check compares every entry
 * with every identity of the client. The result for a large ACL is cached for the rest of the request. A request may
 * make about a million comparisons, plus a few for each ACL entry that it checks, so a client with few identities does
 * not reach the limit. Once the limit is reached, further comparisons are treated as mismatches.
 *
 * <p>Plugins receive only valid paths; access to any other path is denied. Not thread-safe.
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

    /** The work that each checked ACL entry adds to the limit. A check that costs more than this is cached. */
    private static final int ENTRY_ALLOWANCE_UNITS = 128;

    /** The work of a request before it caches results. Most requests make one check, and would not use the cache. */
    private static final int UNCACHED_UNITS = 1_024;

    private static final long UNITS_MAX = 10_000_000;
    private static final int LOGGED_CHARACTERS_MAX = 200;

    private final AccessControl access;
    private final LimitListener listener;
    private final @Nullable AclHint hint;
    private long unitsLeft = UNITS_MAX;
    private long unitsSpent;
    private boolean limitReported;
    private boolean denialReported;
    /** Whether an {@link AccessMatcher} has applied to the current evaluation, whose result thus cannot be cached. */
    private boolean matcherApplied;
    /** Whether the evaluations that cannot be cached have exceeded the work limit. */
    private boolean exhausted;

    private @Nullable Boolean isSuper;

    /**
     * The cached results of expensive checks, by ACL. Each value is a bit set with two bits per permission value:
     * "checked" and "granted".
     */
    private @Nullable IdentityHashMap<List<Acl>, Long> cachedResults;

    /**
     * Starts the checks of one request of one client.
     *
     * @param listener is notified if the work exceeds the limit, and of the first denial by an authorization plugin
     */
    public AccessCheck(AccessControl access, LimitListener listener) {
        this(access, listener, null);
    }

    /** Starts checks that use and update the client's hint, if it has one. */
    public AccessCheck(AccessControl access, LimitListener listener, @Nullable AclHint hint) {
        this.access = access;
        this.hint = hint;
        this.listener = listener;
    }

    /** Returns whether a client has a permission, as {@link AccessControl#allows} does. The identities must be the same in each call. */
    public boolean allows(String path, List<Acl> acl, int permission, List<Id> identities) {
        return allows(path, acl, permission, List.of(), identities);
    }

    /**
     * Checks a request that stores an ACL.
     *
     * @param acl the ACL that applies: that of the parent for CREATE
     */
    boolean allows(String path, List<Acl> acl, int permission, List<Acl> newAcl, List<Id> identities) {
        if (!access.dependsOnRequest()) {
            return aclAllows(acl, permission, null, identities);
        }
        return allowsAny(path, acl, permission, newAcl, identities, /* reports= */ true);
    }

    /** Like {@link #allows}, for a permission whose absence only changes the response, and so is not a denial. */
    boolean has(String path, List<Acl> acl, int permission, List<Id> identities) {
        if (!access.dependsOnRequest()) {
            return aclAllows(acl, permission, null, identities);
        }
        return allowsAny(path, acl, permission, List.of(), identities, /* reports= */ false);
    }

    /** Checks only an ACL, for a path that is not known yet. The change itself needs the complete check. */
    boolean aclAllows(List<Acl> acl, int permission, List<Id> identities) {
        return aclAllows(acl, permission, null, identities);
    }

    /** Checks only the authorization plugins, which need no znode. */
    boolean isAuthorized(@Nullable String path, int permission, List<Id> identities) {
        return isAuthorized(path, permission, List.of(), identities);
    }

    /** Checks only the authorization plugins, for a request that stores an ACL. */
    boolean isAuthorized(@Nullable String path, int permission, List<Acl> requestedAcl, List<Id> identities) {
        if (!access.hasAuthorizers() || isSuper(identities)) {
            return true;
        }
        List<Acl> newAcl = Objects.requireNonNullElse(complete(requestedAcl, identities), requestedAcl);
        return path != null && allowsAny(path, Acl.OPEN_UNSAFE, permission, newAcl, identities, true);
    }

    /** Returns whether a plugin needs the path of a request. */
    boolean needsPath() {
        return access.dependsOnRequest();
    }

    /** Returns whether the ACL and the authorizers agree on at least one of the permissions. */
    private boolean allowsAny(
            String requested, List<Acl> acl, int permissions, List<Acl> newAcl, List<Id> identities, boolean reports) {
        if (access.isUnrestricted(acl) || isSuper(identities)) {
            return true;
        }
        // Reads treat the empty path as the root.
        String path = requested.isEmpty() ? ZnodePath.ROOT : requested;
        if (ZnodePath.problem(path) != null) {
            return false;
        }
        Supplier<String> denial = null;
        for (int permission = 1; permission <= Permissions.ALL; permission <<= 1) {
            if ((permissions & permission) == 0) {
                continue;
            }
            AccessRequest request = new AccessRequest(path, permission, newAcl);
            if (aclAllows(acl, permission, request, identities) && mayConsultAuthorizers(identities)) {
                String plugin = access.denyingAuthorizer(identities, request);
                if (plugin == null) {
                    return true;
                }
                denial = denial == null ? () -> describeDenial(plugin, request, identities) : denial;
            }
        }
        if (denial != null && reports && !denialReported) {
            denialReported = true;
            listener.exceeded(Limit.AUTHORIZATION, denial);
        }
        return false;
    }

    /** Counts a call of the authorizers, which inspect each identity, and returns whether the work is within the limit. */
    private boolean mayConsultAuthorizers(List<Id> identities) {
        unitsLeft += ENTRY_ALLOWANCE_UNITS;
        return spend(identities.size());
    }

    private String describeDenial(String plugin, AccessRequest request, List<Id> identities) {
        String permission = switch (request.permission()) {
            case Permissions.READ -> "READ";
            case Permissions.WRITE -> "WRITE";
            case Permissions.CREATE -> "CREATE";
            case Permissions.DELETE -> "DELETE";
            default -> "ADMIN";
        };
        String users = String.join(",", new UserNames(access).of(identities));
        return "Access denied by authorization plugin " + plugin + ": " + permission + " on "
                + Escapes.mask(request.path(), LOGGED_CHARACTERS_MAX) + " for "
                + Escapes.mask(users, LOGGED_CHARACTERS_MAX);
    }

    /** @param request the input of the schemes' {@link AccessMatcher}s, or {@code null} to leave them out */
    private boolean aclAllows(List<Acl> acl, int permission, @Nullable AccessRequest request, List<Id> identities) {
        if (access.isOpen(acl) || isSuper(identities)) {
            return true;
        }
        if (exhausted) {
            return false;
        }
        long checkedBit = 1L << permission;
        long grantedBit = checkedBit << Integer.SIZE;
        long cached = cachedResults == null ? 0 : cachedResults.getOrDefault(acl, 0L);
        if ((cached & checkedBit) != 0) {
            return (cached & grantedBit) != 0;
        }
        long spentBefore = unitsSpent;
        long leftBefore = unitsLeft;
        matcherApplied = false;
        boolean allowed = evaluate(acl, permission, request, identities);
        if (matcherApplied) {
            // Without the cache, an allowance for each entry would let a request evaluate a large ACL without limit.
            unitsLeft = leftBefore + ENTRY_ALLOWANCE_UNITS;
            exhausted = !spend(unitsSpent - spentBefore);
            return allowed && !exhausted;
        }
        if (unitsSpent - spentBefore > ENTRY_ALLOWANCE_UNITS && unitsSpent > UNCACHED_UNITS) {
            if (cachedResults == null) {
                cachedResults = new IdentityHashMap<>();
            }
            cachedResults.put(acl, cached | checkedBit | (allowed ? grantedBit : 0));
        }
        return allowed;
    }

    private boolean isSuper(List<Id> identities) {
        if (isSuper == null) {
            isSuper = AccessControl.isSuper(identities);
        }
        return isSuper;
    }

    private boolean evaluate(List<Acl> acl, int permission, @Nullable AccessRequest request, List<Id> identities) {
        if (hint != null
                && hint.index > 0
                && hint.index < acl.size()
                && grants(acl.get(hint.index), permission, request, identities)) {
            return true;
        }
        for (int index = 0; index < acl.size(); index++) {
            if (grants(acl.get(index), permission, request, identities)) {
                if (hint != null) {
                    hint.index = index;
                }
                return true;
            }
        }
        return false;
    }

    private boolean grants(Acl entry, int permission, @Nullable AccessRequest request, List<Id> identities) {
        unitsLeft += ENTRY_ALLOWANCE_UNITS;
        unitsSpent++;
        return (entry.permissions() & permission) != 0 && matches(entry.id(), request, identities);
    }

    private boolean matches(Id expression, @Nullable AccessRequest request, List<Id> identities) {
        if (expression.equals(Id.ANYONE)) {
            return true;
        }
        for (Id identity : identities) {
            boolean sameScheme = identity.scheme().equals(expression.scheme());
            int characters = identity.id().length() + expression.id().length();
            if (!spend(sameScheme ? MATCH_UNITS + characters / CHARACTERS_PER_UNIT : 1)) {
                return false;
            }
            if (sameScheme && access.matches(identity, expression) && appliesTo(request, identity, expression)) {
                return true;
            }
        }
        return false;
    }

    private boolean appliesTo(@Nullable AccessRequest request, Id identity, Id expression) {
        AccessMatcher matcher = access.matcher(expression.scheme());
        if (matcher == null) {
            return true;
        }
        matcherApplied = true;
        return request == null || matcher.matches(identity.id(), expression.id(), request);
    }

    /** Validates and normalizes a requested ACL, as {@link AccessControl#complete(List, List, AccessCheck)} does. */
    @Nullable
    List<Acl> complete(List<Acl> requested, List<Id> identities) {
        return access.complete(requested, identities, this);
    }

    /** Counts one identity in the expansion of an {@code auth} entry, and returns whether the work is within the limit. */
    boolean mayExpand(Id identity) {
        return spend(EXPANSION_UNITS + identity.id().length() / MATCH_UNITS);
    }

    /** Deducts work from the limit. Returns false if too little is left, and reports that once. */
    private boolean spend(long units) {
        if (units <= unitsLeft) {
            unitsLeft -= units;
            unitsSpent += units;
            return true;
        }
        // Count a check that exceeded the work limit as expensive, so that its result is cached and the ACL is not
        // scanned again.
        unitsSpent += ENTRY_ALLOWANCE_UNITS;
        if (!limitReported) {
            limitReported = true;
            listener.exceeded(
                    Limit.ACL_WORK,
                    () ->
                            "ACL check too expensive: a request compares too many ACL entries with too many identities; the remaining comparisons count as mismatches");
        }
        return false;
    }
}
