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
public final class AccessPlugins {
    private final Map<String, AuthScheme> schemes;
    private final List<IdentityGrant> grants;
    private final AccessControl control;
    private final UserNames users;
    private final AuthLog log;

    public AccessPlugins(PipelineParts parts, boolean skipAcl) {
        log = new AuthLog(parts.clock());
        schemes = new LinkedHashMap<>();
        parts.schemes().forEach(scheme -> schemes.put(scheme.scheme(), new GuardedScheme(scheme, log)));
        grants = parts.grants().stream()
                .<IdentityGrant>map(grant -> new GuardedGrant(grant, log))
                .toList();
        Map<String, Authorizer> authorizers = new LinkedHashMap<>();
        parts.authorizers()
                .forEach((id, authorizer) -> authorizers.put(id, new GuardedAuthorizer(id, authorizer, log)));
        control = new AccessControl(schemes, authorizers, skipAcl);
        users = new UserNames(control);
    }

    public Map<String, AuthScheme> schemes() {
        return schemes;
    }

    public List<IdentityGrant> grants() {
        return grants;
    }

    public AccessControl control() {
        return control;
    }

    public UserNames users() {
        return users;
    }

    public AuthLog log() {
        return log;
    }
}
