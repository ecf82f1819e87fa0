package io.zookit.auth.jwt;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.zookit.spi.Lifecycle;
import io.zookit.spi.ServerClock;
import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.auth.AuthUnavailableException;
import io.zookit.spi.transport.PeerFacts;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Turns a signed token into the identities {@code user} and {@code @group}, which last until the token expires. A user
 * name cannot start with {@code @}, and {@code auth:} in a new ACL expands to the user only.
 *
 * <p>A token has at most 64 KiB, and names the {@code kid} of its key if that has one. Keys and URLs in its header are
 * never used. If its key is published late, or again after a withdrawal, the server closes the connection, so that the
 * client resends the token and regains access.
 */
record JwtScheme(Rules rules, SigningKeys keys, ServerClock clock, IgnoredTokenLog ignored)
        implements AuthScheme, Lifecycle {
    static final String DEFAULT_GROUPS_CLAIM = "groups";

    private static final String GROUP_PREFIX = "@";
    private static final String SERVICE_ACCOUNTS = "system:serviceaccounts";
    private static final int TOKEN_BYTES_MAX = 64 << 10;

    /** A connection retains the id of an unknown key. */
    private static final int KEY_ID_CHARACTERS_MAX = 1_024;

    /** The result for an outdated token. Clients resend all tokens after a reconnect, and a denial would end the session. */
    private static final AuthStep NO_IDENTITY = new AuthStep.Identities(List.of());

    /** The outcome of a login; see {@link AuthExchange#reauthenticateWhen}. */
    private record Result(AuthStep step, @Nullable BooleanSupplier reauthenticateWhen) {
        static Result denied(String reason) {
            return new Result(new AuthStep.Denied(reason), null);
        }
    }

    /** The settings that apply to the header and the claims. */
    record Rules(
            String issuer,
            String audience,
            @Nullable String type,
            String userClaim,
            String groupsClaim,
            long skewMillis) {}

    @Override
    public void start() throws Exception {
        keys.start();
    }

    @Override
    public void close() {
        keys.close();
    }

    @Override
    public String scheme() {
        return "jwt";
    }

    @Override
    public AuthExchange begin(PeerFacts peer) {
        return new AuthExchange() {
            private @Nullable BooleanSupplier reauthenticateWhen;

            @Override
            public AuthStep step(byte[] token) {
                Result result = login(token, peer);
                reauthenticateWhen = result.reauthenticateWhen();
                return result.step();
            }

            @Override
            public @Nullable BooleanSupplier reauthenticateWhen() {
                return reauthenticateWhen;
            }
        };
    }

    private Result login(byte[] token, PeerFacts peer) {
        try {
            return token.length > TOKEN_BYTES_MAX
                    ? Result.denied("the token exceeds " + TOKEN_BYTES_MAX + " bytes")
                    : verify(parse(token), peer);
        } catch (ParseException malformed) {
            return Result.denied("the credentials are not a well-formed signed JWT");
        } catch (JOSEException unsupported) {
            return Result.denied("the token's algorithm does not fit its key");
        }
    }

    private static SignedJWT parse(byte[] token) throws ParseException {
        try {
            return SignedJWT.parse(new String(token, UTF_8).strip());
        } catch (RuntimeException malformed) {
            // The library throws unchecked exceptions for some headers, such as the JSON value null.
            throw new ParseException("invalid header", 0);
        }
    }

    private Result verify(SignedJWT token, PeerFacts peer) throws ParseException, JOSEException {
        // The claims are not trusted before the signature is verified, but they can already rule a token out.
        JWTClaimsSet claims = token.getJWTClaimsSet();
        if (!rules.issuer().equals(claims.getIssuer()) || !claims.getAudience().contains(rules.audience())) {
            return Result.denied("the token is not from " + rules.issuer() + " for the audience " + rules.audience());
        }
        JOSEObjectType type = token.getHeader().getType();
        if (rules.type() != null && (type == null || !mediaType(rules.type()).equals(mediaType(type.getType())))) {
            return Result.denied("the token's type is not " + rules.type());
        }
        if (claims.getExpirationTime() == null) {
            return Result.denied("the token has no expiry");
        }
        long expiryMillis = claims.getExpirationTime().toInstant().toEpochMilli() + rules.skewMillis();
        if (clock.wallMillis() >= expiryMillis) {
            ignored.expired(peer, claims.getExpirationTime().toInstant());
            return new Result(NO_IDENTITY, null);
        }
        String keyId = Objects.requireNonNullElse(token.getHeader().getKeyID(), "");
        if (keyId.length() > KEY_ID_CHARACTERS_MAX) {
            return Result.denied("the token's key id exceeds " + KEY_ID_CHARACTERS_MAX + " characters");
        }
        if (!keys.isPublished(keyId)) {
            ignored.unknownKey(peer, keyId);
            return new Result(NO_IDENTITY, () -> !keys.withId(keyId).isEmpty() && clock.wallMillis() < expiryMillis);
        }
        SigningKey signer = signer(token, keyId);
        if (signer == null) {
            // The issuer may have replaced the key without changing its id.
            keys.refresh();
            signer = signer(token, keyId);
        }
        return signer == null
                ? Result.denied("the token has no valid signature with the algorithm of its key")
                : identities(claims, signer, expiryMillis, peer);
    }

    /** Normalizes the header {@code typ}, which ignores case and may omit the prefix (RFC 7515, section 4.1.9). */
    private static String mediaType(String type) {
        return (type.contains("/") ? type : "application/" + type).toLowerCase(Locale.ROOT);
    }

    private @Nullable SigningKey signer(SignedJWT token, String keyId) throws JOSEException {
        for (SigningKey key : keys.withId(keyId)) {
            if (key.hasSigned(token)) {
                return key;
            }
        }
        return null;
    }

    private Result identities(JWTClaimsSet claims, SigningKey signer, long expiryMillis, PeerFacts peer) {
        if (claims.getNotBeforeTime() != null
                && claims.getNotBeforeTime().toInstant().toEpochMilli() > clock.wallMillis() + rules.skewMillis()) {
            throw new AuthUnavailableException("the token is not valid yet; compare the clocks");
        }
        if (!(ClaimPath.find(claims.getClaims(), rules.userClaim()) instanceof String user)
                || !valid(user)
                || isAttribute(user)) {
            return Result.denied("the claim " + rules.userClaim() + " is not a valid user name");
        }
        Set<String> ids = new LinkedHashSet<>(List.of(user));
        groups(claims, peer).stream()
                .filter(String.class::isInstance)
                .map(group -> GROUP_PREFIX + group)
                .filter(this::valid)
                .forEach(ids::add);
        return new Result(
                new AuthStep.Identities(
                        List.copyOf(ids), () -> clock.wallMillis() < expiryMillis && keys.isCurrent(signer)),
                () -> keys.isPublishedAgain(signer) && clock.wallMillis() < expiryMillis);
    }

    /**
     * Returns the groups of a token. A Kubernetes service account token lists no groups. Its groups follow from its namespace, as in the API server.
     */
    private List<Object> groups(JWTClaimsSet claims, PeerFacts peer) {
        Object claim = ClaimPath.find(claims.getClaims(), rules.groupsClaim());
        List<Object> groups = new ArrayList<>(claim instanceof List<?> list ? list : Collections.singletonList(claim));
        boolean expectsGroups = claim != null || !rules.groupsClaim().equals(DEFAULT_GROUPS_CLAIM);
        if (expectsGroups && !groups.isEmpty() && groups.stream().noneMatch(String.class::isInstance)) {
            ignored.noGroups(peer, rules.groupsClaim());
        }
        if (claims.getClaim("kubernetes.io") instanceof Map<?, ?> account
                && account.get("namespace") instanceof String namespace) {
            groups.addAll(List.of(SERVICE_ACCOUNTS, SERVICE_ACCOUNTS + ":" + namespace));
        }
        return groups;
    }

    @Override
    public boolean valid(String id) {
        return !id.isBlank() && !id.equals(GROUP_PREFIX) && id.chars().noneMatch(Character::isISOControl);
    }

    @Override
    public boolean matches(String identity, String expression) {
        return identity.equals(expression);
    }

    @Override
    public boolean expandsAuth() {
        return true;
    }

    @Override
    public boolean isAttribute(String identity) {
        return identity.startsWith(GROUP_PREFIX);
    }
}
