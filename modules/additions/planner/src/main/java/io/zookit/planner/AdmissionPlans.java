package io.zookit.planner;

import io.zookit.health.EnsembleStatus;
import io.zookit.health.EnsembleStatus.Member;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.memberstatus.MemberStatus.Setting;
import io.zookit.wire.ServerLine;
import io.zookit.wire.WaitReason;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Builds the plans for servers that the ensemble does not admit. None of them changes any data. */
record AdmissionPlans(EnsembleStatus status, RunningMembers members) {
    /** Returns whether a server waits to be admitted. Only its leader reports that of ZooKeeper or an earlier release. */
    static boolean isRefused(Member server, EnsembleStatus status) {
        return server.id() != null
                && (server.report().waitsFor(WaitReason.NOT_ADMITTED)
                        || (server.state() == MemberState.LEADERLESS
                                && server.report().conditions().verifiesMembers() == Setting.UNREPORTED
                                && status.outsiders().stream()
                                        .anyMatch(other -> Objects.equals(server.id(), other.id())
                                                && !other.refusal().isEmpty())));
    }

    Plan admit(Member server) {
        long id = Objects.requireNonNull(server.id());
        MemberStatus report = server.report();
        PlanBuilder plan = new PlanBuilder(Remedy.ADMIT_SERVER, "If server " + id + " should join, admit it.");
        Optional<Long> leader = status.leader().map(Member::id).filter(members.ids()::contains);
        // With reconfigEnabled, the server has adopted the membership that lacks it, and so reports no entry of its
        // own.
        ServerLine line = report.membership()
                .map(own -> own.servers().get(id))
                .orElse(ServerLine.parse("server." + id + "=0.0.0.0:1:2"));
        if (!report.waitsFor(WaitReason.NOT_ADMITTED) || report.software().shadow() == Setting.ON) {
            plan.on(members.ids(), RemedyAction.STOP_VERIFYING);
        } else if (Optional.ofNullable(status.config())
                .filter(all -> all.servers().containsKey(id) && !report.hasOtherAddressThan(all))
                .isPresent()) {
            plan.requiringOpenPorts(List.of(id));
        } else if (leader.filter(members::reconfigEnabled).isPresent()) {
            plan.connectingTo(members.addresses(members.ids(RunningMembers::serves)))
                    .on(List.of(leader.get()), RemedyAction.CHECK_CREDENTIALS)
                    .addMember(line, "--replace");
            return plan.build().withNote("Use its addresses, role and any client port in the entry.");
        } else {
            plan.on(members.ids(), RemedyAction.LIST_SERVER);
        }
        return plan.on(List.of(id), RemedyAction.WAIT).build();
    }
}
