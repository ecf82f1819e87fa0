package io.zookit.cli;

import io.zookit.backup.BackupException;
import io.zookit.backup.Connection;
import io.zookit.backup.RestoreTarget;
import io.zookit.config.Config;
import io.zookit.config.Ensemble;
import io.zookit.model.ZnodePath;
import io.zookit.subtree.Write;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes a running server begin a new log file after a snapshot. The server does so only with the second write that
 * follows, and a full disk may have stopped all writers. Another snapshot then makes the old file removable.
 */
final class LogRollover {
    private static final int WRITES = 3;

    private LogRollover() {}

    /** Returns whether one log file can fill the disk, and the server's client port is known. */
    static boolean isNeeded(DataLocation data) {
        return data.storage().equals("files") && address(data.config()).port() != 0;
    }

    private static Ensemble.ClientAddress address(Config config) {
        return config.clientAddress(config.serverId().orElse(0));
    }

    /** Sends deletes that the server logs and rejects. Returns the reason for a failure, or empty on success. */
    static Optional<String> complete(Config config, Map<String, String> properties) {
        String server = HistoryOptions.connectString(address(config));
        List<Connection.Credentials> credentials = Stream.ofNullable(properties.get(ServerOptions.ENVIRONMENT))
                .map(Connection.Credentials::parse)
                .toList();
        try {
            return RestoreTarget.run(new Connection(server, credentials), "Repeat the command", session -> {
                for (int i = 0; i < WRITES; i++) {
                    session.execute(new Write.Delete(ZnodePath.ZOOKEEPER, Write.WRONG_VERSION));
                }
                return Optional.empty();
            });
        } catch (BackupException | IOException failure) {
            return Optional.of("cannot begin a new log file: " + failure.getMessage());
        }
    }
}
