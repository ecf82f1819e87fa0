package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.kernel.ClosingStack;
import io.zookit.operator.HistoryJobs;
import io.zookit.operator.MemberJob;
import io.zookit.server.local.SocketListener;
import io.zookit.server.local.StorageSocket;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.storage.Storage;
import io.zookit.wire.MemberQuery;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the history queries and purges that tools on this machine request through a {@link StorageSocket}. Thread-safe. */
final class LocalToolJobs implements MemberJob {
    private static final Logger LOG = LoggerFactory.getLogger(LocalToolJobs.class);

    private volatile Map<MemberQuery.Kind, MemberJob> jobs = Map.of();

    /** Listens until the server stops, if its storage needs the socket. Requests fail until {@link #enable} is called. */
    void listen(Config config, ThreadFactory threads, ClosingStack running) {
        StorageSocket socket = new StorageSocket(config);
        if (!socket.isOffered()) {
            return;
        }
        try {
            SocketListener listener = socket.listen(this, threads);
            running.push(listener::join);
            running.push(listener::close);
        } catch (IOException | UnsupportedOperationException failure) {
            LOG.warn(
                    "Cannot create the socket {}: {}. Run zkTool.sh purge and history with --server",
                    socket,
                    failure.toString());
        }
    }

    void enable(HistoryJobs history, MemberJob purge, Storage storage) {
        jobs = Map.of(
                MemberQuery.Kind.HISTORY,
                (query, output) -> history.runLocally(query, output, storage.log()::lastZxid),
                MemberQuery.Kind.PURGE,
                purge,
                MemberQuery.Kind.RECLAIM,
                purge);
    }

    @Override
    public void run(MemberQuery query, Output output) {
        MemberJob job = jobs.get(query.kind());
        if (job == null) {
            throw new ServerBusyException(jobs.isEmpty() ? "it is starting" : "it does not support this request");
        }
        job.run(query, output);
    }
}
