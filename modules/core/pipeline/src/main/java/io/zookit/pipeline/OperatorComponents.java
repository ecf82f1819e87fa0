package io.zookit.pipeline;

import io.zookit.monitoring.FourLetterCommandRunner;
import io.zookit.monitoring.Inspection;
import io.zookit.monitoring.Metrics;
import io.zookit.monitoring.RuntimeInfo;
import io.zookit.monitoring.audit.AuditedWrites;
import io.zookit.monitoring.fourletter.FourLetterCommands;
import io.zookit.operation.MemberControl;
import io.zookit.pipeline.auth.AccessPlugins;
import io.zookit.pipeline.operator.Administration;
import io.zookit.pipeline.operator.EnsembleMemberFacts;
import io.zookit.pipeline.operator.MemberJob;
import io.zookit.pipeline.operator.MemberJobs;
import io.zookit.pipeline.operator.MemberQueries;
import io.zookit.pipeline.operator.MemberStatusReport;
import io.zookit.pipeline.operator.OperatorParts;
import io.zookit.pipeline.operator.PipelineFacts;
import io.zookit.pipeline.operator.PurgeJob;
import io.zookit.pipeline.operator.QueryExecutor;
import io.zookit.pipeline.operator.ReloadRequests;
import io.zookit.pipeline.operator.SessionlessAuthenticator;
import io.zookit.pipeline.operator.SnapshotRestorer;
import io.zookit.pipeline.session.SessionRoute;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.snapshot.Snapshots;
import io.zookit.pipeline.stage.accept.ClientPort;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.spi.ServerClock;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.consensus.EnsembleFacts;
import io.zookit.wire.MemberQuery.Kind;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Builds the commands, queries, jobs and reloads of operators. They run on threads of their own. */
final class OperatorComponents implements AutoCloseable {
    final AtomicInteger openConnections = new AtomicInteger();
    final FourLetterCommands commands;
    final FourLetterCommandRunner commandRunner;
    final Inspection inspection;
    final Administration administration;
    final PurgeJob purge;
    final MemberJobs jobs;
    final MemberQueries queries;
    final ReloadRequests reloads;
    final MemberControl control;

    /** @param member the facts of an ensemble member, or {@code null} on a standalone server */
    OperatorComponents(
            StateComponents state,
            SnapshotComponents storage,
            LimitComponents limits,
            AuditedWrites audit,
            WriteComponents writes,
            SessionRoute sessions,
            ClientPort port,
            @Nullable EnsembleMemberFacts member,
            OperatorParts operators,
            boolean movesSessions) {
        PipelineParts parts = state.parts;
        RuntimeInfo runtime = state.options.runtime();
        AccessPlugins access = state.access;
        MemberStatusReport status = new MemberStatusReport(
                state.options, parts.repair(), storage.diskSpace, limits.heap, access.control(), movesSessions);
        PipelineFacts facts =
                facts(state, storage.snapshots, writes, member, status, operators.version(), openConnections::get);
        state.server.metrics().register(facts);

        EnsembleConsensus ensemble = member == null ? null : (EnsembleConsensus) parts.consensus();
        Consumer<Consumer<@Nullable EnsembleFacts>> ensembleFacts =
                ensemble == null ? callback -> callback.accept(null) : ensemble::facts;
        commands = new FourLetterCommands(operators.isEnabled());
        commandRunner = new FourLetterCommandRunner(
                facts,
                runtime,
                ensembleFacts,
                state.executor::schedule,
                parts.clock(),
                parts.threads().apply("words"));
        inspection = new Inspection(
                facts,
                facts.metrics(),
                runtime,
                commands.traces(),
                query -> ensembleFacts.accept(current -> state.tasks.addAndSchedule(() -> query.accept(current))),
                ensemble == null ? (reset, callback) -> callback.accept(List.of()) : ensemble::observers,
                port::bound,
                port::secure);
        administration = administration(state, storage, limits, writes, inspection, facts);

        IntConsumer retain = count -> {
            storage.snapshots.purge(count);
            operators.history().deleteOutdatedIndexes();
        };
        purge = new PurgeJob(retain, parts.storage(), () -> administration.takeSnapshotToReclaim(true));
        MemberJob settings =
                (query, output) -> output.write(runtime.currentConfiguration().getBytes(StandardCharsets.UTF_8));
        Map<Kind, MemberJob> kinds = Map.of(
                Kind.HISTORY, operators.history(), Kind.PURGE, purge, Kind.RECLAIM, purge, Kind.SETTINGS, settings);
        jobs = new MemberJobs(kinds, parts.clock(), parts.threads().apply("job"));
        queries = new MemberQueries(
                parts.clock(),
                runtime.serverId(),
                new QueryExecutor(facts, sessions, jobs)::execute,
                member == null ? null : member.mailbox(),
                state.tasks,
                audit);
        reloads = new ReloadRequests(operators.reloader(), parts.threads().apply("reload"), parts.random());
        control = member == null ? MemberControl.NONE : member.controller();
    }

    private static PipelineFacts facts(
            StateComponents state,
            Snapshots snapshots,
            WriteComponents writes,
            @Nullable EnsembleMemberFacts member,
            MemberStatusReport status,
            String version,
            IntSupplier openConnections) {
        ServerContext server = state.server;
        ServerClock clock = state.parts.clock();
        return new PipelineFacts(
                server,
                state.parts,
                state.options,
                version,
                member,
                state.diagnostics,
                state.access.control(),
                new Metrics(server.statistics(), server.metrics()),
                status,
                writes.proposals,
                writes.digests,
                snapshots.statistics(),
                openConnections,
                new PipelineFacts.Startup(clock.monotonicMillis(), clock.wallMillis()));
    }

    private static Administration administration(
            StateComponents state,
            SnapshotComponents storage,
            LimitComponents limits,
            WriteComponents writes,
            Inspection inspection,
            PipelineFacts facts) {
        AccessPlugins access = state.access;
        SessionlessAuthenticator authenticator = new SessionlessAuthenticator(
                access.schemes(),
                access.grants(),
                state.options.authTimeoutMillis(),
                access.log(),
                state.parts.threads().apply("auth"));
        SnapshotRestorer restorer = new SnapshotRestorer(
                inspection, facts, writes.proposals, writes.propose, limits.heap, limits.memory, storage.diskSpace);
        return new Administration(
                inspection,
                facts,
                access.control(),
                authenticator,
                storage.snapshots,
                restorer,
                storage.diskSpace,
                limits.memory);
    }

    /** Stops all threads, also if one of them fails to stop. */
    @Override
    public void close() {
        try (jobs;
                commandRunner;
                reloads) {
            administration.close();
        }
    }
}
