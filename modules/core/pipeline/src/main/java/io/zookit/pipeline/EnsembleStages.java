package io.zookit.pipeline;

import io.zookit.integrity.DataRepair;
import io.zookit.persistence.Recovery;
import io.zookit.pipeline.digest.comparison.ComparisonRequests;
import io.zookit.pipeline.digest.comparison.DivergenceMonitor;
import io.zookit.pipeline.inspection.EnsembleMemberFacts;
import io.zookit.pipeline.role.ElectionHistory;
import io.zookit.pipeline.role.ReadOnlyMode;
import io.zookit.pipeline.role.RoleTransitions;
import io.zookit.pipeline.role.StateReloader;
import io.zookit.pipeline.snapshot.SessionRecovery;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.thread.TimedTask;
import java.util.Objects;
import java.util.function.Supplier;

/** Builds the components that only an ensemble member has: those that handle changes of its role. */
final class EnsembleStages {
    final ReadOnlyMode readOnly;
    final RoleTransitions roles;
    final StateReloader reloader;
    final ElectionHistory elections;
    final EnsembleMemberFacts facts;
    final TimedTask divergence;

    EnsembleStages(StateStages state, ClientStages clients, Supplier<Recovery.Recovered<SessionRecovery>> recovery) {
        ServerContext server = state.server;
        readOnly = new ReadOnlyMode(server.role(), state.options.ensemble().readOnlyAfterMillis());
        roles = new RoleTransitions(
                server,
                state.apply,
                state.propose.outstanding(),
                state.members.forwarder(),
                state.writes.leader(),
                state.members.channel(),
                state.sessions.lifecycle(),
                clients.prepare.retention(),
                state.propose.reaper(),
                readOnly);
        reloader = new StateReloader(
                server,
                state.members.forwarder(),
                roles,
                state.apply,
                state.propose.outstanding(),
                state.commit,
                state.members.configNode(),
                state.snapshots,
                recovery);
        long serverId = state.options.description().machine().serverId();
        DataRepair repair = state.parts.repair();
        if (!repair.state().isTrusted()) {
            roles.dataIncomplete();
        }
        divergence = state.options.digest() && repair.options().isMember()
                ? new DivergenceMonitor(
                        server,
                        serverId,
                        state.members.attributes(),
                        state.apply.digests(),
                        repair,
                        state.members.configNode(),
                        roles,
                        new ComparisonRequests(server, state.members.channel()))
                : nowMillis -> {};
        elections = new ElectionHistory(serverId, server.clock());
        facts = new EnsembleMemberFacts(
                server,
                roles,
                state.sessions.owners(),
                state.members.configNode(),
                elections,
                Objects.requireNonNull(clients.operators.controller()),
                state.members.attributes(),
                state.heap.voters());
    }
}
