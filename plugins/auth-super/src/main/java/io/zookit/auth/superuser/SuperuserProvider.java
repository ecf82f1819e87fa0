package io.zookit.auth.superuser;

import io.zookit.model.Id;
import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import io.zookit.spi.auth.IdentityGrant;
import io.zookit.spi.auth.IdentityGrantProvider;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Provides the plugin that grants the {@code super} identity, which bypasses all ACLs, to the configured users. There
 * is no superuser unless one is configured.
 */
public final class SuperuserProvider implements IdentityGrantProvider {
    /**
     * The minimum length of a password hash, which is the length of MD5, the shortest digest in use. It helps to detect
     * a plaintext password that happens to be valid Base64, because passwords are rarely this long.
     */
    private static final int HASH_BYTES_MIN = 16;

    private static final Setting SUPER_DIGEST =
            Setting.standard("superDigest", "DigestAuthenticationProvider.superDigest");

    private static final Setting SUPER_USER = Setting.standard("x509SuperUser", "X509AuthenticationProvider.superUser");

    private static final Setting SASL_USER = Setting.standard("saslSuperUser", "superUser");

    private static final Setting SASL_USERS = Setting.standard("saslSuperUsers", "superUser.*");

    @Override
    public String id() {
        return "super";
    }

    @Override
    public List<Setting> settings() {
        return List.of(SUPER_DIGEST, SUPER_USER, SASL_USER, SASL_USERS);
    }

    @Override
    public boolean reloadable() {
        return true;
    }

    @Override
    public IdentityGrant create(PluginContext context) {
        Settings settings = context.settings();
        IdentityGrant byDigest = byDigest(settings);
        IdentityGrant byCertificate = byCertificate(settings);
        IdentityGrant bySasl = superuserIf("sasl", saslUsers(settings)::contains);
        return identities -> {
            for (IdentityGrant each : List.of(byDigest, byCertificate, bySasl)) {
                List<Id> granted = each.grant(identities);
                if (!granted.isEmpty()) {
                    return granted;
                }
            }
            return List.of();
        };
    }

    private static Set<String> saslUsers(Settings settings) {
        Stream<String> one = settings.text(SASL_USER.name()).stream();
        Stream<String> more =
                settings.text(SASL_USERS.name()).orElse("").lines().map(line -> line.replaceFirst("[^=]*=", ""));
        return Stream.concat(one, more)
                .map(String::strip)
                .filter(user -> !user.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }

    private static IdentityGrant byCertificate(Settings settings) {
        String subject = settings.text(SUPER_USER.name()).orElse("").strip();
        if (subject.isEmpty()) {
            return identities -> List.of();
        }
        try {
            return new CertificateSuperuser(subject);
        } catch (IllegalArgumentException noName) {
            throw settings.invalid(
                    SUPER_USER.name(),
                    "expected the subject of a certificate such as CN=root,O=Example, or an alternative name");
        }
    }

    private static IdentityGrant byDigest(Settings settings) {
        String superDigest = settings.text(SUPER_DIGEST.name()).orElse("").strip();
        if (superDigest.isEmpty()) {
            return identities -> List.of();
        }
        if (!isDigestId(superDigest)) {
            // The value is probably a plaintext password instead of its hash. Reject it: no client could ever match it,
            // and it exposes the password in the configuration file.
            throw settings.invalid(
                    SUPER_DIGEST.name(),
                    "expected user:hash, where hash is the Base64 digest of user:password, as in an ACL");
        }
        // Compares in constant time, so that timing does not reveal how much of the hash is correct.
        byte[] expected = superDigest.getBytes(StandardCharsets.UTF_8);
        return superuserIf("digest", id -> MessageDigest.isEqual(expected, id.getBytes(StandardCharsets.UTF_8)));
    }

    /** Grants an identity of the {@code super} scheme, which passes every ACL check, to a client with a matching identity. */
    private static IdentityGrant superuserIf(String scheme, Predicate<String> matches) {
        return identities ->
                identities.stream().anyMatch(each -> each.scheme().equals(scheme) && matches.test(each.id()))
                        ? List.of(new Id("super", ""))
                        : List.of();
    }

    private static boolean isDigestId(String text) {
        int colon = text.indexOf(':');
        if (colon < 0) {
            return false;
        }
        try {
            return Base64.getDecoder().decode(text.substring(colon + 1)).length >= HASH_BYTES_MIN;
        } catch (IllegalArgumentException notBase64) {
            return false;
        }
    }
}
