package io.zookit.pipeline.auth;

import io.zookit.operation.AccessControl;
import io.zookit.operation.UserNames;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.IdentityGrant;
import io.zookit.spi.authorization.Authorizer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Wraps the authentication and authorization plugins so that they fail closed, and builds the access checks on them. */
public record AccessPlugins(
        Map<String, AuthScheme> schemes,
        List<IdentityGrant> grants,
        AccessControl control,
        UserNames users,
        AuthLog log) {
    public static AccessPlugins of(PipelineParts parts, boolean skipAcl) {
        AuthLog log = new AuthLog(parts.clock());
        Map<String, AuthScheme> schemes = new LinkedHashMap<>();
        parts.schemes().forEach(scheme -> schemes.put(scheme.scheme(), new GuardedScheme(scheme, log)));
        List<IdentityGrant> grants = parts.grants().stream()
                .<IdentityGrant>map(grant -> new GuardedGrant(grant, log))
                .toList();
        Map<String, Authorizer> authorizers = new LinkedHashMap<>();
        parts.authorizers()
                .forEach((id, authorizer) -> authorizers.put(id, new GuardedAuthorizer(id, authorizer, log)));
        AccessControl control = new AccessControl(schemes, authorizers, skipAcl);
        return new AccessPlugins(schemes, grants, control, new UserNames(control), log);
    }
}
