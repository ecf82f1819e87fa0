package io.zookit.monitoring.admin;

import io.zookit.monitoring.fourletter.RuntimeFacts;
import io.zookit.monitoring.fourletter.ServerFacts;
import io.zookit.monitoring.fourletter.ServerFacts.ProposalSizes;
import io.zookit.monitoring.fourletter.ServerFacts.SnapshotAt;
import io.zookit.monitoring.fourletter.TraceMask;
import io.zookit.spi.consensus.EnsembleFacts;
import io.zookit.spi.metrics.CommandAnswer;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Admin commands that report on the server itself. Field names and order match Apache ZooKeeper 3.9. */
final class ServerCommands {
    /** The version of the digest algorithm, which has not changed since it was first numbered. */
    private static final int DIGEST_VERSION = 2;

    private static final long MILLIS_PER_SECOND = 1000;

    private ServerCommands() {}

    static CommandAnswer configuration(CommandContext context) {
        Map<String, String> lines = context.runtime().configuration();
        return new ResponseFields()
                .put("client_port", number(lines, "clientPort"))
                .put("data_dir", lines.get("dataDir"))
                .put("data_log_dir", lines.get("dataLogDir"))
                .put("tick_time", number(lines, "tickTime"))
                .put("max_client_cnxns", number(lines, "maxClientCnxns"))
                .put("min_session_timeout", number(lines, "minSessionTimeout"))
                .put("max_session_timeout", number(lines, "maxSessionTimeout"))
                .put("server_id", number(lines, "serverId"))
                .put("client_port_listen_backlog", number(lines, "clientPortListenBacklog"))
                .answer();
    }

    private static @Nullable Long number(Map<String, String> lines, String name) {
        String value = lines.get(name);
        return value == null ? null : Long.valueOf(value);
    }

    static CommandAnswer directories(CommandContext context) {
        return new ResponseFields()
                .put("datadir_size", context.runtime().snapshotBytes())
                .put("logdir_size", context.runtime().logBytes())
                .answer();
    }

    static CommandAnswer environment(CommandContext context) {
        return new ResponseFields()
                .put("zookeeper.version", context.facts().version())
                .putAll(context.runtime().environment())
                .answer();
    }

    static CommandAnswer properties(CommandContext context) {
        return new ResponseFields()
                .putAll(new TreeMap<>(context.process().properties()))
                .answer();
    }

    static CommandAnswer startConfiguration(CommandContext context) {
        return new ResponseFields()
                .put("initial_configuration", context.process().startConfiguration())
                .answer();
    }

    static CommandAnswer isReadOnly(CommandContext context) {
        return new ResponseFields()
                .put("read_only", context.facts().readsOnly())
                .answer();
    }

    static CommandAnswer lastSnapshot(CommandContext context) {
        SnapshotAt last = context.facts().lastSnapshot();
        return new ResponseFields()
                .put("zxid", Long.toHexString(last.zxid()))
                .put("timestamp", last.wallMillis() < 0 ? -1 : last.wallMillis() / MILLIS_PER_SECOND)
                .answer();
    }

    static CommandAnswer digests(CommandContext context) {
        return new ResponseFields()
                .put(
                        "digests",
                        context.facts().digests().stream()
                                .map(at -> new ResponseFields()
                                        .put("zxid", at.zxid())
                                        .put("digest", at.digest())
                                        .put("digest_version", DIGEST_VERSION)
                                        .facts())
                                .toList())
                .answer();
    }

    static CommandAnswer traceMask(TraceMask traces) {
        return new ResponseFields().put("tracemask", traces.value()).answer();
    }

    static CommandAnswer setTraceMask(CommandContext context, TraceMask traces) {
        String wanted = context.parameters().getOrDefault("traceMask", "");
        try {
            traces.value(Long.parseLong(wanted));
        } catch (NumberFormatException none) {
            return CommandAnswer.failed("setTraceMask requires long traceMask argument");
        }
        return traceMask(traces);
    }

    static CommandAnswer reset(CommandContext context) {
        context.facts().resetServer();
        return new ResponseFields().answer();
    }

    static CommandAnswer monitor(CommandContext context) {
        ServerFacts facts = context.facts();
        ResponseFields fields =
                new ResponseFields().put("version", facts.version()).put("server_state", facts.mode());
        if (facts.peerState() != null) {
            fields.put("peer_state", facts.peerState());
        }
        EnsembleFacts ensemble = context.runtime().ensemble();
        if (ensemble != null && facts.mode().equals("observer")) {
            fields.put("observer_master_id", ensemble.upstream());
        }
        return fields.putAll(facts.metrics(context.runtime())).answer();
    }

    static CommandAnswer statistics(CommandContext context) {
        return statisticsOf(context).answer();
    }

    /** Returns the fields of {@code server_stats}, which are also the first fields of {@code stats}. */
    static ResponseFields statisticsOf(CommandContext context) {
        ServerFacts facts = context.facts();
        Map<String, Number> metrics = facts.metrics(context.runtime());
        Map<String, @Nullable Object> responses = sizes(
                metrics.get("last_client_response_size"),
                metrics.get("min_client_response_size"),
                metrics.get("max_client_response_size"));
        ResponseFields fields = new ResponseFields()
                .put("version", facts.version())
                .put("read_only", facts.readsOnly())
                .put("server_stats", numbers(facts, context.runtime(), metrics, responses))
                .put("client_response", responses);
        ProposalSizes proposals = facts.proposalSizes();
        if (proposals != null) {
            fields.put("proposal_stats", sizes(proposals.last(), proposals.min(), proposals.max()));
        }
        return fields.put("node_count", facts.nodeCount());
    }

    private static Map<String, @Nullable Object> sizes(
            @Nullable Number last, @Nullable Number min, @Nullable Number max) {
        return new ResponseFields()
                .put("last_buffer_size", last)
                .put("min_buffer_size", min)
                .put("max_buffer_size", max)
                .facts();
    }

    private static Map<String, @Nullable Object> numbers(
            ServerFacts facts,
            RuntimeFacts runtime,
            Map<String, Number> metrics,
            Map<String, @Nullable Object> responses) {
        return new ResponseFields()
                .put("packets_sent", facts.sent())
                .put("packets_received", facts.received())
                .put("fsync_threshold_exceed_count", metrics.get("slow_sync_count"))
                .put("client_response_stats", responses)
                .put("data_dir_size", runtime.snapshotBytes())
                .put("log_dir_size", runtime.logBytes())
                .put("provider_null", false)
                .put("last_processed_zxid", facts.lastZxid())
                .put("outstanding_requests", facts.outstanding())
                .put("server_state", facts.mode())
                .put("avg_latency", facts.latency().average())
                .put("max_latency", facts.latency().max())
                .put("min_latency", facts.latency().min())
                .put("num_alive_client_connections", facts.connectionCount())
                .put("uptime", metrics.get("uptime"))
                .put("auth_failed_count", metrics.get("auth_failed_count"))
                .put("non_mtlsremote_conn_count", metrics.get("non_mtls_remote_conn_count"))
                .put("non_mtlslocal_conn_count", metrics.get("non_mtls_local_conn_count"))
                .facts();
    }
}
