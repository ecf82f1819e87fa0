package io.zookit.cli.backup;

import io.zookit.backup.BackupException;
import io.zookit.backup.Connection;
import io.zookit.backup.RestoreTarget;
import io.zookit.cli.common.DataLocation;
import io.zookit.model.ZnodePath;
import io.zookit.storage.StoredData;
import io.zookit.subtree.Write;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;

/**
 * Makes a running server begin a new log file after a snapshot. The server does so only with the next write,
 * and a full disk may have stopped all writers. Another snapshot then makes the old file removable.
 */
final class LogRollover {
    private static final int WRITES = 3;

    /** A smaller file of {@code mapdb} is not worth the client connection that the writes need. */
    private static final long KEPT_BYTES_MAX = 64L << 20;

    private LogRollover() {}

    /** Returns the newest log file if it is in ZooKeeper's format or large. */
    static Optional<Path> currentFile(DataLocation data) {
        return data.files().stream()
                .filter(file -> file.getFileName().toString().startsWith("log."))
                .max(Comparator.comparingLong(StoredData::zxidOf))
                .filter(file -> file.resolveSibling("").endsWith("version-2")
                        || file.toFile().length() > KEPT_BYTES_MAX);
    }

    /** Sends deletes that the server logs and rejects. Returns the reason for a failure, or empty on success. */
    static Optional<String> complete(Connection connection) {
        try {
            return RestoreTarget.run(connection, "", session -> {
                for (int i = 0; i < WRITES; i++) {
                    session.execute(new Write.Delete(ZnodePath.ZOOKEEPER, Write.WRONG_VERSION));
                }
                return Optional.empty();
            });
        } catch (BackupException | IOException failure) {
            return Optional.of(String.valueOf(failure.getMessage()).strip());
        }
    }
}
