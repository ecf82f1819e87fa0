package io.zookit.pipeline.member.secret;

import io.zookit.memberstatus.PasswordStatus;
import io.zookit.model.ZnodePath;
import io.zookit.pipeline.member.peer.ConfigNodeUpdater;
import io.zookit.pipeline.member.state.MemberAttributes;
import io.zookit.pipeline.member.state.MemberChannel;
import io.zookit.pipeline.member.state.MemberContext;
import io.zookit.session.EnsemblePasswords;
import io.zookit.session.EnsembleSecret;
import io.zookit.session.SecretCoordinator.Report;
import io.zookit.session.SecretUse;
import io.zookit.spi.consensus.ChannelMessage;
import io.zookit.spi.consensus.MemberReport;
import io.zookit.tree.Znode;
import io.zookit.wire.WireFormatException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports this member's copy of the session secret to the leader, and adopts and stores the leader's decisions.
 *
 * <p>Not thread-safe; used while the pipeline is built, and then only by the state thread.
 */
public final class SecretDistribution {
    private static final Logger LOG = LoggerFactory.getLogger(SecretDistribution.class);

    /** How long connect requests wait for a decision. It normally takes a few round trips, and a stalled member must not keep clients out. */
    private static final int HOLD_MILLIS_MAX = 1_000;

    /** The same in a new ensemble, whose decision takes an fsync of a quorum, and which has no sessions to lose. */
    private static final int FOUNDER_HOLD_MILLIS_MAX = 10_000;

    private final MemberContext server;
    private final long serverId;
    private final MemberChannel channel;
    private final EnsemblePasswords passwords;
    private final StoredSecret stored;
    private final SecretLeader leader;
    private final PasswordRollback rollback;
    private final MemberVerification verification;
    private List<String> seenMembers = List.of();
    private boolean founder;
    private boolean undecided;
    private long holdEndMillis = Long.MAX_VALUE;

    public SecretDistribution(
            MemberContext server,
            long serverId,
            MemberChannel channel,
            MemberAttributes attributes,
            ConfigNodeUpdater membership,
            EnsemblePasswords passwords,
            StoredSecret stored,
            PasswordRollback rollback,
            MemberVerification verification) {
        this.server = server;
        this.serverId = serverId;
        this.channel = channel;
        this.passwords = passwords;
        this.stored = stored;
        this.rollback = rollback;
        this.verification = verification;
        leader = new SecretLeader(server, channel, attributes, membership, passwords.coordinator(), verification);
        founder = passwords.use() == SecretUse.GENERATED;
        attributes.put(SecretMessages.USE_ATTRIBUTE, passwords.use().name());
        attributes.onReports(this::onReports);
    }

    /** Sends the first report to a new leader. */
    public void roleStarted() {
        verification.roleStarted();
        leader.roleStarted();
        rollback.roleStarted();
        passwords.roleStarted();
        founder = founder && isHistoryNew();
        undecided = false;
        EnsembleSecret before = passwords.secret();
        if (!channel.leaderAccepts(SecretMessages.TYPE)) {
            founder = false;
            passwords.followsLegacyMember();
        }
        // Also without a change, because a repair may have replaced the storage.
        store(before);
        report(true);
    }

    /** Applies {@code quorum.verifyMembers}. */
    public void verifyMembers(boolean enabled) {
        if (enabled != verification.isEnabled()) {
            verification.enable(enabled);
            report(false);
        }
    }

    public MemberVerification verification() {
        return verification;
    }

    /** Returns whether no transaction has followed the creation of {@code /zookeeper}, which has zxid 0 or that of an offline restore. */
    private boolean isHistoryNew() {
        Znode system = server.state().tree().find(ZnodePath.ZOOKEEPER);
        return system != null && system.czxid() == server.state().tree().lastZxid();
    }

