package io.zookit.pipeline.stage.prepare;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.operation.CapacityError;
import io.zookit.operation.Limit;
import io.zookit.operation.LimitListener;
import io.zookit.operation.Refusal;
import io.zookit.operation.Request;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.limits.Limits;
import io.zookit.pipeline.limits.RateLimits;
import io.zookit.pipeline.limits.RequiredCredentials;
import io.zookit.pipeline.limits.Staleness;
import io.zookit.pipeline.stage.log.DiskSpaceMonitor;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.session.Session;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Admission control. Rejects a request if its client has not authenticated as required, if it is stale or was queued
 * for too long, if it needs disk space that is not available, or if it exceeds a rate limit. A request rejected here
 * creates no transaction.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class AdmissionControl {
    private final RequiredCredentials required;
    private long waitNanosMax;
    private final Staleness staleness;
    private final boolean dropsStale;
    private ErrorCode capacityError;
    private final DiskSpaceMonitor diskSpace;
    private final boolean hasOtherServers;
    private final LimitListener listener;
    private final RateLimits rates;
    private final ReplyStage replies;

    /**
     * Creates the admission control.
     *
     * @param hasOtherServers whether clients can write through another server
     */
    public AdmissionControl(
            Limits limits,
            DiskSpaceMonitor diskSpace,
            boolean hasOtherServers,
            LimitListener listener,
            RateLimits rates,
            ReplyStage replies) {
        this.required = limits.credentials();
        this.waitNanosMax = waitNanosMax(limits);
        this.staleness = limits.staleness();
        this.dropsStale = staleness.drops();
        this.capacityError = limits.capacityError();
        this.diskSpace = diskSpace;
        this.hasOtherServers = hasOtherServers;
        this.listener = listener;
        this.rates = rates;
        this.replies = replies;
    }

    private static long waitNanosMax(Limits limits) {
        return limits.waitMillisMax() == 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(limits.waitMillisMax());
    }

    /** Replaces the limits on waiting time, request rates and disk space. */
    public void reload(Limits limits) {
        waitNanosMax = waitNanosMax(limits);
        capacityError = limits.capacityError();
        rates.rules(limits.rates());
        diskSpace.floor(limits.freeSpace());
    }

    /**
     * Checks a request before it is executed.
     *
     * @param nowNanos the start time of the current cycle
     * @return the request, or a replacement that returns an error, or {@code null} if the connection was closed
     */
    @Nullable
    public Request admit(ClientConnection connection, Request request, long nowNanos) {
        if (needsAuthentication(connection) && !isAllowedBeforeLogin(connection, request)) {
            rejectUnauthenticated(connection, request);
            return null;
        }
        if (dropsStale && isStale(connection, request, nowNanos)) {
            drop(connection);
            return null;
        }
        if (nowNanos - request.receivedNanos() > waitNanosMax && mayBeDropped(request)) {
            listener.exceeded(
                    Limit.WAITING_TIME,
                    () -> connection.peer().remoteAddress()
                            + ": a request was not executed because it was queued for too long");
            return request.refused(ErrorCode.THROTTLED_OP);
        }
        if (diskSpace.isLow() && request instanceof WriteRequest<?> write && write.grows()) {
            listener.exceeded(
                    Limit.FREE_SPACE,
                    () -> connection.peer().remoteAddress() + ": a write was refused, because the disk is nearly full");
            return request.refused(diskFull(connection, write));
        }
        return rates.refuses(request.body(), connection.identities(), nowNanos)
                ? request.refused(rateExceeded(connection, request))
                : request;
    }

    /**
     * Returns the refusal of a request that exceeds a rate limit. Only Zookit's client is known to support THROTTLED_OP; see {@link CapacityError}.
     */
    private static Refusal rateExceeded(ClientConnection connection, Request request) {
        if (connection.isZookitClient()) {
            return new Refusal(request.code(), ErrorCode.THROTTLED_OP);
        }
        return request instanceof WriteRequest<?> write
                ? write.wholeRefusal(CapacityError.DEFAULT)
                : new Refusal(request.code(), CapacityError.DEFAULT);
    }

    private static boolean isAllowedBeforeLogin(ClientConnection connection, Request request) {
        return request.code() == OpCode.SASL
                || (request.code() == OpCode.PING && connection.hasSlowLogin())
                || connection.protocol().mayPrecedeLogin(request);
    }

    /** Returns whether the client lacks an identity of a required scheme. */
    private boolean needsAuthentication(ClientConnection connection) {
        return !required.hasScheme(connection.identities());
    }

    /** Rejects an unauthenticated client as ZooKeeper does: responds with zxid 0 and closes the connection. */
    private void rejectUnauthenticated(ClientConnection connection, Request request) {
        listener.exceeded(
                Limit.UNAUTHENTICATED,
                () -> connection.peer().remoteAddress() + " closed: the client must authenticate with one of "
                        + required.schemes() + certificateHint(connection));
        replies.reply(connection, request.xid(), 0, ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH);
        replies.close(connection);
    }

    private String certificateHint(ClientConnection connection) {
        boolean lacksSubject = connection.peer().certificates().stream()
                .limit(1)
                .anyMatch(leaf -> leaf.getSubjectX500Principal().getName().isEmpty());
        return lacksSubject && required.schemes().contains("x509")
                ? ". Its certificate has no subject, and so no x509 identity. Issue one with a subject, such as CN=app"
                : "";
    }

    /** Returns whether the client is no longer waiting for the response. */
    private boolean isStale(ClientConnection connection, Request request, long nowNanos) {
        if (request.code() == OpCode.CLOSE_SESSION) {
            return false;
        }
        if (staleness.ofGoneConnections() && connection.isClosed()) {
            return true;
        }
        Session<ClientConnection> session = connection.session();
        return staleness.afterSessionTimeout()
                && session != null
                && nowNanos - request.receivedNanos() > TimeUnit.MILLISECONDS.toNanos(session.timeoutMillis());
    }

    /** Drops a stale request and all later requests of its connection, to preserve their order. */
    private void drop(ClientConnection connection) {
        listener.exceeded(Limit.STALE, () -> connection.peer().remoteAddress() + ": a stale request was dropped");
        replies.disconnect(connection);
    }

    /**
     * Returns the rejection for a write when disk space is low.
     *
     * <p>An error alone does not disturb reads and watches. However, a client moves to another server, which may have
     * space, only when its connection is closed. The connection is therefore also closed in an ensemble, unless the
     * session is local and would not survive the change of server.
     */
    private Refusal diskFull(ClientConnection connection, WriteRequest<?> write) {
        Session<ClientConnection> session = connection.session();
        boolean canMove = hasOtherServers && session != null && !session.isLocal();
        Refusal refusal = write.growthRefusal(capacityError);
        return canMove ? refusal.andClose() : refusal;
    }

    /**
     * Returns whether a request may be dropped or throttled. Pings, which keep a session alive, and closeSession, which
     * frees resources, are exempt because both reduce load.
     */
    private static boolean mayBeDropped(Request request) {
        return request.code() != OpCode.PING && request.code() != OpCode.CLOSE_SESSION;
    }
}
