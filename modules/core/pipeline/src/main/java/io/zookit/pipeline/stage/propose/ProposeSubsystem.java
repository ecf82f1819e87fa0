package io.zookit.pipeline.stage.propose;

import io.zookit.model.ErrorCode;
import io.zookit.operation.AccessControl;
import io.zookit.operation.MemberChange;
import io.zookit.pipeline.limits.LimitSubsystem;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.stage.log.LogQueue;
import io.zookit.pipeline.stage.log.LogSubsystem;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.spi.consensus.Consensus;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.consensus.MembershipAnswer;

/** Builds the PROPOSE stage, the validation of writes, and the deletion of container and TTL znodes. */
public final class ProposeSubsystem {
    private final ProposeStage stage;
    private final OutstandingProposals outstanding;
    private final TxnFactory transactions;
    private final ContainerReaper reaper;

    public ProposeSubsystem(
            ServerContext server,
            Consensus consensus,
            PipelineOptions options,
            AccessControl access,
            LimitSubsystem limits,
            LogSubsystem log,
            long lastZxid) {
        outstanding = new OutstandingProposals(
                server, limits.memory(), options.logRingSize() - LogQueue.SPARE_SLOTS, log.growth(), lastZxid);
        MemberChange reconfig = consensus instanceof EnsembleConsensus ensemble
                ? ensemble::changeMembers
                : rejectReconfig(options.reconfigEnabled());
        transactions = new TxnFactory(
                server.state(),
                access,
                limits.requests(),
                limits.data(),
                options.extendedTypes(),
                options.frameBytesMax(),
                reconfig);
        stage = new ProposeStage(server, consensus, outstanding, options.digest(), log.records());
        reaper = new ContainerReaper(server, outstanding, stage, options.reaperPolicy());
    }

    /** Returns the reconfiguration handler of a standalone server, which rejects every request. */
    private static MemberChange rejectReconfig(boolean reconfigEnabled) {
        ErrorCode error = reconfigEnabled ? ErrorCode.UNIMPLEMENTED : ErrorCode.RECONFIG_DISABLED;
        MembershipAnswer refusal = new MembershipAnswer.Refused(error, "this server has no ensemble");
        return (request, zxid) -> refusal;
    }

    public ProposeStage stage() {
        return stage;
    }

    public OutstandingProposals outstanding() {
        return outstanding;
    }

    public TxnFactory transactions() {
        return transactions;
    }

    public ContainerReaper reaper() {
        return reaper;
    }
}
