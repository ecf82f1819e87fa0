package io.zookit.spi.metrics;

import io.zookit.spi.storage.SnapshotSink;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Administrative access on behalf of an authenticated caller, limited by the ACLs and the authorization plugins. Thread-safe. Every method throws
 * {@link ServerBusyException} if the server does not respond in time.
 */
public interface CallerAccess {
    /** What a caller may do beyond the requests of a client. The superuser has every privilege. */
    enum Privilege {
        /** Operations that affect no znode, such as shedding connections. Requires all permissions on the root, and the plugins' consent. */
        MANAGE,
        /** Requires {@link #MANAGE}, and the permission to read the data and the unmasked ACL of every znode. */
        SNAPSHOT,
        /** Requires {@link #MANAGE}, and all permissions on every znode but {@code /zookeeper/config}, which a restore does not change. */
        RESTORE,
        /** Only the superuser has it, because no current ACL protects deleted znodes and earlier values. */
        HISTORY
    }

    /** Returns whether the caller has a privilege now. */
    boolean has(Privilege privilege);

    /** Like {@link WatchedServer#run}, but the response has the paths that this caller may list. */
    CommandAnswer run(String command, Map<String, String> parameters);

    /**
     * Like {@link StateAccess#takeSnapshot}, for a caller with {@link Privilege#SNAPSHOT}. If a znode was protected after that check, reading the
     * snapshot throws {@link ServerBusyException} in place of that znode.
     */
    StoredSnapshot takeSnapshot();

    /**
     * Like {@link StateAccess#restore}, for a caller with {@link Privilege#RESTORE}. If a znode was protected after that check, the restore stops
     * with {@link ServerBusyException} before it changes that znode.
     */
    long restore(Consumer<SnapshotSink> content);
}
