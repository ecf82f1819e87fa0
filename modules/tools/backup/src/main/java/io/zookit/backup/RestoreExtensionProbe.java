package io.zookit.backup;

import io.zookit.client.Data;
import io.zookit.client.DataTogether;
import io.zookit.model.RestorePaths;
import io.zookit.model.ZnodePath;
import java.util.List;

/**
 * Detects whether the connected server supports Zookit's protocol extensions for backup and restore
 * ({@link RestorePaths}). The client must have no chroot.
 */
final class RestoreExtensionProbe {
    private RestoreExtensionProbe() {}

    /** Returns the paths to read in one multiRead. There are several because an ACL may deny any one of them. */
    static List<String> probe() {
        return List.of(
                RestorePaths.of(RestorePaths.RAW, ZnodePath.ROOT),
                RestorePaths.of(RestorePaths.RAW, ZnodePath.ZOOKEEPER),
                RestorePaths.of(RestorePaths.RAW, ZnodePath.CONFIG));
    }

    /**
     * Returns whether the response to the probe shows that the server supports the extensions. The probed paths map to
     * built-in znodes, whose czxid is 0. On other servers a client could create znodes at these paths, but their czxid
     * would not be 0.
     */
    static boolean areSupported(DataTogether probed) {
        for (DataTogether.Part part : probed.parts()) {
            Data data = part.data();
            if (data != null && data.stat().czxid() == 0) {
                return true;
            }
        }
        return false;
    }
}
