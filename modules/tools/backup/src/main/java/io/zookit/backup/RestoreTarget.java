package io.zookit.backup;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.subtree.ClientZnodeSession;
import io.zookit.subtree.SubtreeException;
import io.zookit.subtree.ZnodeSession;
import java.io.IOException;

/** A session with the ensemble that a restore or a recovery writes to. Its paths are absolute. */
public final class RestoreTarget {
    /** Work that uses the session. */
    public interface Task<T> {
        T run(ZnodeSession session) throws IOException;
    }

    private RestoreTarget() {}

    /**
     * Runs a task in a new session.
     *
     * @param advice the sentences that end the message about a failure
     * @throws BackupException if the session fails, or the servers reject all further writes
     */
    public static <T> T run(ConnectionSettings connection, String advice, Task<T> task) throws IOException {
        try (Client client = connection.withoutChroot().open(state -> {})) {
            return task.run(new ClientZnodeSession(client));
        } catch (ClientException failure) {
            throw failure(connection, failure, advice);
        } catch (SubtreeException rejected) {
            throw new BackupException(rejected.getMessage() + " " + advice, rejected);
        }
    }

    static BackupException failure(ConnectionSettings connection, ClientException failure, String advice) {
        String hint = failure.mayHaveHappened() ? " A request may have exceeded the server's jute.maxbuffer. " : " ";
        return new BackupException(
                switch (failure.code()) {
                    case AUTH_FAILED -> String.valueOf(failure.getMessage());
                    case SESSION_CLOSED_REQUIRE_SASL_AUTH -> ConnectionSettings.REQUIRED;
                    default -> connection.servers() + ": " + failure.getMessage() + hint + advice;
                },
                failure);
    }
}
