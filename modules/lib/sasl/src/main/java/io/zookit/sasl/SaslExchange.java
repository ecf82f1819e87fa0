package io.zookit.sasl;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import javax.security.auth.Subject;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.jspecify.annotations.Nullable;

/** The server side of one SASL authentication, of a client or another server. Not thread-safe. */
public final class SaslExchange {
    private final SaslServer server;
    private final ServerCallbackHandler answers;
    private final @Nullable Subject subject;

    SaslExchange(SaslServer server, ServerCallbackHandler answers, @Nullable Subject subject) {
        this.server = server;
        this.answers = answers;
        this.subject = subject;
    }

    /**
     * Evaluates a token from the peer.
     *
     * @return the token to send back, or {@code null} if there is none
     * @throws SaslException if authentication fails; {@link SaslFailure#reason} describes the cause
     */
    public byte @Nullable [] step(byte[] token) throws SaslException {
        return evaluateAs(subject, () -> server.evaluateResponse(token));
    }

    /** The evaluation of a token by either side. */
    interface Evaluation extends Callable<byte[]> {
        @Override
        byte[] call() throws SaslException;
    }

    /** Evaluates a token with the credentials of a Kerberos subject, if there is one. */
    static byte @Nullable [] evaluateAs(@Nullable Subject subject, Evaluation evaluation) throws SaslException {
        try {
            return subject == null ? evaluation.call() : Subject.callAs(subject, evaluation);
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof SaslException refused
                    ? refused
                    : new SaslException("the token cannot be evaluated", failure.getCause());
        }
    }

    /** Returns whether the peer is authenticated. */
    public boolean isComplete() {
        return server.isComplete();
    }

    /** Returns whether the exchange uses Kerberos. */
    public boolean isKerberos() {
        return subject != null;
    }

    /** Returns the authenticated user name, or the principal with its realm. The exchange must be complete. */
    public String name() {
        if (!isComplete()) {
            throw new IllegalStateException("authentication is not complete");
        }
        return answers.proved();
    }
}
