package io.zookit.pipeline.auth;

import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.spi.auth.IdentityGrant;
import io.zookit.wire.JuteWriter;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The result of one authentication step, passed from the AUTHENTICATE stage to the state thread.
 *
 * @param reason the reason for denying the client and closing its connection, or {@code null} if it is not denied
 * @param proved the identities that this step established; empty if the exchange needs more steps
 * @param lasts returns whether these identities are still valid
 * @param grants the plugins that may grant additional identities for them
 * @param token the token to send to the client, or {@code null} for none
 * @param log logs the reason if the client is denied later
 * @param expiredScheme the scheme, if it has accepted the credentials without an identity
 * @param reauthenticateWhen the condition under which the client must resend the credentials, or {@code null} for never
 */
public record AuthVerdict(
        @Nullable String reason,
        List<Id> proved,
        BooleanSupplier lasts,
        List<IdentityGrant> grants,
        byte @Nullable [] token,
        Consumer<String> log,
        @Nullable String expiredScheme,
        @Nullable BooleanSupplier reauthenticateWhen) {
    /** Creates a result whose credentials never need to be resent. */
    public AuthVerdict(
            @Nullable String reason,
            List<Id> proved,
            BooleanSupplier lasts,
            List<IdentityGrant> grants,
            byte @Nullable [] token,
            Consumer<String> log,
            @Nullable String expiredScheme) {
        this(reason, proved, lasts, grants, token, log, expiredScheme, null);
    }

    /** Returns a denial. The reason is nullable because a scheme may pass on the message of an exception. */
    public static AuthVerdict denied(@Nullable String reason) {
        return new AuthVerdict(
                Objects.requireNonNullElse(reason, "no reason is given"),
                List.of(),
                () -> false,
                List.of(),
                null,
                _ -> {},
                null);
    }

    /** Returns the heap that the text of the identities takes. */
    public long identityBytes() {
        return proved.stream()
                .mapToLong(id -> (long) Character.BYTES * id.id().length())
                .sum();
    }

    /**
     * Returns a negative number that is equal for credentials that expire and grant the same identities, or 0 for other
     * credentials. A client that must resend its credentials then keeps only the latest renewals.
     */
    public long renewalKey() {
        if (token != null || (expiredScheme == null && lasts == AuthInfo.PERMANENT)) {
            return 0;
        }
        long key = hash(String.valueOf(expiredScheme));
        for (Id id : Set.copyOf(proved)) {
            key += hash(id.scheme() + ":" + id.id());
        }
        return key | Long.MIN_VALUE;
    }

    /** Mixes all bits, because the sum of such hashes must still distinguish sets of similar names. */
    private static long hash(String text) {
        long hash = 0;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash + text.charAt(i)) * 0x9E37_79B9_7F4A_7C15L;
            hash ^= hash >>> 32;
        }
        return hash;
    }

    /** Writes the token, if any, as the body of the response to an auth packet. */
    public ErrorCode writeToken(JuteWriter reply) {
        if (token != null) {
            reply.writeBuffer(token);
        }
        return ErrorCode.OK;
    }
}
