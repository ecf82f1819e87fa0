package io.zookit.tree;

/**
 * The options of a data tree.
 *
 * @param digestEnabled whether the digest is maintained; if not, it is always 0
 * @param extendedTypes whether an ephemeral owner value with the TTL marker denotes a TTL znode; if not, it is treated
 *     as a session ID. All members of an ensemble must use the same setting.
 * @param hashSalt the salt for hashing child names, which prevents deliberate collisions; its only other effect is on
 *     the order in which children are listed
 * @param changesBytesMax the maximum memory for {@link DataTree#recentChanges}, and half of that for
 *     {@link DataTree#recentVersions}; 0 retains neither
 */
public record TreeOptions(boolean digestEnabled, boolean extendedTypes, long hashSalt, long changesBytesMax) {
    /** Creates options that retain no recent changes. */
    public TreeOptions(boolean digestEnabled, boolean extendedTypes, long hashSalt) {
        this(digestEnabled, extendedTypes, hashSalt, 0);
    }

    /** Creates options that retain no recent changes and use salt 0, which is adequate when all clients are trusted. */
    public TreeOptions(boolean digestEnabled, boolean extendedTypes) {
        this(digestEnabled, extendedTypes, 0);
    }
}
