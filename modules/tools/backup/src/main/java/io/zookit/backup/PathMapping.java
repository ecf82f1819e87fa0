package io.zookit.backup;

import io.zookit.model.RestorePaths;
import io.zookit.model.ZnodePath;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Selects the znodes of a backup to restore, and maps their paths.
 *
 * @param savedRoot the root of the saved subtree
 * @param targetRoot the path to which {@code savedRoot} is restored
 * @param selectedRoot the root of the subtree to restore
 * @param whole whether {@code /zookeeper} in the backup is the servers' system subtree
 * @param withQuotas whether quotas are restored. Quotas refer to absolute paths, so they can be restored only to the
 *     original location.
 */
record PathMapping(String savedRoot, String targetRoot, String selectedRoot, boolean whole, boolean withQuotas) {
    private static final String SYSTEM_PREFIX = ZnodePath.ZOOKEEPER + "/";

    /**
     * @throws BackupException if a path is invalid, reserved or not in the backup
     */
    static PathMapping of(Header header, RestoreOptions options, ConnectionSettings target) {
        return of(header, options, target::toServer);
    }

    /** @param toServer prepends the chroot of the target to a path */
    static PathMapping of(Header header, RestoreOptions options, UnaryOperator<String> toServer) {
        String targetRoot = checked(options.place() == null ? header.top() : options.place());
        String selectedRoot = checked(options.only() == null ? header.top() : options.only());
        if (!ZnodePath.isWithin(selectedRoot, header.top())) {
            throw new BackupException(selectedRoot + " is not in the backup, which begins at " + header.top());
        }
        if (RestorePaths.isReserved(toServer.apply(targetRoot))) {
            throw new BackupException(targetRoot + ": paths below " + RestorePaths.ROOT + " are reserved");
        }
        boolean whole = ConnectionSettings.chrootOf(header.source()).isEmpty()
                && header.top().equals(ZnodePath.ROOT);
        boolean restoresToRoot = toServer.apply(targetRoot).equals(ZnodePath.ROOT);
        return new PathMapping(header.top(), targetRoot, selectedRoot, whole, whole && restoresToRoot);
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
    String targetOf(String path) {
        return !ZnodePath.isWithin(path, selectedRoot) || isSystemPath(path) ? null : toTargetPath(path);
    }

    /** Returns the target path of an ancestor of the restored subtree, or {@code null} for any other znode. */
    @Nullable
    String targetOfAncestor(String path) {
        return !path.equals(selectedRoot) && ZnodePath.isWithin(selectedRoot, path) ? toTargetPath(path) : null;
    }

    private String toTargetPath(String path) {
        return ZnodePath.resolve(targetRoot, ZnodePath.relativize(savedRoot, path));
    }

    /** Returns the target path of the restored subtree's root. */
    String targetOfSelectedRoot() {
        return toTargetPath(selectedRoot);
    }

    /** Returns whether a znode is one of the built-in ancestors of the quotas, and is in the restored subtree. */
    boolean isAboveQuotas(String path) {
        return withQuotas
                && ZnodePath.isWithin(path, selectedRoot)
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
