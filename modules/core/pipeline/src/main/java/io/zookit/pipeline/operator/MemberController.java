package io.zookit.pipeline.operator;

import io.zookit.model.ErrorCode;
import io.zookit.operation.Caller;
import io.zookit.operation.MemberControl;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.member.peer.DigestReports;
import io.zookit.pipeline.member.state.MemberAttributes;
import io.zookit.pipeline.member.state.MemberContext;
import io.zookit.pipeline.member.state.MemberRole;
import io.zookit.pipeline.thread.StateTaskQueue;
import io.zookit.spi.consensus.EnsembleConsensus;
import java.util.Collection;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drains this server and starts leader transfers, at an operator's request.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class MemberController implements MemberControl {
    private static final Logger LOG = LoggerFactory.getLogger(MemberController.class);

    private final long serverId;
    private final MemberRole role;
    private final Collection<ClientConnection> connections;
    private final Consumer<ClientConnection> dismiss;
    private final EnsembleConsensus consensus;
    private final StateTaskQueue tasks;
    private final MemberAttributes attributes;
    private @Nullable String lastTransfer;

    /** @param dismiss closes a connection, so that its client continues at another member */
    public MemberController(
            MemberContext server,
            long serverId,
            MemberAttributes attributes,
            Collection<ClientConnection> connections,
            StateTaskQueue tasks,
            Consumer<ClientConnection> dismiss) {
        this.serverId = serverId;
        this.attributes = attributes;
        this.role = server.role();
        this.consensus = server.ensemble();
        this.connections = connections;
        this.dismiss = dismiss;
        this.tasks = tasks;
    }

    /** Returns the result of the last transfer in lowercase, {@code pending}, or {@code null} if none was requested. */
    @Nullable
    String lastTransfer() {
        return lastTransfer;
    }

    @Override
    public boolean hasId(long id) {
        return id == serverId;
    }

    @Override
    public ErrorCode transferLeadership(long target, Caller caller) {
        LOG.info("Leader transfer to server {} requested by {}", target, name(caller));
        if (role.leads() && DigestReports.hasDiverged(attributes.reports(), target)) {
            LOG.warn("Leader transfer to server {} refused: its data has diverged", target);
            lastTransfer = "target_diverged";
            return ErrorCode.OK;
        }
        lastTransfer = "pending";
        // Use a separate task, so that the consensus is not called while the response is being written.
        tasks.addAndSchedule(() -> consensus.transferLeadership(
                target,
                result ->
                        tasks.addAndSchedule(() -> lastTransfer = result.name().toLowerCase(Locale.ROOT))));
        return ErrorCode.OK;
    }

    @Override
    public ErrorCode drain(boolean draining, Caller caller) {
        role.draining(draining);
        if (draining) {
            LOG.info(
                    "Drain requested by {}; rejecting clients until the drain is undone or the server restarts",
                    name(caller));
            tasks.addAndSchedule(this::closeClients);
        } else {
            LOG.info("Drain undone by {}; accepting clients again", name(caller));
        }
        return ErrorCode.OK;
    }

    /** Closes the client connections, including those whose session is still being created or resumed. */
    private void closeClients() {
        for (ClientConnection connection : connections) {
            if (role.isDraining() && connection.handshake() != null && !connection.isAdministrative()) {
                dismiss.accept(connection);
            }
        }
    }

    private static String name(Caller caller) {
        String session = "session 0x" + Long.toHexString(caller.sessionId());
        return caller instanceof ClientConnection connection
                ? session + " from " + connection.peer().remoteAddress()
                : session;
    }
}
