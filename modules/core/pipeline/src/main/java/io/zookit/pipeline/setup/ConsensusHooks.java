package io.zookit.pipeline.setup;

import io.zookit.model.ErrorCode;
import io.zookit.operation.MemberChange;
import io.zookit.spi.consensus.MembershipAnswer;

/**
 * What the pipeline needs from its consensus in addition to the methods of {@link io.zookit.spi.consensus.Consensus}.
 *
 * @param reconfig decides a request to change the membership
 * @param snapshotTaken called on any thread when a snapshot is complete
 * @param logSlotsMin the minimum size of the log ring; a power of two
 */
public record ConsensusHooks(MemberChange reconfig, Runnable snapshotTaken, int logSlotsMin) {
    /** Returns the hooks of a standalone server. {@code reconfigEnabled} only selects the error of a reconfiguration. */
    public static ConsensusHooks standalone(boolean reconfigEnabled) {
        ErrorCode error = reconfigEnabled ? ErrorCode.UNIMPLEMENTED : ErrorCode.RECONFIG_DISABLED;
        MembershipAnswer refusal = new MembershipAnswer.Refused(error, "this server has no ensemble");
        return new ConsensusHooks((request, zxid) -> refusal, () -> {}, 1);
    }
}
