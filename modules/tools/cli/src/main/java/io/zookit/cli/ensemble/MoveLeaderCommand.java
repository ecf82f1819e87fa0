package io.zookit.cli.ensemble;

import io.zookit.cli.common.Converters;
import io.zookit.cli.common.EnsembleAccess;
import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.ExitCodes;
import io.zookit.health.EnsembleStatus;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes another voter the leader. */
@Command(
        name = "move-leader",
        description = {
            "Make another voter the leader.",
            "Writes are delayed briefly, and sessions are preserved. " + EnsembleCommand.PERMISSION_HELP
        },
        mixinStandardHelpOptions = true)
public final class MoveLeaderCommand extends EnsembleCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "ID",
            description = "The new leader. Default: the healthy follower with the least lag.")
    private @Nullable String memberText;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            converter = Converters.Seconds.class,
            description = "How long to wait. Default: 60s.")
    private int timeoutSeconds = 60;

    @Override
    public Integer call() throws InterruptedException {
        Duration timeout = timeout(timeoutSeconds);
        Long given = memberText == null ? null : serverId(memberText);
        EnsembleAccess ensemble = access();
        EnsembleStatus status = ensemble.status();
        EnsembleStatus.Member leader = requireLeader(status);
        long target = given != null
                ? given
                : LeaderTransfer.successor(status)
                        .orElseThrow(() -> EnsembleAccess.refusal("No other voter can lead. " + describe(status)));
        if (Objects.equals(leader.id(), target)) {
            out().println("Server " + target + " is already the leader.");
        } else {
            new LeaderTransfer(ensemble, timeout).moveTo(target, status);
            out().println("Moved the leadership from " + leader.name() + " to server " + target + ".");
        }
        return ExitCodes.NORMAL;
    }
}
