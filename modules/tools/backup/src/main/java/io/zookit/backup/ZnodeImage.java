package io.zookit.backup;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of a non-ephemeral znode to export or restore, for sources other than a backup file.
 *
 * @param data {@code null} if the znode has none
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
public record ZnodeImage(String path, byte @Nullable [] data, List<Acl> acl, PersistedStat stat) {
    SavedZnode saved() {
        return new SavedZnode(path, data, acl, stat.ephemeralOwner(), stat.cversion(), stat.version());
    }
}