    private void onReports(List<MemberReport> reports) {
        founder = founder && !leader.members().hasLegacy();
        List<String> members = reports.stream()
                .map(member -> member.id() + " " + member.connected() + " "
                        + member.attributes().get(SecretMessages.USE_ATTRIBUTE) + " "
                        + member.attributes().get(SecretMessages.ROUND_ATTRIBUTE))
                .toList();
        if (!members.equals(seenMembers)) {
            seenMembers = members;
            report(false);
        }
    }

    private void report(boolean joined) {
        if (server.role().serves() && channel.leaderAccepts(SecretMessages.TYPE)) {
            boolean verifies =
                    verification.isEnabled() && (founder || !passwords.signers().isEmpty());
            Report report = new Report(
                    serverId, passwords.use(), joined, founder, passwords.secret(), stored.isDurable(), verifies);
            channel.request(SecretMessages.request(report), this::onResponse);
        }
        updateHold();
    }

    private void onResponse(ChannelMessage response) {
        EnsembleSecret before = passwords.secret();
        try {
            passwords.decided(SecretMessages.decision(response));
        } catch (WireFormatException malformed) {
            LOG.warn("Ignoring a malformed decision about the session secret: {}", malformed.getMessage());
        }
        EnsembleSecret after = passwords.secret();
        if (after != null && !after.equals(before)) {
            store(before);
            if (before == null || !before.key().equals(after.key())) {
                verification.publish();
                report(false);
            }
        }
        updateHold();
    }

    private void store(@Nullable EnsembleSecret before) {
        EnsembleSecret secret = passwords.secret();
        if (secret != null) {
            logChange(before, secret);
            // The leader waits only for a version in standby.
            stored.save(secret, secret.stage() == EnsembleSecret.Stage.STANDBY ? () -> report(false) : () -> {});
        }
    }

    private static void logChange(@Nullable EnsembleSecret before, EnsembleSecret after) {
        boolean wasActive = before != null && before.stage() == EnsembleSecret.Stage.ACTIVE;
        if (after.stage() == EnsembleSecret.Stage.ACTIVE && !wasActive) {
            LOG.info("The ensemble's session secret protects new sessions");
        } else if (after.stage() == EnsembleSecret.Stage.STANDBY && wasActive) {
            LOG.warn(
                    "A member runs Apache ZooKeeper or Zookit 1.x, so new sessions get public passwords. Earlier sessions expire if they"
                            + " reconnect to it. To keep them, upgrade or remove that member. Before it returns, restart one member at a time with session.secretUse=accept");
        }
    }

    private void updateHold() {
        boolean mayBeSwitching = founder && !passwords.isInformedByLeader();
        boolean wasUndecided = undecided;
        undecided = !passwords.isInformed() || mayBeSwitching;
        if (!undecided) {
            holdEndMillis = Long.MAX_VALUE;
        } else if (!wasUndecided) {
            holdEndMillis = server.clock().monotonicMillis() + (founder ? FOUNDER_HOLD_MILLIS_MAX : HOLD_MILLIS_MAX);
        }
    }

    /**
     * Returns whether connect requests must wait for a decision. Otherwise, the first sessions of a new ensemble or of a replaced member would keep
     * public passwords for life.
     */
    public boolean holdsConnects() {
        return holdEndMillis != Long.MAX_VALUE && server.role().serves();
    }

    /** Returns the kind of passwords that the clients of this member have. */
    public PasswordStatus status() {
        return rollback.status();
    }

    public void run(long nowMillis) {
        if (nowMillis >= holdEndMillis) {
            holdEndMillis = Long.MAX_VALUE;
        }
        stored.run(nowMillis);
        leader.run(nowMillis);
        rollback.run(nowMillis);
    }

    public long nextDeadlineMillis(long nowMillis) {
        return Math.min(
                Math.min(holdEndMillis, stored.nextDeadlineMillis(nowMillis)),
                Math.min(leader.nextDeadlineMillis(nowMillis), rollback.nextDeadlineMillis(nowMillis)));
    }
}
