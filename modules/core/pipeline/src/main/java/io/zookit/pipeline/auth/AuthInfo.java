package io.zookit.pipeline.auth;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.auth.IdentityGrant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The identities of one connection. They include the identities assigned on connect, those that the client
 * authenticated later, and those that plugins grant in addition. An authenticated identity is dropped when its scheme reports that all
 * credentials for it have expired. Not thread-safe; used only by the state thread.
 */
public final class AuthInfo {
    /**
     * The maximum number of identities per connection, far above normal use. A limit is needed because every identity
     * is checked for each request and forwarded to the leader with each write.
     */
    static final int IDENTITIES_MAX = 1_000;

    static final int CHARACTERS_MAX = 1 << 20;

    /** The heap of an identity, in addition to its characters. */
    private static final int IDENTITY_BYTES = 128;

    /** The maximum number of unexpired credentials that are tracked for one identity. The oldest are dropped first. */
    static final int CREDENTIALS_MAX = 128;

    /** The maximum number of reauthentication conditions. The oldest are dropped first. */
    static final int CONDITIONS_MAX = 8;

    /** The estimated heap of a validity check. */
    private static final int CHECK_BYTES = 64;

    /** The validity check of identities that do not expire. */
    public static final BooleanSupplier PERMANENT = new AuthStep.Identities(List.of()).lasts();

    private final List<Id> initial;
    private final List<IdentityGrant> grants;
    private final Map<Id, Authentication> authentications = new LinkedHashMap<>(2);

    /** The identities that have expired and were not renewed, oldest first, each with its {@link Authentication#user}. */
    private final SequencedMap<Id, Id> expiredIds = new LinkedHashMap<>(0);

    /** The schemes for which the client has sent expired credentials, and no valid ones since. */
    private final Set<String> expiredLoginSchemes = new HashSet<>(0);

    /** The schemes of {@link #expiredIds}. */
    private Set<String> expiredIdSchemes = Set.of();

    /** The conditions under which the client must resend its credentials, oldest first. */
    private final List<BooleanSupplier> reauthentications = new ArrayList<>(0);

    private long heapBytes;

    /** The current identities; {@code null} after a change, so that a series of authentications does not rebuild the list each time. */
    private @Nullable List<Id> identities;

    /** The validity checks of the credentials for one identity, newest first. */
    private static final class Authentication {
        private final ArrayDeque<BooleanSupplier> checks = new ArrayDeque<>(1);

        /**
         * The user to whom this identity belongs: the first identity of the latest login that included it. Null if that user has
         * since logged in without this identity, so that no renewal is expected.
         */
        private @Nullable Id user;

        void add(BooleanSupplier isValid) {
            if (checks.peekFirst() == PERMANENT) {
                return;
            }
            checks.removeIf(earlier -> isValid == PERMANENT || !earlier.getAsBoolean());
            if (checks.size() == CREDENTIALS_MAX) {
                checks.removeLast();
            }
            checks.addFirst(isValid);
        }

        boolean hasExpired() {
            while (!checks.isEmpty() && !checks.getFirst().getAsBoolean()) {
                checks.removeFirst();
            }
            return checks.isEmpty();
        }
    }

    /**
     * Creates an instance without authenticated identities.
     *
     * @param initial the identities that the client has had since it connected, including the identities that plugins
     *     have granted on their basis
     */
    public AuthInfo(List<Id> initial, List<IdentityGrant> grants) {
        this.initial = initial;
        this.grants = grants;
        this.identities = initial;
    }

    /**
     * Adds newly authenticated identities. An identity that is already present stays valid as long as either check holds.
     *
     * @return false, without adding anything, if there would be too many identities or they would be too long
     */
    public boolean add(List<Id> authenticated, BooleanSupplier isValid) {
        removeExpired();
        List<Id> added = authenticated.stream()
                .filter(id -> !authentications.containsKey(id))
                .distinct()
                .toList();
        if (authentications.size() + added.size() > IDENTITIES_MAX
                || characters(authentications.keySet()) + characters(added) > CHARACTERS_MAX) {
            return false;
        }
        if (!authenticated.isEmpty()) {
            forgetEarlierLogin(authenticated.get(0));
        }
        for (Id id : authenticated) {
            Authentication authentication = authentications.computeIfAbsent(id, absent -> new Authentication());
            authentication.add(isValid);
            authentication.user = authenticated.get(0);
            expiredIds.remove(id);
            expiredLoginSchemes.remove(id.scheme());
        }
        updateDerivedState();
        return true;
    }

