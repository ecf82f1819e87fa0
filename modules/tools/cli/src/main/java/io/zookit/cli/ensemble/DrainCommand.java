package io.zookit.cli.ensemble;

import static io.zookit.cli.common.EnsembleAccess.refusal;

import io.zookit.cli.common.Converters;
import io.zookit.cli.common.EnsembleAccess;
import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.ExitCodes;
import io.zookit.health.EnsembleStatus;
import io.zookit.health.EnsembleStatus.Member;
import io.zookit.memberstatus.MemberState;
import java.time.Duration;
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
        MemberDrain drain = new MemberDrain(ensemble, timeout, out()::println);
        if (undo) {
            drain.undo(member);
        } else if (force || MemberDrain.leavesQuorum(status, status.dependable(), id)) {
            drain.drain(member, status, force);
        } else {
            throw refusal("Refusing to drain server " + id
                    + ": the members that are healthy and not drained would not form a quorum. " + describe(status)
                    + " Use --force to drain it anyway.");
        }
        out().println("Server " + id + (undo ? " accepts clients again." : " is drained and accepts no clients."));
        return ExitCodes.NORMAL;
    }
}
