package io.zookit.operator;

import io.zookit.health.MemberStatus;
import io.zookit.member.peer.ConfigNodeUpdater;
import io.zookit.member.peer.DigestReports;
import io.zookit.member.peer.MemberMailbox;
import io.zookit.member.peer.SharedSettings;
import io.zookit.member.peer.StatusAttributes;
import io.zookit.member.peer.VoterBudgets;
import io.zookit.member.role.ElectionHistory;
import io.zookit.member.role.WaitReport;
import io.zookit.member.secret.SecretDistribution;
import io.zookit.member.session.MemberSessions;
import io.zookit.member.state.MemberAttributes;
import io.zookit.member.state.MemberRole;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the part of {@link PipelineFacts} that only an ensemble member has. Read on the state thread.
 *
 * @param secret absent on a shadow
 * @param digestStatus the result of the comparison with the leader, or {@code null} while the data is not trusted
 */
public record EnsembleMemberFacts(
        MemberController controller,
        MemberRole role,
        MemberAttributes attributes,
        ConfigNodeUpdater configNode,
        SharedSettings sharedSettings,
        MemberSessions sessions,
        @Nullable SecretDistribution secret,
        VoterBudgets voters,
        MemberMailbox mailbox,
        ElectionHistory elections,
        WaitReport waitReport,
        Supplier<@Nullable String> digestStatus) {
    @Nullable
    String membership() {
        return configNode.text();
    }

    /** Adds the membership, the other members' addresses and the elections to a status. */
    void describe(long serverId, MemberStatus.Builder status) {
        status.config(Objects.requireNonNullElse(membership(), "")).elections(elections.recent());
        StatusAttributes.describe(serverId, attributes.reports(), role, status);
        status.set(MemberStatus.Field.DIFFERING_SETTINGS, sharedSettings.differences());
        status.set(MemberStatus.Field.SESSION_PASSWORDS, secret == null ? null : secret.status());
        voters.undersized().forEach(id -> status.peer(id, MemberStatus.PeerField.UNDERSIZED, true));
        DigestReports.majorityAgainstLeader(attributes.reports())
                .forEach(id -> status.peer(id, MemberStatus.PeerField.DIGEST_MAJORITY, true));
    }
}
