package io.zookit.spi.protocol;

import io.zookit.model.Stat;
import java.util.List;

/**
 * A znode as a protocol extension sees it. The object is valid until the extension next changes the tree. The extension
 * must not reveal the znode's stat, data or child names unless the client has READ permission. This is a preview API.
 */
public interface ZnodeView {

    /**
     * Returns whether the znode's ACL and the authorization plugins grant the client one of the
     * {@link io.zookit.model.Permissions}. For CREATE and DELETE only the ACL is checked, because the plugins need the
     * path of the child; see {@link WriteView#isAuthorized}.
     */
    boolean allows(int permission);

    Stat stat();

    /** Returns a copy of the data, which is empty if the znode has none. */
    byte[] data();

    /** Returns the names of the children, in no particular order. */
    List<String> childNames();
}
