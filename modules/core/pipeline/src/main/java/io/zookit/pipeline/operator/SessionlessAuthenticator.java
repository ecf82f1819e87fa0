package io.zookit.pipeline.operator;

import io.zookit.model.Id;
import io.zookit.pipeline.auth.AuthExecutor;
import io.zookit.pipeline.auth.AuthLog;
import io.zookit.pipeline.auth.GuardedScheme;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.auth.AuthUnavailableException;
import io.zookit.spi.auth.IdentityGrant;
import io.zookit.spi.transport.PeerFacts;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Authenticates a client that has no session, such as an administrator, in a single step. The scheme verifies the
 * credentials on a separate thread, and any failure denies the client.
 *
 * <p>Thread-safe, but the call blocks, so pipeline threads must not use it.
 */
public final class SessionlessAuthenticator implements AutoCloseable {
    private final Map<String, AuthScheme> schemes;
    private final List<IdentityGrant> grants;
    private final int timeoutMillis;
    private final AuthLog log;
    private final AuthExecutor authExecutor;

    /**
     * Creates an authenticator.
     *
     * @param schemes the schemes by name, wrapped so that a plugin failure denies the client
     * @param grants the plugins that may grant additional identities
     * @param timeoutMillis the time limit for a scheme
     */
    public SessionlessAuthenticator(
            Map<String, AuthScheme> schemes,
            List<IdentityGrant> grants,
            int timeoutMillis,
            AuthLog log,
            ThreadFactory threads) {
        this.schemes = Map.copyOf(schemes);
        this.grants = List.copyOf(grants);
        this.timeoutMillis = timeoutMillis;
        this.log = log;
        this.authExecutor = new AuthExecutor("admin", threads);
    }

    /**
     * Returns the identities that a client has under one scheme, and those granted for them.
     *
     * @param scheme the name of the scheme
     * @param given the credentials in the scheme's format; empty for a client identified by its address or
     *     certificate
     * @return the identities; empty if authentication failed
     */
    List<Id> authenticate(PeerFacts client, String scheme, byte[] given) {
        AuthScheme authScheme = schemes.get(scheme);
        if (authScheme == null) {
            return List.of();
        }
        Set<Id> identities = new LinkedHashSet<>();
        authScheme.initialIdentities(client).forEach(id -> identities.add(new Id(scheme, id)));
        if (identities.isEmpty() || given.length > 0) {
            verify(authScheme, client, given).forEach(id -> identities.add(new Id(scheme, id)));
        }
        return withGrants(identities);
    }

    /** Returns the identities of a session, which also has those that any scheme derives from the connection. */
    List<Id> sessionIdentities(PeerFacts client, String scheme, byte[] given) {
        Set<Id> identities = new LinkedHashSet<>();
        schemes.forEach((name, each) -> each.initialIdentities(client).forEach(id -> identities.add(new Id(name, id))));
        AuthScheme authScheme = schemes.get(scheme);
        if (authScheme != null && given.length > 0) {
            verify(authScheme, client, given).forEach(id -> identities.add(new Id(scheme, id)));
        }
        return withGrants(identities);
    }

    private List<Id> withGrants(Set<Id> identities) {
        List<Id> own = List.copyOf(identities);
        if (!own.isEmpty()) {
            grants.forEach(grant -> identities.addAll(grant.grant(own)));
        }
        return List.copyOf(identities);
    }

    private List<String> verify(AuthScheme scheme, PeerFacts client, byte[] given) {
        String subject = GuardedScheme.subject(scheme.scheme());
        FutureTask<AuthStep> work =
                new FutureTask<>(() -> lasting(scheme.begin(client).step(given)));
        if (!authExecutor.execute(work)) {
            log.denied(subject, "Too many admin authentication requests are pending for " + subject);
            return List.of();
        }
        try {
            AuthStep step = work.get(timeoutMillis, TimeUnit.MILLISECONDS);
            if (step instanceof AuthStep.Identities proved) {
                return proved.ids();
            }
            String reason = step instanceof AuthStep.Denied denied
                    ? denied.reason()
                    : "multi-step authentication is not supported for admin requests";
            log.denied(subject, client.remoteAddress() + " is denied by " + subject + ": " + reason);
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof AuthUnavailableException unavailable) {
                log.denied(subject, subject + " is unavailable: " + unavailable.getMessage());
            } else {
                log.failed(
                        subject,
                        "step",
                        Objects.requireNonNullElse(failure.getCause(), failure),
                        "the client is denied");
            }
        } catch (TimeoutException late) {
            authExecutor.cancel(work);
            log.denied(subject, subject + " timed out after " + timeoutMillis + " ms");
        } catch (InterruptedException ending) {
            authExecutor.cancel(work);
            Thread.currentThread().interrupt();
        }
        return List.of();
    }

    /** Discards identities that have already expired. */
    private static AuthStep lasting(AuthStep step) {
        return step instanceof AuthStep.Identities proved
                ? new AuthStep.Identities(proved.lasts().getAsBoolean() ? List.copyOf(proved.ids()) : List.of())
                : step;
    }

    /** Interrupts the running authentication attempts. */
    @Override
    public void close() {
        authExecutor.shutdown();
    }
}
