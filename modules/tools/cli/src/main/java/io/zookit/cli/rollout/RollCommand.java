package io.zookit.cli.rollout;

import io.zookit.cli.common.Converters;
import io.zookit.cli.common.EnsembleAccess;
import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolException;
import io.zookit.cli.ensemble.MemberDrain;
import io.zookit.client.ClientException;
import io.zookit.health.EnsembleStatus;
import io.zookit.health.EnsembleStatus.Member;
import io.zookit.kernel.NamedThreads;
import io.zookit.memberstatus.ProbeException;
import io.zookit.memberstatus.SrvrResponse;
import io.zookit.model.ErrorCode;
import io.zookit.wire.Endpoint;
import io.zookit.wire.ServerLine;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restarts the members of an ensemble one at a time. */
@Command(
        name = "roll",
        description = {
            "Restart the members one at a time, with the leader last.",
            "Drains each member, runs COMMAND, and waits until the member has caught up and the fault tolerance is back."
                    + " Refuses a step that would lose the quorum, and stops at the first failure."
                    + " Without write permission on /zookeeper/config, it restarts the members undrained.",
            "Ctrl-C completes the current member's restart. A second one ends COMMAND."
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
        LiveMembers members = new LiveMembers(access(), timeout);
        RollingRestart restart = new RollingRestart(members, timeout.toMillis());
        return members.deferringSignals(() -> restart.run(ids) ? ExitCodes.NORMAL : ExitCodes.FINDINGS);
    }

    private final class LiveMembers extends LiveTerminal implements RollingRestart.Members {
        private static final long PROBE_PAUSE_MILLIS = 50;

        private final EnsembleAccess ensemble;
        private final MemberDrain drain;

        LiveMembers(EnsembleAccess ensemble, Duration timeout) {
            super(out(), timeout.toMillis());
            this.ensemble = ensemble;
            this.drain = new MemberDrain(ensemble, timeout, this::print);
        }

        @Override
        public EnsembleStatus status(Collection<ServerLine> newServers) {
            try {
                return ensemble.statusWith(
                        newServers.stream().map(this::address).toArray(Endpoint[]::new));
            } catch (InterruptedException e) {
                throw interrupted(e);
            }
        }

        /** Without a client address that other hosts can reach, assumes the port of the first given server. */
        private Endpoint address(ServerLine line) {
            return (ensemble.isSecure() ? line.secureClientAddress() : line.clientAddress())
                    .filter(named -> !named.isLoopback() || line.quorumAddress().isLoopback())
                    .orElse(new Endpoint(
                            line.quorumAddress().host(),
                            ensemble.servers().getFirst().port()));
        }

        @Override
        public boolean drain(Member member, EnsembleStatus status) {
            try {
                drain.drain(member, status, false);
                return true;
            } catch (ToolException failure) {
                if (failure.getCause() instanceof ClientException refused && refused.code() == ErrorCode.NO_AUTH) {
                    if (ensemble.claimsSuperuser()) {
                        throw EnsembleAccess.refusal(
                                member.name()
                                        + " does not accept the superuser's password. Correct it, or omit it to restart the members undrained.");
                    }
                    return false;
                }
                throw failure;
            } catch (InterruptedException e) {
                throw interrupted(e);
            }
        }

        /** Uses a thread, because a command or a query of the whole ensemble may take longer than the member is down. */
        @Override
        public Future<?> downtime(Endpoint address) {
            CompletableFuture<Void> seen = new CompletableFuture<>();
            Runnable probing = () -> {
                while (!seen.isDone()) {
                    if (isDown(address)) {
                        seen.complete(null);
                    }
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PROBE_PAUSE_MILLIS));
                }
            };
            new NamedThreads("tool", "downtime").newThread(probing).start();
            return seen;
        }

        /** A timeout proves nothing, because the network or a pause of the server can cause it. */
        private boolean isDown(Endpoint address) {
            try {
                return new SrvrResponse(ensemble.srvr(address)).progress().isPresent();
            } catch (ProbeException failure) {
                return failure.kind() == ProbeException.Kind.REFUSED;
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
