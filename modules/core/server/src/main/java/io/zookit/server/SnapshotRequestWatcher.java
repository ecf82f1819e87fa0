package io.zookit.server;

import io.zookit.jobs.JobRunner;
import io.zookit.model.Zxid;
import io.zookit.storagehost.SnapshotRequestFile;
import java.io.IOException;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes the snapshots that {@code zkTool.sh purge --reclaim} requests through a {@link SnapshotRequestFile}. */
final class SnapshotRequestWatcher implements JobRunner.Job {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotRequestWatcher.class);

    /** The tool withdraws its request after 10 seconds. Polling also works on file systems that report no changes. */
    private static final long POLL_MILLIS = 2_000;

    private final SnapshotRequestFile request;
    private final ToLongFunction<Boolean> takeSnapshot;

    /**
     * Creates the job.
     *
     * @param takeSnapshot takes a snapshot and returns its zxid. The argument is whether to end the log file too
     */
    SnapshotRequestWatcher(SnapshotRequestFile request, ToLongFunction<Boolean> takeSnapshot) {
        this.request = request;
        this.takeSnapshot = takeSnapshot;
    }

    @Override
    public long work() {
        try {
            if (request.isRunning()) {
                request.fail("the server restarted before the snapshot was complete");
            } else if (request.accept()) {
                serve();
            }
        } catch (IOException e) {
            LOG.warn("Cannot respond to the snapshot request in the data directory: {}", e.toString());
        }
        return POLL_MILLIS;
    }

    private void serve() throws IOException {
        try {
            long zxid = takeSnapshot.applyAsLong(request.takeReclaimOption());
            LOG.info("Took the snapshot of zxid {} for purge --reclaim", Zxid.text(zxid));
        } catch (RuntimeException failure) {
            LOG.warn("Cannot take a snapshot for purge --reclaim: {}", failure.getMessage());
            request.fail(String.valueOf(failure.getMessage()));
            return;
        }
        request.succeed();
    }
}
