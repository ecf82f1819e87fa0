package io.zookit.pipeline.operator;

import io.zookit.model.ReloadReport;
import io.zookit.operation.Caller;
import io.zookit.operation.ReloadControl;
import java.util.LinkedHashMap;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the reloads that clients request, and retains their reports. A reload reads files and calls plugins, so it runs
 * on a thread of its own, which exists only while there is work.
 *
 * <p>Used only by the state thread, except for {@link #close}.
 */
public final class ReloadRequests implements ReloadControl, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReloadRequests.class);
    private static final int QUEUED_MAX = 4;
    private static final int REPORTS_MAX = 16;
    private static final int IDLE_SECONDS = 1;

    private final ThreadPoolExecutor thread;
    private final RandomGenerator random;
    private final SequencedMap<Long, CompletableFuture<ReloadReport>> reports = new LinkedHashMap<>();
    private final ConfigReloader reloader;

    /** @param random generates the ids, so that a client that moves to another server does not find another's report */
    public ReloadRequests(ConfigReloader reloader, ThreadFactory threads, RandomGenerator random) {
        this.reloader = reloader;
        this.thread = new ThreadPoolExecutor(
                0, 1, IDLE_SECONDS, TimeUnit.SECONDS, new ArrayBlockingQueue<>(QUEUED_MAX), threads);
        this.random = random;
    }

    @Override
    public OptionalLong start(boolean dryRun, Caller caller) {

        long sessionId = caller.sessionId();
        CompletableFuture<ReloadReport> report;
        try {
            report = CompletableFuture.supplyAsync(() -> reloader.reload(dryRun, sessionId), thread);
        } catch (RejectedExecutionException full) {
            return OptionalLong.empty();
        }
        if (reports.size() == REPORTS_MAX) {
            reports.pollFirstEntry();
        }
        long id = random.nextLong();
        reports.put(id, report.exceptionally(ReloadRequests::failed));
        return OptionalLong.of(id);
    }

    private static ReloadReport failed(Throwable failure) {
        LOG.error("Reloading the configuration failed", failure);
        return ReloadReport.failed("The reload failed unexpectedly. See the server's log.");
    }

    @Override
    public @Nullable ReloadReport report(long id) {
        CompletableFuture<ReloadReport> report = reports.get(id);
        if (report == null) {
            return ReloadReport.failed("The server has no report of this reload. See the server's log.");
        }
        return report.isDone() ? report.join() : null;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
