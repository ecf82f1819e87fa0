package io.zookit.sasl;

import io.zookit.spi.ServerClock;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.login.LoginException;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/**
 * The client side of SASL. Authenticates this process to a server with the credentials of a JAAS section. Thread-safe.
 */
public final class SaslInitiator {
    /** Placeholder for the server's host name in its principal. */
    private static final String HOST = "_HOST";

    private final LoginSection section;
    private final String protocol;
    private final String serverName;
    private final @Nullable KerberosLogin login;

    private SaslInitiator(LoginSection section, String protocol, String serverName, @Nullable KerberosLogin login) {
        this.section = section;
        this.protocol = protocol;
        this.serverName = serverName;
        this.login = login;
    }

    /**
     * Creates an initiator, logging in to Kerberos if the section requires it.
     *
     * @param protocol the DIGEST-MD5 protocol name, which must be the same on both sides
     * @param serverName the DIGEST-MD5 server name, which must be the same on both sides
     * @param leastPauseMillis the minimum interval between two Kerberos login attempts
     * @throws LoginException if the section has no credentials or the Kerberos login fails
     */
    public static SaslInitiator open(
            LoginSection section, String protocol, String serverName, ServerClock clock, long leastPauseMillis)
            throws LoginException {
        if (!section.isKerberos() && section.own().isEmpty()) {
            throw new LoginException(section + " has neither a Kerberos login nor username and password");
        }
        KerberosLogin login = section.isKerberos() ? KerberosLogin.open(section, clock, leastPauseMillis) : null;
        return new SaslInitiator(section, protocol, serverName, login);
    }

    /** The client side of one SASL exchange. Not thread-safe. */
    public interface Proof {
        /** Returns whether the mechanism has an initial response, so that this side sends the first token. */
        boolean begins();

        /** Evaluates a challenge. Returns the response, or {@code null} if there is none. */
        byte @Nullable [] step(byte[] token) throws SaslException;

        /** Returns whether the exchange is complete, including authentication of the server if the mechanism has it. */
        boolean isComplete();
    }

    /**
     * Starts authenticating to a server.
     *
     * @param principal the server's Kerberos principal without its realm, such as {@code zkquorum/_HOST}
     * @param host the server's host name, which replaces the placeholder in the principal
     */
    public Proof begin(String principal, String host) throws SaslException {
        KerberosLogin kerberos = login;
        if (kerberos == null) {
            LoginSection.UserPassword own = section.own().orElseThrow();
            return new Running(client("DIGEST-MD5", own.user(), protocol, serverName, answers(own)), null);
        }
        String[] parts = principal.split("[/@]", -1);
        if (parts.length < 2) {
            throw new SaslException("the principal " + principal + " has no host, as in zkquorum/_HOST");
        }
        String name = parts[1].equals(HOST) ? host.toLowerCase(Locale.ROOT) : parts[1];
        Subject subject = kerberos.subject();
        try {
            Callable<SaslClient> make = () -> client("GSSAPI", kerberos.principal(), parts[0], name, callbacks -> {});
            return new Running(Subject.callAs(subject, make), subject);
        } catch (CompletionException failure) {
            throw new SaslException("cannot initialize GSSAPI", failure.getCause());
        }
    }

    private static SaslClient client(
            String mechanism, String user, String protocol, String name, CallbackHandler handler) throws SaslException {
        SaslClient client = Sasl.createSaslClient(new String[] {mechanism}, user, protocol, name, null, handler);
        if (client == null) {
            throw new SaslException("this Java runtime has no " + mechanism);
        }
        return client;
    }

    private static CallbackHandler answers(LoginSection.UserPassword own) {
        return callbacks -> {
            for (Callback callback : callbacks) {
                if (callback instanceof NameCallback name) {
                    name.setName(own.user());
                } else if (callback instanceof PasswordCallback password) {
                    password.setPassword(own.password().toCharArray());
                } else if (callback instanceof RealmCallback realm) {
                    realm.setText(realm.getDefaultText());
                }
            }
        };
    }

    /** An exchange that uses one of the JDK's mechanisms. */
    private record Running(SaslClient client, @Nullable Subject subject) implements Proof {
        @Override
        public boolean begins() {
            return client.hasInitialResponse();
        }

        @Override
        public byte @Nullable [] step(byte[] token) throws SaslException {
            return SaslExchange.evaluateAs(subject, () -> client.evaluateChallenge(token));
        }

        @Override
        public boolean isComplete() {
            return client.isComplete();
        }
    }
}
