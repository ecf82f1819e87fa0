package io.zookit.server.local;

import io.zookit.config.Config;
import io.zookit.config.keys.BasicKey;
import io.zookit.kernel.ClosingStack;
import io.zookit.pipeline.operator.ConfigReloader;
import io.zookit.pipeline.operator.HistoryJobs;
import io.zookit.pipeline.operator.MemberJob;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.storage.Storage;
import io.zookit.storagehost.StorageSelection;
import io.zookit.storagehost.layout.StorageOwnership;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.MemberQuery;
import io.zookit.wire.ReloadReportCodec;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.PushbackInputStream;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ThreadFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the reloads, history queries and purges that tools request through a {@link LocalSocket}. Thread-safe.
 *
 * <p>A reload is one byte, and its response is the report. Any other request is a {@link MemberQuery}, up to the end of the
 * stream. Its response is a sequence of parts, each with its length. The last part has a negative length, and is the reason
 * for a failure or else empty.
 */
public final class LocalRequests {
    static final byte RELOAD = 'r';
    static final byte DRY_RUN = 'n';

    private static final Logger LOG = LoggerFactory.getLogger(LocalRequests.class);
    private static final int REQUEST_BYTES_MAX = 2 << 20;
    private static final int REPORT_BYTES = 1 << 10;

    private final ConfigReloader reloader;
    private volatile Map<MemberQuery.Kind, MemberJob> jobs = Map.of();

    /** Creates the object. Queries fail until {@link #enable} is called. */
    public LocalRequests(ConfigReloader reloader) {
        this.reloader = reloader;
    }

    /**
     * Listens where tools look for this server, until it stops. The server must hold the lock of its storage.
     *
     * @param isProcess whether the server is a process of its own, and not embedded in an application
     */
    public void listen(Config config, boolean isProcess, ThreadFactory threads, ClosingStack running) {
        Optional<String> configFile = BasicKey.CONFIG_FILE.text(config);
        try {
            if (isProcess && configFile.isPresent() && PrivateDirectory.isSupported()) {
                listen(LocalSocket.ofProcess(Path.of(configFile.get())), threads, running);
            }
        } catch (IOException failure) {
            LOG.warn(
                    "Cannot create the socket for local reloads: {}. Run zkTool.sh reload with --server",
                    failure.toString());
        }
        try {
            if (!StorageOwnership.isStandard(StorageSelection.format(config).get(0))) {
                listen(LocalSocket.ofStorage(config), threads, running);
            }
        } catch (IOException | UnsupportedOperationException failure) {
            LOG.warn(
                    "Cannot create the socket in {}: {}. Run zkTool.sh purge and history with --server",
                    config.dataDir(),
                    failure.toString());
        }
    }

    void listen(LocalSocket socket, ThreadFactory threads, ClosingStack running) throws IOException {
        SocketListener listener = SocketListener.start(socket.file(), this::respond, threads);
        running.push(listener::join);
        running.push(listener::close);
    }

    /** Starts to run queries, once the server has recovered its state. */
    public void enable(HistoryJobs history, MemberJob purge, Storage storage) {
        jobs = Map.of(
                MemberQuery.Kind.HISTORY,
                (query, output) -> history.runLocally(query, output, storage.log()::lastZxid),
                MemberQuery.Kind.PURGE,
                purge,
                MemberQuery.Kind.RECLAIM,
                purge);
    }

    private void respond(SocketChannel client) throws IOException {
        PushbackInputStream in = new PushbackInputStream(Channels.newInputStream(client));
        int first = in.read();
        DataOutputStream out = new DataOutputStream(Channels.newOutputStream(client));
        if (first == RELOAD || first == DRY_RUN) {
            JuteWriter report = new JuteWriter(REPORT_BYTES);
            ReloadReportCodec.write(report, reloader.reload(first == DRY_RUN, 0));
            out.write(report.toByteArray());
        } else if (first >= 0) {
            in.unread(first);
            MemberQuery query = MemberQuery.read(JuteReader.of(in.readNBytes(REQUEST_BYTES_MAX)));
            MemberJob job = jobs.getOrDefault(query.kind(), (unknown, output) -> {
                throw new ServerBusyException(jobs.isEmpty() ? "it is starting" : "it does not support this request");
            });
            byte[] reason =
                    job.attempt(query, new Parts(client, out)).orElse("").getBytes(StandardCharsets.UTF_8);
            out.writeInt(~reason.length);
            out.write(reason);
        }
    }

    private record Parts(SocketChannel client, DataOutputStream out) implements MemberJob.Output {
        @Override
        public void write(byte[] bytes) {
            try {
                out.writeInt(bytes.length);
                out.write(bytes);
            } catch (IOException toolHasEnded) {
                throw new CancellationException("the tool has closed its connection");
            }
        }

        @Override
        public void checkCancelled() {
            if (!client.isOpen()) {
                throw new CancellationException("the server is stopping");
            }
        }
    }
}
