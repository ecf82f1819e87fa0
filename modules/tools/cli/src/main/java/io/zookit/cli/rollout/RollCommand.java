package io.zookit.cli.rollout;

import io.zookit.cli.common.Converters;
import io.zookit.cli.common.EnsembleAccess;
import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.ensemble.MemberDrain;
import io.zookit.health.EnsembleStatus;
import io.zookit.health.EnsembleStatus.Member;
import io.zookit.kernel.NamedThreads;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restarts the members of an ensemble one at a time. */
@Command(
        name = "roll",
        description = {
            "Restart the members one at a time, with the leader last.",
            "Drains each member, runs COMMAND, and waits until the member has caught up and the fault tolerance is back."
                    + " Refuses a step that would lose the quorum, and stops at the first failure. "
                    + EnsembleCommand.PERMISSION_HELP
        },
        footer = "Example: zkTool.sh roll --restart 'ssh \"$ZK_HOST\" sudo systemctl restart zookit'",
        mixinStandardHelpOptions = true)
public final class RollCommand extends EnsembleCommand {
    @Parameters(
            paramLabel = "ID...",
            hideParamSyntax = true,
            description = "The members to restart. Default: all members.")
    private List<Long> ids = new ArrayList<>();

    @Option(
            names = "--restart",
            required = true,
            paramLabel = "COMMAND",
            description = "Restarts one member. It runs in sh, with the member's id in ZK_ID and its host in ZK_HOST.")
    private String command = "";

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            converter = Converters.Seconds.class,
            description = "How long the command, and each wait after it, may take. Default: 5m.")
    private int timeoutSeconds = 300;

    @Override
    public Integer call() {
        Duration timeout = timeout(timeoutSeconds);
        if (command.isBlank()) {
            throw invalid("--restart needs a command");
        }
        RollingRestart restart = new RollingRestart(new LiveMembers(access(), timeout), timeout.toMillis());
        CompletableFuture<Void> ended = new CompletableFuture<>();
        // Keeps the process alive after SIGINT or SIGTERM, until the drain is undone.
        Runtime.getRuntime().addShutdownHook(new NamedThreads("tool", "cancel").newThread(() -> {
                    restart.cancel();
                    ended.join();
                }));
        try {
            return restart.run(ids) ? ExitCodes.NORMAL : ExitCodes.FINDINGS;
        } finally {
            ended.complete(null);
        }
    }

    private final class LiveMembers extends LiveTerminal implements RollingRestart.Members {
        private final EnsembleAccess ensemble;
        private final MemberDrain drain;

        LiveMembers(EnsembleAccess ensemble, Duration timeout) {
            super(out(), timeout.toMillis());
            this.ensemble = ensemble;
            this.drain = new MemberDrain(ensemble, timeout, this::print);
        }

        @Override
        public EnsembleStatus status() {
            try {
                return ensemble.status();
            } catch (InterruptedException e) {
                throw interrupted(e);
            }
        }

        @Override
        public void drain(Member member, EnsembleStatus status) {
            try {
                drain.drain(member, status, false);
            } catch (InterruptedException e) {
                throw interrupted(e);
            }
        }

        @Override
        public void undoDrain(Member member) {
            drain.undo(member);
        }

        @Override
        public int restart(long id, String host) {
            return runShell(command, Map.of("ZK_ID", Long.toString(id), "ZK_HOST", host), Redirect.INHERIT);
        }
    }
}
