package io.zookit.pipeline.operator;

import io.zookit.memberstatus.MemberStatus.Digest;
import io.zookit.pipeline.member.peer.ConfigNodeUpdater;
import io.zookit.pipeline.member.peer.MemberMailbox;
import io.zookit.pipeline.member.peer.SharedSettings;
import io.zookit.pipeline.member.peer.VoterBudgets;
import io.zookit.pipeline.member.role.ElectionHistory;
import io.zookit.pipeline.member.role.WaitReport;
import io.zookit.pipeline.member.secret.SecretDistribution;
import io.zookit.pipeline.member.session.MemberSessions;
import io.zookit.pipeline.member.state.MemberAttributes;
import io.zookit.pipeline.member.state.MemberRole;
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
