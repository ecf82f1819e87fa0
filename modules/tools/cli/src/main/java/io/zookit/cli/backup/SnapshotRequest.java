package io.zookit.cli.backup;

import io.zookit.storagehost.SnapshotRequestFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Requests a snapshot from the server that uses a data directory, and waits for it. */
final class SnapshotRequest {
    private static final long POLL_MILLIS = 50;
    private static final long ACCEPT_SECONDS = 10;
    private static final long COMPLETE_SECONDS = 1_800;

    private SnapshotRequest() {}

    /** Returns the reason why no snapshot was taken, or empty on success. */
    static Optional<String> send(Path dataDirectory) {
        SnapshotRequestFile request = new SnapshotRequestFile(dataDirectory);
        try {
            request.submitToReclaim();
            if (!ends(request::isWaiting, ACCEPT_SECONDS) && request.withdraw()) {
                var _ = request.takeReclaimOption();
                return Optional.of("no server responded within " + ACCEPT_SECONDS
                        + " seconds. Start the server and repeat the command");
            }
            if (!ends(request::isRunning, COMPLETE_SECONDS)) {
                return Optional.of("the server did not finish within " + COMPLETE_SECONDS + " seconds; see its log");
            }
            return request.takeFailure();
        } catch (IOException e) {
            return Optional.of("cannot write the request in " + dataDirectory + ": " + e);
        }
    }

    private static boolean ends(BooleanSupplier state, long seconds) {
        for (long waited = 0; waited < TimeUnit.SECONDS.toMillis(seconds); waited += POLL_MILLIS) {
            if (!state.getAsBoolean()) {
                return true;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
        }
        return false;
    }
}
