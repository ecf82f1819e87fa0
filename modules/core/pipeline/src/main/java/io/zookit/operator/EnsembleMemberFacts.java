package io.zookit.operator;

import io.zookit.health.MemberStatus.Digest;
import io.zookit.member.peer.ConfigNodeUpdater;
import io.zookit.member.peer.MemberMailbox;
import io.zookit.member.peer.SharedSettings;
import io.zookit.member.peer.VoterBudgets;
import io.zookit.member.role.ElectionHistory;
import io.zookit.member.role.WaitReport;
import io.zookit.member.secret.SecretDistribution;
import io.zookit.member.session.MemberSessions;
import io.zookit.member.state.MemberAttributes;
import io.zookit.member.state.MemberRole;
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
        Supplier<@Nullable Digest> digestStatus) {
    @Nullable
    String membership() {
        return configNode.text();
    }
}
