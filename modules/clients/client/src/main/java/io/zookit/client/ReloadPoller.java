package io.zookit.client;

import io.zookit.model.ReloadReport;
import io.zookit.wire.ControlRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.ReloadReportCodec;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Starts a reload of a server's configuration, and polls until the server has the report or the caller cancels. */
final class ReloadPoller {
    private static final long POLL_MILLIS = 25;

    private final RequestSender sender;
    private final ClientEnvironment environment;
    private final CompletableFuture<ReloadReport> report;

    ReloadPoller(RequestSender sender, ClientEnvironment environment) {
        this.sender = sender;
        this.environment = environment;
        this.report = sender.newFuture(false);
    }

    CompletableFuture<ReloadReport> start(boolean dryRun) {
        then(sender.control(ControlRequest.RELOAD, dryRun ? 1 : 0, JuteReader::readLong), this::pollLater);
        return report;
    }

    private void pollLater(long id) {
        if (!report.isDone()) {
            environment.schedule(() -> sender.later(() -> poll(id)), POLL_MILLIS);
        }
    }

    private void poll(long id) {
        then(
                sender.control(ControlRequest.RELOAD_RESULT, id, ReloadPoller::result),
                result -> result.ifPresentOrElse(report::complete, () -> pollLater(id)));
    }

    private static Optional<ReloadReport> result(JuteReader response) {
        return response.readBoolean() ? Optional.of(ReloadReportCodec.read(response)) : Optional.empty();
    }

    private <T> void then(CompletableFuture<T> request, Consumer<T> next) {
        var unused = request.whenComplete((value, failure) -> {
            if (failure == null) {
                next.accept(value);
            } else {
                report.completeExceptionally(failure);
            }
        });
    }
}
