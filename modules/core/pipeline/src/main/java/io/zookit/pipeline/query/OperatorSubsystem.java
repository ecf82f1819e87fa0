package io.zookit.pipeline.query;

import io.zookit.monitoring.FourLetterCommandRunner;
import io.zookit.monitoring.audit.AuditedWrites;
import io.zookit.operation.Extensions;
import io.zookit.operation.MemberControl;
import io.zookit.operation.Operations;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.ensemble.EnsembleSubsystem;
import io.zookit.pipeline.reload.ReloadRequests;
import io.zookit.pipeline.role.MemberController;
import io.zookit.pipeline.session.RelayHeartbeats;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.pipeline.thread.StateExecutor;
import io.zookit.pipeline.thread.StateTaskQueue;
import io.zookit.pipeline.thread.TimedTask;
import io.zookit.spi.ServerClock;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Builds the components that run operators' commands, queries, jobs and reloads. */
public final class OperatorSubsystem {
    private final FourLetterCommandRunner commands;
    private final @Nullable MemberController controller;
    private final ReloadRequests reloads;
    private final MemberQueries queries;
    private final MemberJobs jobs;
    private final MemberMailbox mailbox;

    /** @param connections supplies the client connections, which exist only after this subsystem */
    public OperatorSubsystem(
            ServerContext server,
            PipelineParts parts,
            PipelineOptions options,
            StateExecutor executor,
            StateTaskQueue tasks,
            EnsembleSubsystem members,
            RelayHeartbeats relays,
            AuditedWrites audit,
            Supplier<Collection<ClientConnection>> connections) {
        ServerClock clock = server.clock();
        ServerRole role = server.role();
        long serverId = options.description().machine().serverId();
        commands = new FourLetterCommandRunner(
                options.description().machine(),
                role.isStandalone() ? callback -> callback.accept(null) : server.ensemble()::facts,
                executor::schedule,
                clock,
                parts.threads().apply("words"));
        controller = role.isStandalone()
                ? null
                : new MemberController(
                        serverId, role, server.ensemble(), connections, relays, tasks, members.attributes());
        reloads = new ReloadRequests(parts.threads().apply("reload"), parts.random());
        mailbox = new MemberMailbox(server, members.channel(), members.attributes(), serverId);
        queries = new MemberQueries(clock, serverId, mailbox, tasks, audit);
        jobs = new MemberJobs(clock, parts.threads().apply("job"));
    }

    public FourLetterCommandRunner commands() {
        return commands;
    }

    public @Nullable MemberController controller() {
        return controller;
    }

    public ReloadRequests reloads() {
        return reloads;
    }

    public MemberQueries queries() {
        return queries;
    }

    public MemberJobs jobs() {
        return jobs;
    }

    /** Returns the operations of the client protocol, including those of operators and of the extensions. */
    public Operations operations(Extensions extensions) {
        return new Operations(controller == null ? MemberControl.NONE : controller, reloads, queries, extensions);
    }

    /** Returns the tasks that time out queries and jobs. */
    public List<TimedTask> queryTimers() {
        return List.of(mailbox, queries, jobs);
    }
}
