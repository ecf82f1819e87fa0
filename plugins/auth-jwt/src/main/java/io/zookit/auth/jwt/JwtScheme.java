package io.zookit.auth.jwt;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.RSAKey;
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
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Turns a signed token into the identities {@code user} and {@code @group}, which last until the token expires. */
record JwtScheme(Rules rules, SigningKeys keys, ServerClock clock, IgnoredTokenLog ignored)
        implements AuthScheme, Lifecycle {
    private static final String GROUP = "@";
    private static final String SERVICE_ACCOUNTS = "system:serviceaccounts";
    private static final int TOKEN_BYTES_MAX = 64 << 10;

    /** The result for an outdated token. Clients resend all tokens after a reconnect, and a denial would end the session. */
    private static final AuthStep NO_IDENTITY = new AuthStep.Identities(List.of());

    /** The settings that apply to the claims. */
    record Rules(String issuer, String audience, String userClaim, String groupsClaim, long skewMillis) {}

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
        return token -> {
            try {
                return token.length > TOKEN_BYTES_MAX
                        ? new AuthStep.Denied("the token exceeds " + TOKEN_BYTES_MAX + " bytes")
                        : verify(parse(token), peer);
            } catch (ParseException malformed) {
                return new AuthStep.Denied("the credentials are not a well-formed signed JWT");
            } catch (JOSEException unsupported) {
                return new AuthStep.Denied("the token's algorithm does not fit its key");
            }
        };
    }

    private static SignedJWT parse(byte[] token) throws ParseException {
        try {
            return SignedJWT.parse(new String(token, UTF_8).strip());
        } catch (RuntimeException malformed) {
            // The library throws unchecked exceptions for some headers, such as the JSON value null.
            throw new ParseException("invalid header", 0);
        }
    }

    private AuthStep verify(SignedJWT token, PeerFacts peer) throws ParseException, JOSEException {
        // The claims are not trusted before the signature is verified, but they can already rule a token out.
        JWTClaimsSet claims = token.getJWTClaimsSet();
        if (!rules.issuer().equals(claims.getIssuer()) || !claims.getAudience().contains(rules.audience())) {
            return new AuthStep.Denied(
                    "the token is not from " + rules.issuer() + " for the audience " + rules.audience());
        }
        if (claims.getExpirationTime() == null) {
            return new AuthStep.Denied("the token has no expiry");
        }
        long endMillis = claims.getExpirationTime().toInstant().toEpochMilli() + rules.skewMillis();
        if (clock.wallMillis() >= endMillis) {
            ignored.expired(peer, claims.getExpirationTime().toInstant());
            return NO_IDENTITY;
        }
        String keyId = Objects.requireNonNullElse(token.getHeader().getKeyID(), "");
        Optional<JWK> key = keys.find(keyId);
        if (key.isEmpty()) {
            ignored.unknownKey(peer, keyId);
            return NO_IDENTITY;
        }
        if (!isSigned(token, key.get())) {
            return new AuthStep.Denied("the token has no valid RSA or ECDSA signature");
        }
        if (claims.getNotBeforeTime() != null
                && claims.getNotBeforeTime().toInstant().toEpochMilli() > clock.wallMillis() + rules.skewMillis()) {
            throw new AuthUnavailableException("the token is not valid yet; compare the clocks");
        }
        String user = claims.getStringClaim(rules.userClaim());
        if (user == null || !valid(user) || isAttribute(user)) {
            return new AuthStep.Denied("the claim " + rules.userClaim() + " is not a valid user name");
        }
        Set<String> ids = new LinkedHashSet<>(List.of(user));
        groups(claims).stream()
                .filter(String.class::isInstance)
                .map(group -> GROUP + group)
                .filter(this::valid)
                .forEach(ids::add);
        return new AuthStep.Identities(List.copyOf(ids), () -> clock.wallMillis() < endMillis && keys.has(keyId));
    }

    /** The key, not the token, determines the family of algorithms. */
    private static boolean isSigned(SignedJWT token, JWK key) throws JOSEException {
        if (key.getAlgorithm() != null
                && !key.getAlgorithm().equals(token.getHeader().getAlgorithm())) {
            return false;
        }
        return key instanceof RSAKey rsa
                ? token.verify(new RSASSAVerifier(rsa))
                : key instanceof ECKey ec && token.verify(new ECDSAVerifier(ec));
    }

    /** A Kubernetes service account token lists no groups. Its groups follow from its namespace, as in the API server. */
    private List<Object> groups(JWTClaimsSet claims) {
        Object claim = claims.getClaim(rules.groupsClaim());
        List<Object> groups = new ArrayList<>(claim instanceof List<?> list ? list : Collections.singletonList(claim));
        if (claims.getClaim("kubernetes.io") instanceof Map<?, ?> account
                && account.get("namespace") instanceof String namespace) {
            groups.addAll(List.of(SERVICE_ACCOUNTS, SERVICE_ACCOUNTS + ":" + namespace));
        }
        return groups;
    }

    @Override
    public boolean valid(String id) {
        return !id.isBlank() && !id.equals(GROUP) && id.chars().noneMatch(Character::isISOControl);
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
        return identity.startsWith(GROUP);
    }
}
