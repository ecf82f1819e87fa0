package io.zookit.moves;

import io.zookit.model.Id;
import io.zookit.pipeline.auth.AuthInfo;
import io.zookit.pipeline.auth.AuthLog;
import io.zookit.pipeline.auth.AuthVerdict;
import io.zookit.session.SessionPasswords;
import io.zookit.spi.ServerClock;
import io.zookit.spi.auth.IdentityGrant;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Issues and verifies the tickets that carry a connection's SASL identities to another member. Other credentials can
 * be resent, but a SASL exchange cannot.
 *
 * <p>A ticket consists of a version byte, the session id, the time of issue, the names, and an HMAC of these fields
 * under the session secret. Granted identities are not included, because each member applies its own grants.
 */
public final class IdentityTickets {
    /** The maximum difference between the time of issue and the wall clock of the verifying member. */
    public static final int LIFETIME_MILLIS = 120_000;

    /** The maximum length of a ticket. */
    public static final int BYTES_MAX = 4_096;

    private static final String SCHEME = "sasl";
    private static final byte VERSION = 1;
    private static final int HEADER_BYTES = 1 + 2 * Long.BYTES;
    private static final int SIGNATURE_BYTES = 32;

    private final SessionPasswords secret;
    private final ServerClock clock;
    private final List<IdentityGrant> grants;
    private final AuthLog log;

    public IdentityTickets(SessionPasswords secret, ServerClock clock, List<IdentityGrant> grants) {
        this.secret = secret;
        this.clock = clock;
        this.grants = grants;
        this.log = new AuthLog(clock);
    }

    /**
     * Returns a ticket, or an empty array if the connection needs none. Call only on the state thread.
     *
     * @return {@code null} if the session must not move, because there is no secret, the names are too long, or an
     *     identity can expire, which only this member's plugin would detect
     */
    public byte @Nullable [] issue(long sessionId, @Nullable AuthInfo authInfo) {
        List<Id> ids = authInfo == null ? List.of() : authInfo.authenticated(SCHEME);
        if (authInfo == null || ids.isEmpty()) {
            return new byte[0];
        }
        JuteWriter ticket = new JuteWriter(128);
        ticket.writeByte(VERSION);
        ticket.writeLong(sessionId);
        ticket.writeLong(clock.wallMillis());
        ticket.writeStrings(ids.stream().map(Id::id).toList());
        if (ticket.size() + SIGNATURE_BYTES > BYTES_MAX || !ids.stream().allMatch(authInfo::isPermanent)) {
            return null;
        }
        Optional<byte[]> signature = secret.sign(ticket.toByteArray());
        if (signature.isEmpty()) {
            return null;
        }
        ticket.writeRaw(signature.get(), 0, SIGNATURE_BYTES);
        return ticket.toByteArray();
    }

    /** Returns the identities of a ticket, or logs and returns a denial. */
    public AuthVerdict redeem(long sessionId, byte[] ticket) {
        if (ticket.length < HEADER_BYTES + SIGNATURE_BYTES || ticket.length > BYTES_MAX || ticket[0] != VERSION) {
            return deny(sessionId, "its format is unknown");
        }
        byte[] signed = Arrays.copyOf(ticket, ticket.length - SIGNATURE_BYTES);
        byte[] signature = Arrays.copyOfRange(ticket, signed.length, ticket.length);
        if (secret.sign(signed)
                .filter(expected -> MessageDigest.isEqual(expected, signature))
                .isEmpty()) {
            return deny(sessionId, "its signature is invalid; the members have different session secrets");
        }
        JuteReader fields = JuteReader.of(signed);
        fields.readByte();
        if (fields.readLong() != sessionId) {
            return deny(sessionId, "it belongs to another session");
        }
        if (Math.abs(clock.wallMillis() - fields.readLong()) > LIFETIME_MILLIS) {
            return deny(sessionId, "it has expired, or the clocks of the members differ");
        }
        List<Id> ids =
                fields.readStrings().stream().map(name -> new Id(SCHEME, name)).toList();
        return new AuthVerdict(null, ids, AuthInfo.PERMANENT, grants, null, reason -> deny(sessionId, reason), null);
    }

    private AuthVerdict deny(long sessionId, String reason) {
        log.denied(
                "ticket", "Refusing the identity ticket for session 0x" + Long.toHexString(sessionId) + ": " + reason);
        return AuthVerdict.denied(reason);
    }
}
