package io.zookit.cli.ensemble;

import static io.zookit.cli.common.EnsembleAccess.refusal;

import io.zookit.cli.common.Converters;
import io.zookit.cli.common.EnsembleAccess;
import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.ExitCodes;
import io.zookit.health.EnsembleConfig;
import io.zookit.health.EnsembleStatus;
import io.zookit.health.EnsembleStatus.Member;
import io.zookit.health.MemberState;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Moves the clients and the leadership away from a member, or lets it accept clients again. */
@Command(
        name = "drain",
        description = {
            "Move the clients and the leadership off a member before maintenance.",
            "The member continues to vote, and rejects clients until it is restarted or --undo is used. "
                    + EnsembleCommand.PERMISSION_HELP
        },
        mixinStandardHelpOptions = true)
public final class DrainCommand extends EnsembleCommand {
    @Parameters(paramLabel = "ID", description = "The member to drain.")
    private String memberText = "";

    @Option(names = "--undo", description = "Accept clients again.")
    private boolean undo;

    @Option(
            names = "--force",
            description = "Drain even if the ensemble would have no quorum without the drained members.")
    private boolean force;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            converter = Converters.Seconds.class,
            description = "How long to wait. Default: 60s.")
    private int timeoutSeconds = 60;

    @Override
    public Integer call() throws InterruptedException {
        Duration timeout = timeout(timeoutSeconds);
        long id = serverId(memberText);
        EnsembleAccess ensemble = access();
        EnsembleStatus status = ensemble.status();
        requireLeader(status);
        Member member = requireMember(status, id);
        if (member.state() != MemberState.SERVING) {
            throw refusal("Server " + id + " is not serving clients. " + String.join(" ", status.problems()));
        }
        // Refuse before the leadership is moved.
        MemberSession.controlAddress(member);
        if (!undo) {
            checkQuorum(status, id);
            Optional<Long> successor = member.leads() && !status.electionLosesMember()
                    ? LeaderTransfer.successor(status)
                    : Optional.empty();
            if (successor.isPresent()) {
                new LeaderTransfer(ensemble, timeout).moveTo(successor.get(), status);
                out().println("Moved the leadership to server " + successor.get() + ".");
            } else if (member.leads() && !force && LeaderTransfer.electionIsRisky(status)) {
                throw refusal("Refusing to drain server " + id + ": the leadership cannot move safely. "
                        + describe(status) + " Use --force to drain it without moving the leadership.");
            }
        }
        try (MemberSession session = MemberSession.open(ensemble, member)) {
            if (!EnsembleAccess.confirmed(session.drain(!undo))) {
                throw refusal("The connection to server " + id + " was lost. Check the status and retry.");
            }
        }
        out().println("Server " + id + (undo ? " accepts clients again." : " is drained and accepts no clients."));
        return ExitCodes.NORMAL;
    }

    /** Throws if the ensemble could not continue once the member is stopped, unless {@code --force} is given. */
    private void checkQuorum(EnsembleStatus status, long id) {
        EnsembleConfig config = status.config();
        Set<Long> remaining = new HashSet<>(status.dependable());
        remaining.remove(id);
        if (!force && (config == null || config.faultTolerance(remaining).isEmpty())) {
            throw refusal("Refusing to drain server " + id
                    + ": the members that are healthy and not drained would not form a quorum. " + describe(status)
                    + " Use --force to drain it anyway.");
        }
    }
}
