package io.zookit.auth.superuser;

import io.zookit.model.Id;
import io.zookit.spi.auth.IdentityGrant;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;

/** Grants superuser rights to clients with the configured {@code digest} identity. */
final class DigestSuperuser implements IdentityGrant {
    private static final String PROVED_BY = "digest";
    /** An identity of the {@code super} scheme, which passes every ACL check. */
    private static final List<Id> SUPERUSER = List.of(new Id("super", ""));

    private final byte[] superDigest;

    /**
     * Creates the grant.
     *
     * @param superDigest the superuser's identity, {@code user:hash}
     */
    DigestSuperuser(String superDigest) {
        this.superDigest = superDigest.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public List<Id> grant(List<Id> identities) {
        for (Id identity : identities) {
            if (identity.scheme().equals(PROVED_BY) && isSuperuser(identity.id())) {
                return SUPERUSER;
            }
        }
        return List.of();
    }

    /** Compares in constant time, so that timing does not reveal how much of the hash is correct. */
    private boolean isSuperuser(String identity) {
        return MessageDigest.isEqual(superDigest, identity.getBytes(StandardCharsets.UTF_8));
    }
}
