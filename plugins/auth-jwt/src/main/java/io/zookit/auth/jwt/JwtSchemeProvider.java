package io.zookit.auth.jwt;

import com.nimbusds.jose.JWSAlgorithm;
import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthSchemeProvider;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Provides the scheme {@code jwt}. */
public final class JwtSchemeProvider implements AuthSchemeProvider {
    private static final String ALGORITHMS = "RS256,RS384,RS512,PS256,PS384,PS512,ES256,ES384,ES512";

    /** Called by {@code ServiceLoader}. */
    public JwtSchemeProvider() {}

    @Override
    public String id() {
        return "jwt";
    }

    @Override
    public List<Setting> settings() {
        return List.of(
                new Setting("issuer", null, "The required value of the claim iss."),
                new Setting("audience", null, "A value that the claim aud must contain."),
                new Setting("jwks", null, "The file or HTTPS URL of the issuer's public keys, as a JSON Web Key Set."),
                new Setting("caFile", null, "A PEM file with the CAs for the URL, instead of those of the JDK."),
                new Setting("bearerFile", null, "A file with a bearer token to send to the URL."),
                new Setting("refreshSeconds", "60", "The interval at which the keys are read again."),
                new Setting(
                        "fetchTimeoutMillis", "2000", "The timeout for reading the keys from the URL, up to 60000."),
                new Setting(
                        "algorithms",
                        ALGORITHMS,
                        "The permitted signature algorithms. A key without alg uses the first that fits it."),
                new Setting("type", null, "The required value of the header typ, such as at+jwt."),
                new Setting("userClaim", "sub", "The claim with the user name. Dots separate nested claims."),
                new Setting(
                        "groupsClaim",
                        JwtScheme.DEFAULT_GROUPS_CLAIM,
                        "The claim with the user's groups. Dots separate nested claims."),
                new Setting("clockSkewSeconds", "30", "The tolerance for the claims exp and nbf, up to 600."));
    }

    @Override
    public boolean isPublicSetting(String name) {
        return true;
    }

    @Override
    public AuthScheme create(PluginContext context) {
        Settings settings = context.settings();
        JwtScheme.Rules rules = new JwtScheme.Rules(
                required(settings, "issuer"),
                required(settings, "audience"),
                settings.text("type").filter(type -> !type.isBlank()).orElse(null),
                required(settings, "userClaim"),
                required(settings, "groupsClaim"),
                1000 * settings.number("clockSkewSeconds", 0, 600));
        SigningKeys keys = new SigningKeys(
                new JwksSource(required(settings, "jwks"), settings, context.clock()),
                algorithms(settings),
                settings.number("refreshSeconds", 1, 86_400),
                context);
        context.readinessCheck(keys::readinessFailure);
        context.gauge("signing_keys", "Number of token signing keys in use.", keys::size);
        context.gauge("key_set_age_seconds", "Time since the key set was last read successfully.", keys::ageSeconds);
        context.counter("key_set_failures_total", "Number of failed attempts to read the key set.", keys::failures);
        return new JwtScheme(
                rules,
                keys,
                context.clock(),
                new IgnoredTokenLog(context.clock(), LoggerFactory.getLogger(JwtScheme.class)::info));
    }

    private static List<JWSAlgorithm> algorithms(Settings settings) {
        List<String> names = Stream.of(required(settings, "algorithms").split(",", -1))
                .map(String::strip)
                .toList();
        if (!List.of(ALGORITHMS.split(",", -1)).containsAll(names)) {
            throw settings.invalid("algorithms", "expected one or more of " + ALGORITHMS);
        }
        return names.stream().map(JWSAlgorithm::parse).toList();
    }

    private static String required(Settings settings, String name) {
        return settings.text(name)
                .filter(text -> !text.isBlank())
                .orElseThrow(() -> settings.invalid(name, "a value is required"));
    }
}
