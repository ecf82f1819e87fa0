package io.zookit.operator;

import io.zookit.health.MemberStatus;
import io.zookit.member.Member;
import io.zookit.member.peer.DigestReports;
import io.zookit.member.peer.StatusAttributes;
import io.zookit.wire.Wait;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Supplies the part of {@link PipelineFacts} that only an ensemble member has. Read on the state thread. */
final class EnsembleMemberFacts {
    private final MemberController controller;
    private final Member member;

    EnsembleMemberFacts(MemberController controller) {
        this.controller = controller;
        this.member = controller.member();
    }

    @Nullable
    String membership() {
        return member.configNode.text();
    }

    @Nullable
    String lastTransfer() {
        return controller.lastTransfer();
    }

    @Nullable
    String reconfigEnabled() {
        return member.sharedSettings.ownValue("reconfigEnabled");
    }

    Wait currentWait() {
        return member.waitReport.current();
    }

    boolean isDraining() {
        return member.role.isDraining();
    }

    boolean isShadow() {
        return member.sessions().isShadow();
    }

    boolean opensLocalSessions() {
        return member.sessions().opensLocal();
    }

    @Nullable
    String digestStatus() {
        return member.digestStatus();
    }

    /** Adds the membership, the other members' addresses and the elections to a status. */
    void describe(long serverId, MemberStatus.Builder status) {
        status.config(Objects.requireNonNullElse(membership(), "")).elections(member.elections.recent());
        StatusAttributes.describe(serverId, member.attributes.reports(), member.role, status);
        status.set(MemberStatus.Field.DIFFERING_SETTINGS, member.sharedSettings.differences());
        status.set(MemberStatus.Field.SESSION_PASSWORDS, member.secret == null ? null : member.secret.status());
        member.voters.undersized().forEach(id -> status.peer(id, MemberStatus.PeerField.UNDERSIZED, true));
        DigestReports.majorityAgainstLeader(member.attributes.reports())
                .forEach(id -> status.peer(id, MemberStatus.PeerField.DIGEST_MAJORITY, true));
    }
}
