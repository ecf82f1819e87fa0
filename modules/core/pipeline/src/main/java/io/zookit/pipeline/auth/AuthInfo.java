package io.zookit.pipeline.auth;

import io.zookit.model.Id;
import io.zookit.spi.auth.IdentityGrant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The identities of one connection. They include the identities assigned on connect, those that the client
 * authenticated later, and those that plugins grant in addition. An authenticated identity is dropped when its scheme
 * reports that it is no longer valid. Not thread-safe; used only by the state thread.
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

    private final List<Id> initial;
    private final List<IdentityGrant> grants;
    private final List<Authentication> authentications = new ArrayList<>(1);

    /** The current identities; {@code null} after a change, so that a series of authentications does not rebuild the list each time. */
    private @Nullable List<Id> identities;

    /** An authenticated identity and the check of whether it is still valid. */
    private record Authentication(Id id, BooleanSupplier lasts) {
        boolean hasEnded() {
            return !lasts.getAsBoolean();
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
     * Adds newly authenticated identities. If an identity is already present, the new validity check replaces the old.
     *
     * @return false, without adding anything, if there would be too many identities or they would be too long
     */
    public boolean add(List<Id> proved, BooleanSupplier lasts) {
        authentications.removeIf(earlier -> proved.contains(earlier.id()) || earlier.hasEnded());
        long characters = characters(proved);
        for (Authentication proof : authentications) {
            characters += proof.id().id().length();
        }
        if (authentications.size() + proved.size() > IDENTITIES_MAX || characters > CHARACTERS_MAX) {
            return false;
        }
        proved.forEach(id -> authentications.add(new Authentication(id, lasts)));
        identities = null;
        return true;
    }

    /** Returns the heap that the authenticated identities take. */
    public long heapBytes() {
        long bytes = 0;
        for (Authentication proof : authentications) {
            bytes += IDENTITY_BYTES + (long) Character.BYTES * proof.id().id().length();
        }
        return bytes;
    }

    private static long characters(List<Id> ids) {
        return ids.stream().mapToLong(id -> id.id().length()).sum();
    }

    /** Returns the client's current identities. */
    public List<Id> identities() {
        if (authentications.removeIf(Authentication::hasEnded) || identities == null) {
            identities = known();
        }
        return identities;
    }

    /**
     * Recomputes the identities, including the granted ones, so that a granted identity disappears when the identity
     * for which it was granted expires.
     */
    private List<Id> known() {
        Set<Id> known = new LinkedHashSet<>(initial);
        authentications.forEach(proof -> known.add(proof.id()));
        List<Id> proved = List.copyOf(known);
        grants.forEach(grant -> known.addAll(grant.grant(proved)));
        return List.copyOf(known);
    }
}
