package io.zookit.operation;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.model.ZnodePath;
import io.zookit.spi.auth.AccessMatcher;
import io.zookit.spi.auth.AccessRequest;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.authorization.Authorizer;
import io.zookit.tree.AclOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates ACLs with the help of the authentication schemes, and consults the authorization plugins. Access is denied by
 * default: an entry whose scheme is not loaded grants nothing. Immutable and thread-safe.
 */
public final class AccessControl {
    private static final String AUTH_SCHEME = "auth";

    private final Map<String, AuthScheme> schemes;
    private final Map<String, AccessMatcher> matchers = new HashMap<>();
    private final Map<String, Authorizer> authorizers;
    private final boolean hasAuthorizers;
    private final boolean dependsOnRequest;
    private final boolean skipAcl;

    /**
     * Creates an access checker.
     *
     * @param schemes the configured schemes by name; each denies access if its plugin fails
     * @param authorizers the authorization plugins by id; each denies access if it fails
     * @param skipAcl whether every ACL grants everything, as set by {@code skipACL}; the authorizers still apply
     */
    public AccessControl(Map<String, AuthScheme> schemes, Map<String, Authorizer> authorizers, boolean skipAcl) {
        this.schemes = Map.copyOf(schemes);
        schemes.forEach((name, scheme) -> scheme.accessMatcher().ifPresent(matcher -> matchers.put(name, matcher)));
        this.authorizers = new LinkedHashMap<>(authorizers);
        this.hasAuthorizers = !authorizers.isEmpty();
        this.dependsOnRequest = hasAuthorizers || !matchers.isEmpty();
        this.skipAcl = skipAcl;
    }

    /**
     * Returns whether the ACL and the authorizers grant a permission to a client. A request with several checks uses one
     * {@link AccessCheck} for all of them.
     *
     * @param path the znode that is read or changed
     * @param acl the znode's ACL; an empty list allows everything
     * @param permission one bit of {@link io.zookit.model.Permissions}, or several bits of which any one suffices
     * @param identities the client's identities
     */
    public boolean allows(String path, List<Acl> acl, int permission, List<Id> identities) {
        return isUnrestricted(acl) || singleCheck().allows(path, acl, permission, identities);
    }

    /** Returns whether a client has all permissions on the root, and every authorizer lets it bypass the checks of single znodes. */
    public boolean allowsFullAccess(List<Acl> rootAcl, List<Id> identities) {
        for (int permission = 1; permission <= Permissions.ALL; permission <<= 1) {
            if (!allows(ZnodePath.ROOT, rootAcl, permission, identities)) {
                return false;
            }
        }
        return isSuper(identities)
                || authorizers.values().stream().allMatch(authorizer -> authorizer.allowsFullAccess(identities));
    }

    /** Returns whether an authorization plugin is selected. */
    public boolean hasAuthorizers() {
        return hasAuthorizers;
    }

    /** Returns whether a plugin needs an {@link AccessRequest}. Otherwise the checks create none. */
    boolean dependsOnRequest() {
        return dependsOnRequest;
    }

    /** Returns the id of the first authorizer that denies a request, or {@code null} if all allow it. */
    @Nullable
    String denyingAuthorizer(List<Id> identities, AccessRequest request) {
        for (Map.Entry<String, Authorizer> authorizer : authorizers.entrySet()) {
            if (!authorizer.getValue().allows(identities, request)) {
                return authorizer.getKey();
            }
        }
        return null;
    }

    /** Returns the id of a denying authorizer, if the authorizers allow none of the permissions on a path. */
    public Optional<String> explainDenial(List<Id> identities, String path, int permissions) {
        if (isSuper(identities) || ZnodePath.problem(path) != null) {
            return Optional.empty();
        }
        String plugin = null;
        for (int permission = 1; permission <= Permissions.ALL; permission <<= 1) {
            if ((permissions & permission) != 0) {
                plugin = denyingAuthorizer(identities, new AccessRequest(path, permission, List.of()));
                if (plugin == null) {
                    break;
                }
            }
        }
        return Optional.ofNullable(plugin);
    }

