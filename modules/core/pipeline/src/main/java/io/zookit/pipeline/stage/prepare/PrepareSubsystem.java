package io.zookit.pipeline.stage.prepare;

import io.zookit.monitoring.LimitViolations;
import io.zookit.pipeline.auth.AccessSubsystem;
import io.zookit.pipeline.auth.IdentityTickets;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.ensemble.RequestForwarder;
import io.zookit.pipeline.limits.ConnectRateLimiter;
import io.zookit.pipeline.limits.LimitSubsystem;
import io.zookit.pipeline.limits.Limits;
import io.zookit.pipeline.limits.RateLimits;
import io.zookit.pipeline.limits.RateReport;
import io.zookit.pipeline.limits.TokenBucket;
import io.zookit.pipeline.session.ConnectionRetention;
import io.zookit.pipeline.session.RelayTickets;
import io.zookit.pipeline.session.SessionLifecycle;
import io.zookit.pipeline.session.SessionSubsystem;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.stage.log.DiskSpaceMonitor;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.stage.reply.ReplySubsystem;
import io.zookit.pipeline.stage.reply.ResponseSequencer;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.spi.ServerClock;
import java.util.Set;

/** Builds the PREPARE stage: the conditions under which a request starts, admission control, and routing. */
public final class PrepareSubsystem {
    private final PrepareStage stage;
    private final StartConditions conditions;
    private final ConnectionRetention retention;
    private final RelayTickets tickets;
    private final ConnectRateLimiter connectRate;
    private final AdmissionControl admission;

    /** The subsystems to which the stage passes requests, or whose state decides when they start. */
    public record Downstream(
            WritePath writes,
            OutstandingProposals proposals,
            RequestForwarder forwarder,
            DiskSpaceMonitor diskSpace,
            SessionSubsystem sessions,
            ReplySubsystem reply) {}

    public PrepareSubsystem(
            ServerContext server,
            PipelineParts parts,
            PipelineOptions options,
            AccessSubsystem access,
            LimitSubsystem limits,
            RunQueue runQueue,
            Set<ClientConnection> connections,
            Downstream next) {
        ServerClock clock = server.clock();
        LimitViolations violations = limits.violations();
        ReplyStage replies = next.reply().stage();
        ResponseSequencer responses = next.reply().responses();
        SessionLifecycle sessions = next.sessions().lifecycle();
        connectRate =
                new ConnectRateLimiter(new TokenBucket(options.limits().connections(), parts.random()), violations);
        ConnectHandler connects = new ConnectHandler(server, sessions, replies, connectRate, limits.data(), options);
        RateLimits rates = new RateLimits(options.limits().rates(), access.users(), new RateReport(violations));
        admission = new AdmissionControl(
                options.limits(), next.diskSpace(), !server.role().isStandalone(), violations, rates, replies);
        WriteAuthorization authorization = new WriteAuthorization(
                access.control(), violations, next.reply().audit());
        RequestRouter router =
                new RequestRouter(server.role(), sessions, admission, authorization, next.writes(), responses);
        retention = new ConnectionRetention(
                server,
                options.ensemble(),
                connections,
                sessions,
                next.forwarder(),
                next.proposals(),
                responses,
                runQueue,
                replies);
        conditions = new StartConditions(
                runQueue,
                next.proposals(),
                next.sessions().tracker(),
                responses,
                replies.unread(),
                limits.memory(),
                clock,
                violations,
                retention::waitsForLeader);
        tickets = new RelayTickets(
                new IdentityTickets(parts.passwords(), clock, access.grants()), connections, replies, clock);
        stage = new PrepareStage(
                conditions, connects, tickets, router, responses, replies, limits.memory(), violations);
    }

    public PrepareStage stage() {
        return stage;
    }

    public StartConditions conditions() {
        return conditions;
    }

    public ConnectionRetention retention() {
        return retention;
    }

    public RelayTickets tickets() {
        return tickets;
    }

    /** Returns the probability with which a connect request is dropped now. */
    public double dropProbability() {
        return connectRate.dropProbability();
    }

    public void reload(Limits changed) {
        connectRate.rate(changed.connections());
        admission.reload(changed);
    }
}
