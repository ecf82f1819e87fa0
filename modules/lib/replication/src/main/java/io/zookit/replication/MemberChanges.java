package io.zookit.replication;

import io.zookit.model.ErrorCode;
import io.zookit.model.Zxid;
import io.zookit.spi.consensus.MembershipAnswer;
import io.zookit.spi.consensus.MembershipRequest;
import io.zookit.zab.membership.MembershipChange;
import io.zookit.zab.membership.MembershipStatus;
import io.zookit.zab.membership.Reconfiguration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Validates reconfiguration requests. It runs on the thread that prepares transactions, not on the Zab event loop. It
 * therefore checks a request against the ensemble status that the event loop last published, and against any
 * reconfiguration that has been proposed since.
 */
final class MemberChanges {
    private static final Logger LOG = LoggerFactory.getLogger(MemberChanges.class);

    private final boolean enabled;
    private final int votersMin;

    /** The zxid of the last reconfiguration proposed here, or 0. Used only by the state thread. */
    private long proposed;

    MemberChanges(MemberSettings settings) {
        this.enabled = settings.zab().reconfigEnabled();
        this.votersMin = settings.standaloneEnabled() ? 2 : 1;
    }

    /** Records a proposal if it is a reconfiguration. The state thread calls this for every proposal. */
    void proposes(long zxid, byte[] record) {
        if (Reconfiguration.is(record)) {
            proposed = zxid;
        }
    }

    /**
     * Validates a request, on the state thread. A rejection is logged, because the client receives only an error code.
     */
    MembershipAnswer answer(MembershipRequest request, long zxid, MembershipStatus now) {
        MembershipAnswer answer = checked(request, zxid, now);
        if (answer instanceof MembershipAnswer.Refused refused) {
            LOG.info("Rejected a reconfiguration: {}", refused.reason());
        }
        return answer;
    }

    private MembershipAnswer checked(MembershipRequest request, long zxid, MembershipStatus now) {
        if (!enabled) {
            return new MembershipAnswer.Refused(
                    ErrorCode.RECONFIG_DISABLED, "reconfiguration is disabled; set reconfigEnabled=true to enable it");
        }
        if (proposed > now.membership().version() && Zxid.epoch(proposed) == Zxid.epoch(zxid)) {
            return new MembershipAnswer.Refused(
                    ErrorCode.RECONFIG_IN_PROGRESS,
                    "the reconfiguration at zxid " + Zxid.text(proposed) + " is in progress");
        }
        MembershipChange change =
                new MembershipChange(request.joining(), request.leaving(), request.members(), request.fromVersion());
        return switch (change.applyTo(now, votersMin, zxid)) {
            case MembershipChange.Outcome.Proposable next ->
                new MembershipAnswer.Proposable(next.membership().text());
            case MembershipChange.Outcome.Refused refused ->
                new MembershipAnswer.Refused(refused.error(), refused.reason());
        };
    }
}
