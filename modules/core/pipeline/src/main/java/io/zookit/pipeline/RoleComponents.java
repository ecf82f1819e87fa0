package io.zookit.pipeline;

import io.zookit.integrity.DataRepair;
import io.zookit.memberstatus.MemberStatus.Digest;
import io.zookit.pipeline.member.digest.ComparisonRequests;
import io.zookit.pipeline.member.digest.DivergenceMonitor;
import io.zookit.pipeline.member.digest.LeaderDigests;
import io.zookit.pipeline.member.peer.DigestReports;
import io.zookit.pipeline.member.role.ElectionHistory;
import io.zookit.pipeline.member.role.ReadOnlyMode;
import io.zookit.pipeline.member.role.RoleTransitions;
import io.zookit.pipeline.member.role.StateReloader;
import io.zookit.pipeline.member.role.WaitReport;
import io.zookit.pipeline.member.session.MemberSessions;
import io.zookit.pipeline.member.state.EnsembleOptions;
import io.zookit.pipeline.member.state.MemberContext;
import io.zookit.pipeline.member.state.MemberRole;
import io.zookit.pipeline.snapshot.Snapshots;
import io.zookit.pipeline.snapshot.StateLoader;
import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.snapshotting.Recovery;
import org.jspecify.annotations.Nullable;

/** Builds a member's APPLY stage, and the components that keep its state equal to the leader's across roles. */
final class RoleComponents {
    final LeaderDigests digests;
    final ApplyStage apply;
    final ReadOnlyMode readOnly;
    final RoleTransitions transitions;
    final StateReloader reloader;
    final ElectionHistory elections;
    final WaitReport waitReport;

    /** Absent without digests, and on a server whose data is not repaired from the other members. */
    final @Nullable DivergenceMonitor divergence;

    private final MemberRole role;
    private final DataRepair repair;

    RoleComponents(
            MemberContext server,
            EnsembleOptions options,
            StateComponents state,
            Snapshots snapshots,
            WriteComponents writes,
            PeerComponents peers,
            ForwardingComponents forwarding,
            StateLoader loader,
            Recovery.Recovered<?> recovered) {
        long serverId = state.options.runtime().serverId();
        role = server.role();
        repair = state.parts.repair();
        digests = new LeaderDigests(
                state.options.digest(),
                recovered.inStep(),
                difference -> DigestReports.publish(peers.attributes, difference));
        digests.comparison().restart(recovered.inStep(), recovered.mismatchZxid());
        server.metrics().gauge("digest_mismatches_count", digests.comparison()::mismatches);
        server.metrics().gauge("digest_differs", () -> digestStatus() == Digest.MISMATCH ? 1 : 0);
        CommitLatency commitLatency = new CommitLatency(server.metrics());
        MemberSessions sessions = forwarding.sessions;
        apply = writes.newApplyStage((write, wallMillis) -> {
            commitLatency.add(wallMillis - write.header().timeMillis(), role.leads());
            digests.applied(write, server.state().tree());
            sessions.applied(write.header(), write.txn(), write.connection());
        });

        readOnly = new ReadOnlyMode(role, options.readOnlyAfterMillis());
        transitions = new RoleTransitions(
                server,
                apply,
                writes.proposals,
                forwarding.forwarder,
                forwarding.leader,
                peers.channel,
                sessions,
                forwarding.retention,
                writes.reaper,
                readOnly);
        reloader = new StateReloader(
                server,
                forwarding.forwarder,
                transitions,
                digests,
                writes.proposals,
                writes.commit,
                peers.configNode,
                snapshots,
                loader::load);
        elections = new ElectionHistory(serverId, server.clock());
        waitReport = new WaitReport(repair, server.clock());
        if (!repair.state().isTrusted()) {
            transitions.dataIncomplete();
        }
        divergence = state.options.digest() && repair.options().isMember()
                ? new DivergenceMonitor(
                        server,
                        serverId,
                        peers.attributes,
                        digests,
                        repair,
                        peers.configNode,
                        transitions::dataIncomplete,
                        new ComparisonRequests(server, peers.channel))
                : null;
    }

    /** Returns the {@link LeaderDigests#status}, or {@code null} while the data is not trusted. Call only on the state thread. */
    @Nullable
    Digest digestStatus() {
        return repair.state().whileServing(role.serves()).isTrusted() ? digests.status(role.leads()) : null;
    }
}
