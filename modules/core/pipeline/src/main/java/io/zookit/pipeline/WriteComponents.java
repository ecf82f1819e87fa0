package io.zookit.pipeline;

import io.zookit.monitoring.LimitViolations;
import io.zookit.operation.EventAccess;
import io.zookit.operation.Extensions;
import io.zookit.operation.MemberChange;
import io.zookit.pipeline.session.ConnectResponder;
import io.zookit.pipeline.session.SessionTracker;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.pipeline.stage.apply.DigestLog;
import io.zookit.pipeline.stage.commit.CommitStage;
import io.zookit.pipeline.stage.log.LogGrowthCounter;
import io.zookit.pipeline.stage.log.LogQueue;
import io.zookit.pipeline.stage.log.RecordRing;
import io.zookit.pipeline.stage.prepare.PrepareStage;
import io.zookit.pipeline.stage.propose.ContainerReaper;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.propose.ProposeStage;
import io.zookit.pipeline.state.ServerContext;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the stages PREPARE, PROPOSE and COMMIT. Its methods build the components that a {@link Replication} completes. */
final class WriteComponents {
    private static final Logger LOG = LoggerFactory.getLogger(WriteComponents.class);

    final OutstandingProposals proposals;
    final ProposeStage propose;
    final PrepareStage prepare;
    final ContainerReaper reaper;
    final CommitStage commit;
    final DigestLog digests;
    private final StateComponents state;
    private final LimitViolations violations;
    private final OutputComponents output;

    /** @param membership decides the requests to change the members */
    WriteComponents(
            StateComponents state,
            RecordRing records,
            LogGrowthCounter growth,
            LimitComponents limits,
            OutputComponents output,
            long lastZxid,
            MemberChange membership) {
        this.state = state;
        this.output = output;
        violations = limits.violations;
        ServerContext server = state.server;
        PipelineOptions options = state.options;
        int credits = options.logRingSize() - LogQueue.SPARE_SLOTS;
        proposals = new OutstandingProposals(server, limits.memory, credits, growth, lastZxid);
        propose = new ProposeStage(server, state.parts.consensus(), proposals, options.digest(), records);
        prepare = new PrepareStage(
                server.state(),
                propose,
                state.access.control(),
                limits.requests(options.limits()),
                limits.data,
                options.extendedTypes(),
                options.frameBytesMax(),
                membership);
        reaper = new ContainerReaper(server, proposals, propose, options.reaperPolicy());
        commit = new CommitStage(state.executor::schedule, lastZxid);
        digests = new DigestLog(options.digest());
    }

    /** Creates the tracker of session timeouts. */
    SessionTracker newTracker(SessionTracker.ActivityListener activity) {
        return new SessionTracker(state.server, state.parts.expiry(), activity, proposals, propose, output.replies);
    }

    /** Creates the writer of connect responses. */
    ConnectResponder newResponder(SessionTracker tracker) {
        return new ConnectResponder(
                state.server, state.parts.passwords(), tracker, proposals, output.responses, output.replies);
    }

    /** Creates the APPLY stage. */
    ApplyStage newApplyStage(ApplyStage.Listener listener) {
        EventAccess events = new EventAccess(state.access.control(), violations);
        return new ApplyStage(
                state.server, proposals, output.responses, listener, events, digests, state.parts.audit());
    }

    /**
     * Registers the operations of the extension plugins.
     *
     * @param announced whether clients may discover them
     */
    Extensions newExtensions(BooleanSupplier announced) {
        AtomicBoolean failedBefore = new AtomicBoolean();
        return new Extensions(state.parts.extensions(), state.options.frameBytesMax(), announced, (name, failure) -> {
            if (failedBefore.getAndSet(true)) {
                LOG.debug("Protocol extension {} failed", name, failure);
            } else {
                LOG.warn(
                        "Protocol extension {} failed; rejecting the request. Further failures are logged at DEBUG level",
                        name,
                        failure);
            }
        });
    }
}
