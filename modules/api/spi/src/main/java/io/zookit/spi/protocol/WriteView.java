package io.zookit.spi.protocol;

import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The view through which a protocol extension changes the znode tree. It reflects all earlier writes, including the
 * changes that the current request has already made. This is a preview API.
 *
 * <p>Each change is validated like the standard operation, including ACLs, authorization plugins and quotas. The
 * method returns OK, or returns the standard error code and changes nothing. It returns QUOTA_EXCEEDED if the
 * transaction would exceed the maximum size of a request ({@code jute.maxbuffer}).
 */
public interface WriteView extends TreeView {

    /** Creates a znode. Modes with a TTL are invalid. */
    ErrorCode create(String path, byte @Nullable [] data, List<Acl> acl, CreateMode mode);

    /** Sets the data of a znode, whatever its version. */
    ErrorCode setData(String path, byte @Nullable [] data);

    /** Deletes a znode without children, whatever its version. */
    ErrorCode delete(String path);

    /**
     * Returns whether the authorization plugins allow one of the {@link io.zookit.model.Permissions} on a path, whether
     * or not the znode exists. Each change is checked anyway. Call this before a result would reveal something about a
     * znode that the client may not create or delete.
     */
    default boolean isAuthorized(String path, int permission) {
        return true;
    }
}
