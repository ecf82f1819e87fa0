package io.zookit.pipeline;

import io.zookit.pipeline.member.largewrite.LargeWritePermit;
import io.zookit.pipeline.member.peer.AuthorizationSupport;
import io.zookit.pipeline.member.peer.ConfigNodeUpdater;
import io.zookit.pipeline.member.peer.ExtensionSupport;
import io.zookit.pipeline.member.peer.MemberMailbox;
import io.zookit.pipeline.member.peer.SharedSettings;
import io.zookit.pipeline.member.peer.StatusAttributes;
import io.zookit.pipeline.member.peer.StoredVoterLimits;
import io.zookit.pipeline.member.peer.VoterBudgets;
import io.zookit.pipeline.member.secret.MemberVerification;
import io.zookit.pipeline.member.secret.PasswordRollback;
import io.zookit.pipeline.member.secret.SecretDistribution;
import io.zookit.pipeline.member.secret.StoredSecret;
import io.zookit.pipeline.member.state.EnsembleOptions;
import io.zookit.pipeline.member.state.MemberAttributes;
import io.zookit.pipeline.member.state.MemberChannel;
import io.zookit.pipeline.member.state.MemberContext;
import io.zookit.pipeline.member.state.MoveLog;
import io.zookit.pipeline.member.state.SessionScope;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.session.EnsemblePasswords;
import io.zookit.spi.consensus.ConsensusEvent.AdmissionPolicy;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds the components with which a member exchanges everything but transactions with the other members. */
final class PeerComponents {
    final MemberChannel channel;
    final MemberAttributes attributes;
    final SharedSettings sharedSettings;
    final ExtensionSupport extensions;
    final ConfigNodeUpdater configNode;
    final VoterBudgets voters;
    final MemberMailbox mailbox;
    final LargeWritePermit largeWrites;

    /** Absent on a shadow, whose sessions are its own. */
    final @Nullable SecretDistribution secret;

    private final boolean isShadow;

    PeerComponents(
            MemberContext server,
            EnsembleOptions options,
            StateComponents state,
            LimitComponents limits,
            ReplyStage replies,
            WriteComponents writes,
            MoveLog moves) {
        PipelineParts parts = state.parts;
        long serverId = state.options.runtime().serverId();
        channel = new MemberChannel(server);
        attributes = new MemberAttributes(server.ensemble()::publishAttributes);
        if (!moves.checksMoves()) {
            StatusAttributes.publishRefusesMoves(attributes);
        }
        AuthorizationSupport authorization =
                new AuthorizationSupport(parts.authorizers().keySet(), attributes);
        sharedSettings = new SharedSettings(options.sharedSettings(), attributes);
        extensions = new ExtensionSupport(writes::newExtensions, server.role(), attributes, authorization);
        configNode = new ConfigNodeUpdater(server.state(), writes.proposals, server.clock());
        voters = new VoterBudgets(
                server,
                serverId,
                attributes,
                limits.data,
                configNode::text,
                new StoredVoterLimits(parts.storage().values(), state.bookkeeping::add));
        mailbox = new MemberMailbox(server, channel, attributes, serverId);
        largeWrites = new LargeWritePermit(server, channel, limits.memory, serverId);
        secret = parts.passwords() instanceof EnsemblePasswords passwords
                ? new SecretDistribution(
                        server,
                        serverId,
                        channel,
                        attributes,
                        configNode,
                        passwords,
                        new StoredSecret(parts.storage(), state.bookkeeping, state.tasks, server.clock()),
                        new PasswordRollback(server, passwords, state.server.connections(), replies),
                        new MemberVerification(
                                server,
                                passwords,
                                state.access.control(),
                                state.options.limits().credentials().isEnforced(),
                                options.verifiesMembers()))
                : null;
        if (secret != null) {
            writes.propose.beforeEachProposal(secret.verification()::proposes);
        }
        isShadow = options.sessionScope() == SessionScope.SHADOW;
    }

    /** A shadow responds to challenges only to learn why it has to wait. */
    Optional<AdmissionPolicy> initialAdmission() {
        return secret != null
                ? Optional.of(secret.verification().policy())
                : Optional.of(new AdmissionPolicy(false, false, false, List.of()))
                        .filter(_ -> isShadow);
    }
}
