package io.zookit.operator;

import io.zookit.member.Member;
import io.zookit.monitoring.FourLetterCommandRunner;
import io.zookit.monitoring.Inspection;
import io.zookit.monitoring.Metrics;
import io.zookit.monitoring.RuntimeInfo;
import io.zookit.monitoring.fourletter.FourLetterCommand;
import io.zookit.monitoring.fourletter.FourLetterCommands;
import io.zookit.operation.MemberControl;
import io.zookit.operation.Operations;
import io.zookit.pipeline.PipelineCore;
import io.zookit.pipeline.Replication;
import io.zookit.pipeline.auth.AccessPlugins;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.stage.decode.CommandHandler;
import io.zookit.spi.consensus.EnsembleFacts;
import io.zookit.wire.MemberQuery;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Builds the components that run the commands, queries, jobs and reloads of operators. */
public final class Operators implements CommandHandler, AutoCloseable {
    public final Inspection inspection;
    public final Administration administration;
    public final MemberQueries queries;
    public final PurgeJob purge;

    private final FourLetterCommands fourLetterCommands;
    private final FourLetterCommandRunner runner;
    private final ReloadRequests reloads;
    private final MemberJobs jobs;
    private final Operations operations;

    /**
     * Builds the components without starting a thread.
     *
     * @param ensemble the controls of a member, or {@code null} on a standalone server
     * @param acceptsRelays whether the status tells gateways that this server supports their protocol
     */
    public Operators(
            PipelineCore core,
            Replication replication,
            @Nullable MemberController ensemble,
            Diagnostics diagnostics,
            boolean acceptsRelays,
            OperatorParts given) {
        PipelineParts parts = core.parts;
        RuntimeInfo runtime = core.options.runtime();
        Member member = ensemble == null ? null : ensemble.member();
        PipelineFacts facts = new PipelineFacts(
                core.server,
                parts,
                core.options,
                given.version(),
                ensemble == null ? null : new EnsembleMemberFacts(ensemble),
                diagnostics,
                core.access.control(),
                new Metrics(core.server.statistics(), core.server.metrics()),
                new MemberStatusReport(
                        core.options, parts.repair(), core.diskSpace, core.heap, core.access.control(), acceptsRelays),
                core.proposals,
                core.digests,
                core.snapshots.statistics(),
                core::connectionCount,
                new PipelineFacts.Startup(
                        parts.clock().monotonicMillis(), parts.clock().wallMillis()));
        core.server.metrics().register(facts);
        Consumer<Consumer<@Nullable EnsembleFacts>> ensembleFacts =
                member == null ? callback -> callback.accept(null) : member.consensus::facts;
        fourLetterCommands = new FourLetterCommands(given.isEnabled());
        runner = new FourLetterCommandRunner(
                facts,
                runtime,
                ensembleFacts,
                core.executor::schedule,
                parts.clock(),
                parts.threads().apply("words"));
        inspection = new Inspection(
                facts,
                facts.metrics(),
                runtime,
                fourLetterCommands.traces(),
                query -> ensembleFacts.accept(status -> core.tasks.addAndSchedule(() -> query.accept(status))),
                member == null ? (reset, callback) -> callback.accept(List.of()) : member.consensus::observers,
                core.port::bound,
                core.port::secure);
        administration = administration(core, inspection, facts);

        IntConsumer retain = count -> {
            core.snapshots.purge(count);
            given.history().deleteOutdatedIndexes();
        };
        purge = new PurgeJob(retain, parts.storage(), () -> administration.takeSnapshotToReclaim(true));
        jobs = new MemberJobs(
                Map.of(
                        MemberQuery.Kind.HISTORY,
                        given.history(),
                        MemberQuery.Kind.PURGE,
                        purge,
                        MemberQuery.Kind.RECLAIM,
                        purge),
                parts.clock(),
                parts.threads().apply("job"));
        QueryExecutor executor = new QueryExecutor(facts, replication.sessions(), member, jobs);
        queries = new MemberQueries(
                parts.clock(),
                runtime.serverId(),
                executor::execute,
                member == null ? null : member.mailbox,
                core.tasks,
                core.audit);
        reloads = new ReloadRequests(given.reloader(), parts.threads().apply("reload"), parts.random());
        operations = new Operations(
                ensemble == null ? MemberControl.NONE : ensemble, reloads, queries, replication.extensions());
    }

    private static Administration administration(PipelineCore core, Inspection inspection, PipelineFacts facts) {
        AccessPlugins access = core.access;
        SessionlessAuthenticator authenticator = new SessionlessAuthenticator(
                access.schemes(),
                access.grants(),
                core.options.authTimeoutMillis(),
                access.log(),
                core.parts.threads().apply("auth"));
        SnapshotRestorer restorer = new SnapshotRestorer(
                inspection, facts, core.proposals, core.propose, core.heap, core.memory, core.diskSpace);
        return new Administration(
                inspection,
                facts,
                access.control(),
                authenticator,
                core.snapshots,
                restorer,
                core.diskSpace,
                core.memory);
    }

    /** Returns the operations of the client protocol, including those of operators and of the extensions. */
    public Operations operations() {
        return operations;
    }

    /** Continues responses, and times out queries and jobs. */
    @Override
    public void run(long nowMillis) {
        runner.continueResponses();
        queries.run(nowMillis);
        jobs.run(nowMillis);
    }

    @Override
    public long nextDeadlineMillis(long nowMillis) {
        long next = Math.min(runner.nextDeadlineMillis(nowMillis), queries.nextDeadlineMillis(nowMillis));
        return Math.min(next, jobs.nextDeadlineMillis(nowMillis));
    }

    @Override
    public FourLetterCommands commands() {
        return fourLetterCommands;
    }

    @Override
    public void submit(ClientConnection connection, FourLetterCommand command) {
        runner.submit(connection, command);
    }

    @Override
    public boolean isResponding(ClientConnection connection) {
        return runner.isResponding(connection);
    }

    /** Stops the threads, and waits for the jobs. Call after the pipeline is closed. */
    @Override
    public void close() {
        administration.close();
        reloads.close();
        runner.close();
        jobs.close();
    }
}
