package io.zookit.sasl;

import io.zookit.spi.ServerClock;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import javax.security.auth.Subject;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.kerberos.KeyTab;
import javax.security.auth.login.CredentialNotFoundException;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Kerberos login of this server or client. If most of the ticket's lifetime has passed when the ticket is needed,
 * this class logs in again. Renewal therefore needs no background thread or external program. Thread-safe.
 */
final class KerberosLogin {
    static final String WILDCARD = "*";

    private static final Logger LOG = LoggerFactory.getLogger(KerberosLogin.class);

    /** Percentage of its lifetime after which a ticket is renewed. */
    private static final int DUE_PERCENT = 80;

    /** The longest interval between two attempts once the ticket has expired. */
    private static final long EXPIRED_RETRY_MILLIS = 5_000;

    private static final long NEVER = Long.MAX_VALUE;

    private final LoginSection section;
    private final ServerClock clock;
    private final long minRetryMillis;
    private Subject subject;
    private long lastAttemptMillis;

    /** When the ticket is due for renewal, and when it expires. The JDK removes an expired ticket from the subject. */
    private Instant renewal = Instant.MAX;

    private Instant expiry = Instant.MAX;

    private KerberosLogin(LoginSection section, ServerClock clock, long minRetryMillis, Subject subject) {
        this.section = section;
        this.clock = clock;
        this.minRetryMillis = minRetryMillis;
        this.subject = subject;
        this.lastAttemptMillis = clock.monotonicMillis();
        if (minRetryMillis != NEVER) {
            readLifetime();
        }
    }

    /**
     * Logs in to Kerberos.
     *
     * @param minRetryMillis the minimum interval between two login attempts
     * @throws LoginException if the login fails; the message names the section and the problem. The exception's causes
     *     include an {@link java.io.IOException} if the KDC was unreachable
     */
    static KerberosLogin open(LoginSection section, ServerClock clock, long minRetryMillis) throws LoginException {
        return new KerberosLogin(section, clock, minRetryMillis, login(section, false));
    }

    /** Like {@link #open}, for a login that only accepts peers, and may have the principal {@code *}. */
    static KerberosLogin openForAccepting(LoginSection section, ServerClock clock) throws LoginException {
        return new KerberosLogin(section, clock, NEVER, login(section, true));
    }

    private static Subject login(LoginSection section, boolean wildcardAllowed) throws LoginException {
        try {
            LoginContext context = new LoginContext(
                    section.name(),
                    new Subject(),
                    callbacks -> {
                        throw new UnsupportedCallbackException(
                                callbacks[0],
                                "a password is required: configure a keyTab or a ticket cache for the login");
                    },
                    section.modules());
            context.login();
            for (KeyTab keys : context.getSubject().getPrivateCredentials(KeyTab.class)) {
                // The login module reads a keytab only if it needs the key of one principal.
                if (!keys.isBound() && !keys.exists()) {
                    throw new LoginException("its keytab cannot be read");
                }
            }
            if (context.getSubject().getPrincipals(KerberosPrincipal.class).isEmpty()
                    && !(wildcardAllowed && hasWildcard(context.getSubject()))) {
                throw new LoginException("the login has no Kerberos principal");
            }
            return context.getSubject();
        } catch (LoginException refused) {
            throw failure(section, refused);
        }
    }

    /** Wraps a login failure. The causes distinguish an unreachable KDC from a misconfigured login. */
    static LoginException failure(LoginSection section, LoginException refused) {
        String reason = refused.getMessage() == null ? String.valueOf(refused.getCause()) : refused.getMessage();
        String message = "the login of " + section + " has failed: " + reason;
        LoginException failure = section.usesOnlyTicketCache()
                ? new CredentialNotFoundException(message + ". Run kinit to obtain a ticket")
                : new LoginException(message + ". Check keyTab and principal, and that the KDC is reachable");
        // A KDC that is located through DNS may be found once DNS is available, so treat this as an I/O error.
        failure.initCause(reason.contains("Cannot locate KDC") ? new IOException(reason, refused) : refused);
        return failure;
    }

    /** Returns the principal, such as {@code zookeeper/zk1.example.org@EXAMPLE.ORG}, or else {@link #WILDCARD}. */
    synchronized String principal() {
        return subject.getPrincipals(KerberosPrincipal.class).stream()
                .map(KerberosPrincipal::getName)
                .findFirst()
                .orElse(WILDCARD);
    }

    /** Returns whether a login module has the principal {@code *}, which matches all principals of its keytab. */
    synchronized boolean hasWildcard() {
        return hasWildcard(subject);
    }

    private static boolean hasWildcard(Subject subject) {
        return subject.getPrivateCredentials(KeyTab.class).stream().anyMatch(keys -> !keys.isBound());
    }

    /** Returns the subject, first renewing its ticket if that is due. If renewal fails, the old ticket is kept. */
    synchronized Subject subject() {
        long now = clock.monotonicMillis();
        Instant time = Instant.ofEpochMilli(clock.wallMillis());
        long retryMillis = time.isBefore(expiry) ? minRetryMillis : Math.min(minRetryMillis, EXPIRED_RETRY_MILLIS);
        if (!time.isBefore(renewal) && now - lastAttemptMillis >= retryMillis) {
            lastAttemptMillis = now;
            try {
                subject = login(section, false);
                readLifetime();
                LOG.info("Obtained a new Kerberos ticket for {}", principal());
            } catch (LoginException refused) {
                LOG.warn("Cannot obtain a new Kerberos ticket; using the old ticket: {}", refused.getMessage());
                // An attempt may have waited for the KDC for longer than the pause.
                lastAttemptMillis = clock.monotonicMillis();
            }
        }
        return subject;
    }

    private void readLifetime() {
        for (KerberosTicket ticket : subject.getPrivateCredentials(KerberosTicket.class)) {
            if (ticket.getServer().getName().startsWith("krbtgt/")) {
                Instant from =
                        (ticket.getStartTime() == null ? ticket.getAuthTime() : ticket.getStartTime()).toInstant();
                expiry = ticket.getEndTime().toInstant();
                renewal = from.plus(
                        Duration.between(from, expiry).multipliedBy(DUE_PERCENT).dividedBy(100));
            }
        }
    }
}