    /** Returns the further condition for the ACL entries of a scheme, or {@code null} if it has none. */
    @Nullable
    AccessMatcher matcher(String scheme) {
        return dependsOnRequest ? matchers.get(scheme) : null;
    }

    /** Returns whether everyone may do everything with a znode that has this ACL. */
    boolean isUnrestricted(List<Acl> acl) {
        return !hasAuthorizers && isOpen(acl);
    }

    /**
     * Returns whether a client may drain a server, move the leader or reload the configuration. With {@code skipACL},
     * every client can change the ACL of the config znode, so only a superuser may.
     */
    public boolean mayOperate(List<Acl> configAcl, List<Id> identities) {
        return skipAcl ? isSuper(identities) : allows(ZnodePath.CONFIG, configAcl, Permissions.WRITE, identities);
    }

    /** Returns a check whose denials and exceeded limits are not reported. */
    AccessCheck singleCheck() {
        return new AccessCheck(this, (limit, message) -> {});
    }

    /** Returns whether an ACL allows everything to everyone, without inspecting its entries. */
    boolean isOpen(List<Acl> acl) {
        return acl == Acl.OPEN_UNSAFE || skipAcl || acl.isEmpty();
    }

    /** Returns whether one of the identities is the superuser. */
    public static boolean isSuper(List<Id> identities) {
        for (Id identity : identities) {
            if (identity.isSuper()) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the id of an ACL entry matches an identity of the same scheme. */
    boolean matches(Id identity, Id expression) {
        AuthScheme scheme = schemes.get(expression.scheme());
        return scheme != null && scheme.matches(identity.id(), expression.id());
    }

    /**
     * Validates and normalizes a requested ACL. Removes duplicates, and replaces each {@code auth} entry with the
     * client's authenticated identities.
     *
     * @return the ACL to store, or {@code null} if the requested one is invalid (INVALID_ACL)
     */
    @Nullable
    List<Acl> complete(List<Acl> requested, List<Id> identities, AccessCheck check) {
        if (requested == Acl.OPEN_UNSAFE || requested.equals(Acl.OPEN_UNSAFE)) {
            return Acl.OPEN_UNSAFE;
        }
        // As the client protocol specifies, duplicates are removed only among the requested entries. Duplicates that
        // result from expanding an auth entry are kept.
        List<Acl> completed = new ArrayList<>();
        Set<Acl> seen = new TreeSet<>(AclOrder::compare);
        for (Acl entry : requested) {
            if (!seen.add(entry)) {
                continue;
            }
            List<Acl> replacement = complete(entry, identities, check);
            if (replacement.isEmpty()) {
                return null;
            }
            completed.addAll(replacement);
        }
        return completed.isEmpty() ? null : List.copyOf(completed);
    }

    /** Expands one requested entry. Returns an empty list if it is invalid. */
    private List<Acl> complete(Acl entry, List<Id> identities, AccessCheck check) {
        if (entry.id().equals(Id.ANYONE)) {
            return List.of(entry);
        }
        if (entry.id().scheme().equals(AUTH_SCHEME)) {
            return expandAuthEntry(entry.permissions(), identities, check);
        }
        AuthScheme scheme = schemes.get(entry.id().scheme());
        return scheme != null && scheme.valid(entry.id().id()) ? List.of(entry) : List.of();
    }

    private List<Acl> expandAuthEntry(int permissions, List<Id> identities, AccessCheck check) {
        List<Acl> entries = new ArrayList<>();
        for (Id identity : identities) {
            if (!check.mayExpand(identity)) {
                return List.of();
            }
            AuthScheme scheme = schemes.get(identity.scheme());
            if (scheme != null && scheme.expandsAuth() && !scheme.isAttribute(identity.id())) {
                entries.add(new Acl(permissions, identity));
            }
        }
        return entries;
    }

    /** Returns the part of an identity that is safe to show, both to the client itself and to others. */
    public String userName(Id identity) {
        AuthScheme scheme = schemes.get(identity.scheme());
        return scheme == null ? identity.id() : scheme.userName(identity.id());
    }

    /** Returns whether an identity is a group or a claim rather than a user. */
    boolean isAttribute(Id identity) {
        AuthScheme scheme = schemes.get(identity.scheme());
        return scheme != null && scheme.isAttribute(identity.id());
    }
}
