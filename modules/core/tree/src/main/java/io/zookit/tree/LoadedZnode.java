package io.zookit.tree;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.model.ZnodePath;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A znode from a snapshot that a {@link Decoder} has created, and that {@link TreeLoader#add} has not added yet. */
public final class LoadedZnode {
    final String path;
    /** The index in the path at which the name starts; 0 if the path has no slash. */
    final int nameStart;

    final int nameHash;
    final Znode node;

    private LoadedZnode(String path, int nameStart, int nameHash, Znode node) {
        this.path = path;
        this.nameStart = nameStart;
        this.nameHash = nameHash;
        this.node = node;
    }

    /**
     * Creates the znodes of one load. Not thread-safe, but it may run on another thread than the {@link TreeLoader}: the
     * only mutable state that it uses is the tree's {@link AclTable}, which the loader does not use.
     */
    public static final class Decoder {
        private final AclTable acls;
        private final NameHash names;
        private final TreeOptions options;

        Decoder(AclTable acls, TreeOptions options) {
            this.acls = acls;
            this.names = new NameHash(options.hashSalt());
            this.options = options;
        }

        /**
         * Creates a znode. Retains neither the buffer nor the list.
         *
         * @param path the full path; the root is {@code /} or, in old snapshots, the empty string
         * @param data the data from position to limit; {@code null} for null data
         */
        public LoadedZnode decode(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
            String fullPath = path.isEmpty() ? ZnodePath.ROOT : path;
            int nameStart = fullPath.lastIndexOf('/') + 1;
            boolean ephemeral = OwnerIndex.isSession(stat.ephemeralOwner(), options.extendedTypes());
            boolean digested = options.digestEnabled() && NodeDigest.counts(fullPath);
            Znode node = Znode.copying(stat, fullPath, nameStart, data, ephemeral, digested, acls.use(acl));
            return new LoadedZnode(fullPath, nameStart, names.of(fullPath, nameStart, fullPath.length()), node);
        }
    }
}
