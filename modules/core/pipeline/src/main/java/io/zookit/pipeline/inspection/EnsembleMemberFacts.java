package io.zookit.pipeline.inspection;

import io.zookit.monitoring.metrics.Measurements;
import io.zookit.pipeline.ensemble.ConfigNodeUpdater;
import io.zookit.pipeline.ensemble.DigestReports;
import io.zookit.pipeline.ensemble.MemberAttributes;
import io.zookit.pipeline.ensemble.StatusAttributes;
import io.zookit.pipeline.memory.monitor.VoterBudgets;
import io.zookit.pipeline.role.ElectionHistory;
import io.zookit.pipeline.role.MemberController;
import io.zookit.pipeline.role.RoleTransitions;
import io.zookit.pipeline.session.SessionOwners;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.status.MemberStatus;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Supplies the part of {@link PipelineFacts} that only an ensemble member has. Read on the state thread. */
public final class EnsembleMemberFacts {
    private final ServerContext server;
    private final RoleTransitions roles;
    private final SessionOwners owners;
    private final ConfigNodeUpdater configNode;
    private final ElectionHistory elections;
    private final MemberController controller;
    private final MemberAttributes attributes;
    private final VoterBudgets budgets;

    public EnsembleMemberFacts(
            ServerContext server,
            RoleTransitions roles,
            SessionOwners owners,
            ConfigNodeUpdater configNode,
            ElectionHistory elections,
            MemberController controller,
            MemberAttributes attributes,
            VoterBudgets budgets) {
        this.server = server;
        this.roles = roles;
        this.owners = owners;
        this.configNode = configNode;
        this.elections = elections;
        this.controller = controller;
        this.attributes = attributes;
        this.budgets = budgets;
    }

    @Nullable
    String membership() {
        return configNode.text();
    }

    @Nullable
    String lastTransfer() {
        return controller.lastTransfer();
    }

    /** Adds the membership, the other members' addresses and the elections to a status. */
    void describe(MemberStatus.Builder status) {
        status.config(Objects.requireNonNullElse(membership(), "")).elections(elections.recent());
        StatusAttributes.describe(attributes.reports(), server.role(), status);
        budgets.undersized().forEach(id -> status.peer(id, MemberStatus.PeerField.UNDERSIZED, true));
        DigestReports.majorityAgainstLeader(attributes.reports())
                .forEach(id -> status.peer(id, MemberStatus.PeerField.DIGEST_MAJORITY, true));
    }

    void writeTo(Measurements measurements) {
        measurements.put("revalidate_count", owners.revalidationCount());
        measurements.put("looking_count", roles.lookingCount());
        measurements.put("unavailable_time", roles.unavailableMillis());
        measurements.put("leader_unavailable_time", roles.unavailableMillis());
        if (server.role().leads()) {
            measurements.put("leader_uptime", server.clock().monotonicMillis() - roles.sinceMillis());
        }
    }
}
