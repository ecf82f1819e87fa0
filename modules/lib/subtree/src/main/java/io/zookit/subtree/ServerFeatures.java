package io.zookit.subtree;

import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.RestorePaths;
import io.zookit.model.ZnodePath;
import org.jspecify.annotations.Nullable;

/** Detects optional features on first use, with transactions that change nothing. The leader responds to them. */
final class ServerFeatures {
    private final ZnodeSession session;
    private @Nullable Boolean ttl;
    private @Nullable Boolean versions;
    private @Nullable Boolean creationCheck;

    ServerFeatures(ZnodeSession session) {
        this.session = session;
    }

    /** Returns whether TTL znodes are enabled. Servers check that before they find that the path exists. */
    boolean hasTtlZnodes() {
        if (ttl == null) {
            ttl = session.withoutChroot()
                            .execute(
                                    new Write.Create(
                                            ZnodePath.ZOOKEEPER,
                                            null,
                                            CreateMode.PERSISTENT_WITH_TTL,
                                            Acl.OPEN_UNSAFE,
                                            1),
                                    new Write.Check(ZnodePath.ROOT, Write.WRONG_VERSION))
                    != ErrorCode.UNIMPLEMENTED;
        }
        return ttl;
    }

    /** Returns whether the session can reach {@link RestorePaths#VERSION}. */
    boolean raisesVersions() {
        if (versions == null) {
            versions = session.execute(new Write.SetData(RestorePaths.VERSION, null, Write.WRONG_VERSION))
                    == ErrorCode.BAD_ARGUMENTS;
        }
        return versions;
    }

    /** Returns whether the session can reach {@link RestorePaths#CREATED}. The czxid of the root is 0. */
    boolean checksCreation() {
        if (creationCheck == null) {
            ErrorCode result = session.execute(new Write.Check(RestorePaths.CREATED, 0));
            creationCheck = result == ErrorCode.OK || result == ErrorCode.NO_AUTH;
        }
        return creationCheck;
    }
}