    /** Stops waiting for a user's earlier identities, such as a group that the new credentials no longer have. */
    private void forgetEarlierLogin(Id user) {
        expiredIds.values().removeIf(user::equals);
        for (Authentication earlier : authentications.values()) {
            if (user.equals(earlier.user)) {
                earlier.user = null;
            }
        }
    }

    /** Records that the client has sent expired credentials, as it does when it reconnects before a renewal. */
    public void addExpired(String scheme) {
        if (authentications.keySet().stream().noneMatch(id -> id.scheme().equals(scheme))) {
            expiredLoginSchemes.add(scheme);
        }
    }

    /** Records a condition under which the client must resend its credentials. */
    public void reauthenticateWhen(BooleanSupplier condition) {
        if (reauthentications.size() == CONDITIONS_MAX) {
            reauthentications.removeFirst();
        }
        reauthentications.add(condition);
    }

    /** Returns whether the client must resend its credentials. If so, the conditions are discarded. */
    public boolean takeReauthentication() {
        for (int i = 0; i < reauthentications.size(); i++) {
            if (reauthentications.get(i).getAsBoolean()) {
                reauthentications.clear();
                return true;
            }
        }
        return false;
    }

    /** Returns whether any credentials of the client have expired. */
    public boolean awaitsRenewal() {
        return !expiredIdSchemes.isEmpty() || !expiredLoginSchemes.isEmpty();
    }

    /** Returns whether an ACL has an entry of a scheme in which the client's credentials have expired. */
    public boolean renewalMayAllow(List<Acl> acl) {
        if (!awaitsRenewal()) {
            return false;
        }
        return acl.stream()
                .map(entry -> entry.id().scheme())
                .anyMatch(scheme -> expiredIdSchemes.contains(scheme) || expiredLoginSchemes.contains(scheme));
    }

    private void removeExpired() {
        int before = authentications.size();
        for (var entries = authentications.entrySet().iterator(); entries.hasNext(); ) {
            var entry = entries.next();
            if (entry.getValue().hasExpired()) {
                Id user = entry.getValue().user;
                if (user != null) {
                    expiredIds.put(entry.getKey(), user);
                }
                entries.remove();
            }
        }
        if (authentications.size() < before) {
            while (expiredIds.size() > IDENTITIES_MAX) {
                expiredIds.pollFirstEntry();
            }
            updateDerivedState();
        }
    }

    private void updateDerivedState() {
        identities = null;
        expiredIdSchemes = expiredIds.keySet().stream().map(Id::scheme).collect(Collectors.toUnmodifiableSet());
        heapBytes = (long) IDENTITY_BYTES * (authentications.size() + expiredIds.size())
                + Character.BYTES * (characters(authentications.keySet()) + characters(expiredIds.keySet()));
        for (Authentication authentication : authentications.values()) {
            heapBytes += (long) CHECK_BYTES * authentication.checks.size();
        }
    }

    /** Returns the heap that the authenticated identities take. */
    public long heapBytes() {
        return heapBytes + (long) CHECK_BYTES * reauthentications.size();
    }

    private static long characters(Collection<Id> ids) {
        return ids.stream().mapToLong(id -> id.id().length()).sum();
    }

    /** Returns the current identities that the client has authenticated in a scheme, without granted ones. */
    public List<Id> authenticated(String scheme) {
        removeExpired();
        return authentications.keySet().stream()
                .filter(id -> id.scheme().equals(scheme))
                .toList();
    }

    /** Returns whether an authenticated identity never expires. */
    public boolean isPermanent(Id id) {
        Authentication authentication = authentications.get(id);
        return authentication != null && authentication.checks.peekFirst() == PERMANENT;
    }

    /** Returns the client's current identities. */
    public List<Id> identities() {
        removeExpired();
        if (identities == null) {
            identities = computeIdentities();
        }
        return identities;
    }

    /**
     * Recomputes the identities, including the granted ones, so that a granted identity disappears when the identity
     * for which it was granted expires.
     */
    private List<Id> computeIdentities() {
        Set<Id> all = new LinkedHashSet<>(initial);
        all.addAll(authentications.keySet());
        List<Id> authenticated = List.copyOf(all);
        grants.forEach(grant -> all.addAll(grant.grant(authenticated)));
        return List.copyOf(all);
    }
}
