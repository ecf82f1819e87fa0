package io.zookit.client;

import io.zookit.model.ErrorCode;
import io.zookit.model.ReloadReport;
import io.zookit.wire.ControlRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.ReloadReportCodec;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Starts a reload of a server's configuration, and polls until the server has the report or the caller cancels. */
final class ReloadPoller {
    private static final long POLL_MILLIS = 25;

    private final RequestSender sender;
    private final ClientEnvironment environment;
    private final OptionalLong serverId;
    private final CompletableFuture<ReloadReport> report;

    /** @param serverId the member to reload, or empty for the connected server */
    ReloadPoller(RequestSender sender, ClientEnvironment environment, OptionalLong serverId) {
        this.serverId = serverId;
        this.sender = sender;
        this.environment = environment;
        this.report = sender.newFuture(false);
    }

    CompletableFuture<ReloadReport> start(boolean dryRun) {
        then(
                sender.control(serverId, ControlRequest.RELOAD, dryRun ? 1 : 0, JuteReader::readLong),
                this::pollLater,
                report::completeExceptionally);
        return report;
    }

    private void pollLater(long id) {
        if (!report.isDone()) {
            environment.schedule(() -> sender.later(() -> poll(id)), POLL_MILLIS);
        }
    }

    private void poll(long id) {
        then(
                sender.control(serverId, ControlRequest.RELOAD_RESULT, id, ReloadPoller::result),
                result -> result.ifPresentOrElse(report::complete, () -> pollLater(id)),
                this::pollFailed);
    }

    /**
     * Fails the report, with a connection loss if the session has moved. The reload has started, so a session that has reached another member must
     * not report that nothing happened.
     */
    private void pollFailed(Throwable failure) {
        boolean moved = failure instanceof ClientException refusal && refusal.code() == ErrorCode.BAD_ARGUMENTS;
        report.completeExceptionally(
                moved
                        ? new ClientException(
                                ErrorCode.CONNECTION_LOSS,
                                "",
                                true,
                                "The session moved to another member before the reload was reported.")
                        : failure);
    }

    private static Optional<ReloadReport> result(JuteReader response) {
        return response.readBoolean() ? Optional.of(ReloadReportCodec.read(response)) : Optional.empty();
    }

    private static <T> void then(CompletableFuture<T> request, Consumer<T> next, Consumer<Throwable> failed) {
        var _ = request.whenComplete((value, failure) -> {
            if (failure == null) {
                next.accept(value);
            } else {
                failed.accept(failure);
            }
        });
    }
}
