package io.zookit.backup;

import io.zookit.client.Change;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.DataTogether;
import io.zookit.model.ErrorCode;
import io.zookit.model.RestorePaths;
import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import java.util.List;

/**
 * Raises the epoch of the target ensemble of a restore above the epoch of the backup. Clients use zxids as fencing
 * tokens, so zxids must keep increasing after the restore.
 */
final class EpochAdvance {
    private static final int ATTEMPTS_MAX = 20;
    private static final String UNSUPPORTED = "the servers do not support raising the epoch";

    private final ConnectionSettings connection;
    private final long backupZxid;
    private final RestoreOptions options;
    private final long targetEpoch;
    private long reachedEpoch;

    EpochAdvance(ConnectionSettings connection, long backupZxid, RestoreOptions options) {
        this.connection = connection.withoutChroot();
        this.backupZxid = backupZxid;
        this.options = options;
        Integer margin = options.epochMargin();
        this.targetEpoch = Zxid.epoch(backupZxid) + (margin == null ? RestoreOptions.EPOCH_MARGIN : margin);
    }

    /** Returns the requested epoch if the ensemble has reached it, in this run or an earlier one, and otherwise 0. */
    long reachedEpoch() {
        return reachedEpoch;
    }

    /** Raises the epoch if necessary, and returns warnings for the user. */
    List<String> run() {
        if (targetEpoch == Zxid.epoch(backupZxid)) {
            return List.of();
        }
        try (Client client = connection.open(state -> {})) {
            DataTogether probed = probe(client);
            if (Zxid.epoch(probed.zxid()) >= targetEpoch) {
                reachedEpoch = targetEpoch;
                return List.of();
            }
            if (options.epochMargin() == null && !isEmpty(client)) {
                if (probed.zxid() > backupZxid) {
                    // This is probably the ensemble that the backup was taken from, so its zxids have never decreased.
                    return List.of();
                }
                if (options.place() != null) {
                    return warning("with --path, an ensemble that holds other data needs an explicit --epoch-margin");
                }
            }
            if (!RestoreExtensionProbe.areSupported(probed)) {
                return warning(UNSUPPORTED);
            }
        } catch (ClientException failure) {
            if (failure.code() == ErrorCode.UNIMPLEMENTED) {
                return warning(UNSUPPORTED);
            }
            throw failure;
        }
        return targetEpoch < 0 || targetEpoch > RestorePaths.EPOCH_MAX
                ? warning("the highest epoch that can be requested is " + RestorePaths.EPOCH_MAX)
                : raise();
    }

    /** Raises the epoch. Each attempt uses its own session, because a local session may not survive the election. */
    private List<String> raise() {
        List<Change> request = List.of(new Change.Check(RestorePaths.EPOCH, (int) targetEpoch));
        for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
            try (Client client = connection.open(state -> {})) {
                // The epoch change takes effect only with the next transaction, so send the request a second time to
                // provide that transaction.
                Client.await(client.multi(request));
                Client.await(client.multi(request));
                if (Zxid.epoch(probe(client).zxid()) >= targetEpoch) {
                    reachedEpoch = targetEpoch;
                    return List.of();
                }
            } catch (ClientException failure) {
                switch (failure.code()) {
                    case NO_NODE -> {
                        return warning(UNSUPPORTED);
                    }
                    case NO_AUTH -> {
                        return warning("it requires the superuser, or an empty ensemble and ADMIN permission on /");
                    }
                    case CONNECTION_LOSS, SESSION_EXPIRED, SESSION_MOVED -> {
                        // Expected during the election.
                    }
                    default -> throw failure;
                }
            }
        }
        throw new BackupException("The ensemble did not reach epoch " + targetEpoch + " after " + ATTEMPTS_MAX
                + " attempts. No znodes were written. Check that it has a leader, and retry.");
    }

    private static DataTogether probe(Client client) {
        Client.await(client.sync(ZnodePath.ROOT));
        return Client.await(client.getTogether(RestoreExtensionProbe.probe()));
    }

    private static boolean isEmpty(Client client) {
        try {
            // The root always has the built-in child /zookeeper.
            return Client.await(client.stat(ZnodePath.ROOT, null)).numChildren() == 1;
        } catch (ClientException failure) {
            if (failure.code() == ErrorCode.NO_AUTH) {
                return false;
            }
            throw failure;
        }
    }

    private List<String> warning(String reason) {
        return List.of("The epoch was not raised to " + targetEpoch + ": " + reason
                + ". Zxids and fencing tokens that the original ensemble issued may repeat.");
    }
}
