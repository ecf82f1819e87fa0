package io.zookit.backup;

import io.zookit.model.RestorePaths;
import io.zookit.model.ZnodePath;
import org.jspecify.annotations.Nullable;

/**
 * Selects the znodes of a backup to restore, and maps their paths.
 *
 * @param top the root of the saved subtree
 * @param place the path to which {@code top} is restored
 * @param only the root of the subtree to restore
 * @param whole whether {@code /zookeeper} in the backup is the servers' system subtree
 * @param withQuotas whether quotas are restored. Quotas refer to absolute paths, so they can be restored only to the
 *     original location.
 */
record PathMapping(String top, String place, String only, boolean whole, boolean withQuotas) {
    private static final String SYSTEM_PREFIX = ZnodePath.ZOOKEEPER + "/";

    /**
     * @throws BackupException if a path is invalid, reserved or not in the backup
     */
    static PathMapping of(Header header, RestoreOptions options, ConnectionSettings target) {
        String place = checked(options.place() == null ? header.top() : options.place());
        String only = checked(options.only() == null ? header.top() : options.only());
        if (!ZnodePath.isWithin(only, header.top())) {
            throw new BackupException(only + " is not in the backup, which begins at " + header.top());
        }
        if (RestorePaths.isReserved(target.toServer(place))) {
            throw new BackupException(place + ": paths below " + RestorePaths.ROOT + " are reserved");
        }
        boolean whole = ConnectionSettings.chrootOf(header.source()).isEmpty()
                && header.top().equals(ZnodePath.ROOT);
        boolean restoresToRoot = target.isWholeTree() && place.equals(ZnodePath.ROOT);
        return new PathMapping(header.top(), place, only, whole, whole && restoresToRoot);
    }

    private static String checked(String path) {
        String problem = ZnodePath.problem(path);
        if (problem != null) {
            throw new BackupException(path + ": " + problem);
        }
        return path;
    }

    /** Returns the target path of a znode, or {@code null} if it is not restored. */
    @Nullable
    String of(String path) {
        return !ZnodePath.isWithin(path, only) || isSystemPath(path) ? null : toTargetPath(path);
    }

    /** Returns the target path of an ancestor of the restored subtree, or {@code null} for any other znode. */
    @Nullable
    String above(String path) {
        return !path.equals(only) && ZnodePath.isWithin(only, path) ? toTargetPath(path) : null;
    }

    private String toTargetPath(String path) {
        if (path.equals(top)) {
            return place;
        }
        String below = top.equals(ZnodePath.ROOT) ? path : path.substring(top.length());
        return place.equals(ZnodePath.ROOT) ? below : place + below;
    }

    /** Returns the target path of the restored subtree's root. */
    String first() {
        return toTargetPath(only);
    }

    /** Returns whether a znode is one of the built-in ancestors of the quotas, and is in the restored subtree. */
    boolean isAboveQuotas(String path) {
        return withQuotas
                && ZnodePath.isWithin(path, only)
                && (path.equals(ZnodePath.ZOOKEEPER) || path.equals(ZnodePath.QUOTA));
    }

    /** Returns whether a znode belongs to a quota. Quotas are restored last, because they could reject later writes. */
    boolean isQuota(String path) {
        return withQuotas && path.startsWith(SYSTEM_PREFIX);
    }

    /**
     * Returns whether a path is in {@code /zookeeper} and must be skipped. The built-in znodes already exist on every
     * server, and their descendants are restored only as part of quotas.
     */
    private boolean isSystemPath(String path) {
        boolean isInSystemSubtree = path.equals(ZnodePath.ZOOKEEPER) || path.startsWith(SYSTEM_PREFIX);
        return whole && isInSystemSubtree && (!withQuotas || ZnodePath.isReserved(path) || SavedQuotas.isOfRoot(path));
    }
}
