package io.zookit.cli.ensemble;

import io.zookit.cli.common.EnsembleAccess;
import io.zookit.cli.common.ToolException;
import io.zookit.cli.ensemble.ReloadOutcome.State;
import io.zookit.client.ClientException;
import io.zookit.health.EnsembleStatus.Member;
import io.zookit.model.ReloadReport;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Requests a reload from one member over its client port. */
final class EnsembleReload {
    private final EnsembleAccess ensemble;
    private final Duration timeout;

    EnsembleReload(EnsembleAccess ensemble, Duration timeout) {
        this.ensemble = ensemble;
        this.timeout = timeout;
    }

    ReloadOutcome request(Member member, boolean dryRun) throws InterruptedException {
        try (MemberSession session = MemberSession.open(ensemble, member)) {
            CompletableFuture<ReloadReport> report = session.reload(dryRun);
            return ReloadOutcome.of(member.name(), report.get(timeout.toMillis(), TimeUnit.MILLISECONDS));
        } catch (ToolException unreachable) {
            return ReloadOutcome.without(member.name(), State.SKIPPED, String.valueOf(unreachable.getMessage()));
        } catch (TimeoutException silent) {
            return lost(member, dryRun, "It has not responded in " + timeout.toSeconds() + " s.");
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof ToolException elsewhere) {
                return ReloadOutcome.without(member.name(), State.SKIPPED, String.valueOf(elsewhere.getMessage()));
            }
            if (!(failure.getCause() instanceof ClientException refusal)) {
                return lost(member, dryRun, String.valueOf(failure.getCause()));
            }
            return refused(member, dryRun, refusal);
        }
    }

    private static ReloadOutcome refused(Member member, boolean dryRun, ClientException refusal) {
        String reason = EnsembleAccess.explain(refusal).orElse(String.valueOf(refusal.getMessage()));
        return switch (refusal.code()) {
            case NO_AUTH, AUTH_FAILED, SESSION_CLOSED_REQUIRE_SASL_AUTH, THROTTLED_OP ->
                ReloadOutcome.without(member.name(), State.REJECTED, reason);
            case UNIMPLEMENTED ->
                ReloadOutcome.without(member.name(), State.SKIPPED, "Its version does not support this command.");
            default -> lost(member, dryRun, reason);
        };
    }

    private static ReloadOutcome lost(Member member, boolean dryRun, String reason) {
        return ReloadOutcome.without(member.name(), dryRun ? State.SKIPPED : State.UNKNOWN, reason);
    }
}
