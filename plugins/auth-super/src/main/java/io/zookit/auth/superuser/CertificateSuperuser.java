package io.zookit.auth.superuser;

import io.zookit.model.Id;
import io.zookit.spi.auth.IdentityGrant;
import java.util.List;
import java.util.regex.Pattern;
import javax.security.auth.x500.X500Principal;

/** Grants superuser rights to clients with the configured {@code x509} identity. */
final class CertificateSuperuser implements IdentityGrant {
    private static final String PROVED_BY = "x509";
    /**
     * Matches a subject alternative name: text without whitespace or an equals sign. Any other text is parsed as a
     * certificate subject.
     */
    private static final Pattern ALTERNATIVE_NAME = Pattern.compile("[^\\s=]+");

    private final Id superuser;
    /** An identity of the {@code super} scheme, which passes every ACL check. It includes the certificate name. */
    private final List<Id> granted;

    /**
     * Creates the grant.
     *
     * @param owner a certificate subject, whose spaces and quotes are normalized, or a subject alternative name
     * @throws IllegalArgumentException if the name is neither
     */
    CertificateSuperuser(String owner) {
        String name = ALTERNATIVE_NAME.matcher(owner).matches()
                ? owner
                : new X500Principal(owner).getName(X500Principal.RFC2253);
        superuser = new Id(PROVED_BY, name);
        granted = List.of(new Id("super", name));
    }

    @Override
    public List<Id> grant(List<Id> identities) {
        return identities.contains(superuser) ? granted : List.of();
    }
}
