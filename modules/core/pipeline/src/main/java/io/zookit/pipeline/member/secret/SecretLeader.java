package io.zookit.pipeline.member.secret;

import io.zookit.model.Zxid;
import io.zookit.pipeline.member.peer.ConfigNodeUpdater;
import io.zookit.pipeline.member.state.MemberAttributes;
import io.zookit.pipeline.member.state.MemberChannel;
import io.zookit.pipeline.member.state.MemberContext;
import io.zookit.session.SecretCoordinator;
import io.zookit.session.SecretCoordinator.Decision;
import io.zookit.session.SecretCoordinator.Members;
import io.zookit.session.SessionIds;
import io.zookit.spi.consensus.ChannelMessage;
import io.zookit.spi.consensus.MemberReport;
import io.zookit.wire.MembershipText;
import io.zookit.wire.WireFormatException;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link SecretCoordinator} while this member leads. Every synchronized learner may fetch the secret, because it already has all data and
 * can write in the name of any session.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
final class SecretLeader {
    private final MemberContext server;
    private final MemberAttributes attributes;
    private final ConfigNodeUpdater membership;
    private final SecretCoordinator coordinator;
    private final MemberVerification verification;
    private long seenMemberships;
    private long round;
    private @Nullable Decision announced;

    SecretLeader(
            MemberContext server,
            MemberChannel channel,
            MemberAttributes attributes,
            ConfigNodeUpdater membership,
            SecretCoordinator coordinator,
            MemberVerification verification) {
        this.server = server;
        this.attributes = attributes;
        this.membership = membership;
        this.coordinator = coordinator;
        this.verification = verification;
        channel.serve(SecretMessages.TYPE, this::serve);
        attributes.onReports(reports -> {
            if (server.role().leads()) {
                decide();
            }
        });
    }

    void roleStarted() {
        coordinator.reset(Zxid.epoch(server.role().epochZxid()));
        announced = null;
        seenMemberships = membership.changeCount();
    }

    /** Returns the members, as far as the latest reports describe them. */
    Members members() {
        String text = membership.text();
        MembershipText entries = MembershipText.parse(text == null ? "" : text);
        Set<Long> listed = entries.servers().keySet();
        Members members = new Members(listed, entries.quorum()::contains, new TreeSet<>(), new TreeMap<>());
        for (MemberReport report : attributes.reports()) {
            if (listed.contains(report.id())) {
                if (report.connected()) {
                    members.connected().add(report.id());
                }
                SecretMessages.use(report.attributes().get(SecretMessages.USE_ATTRIBUTE))
                        .ifPresent(use -> members.uses().put(report.id(), use));
            }
        }
        return members;
    }

    private ChannelMessage serve(ChannelMessage request) {
        try {
            coordinator.reported(
                    SecretMessages.report(request), members(), server.clock().monotonicMillis());
        } catch (WireFormatException malformed) {
            LoggerFactory.getLogger(SecretLeader.class)
                    .warn("Ignoring a malformed report about the session secret: {}", malformed.getMessage());
        }
        return SecretMessages.response(decide());
    }

    private Decision decide() {
        Members members = members();
        Decision decision =
                coordinator.decide(members, this::isTagInUse, server.clock().monotonicMillis());
        if (coordinator.mayVerifyMembers(members, server.state().tree().lastZxid() == 0)) {
            verification.start();
        }
        if (!decision.equals(announced)) {
            announced = decision;
            // The epoch keeps the value from repeating after a restart.
            attributes.put(
                    SecretMessages.ROUND_ATTRIBUTE, Long.toString(server.role().epochZxid() + ++round));
        }
        return decision;
    }

    private boolean isTagInUse(int tag) {
        return StreamSupport.stream(server.state().sessions().spliterator(), false)
                .anyMatch(session -> SessionIds.tagOf(session.id()) == tag);
    }

    public void run(long nowMillis) {
        if (nextDeadlineMillis(nowMillis) > nowMillis) {
            return;
        }
        if (seenMemberships != membership.changeCount()) {
            // The reports of a new member were ignored so far.
            seenMemberships = membership.changeCount();
            announced = null;
        }
        decide();
    }

    public long nextDeadlineMillis(long nowMillis) {
        if (!server.role().leads()) {
            return Long.MAX_VALUE;
        }
        return seenMemberships == membership.changeCount() ? coordinator.deadlineMillis() : nowMillis;
    }
}
