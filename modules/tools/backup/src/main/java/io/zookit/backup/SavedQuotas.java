package io.zookit.backup;

import io.zookit.model.ZnodePath;
import io.zookit.subtree.SavedZnode;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * Removes the malformed parts of the quotas in a backup, so that servers that validate quotas accept them. Older
 * servers stored any data in a quota's znodes and ignored the malformed parts, so removing those parts does not change
 * the effect of a quota.
 */
final class SavedQuotas {
    private static final int TEXT_BYTES_MAX = 512;

    private SavedQuotas() {}

    /** Returns whether a path is the limits or usage znode of a quota on the root, which has no effect. */
    static boolean isOfRoot(String path) {
        return holdsNumbers(path) && ZnodePath.parent(path).equals(ZnodePath.QUOTA);
    }

    /** Returns the znode without the malformed parts of its quota data. Any other znode is returned as it is. */
    static SavedZnode wellFormed(SavedZnode znode) {
        if (!holdsNumbers(znode.path())) {
            return znode;
        }
        byte[] data = znode.data() == null ? new byte[0] : znode.data();
        String text = new String(data, 0, Math.min(data.length, TEXT_BYTES_MAX), StandardCharsets.ISO_8859_1);
        String[] parts = text.split("[,;]", -1);
        if (data.length <= TEXT_BYTES_MAX && Arrays.stream(parts).allMatch(SavedQuotas::isPair)) {
            return znode;
        }
        // If the data exceeds TEXT_BYTES_MAX, drop the field that is cut off at that limit, as servers ignore it too.
        String kept = Arrays.stream(parts, 0, parts.length - (data.length > TEXT_BYTES_MAX ? 1 : 0))
                .filter(SavedQuotas::isPair)
                .collect(Collectors.joining(","));
        return new SavedZnode(
                znode.path(),
                kept.getBytes(StandardCharsets.ISO_8859_1),
                znode.acl(),
                znode.owner(),
                znode.nextNumber(),
                znode.version());
    }

    private static boolean holdsNumbers(String path) {
        return path.startsWith(ZnodePath.QUOTA + "/")
                && (path.endsWith("/zookeeper_limits") || path.endsWith("/zookeeper_stats"));
    }

    private static boolean isPair(String part) {
        String[] fields = part.split("=", -1);
        return fields.length > 1
                && !fields[0].isEmpty()
                && fields[1].matches("[+-]?[0-9]+")
                && new BigInteger(fields[1]).bitLength() < Long.SIZE;
    }
}
