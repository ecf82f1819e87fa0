package io.zookit.auth.jwt;

import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthSchemeProvider;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Provides the scheme {@code jwt}. */
public final class JwtSchemeProvider implements AuthSchemeProvider {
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
                new Setting("userClaim", "sub", "The claim with the user name."),
                new Setting("groupsClaim", "groups", "The claim with the user's groups."),
                new Setting("clockSkewSeconds", "30", "The tolerance for the claims exp and nbf, up to 600."));
    }

    @Override
    public AuthScheme create(PluginContext context) {
        Settings settings = context.settings();
        return new JwtScheme(
                new JwtScheme.Rules(
                        required(settings, "issuer"),
                        required(settings, "audience"),
                        required(settings, "userClaim"),
                        required(settings, "groupsClaim"),
                        1000 * settings.number("clockSkewSeconds", 0, 600)),
                new SigningKeys(
                        new JwksSource(required(settings, "jwks"), settings),
                        settings.number("refreshSeconds", 1, 86_400),
                        context),
                context.clock(),
                new IgnoredTokenLog(context.clock(), LoggerFactory.getLogger(JwtScheme.class)::info));
    }

    private static String required(Settings settings, String name) {
        return settings.text(name)
                .filter(text -> !text.isBlank())
                .orElseThrow(() -> settings.invalid(name, "a value is required"));
    }
}
