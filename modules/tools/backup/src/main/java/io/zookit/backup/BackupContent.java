package io.zookit.backup;

import io.zookit.model.Acl;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.Escapes;
import io.zookit.model.RestorePaths;
import io.zookit.model.ZnodePath;
import io.zookit.subtree.SavedZnode;
import io.zookit.subtree.ZnodeTally;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Selects the znodes of a backup for a tree that has only the built-in znodes, as {@link Restore} does for an empty ensemble. */
public final class BackupContent {
    private final RestoreOptions options;
    private final boolean hasTtlZnodes;
    private final Predicate<SavedZnode> target;
    private final ZnodeTally withoutTtl = new ZnodeTally();
    private final ZnodeTally reserved = new ZnodeTally();
    private final List<String> warnings = new ArrayList<>();
    private long created;

    /**
     * @param hasTtlZnodes whether the server has {@code extendedTypesEnabled}
     * @param target adds a znode or replaces a built-in one, without margins. It returns false if the znode lacks its parent or exists already
     */
    public BackupContent(RestoreOptions options, boolean hasTtlZnodes, Predicate<SavedZnode> target) {
        this.options = options;
        this.hasTtlZnodes = hasTtlZnodes;
        this.target = target;
    }

    /**
     * Passes on the znodes under their absolute paths, with parents before their children. Call once.
     *
     * @param summary the result of {@link BackupReader#verify}
     * @throws DamagedBackupException if the file is corrupt
     * @throws BackupException if the selected subtree cannot be restored
     */
    public RestoreSummary read(Path file, BackupSummary summary) throws IOException {
        try (BackupReader reader = BackupReader.open(file)) {
            PathMapping mapping = PathMapping.of(reader.header(), options, path -> path);
            warnings.addAll(Restore.formatWarnings(reader, options));
            boolean isFound = false;
            for (SavedZnode znode = reader.next(); znode != null; znode = reader.next()) {
                String path = mapping.isAboveQuotas(znode.path()) ? znode.path() : mapping.targetOf(znode.path());
                path = path == null ? mapping.targetOfAncestor(znode.path()) : path;
                if (znode.path().equals(mapping.savedRoot())) {
                    addAncestors(reader.header().ancestors(), znode.at(mapping.targetRoot()), file);
                }
                if (path != null) {
                    add(mapping.isQuota(path) ? SavedQuotas.wellFormed(znode) : znode.at(path), file);
                }
                isFound |= znode.path().equals(mapping.selectedRoot());
            }
            if (!isFound) {
                throw new BackupException(mapping.selectedRoot() + " is not in the backup. Nothing was changed.");
            }
        }
        List<String> notes = new ArrayList<>(withoutTtl.messages(
                "with a TTL is restored as a persistent znode",
                "with a TTL are restored as persistent znodes",
                "To keep TTLs, set extendedTypesEnabled=true on the servers, and repeat with --set-aside."));
        notes.addAll(reserved.messages("has a reserved path", "have reserved paths", "To keep them, use --path."));
        return new RestoreSummary(summary, created, 0, notes, warnings, true);
    }

    private void addAncestors(AncestorAcls ancestors, SavedZnode top, Path file) {
        for (String path : AncestorAcls.pathsAbove(top.path())) {
            List<Acl> acl = ancestors.aclOf(path);
            if (ZnodePath.isReserved(path)) {
                continue;
            }
            if (acl.isEmpty() && options.withAcls()) {
                String cause = "The backup has no ACL for the ancestor " + Escapes.unprintable(path);
                if (!top.acl().equals(Acl.OPEN_UNSAFE)) {
                    throw new BackupException(cause + ". If that were open, any client could replace its children."
                            + " Create it in a running ensemble, and restore without --data. Nothing was changed.");
                }
                warnings.add(cause + ", so it is open to everyone, like the top of the backup.");
            }
            add(SavedZnode.persistent(path, null, acl.isEmpty() ? Acl.OPEN_UNSAFE : acl, 0), file);
        }
    }

    private void add(SavedZnode znode, Path file) {
        String path = znode.path();
        if (RestorePaths.isReserved(path) || ZnodePath.isWithin(path, ZnodePath.CONFIG)) {
            reserved.add(Escapes.unprintable(path));
            return;
        }
        long owner = znode.owner();
        if (EphemeralOwner.isTtl(owner) && !hasTtlZnodes) {
            withoutTtl.add(Escapes.unprintable(path));
            owner = EphemeralOwner.PERSISTENT;
        }
        List<Acl> acl = options.withAcls() ? znode.acl() : Acl.OPEN_UNSAFE;
        if (!target.test(new SavedZnode(path, znode.data(), acl, owner, znode.nextNumber(), znode.version()))) {
            throw new DamagedBackupException(
                    file, "has " + Escapes.unprintable(path) + " twice, or without its parent");
        }
        created += ZnodePath.isReserved(path) ? 0 : 1;
    }
}
