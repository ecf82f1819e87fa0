package io.zookit.pipeline.query;

import io.zookit.model.Zxid;
import io.zookit.monitoring.admin.TopCommand;
import io.zookit.monitoring.usage.SlowRequests;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.ensemble.MemberAttributes;
import io.zookit.pipeline.ensemble.StatusAttributes;
import io.zookit.pipeline.inspection.PipelineFacts;
import io.zookit.pipeline.state.MemberChannel;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.session.Session;
import io.zookit.spi.consensus.MemberReport;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.wire.MemberQuery;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes a {@link MemberQuery} on this member. Not thread-safe; used only by the state thread. */
public final class QueryExecutor {
    private static final Logger LOG = LoggerFactory.getLogger(QueryExecutor.class);
    private static final long LOG_WINDOW_MILLIS = TimeUnit.MINUTES.toMillis(5);

    private final PipelineFacts facts;
    private final ServerContext server;
    private final MemberAttributes attributes;
    private final MemberChannel channel;
    private final SlowRequests slow;
    private final SessionReports sessions;
    private final MemberJobs jobs;
    private final long serverId;

    public QueryExecutor(
            PipelineFacts facts,
            MemberAttributes attributes,
            MemberChannel channel,
            SlowRequests slow,
            MemberJobs jobs) {
        this.jobs = jobs;
        this.channel = channel;
        this.facts = facts;
        this.server = facts.server();
        this.attributes = attributes;
        this.slow = slow;
        this.serverId = facts.options().description().machine().serverId();
        this.sessions = new SessionReports(server, facts.lifecycle(), facts.usage(), serverId);
    }

    /** Returns the fields of the result. */
    public Map<String, ?> execute(MemberQuery query) {
        long argument = query.argument();
        return switch (query.kind()) {
            case MEMBERS -> members();
            case STATUS -> Map.of("status", facts.memberStatus(argument == 1).format());
            case OWN_SESSIONS -> sessions.page(argument, false);
            case ALL_SESSIONS -> sessions.page(argument, true);
            case SESSION -> sessions.details(argument);
            case OWNER ->
                OwnerReport.of(
                        server.state().tree(), query.path(), server.clock().wallMillis());
            case TOP -> top(argument);
            case SLOW_REQUESTS -> slowRequests();
            case CLOSE_SESSION -> close(argument, false);
            case CLOSE_SESSION_NOW -> close(argument, true);
            case HISTORY, PURGE, RECLAIM -> jobs.start(query);
            case JOB_OUTPUT -> jobs.output(argument);
            case UNKNOWN -> MemberQueries.failure("its version does not support this query");
        };
    }

    private Map<String, ?> members() {
        List<Map<String, Object>> members = new ArrayList<>();
        members.add(Map.of("id", serverId, "leads", server.role().leads()));
        for (MemberReport member : attributes.reports()) {
            if (member.id() != serverId) {
                members.add(Map.of(
                        "id",
                        member.id(),
                        "leads",
                        server.role().serves() && StatusAttributes.leads(member, server.role())));
            }
        }
        return Map.of(
                "members",
                members,
                "incapable_leader",
                server.role().forwards() && !channel.leaderAccepts(MemberMailbox.TYPE));
    }

    private Map<String, ?> top(long count) {
        CommandAnswer answer = TopCommand.rankings(facts, count);
        return answer.error() == null ? answer.facts() : MemberQueries.failure(answer.error());
    }

    private Map<String, ?> slowRequests() {
        long nowMillis = server.clock().monotonicMillis();
        return Map.of(
                "slowest_log_write_millis",
                server.statistics().logHang().slowestMillis(nowMillis - LOG_WINDOW_MILLIS, nowMillis),
                "requests",
                slow.entries().stream().map(this::row).toList());
    }

    private Map<String, @Nullable Object> row(SlowRequests.Entry request) {
        Map<String, @Nullable Object> row = new LinkedHashMap<>();
        row.put("time", request.wallMillis());
        row.put("member", serverId);
        row.put("total_millis", request.phases().total());
        row.put("queue_millis", request.phases().queue());
        row.put("disk_millis", request.phases().disk());
        row.put("quorum_millis", request.phases().quorum());
        row.put("execution_millis", request.phases().execution());
        row.put("operation", request.operation());
        row.put("path", request.path());
        row.put("session", Zxid.text(request.sessionId()));
        row.put("user", request.user());
        row.put("address", request.address());
        return row;
    }

    private Map<String, ?> close(long sessionId, boolean now) {
        Session<ClientConnection> session = server.state().findSession(sessionId);
        boolean accepted = session != null && facts.lifecycle().revoke(session, now);
        if (accepted) {
            LOG.info(
                    "Session {} was closed by an operator; it expires {}",
                    Zxid.text(sessionId),
                    now ? "now" : "within its timeout");
        }
        return Map.of("accepted", accepted);
    }
}
