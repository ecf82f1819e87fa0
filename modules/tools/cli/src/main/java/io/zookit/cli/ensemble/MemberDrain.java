package io.zookit.cli.ensemble;

import static io.zookit.cli.common.EnsembleAccess.refusal;

import io.zookit.cli.common.EnsembleAccess;
import io.zookit.cli.common.EnsembleCommand;
import io.zookit.health.EnsembleStatus;
import io.zookit.health.EnsembleStatus.Member;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.MemberStatus.Drain;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Moves the clients and the leadership away from a member, or lets it accept clients again. A failure is a {@code ToolException}. */
public record MemberDrain(EnsembleAccess ensemble, Duration timeout, Consumer<String> progress) {
    /** Returns whether a member has reported its own status, and can be drained. */
    public static boolean isSupported(Member member) {
        return member.report().service().drain() != Drain.UNSUPPORTED;
    }

    /** Returns whether some members form a quorum without one of them. */
    public static boolean leavesQuorum(EnsembleStatus status, Set<Long> dependable, long id) {
        EnsembleConfig config = status.config();
        Set<Long> remaining = new HashSet<>(dependable);
        remaining.remove(id);
        return config != null && config.faultTolerance(remaining).isPresent();
    }

    /** Drains a member. With {@code force}, a leader is drained even if the leadership cannot move safely. */
    public void drain(Member member, EnsembleStatus status, boolean force) throws InterruptedException {
        Optional<Long> successor =
                member.leads() && !status.electionLosesMember() ? LeaderTransfer.successor(status) : Optional.empty();
        if (successor.isPresent()) {
            new LeaderTransfer(ensemble, timeout).moveTo(successor.get(), status);
            progress.accept("Moved the leadership to server " + successor.get() + ".");
        } else if (member.leads() && !force && LeaderTransfer.electionIsRisky(status)) {
            throw refusal("Refusing to drain " + member.name() + ": the leadership cannot move safely. "
                    + EnsembleCommand.describe(status)
                    + " Use drain --force to drain it without moving the leadership.");
        }
        send(member, true);
    }

    public void undo(Member member) {
        send(member, false);
    }

    private void send(Member member, boolean draining) {
        try (MemberSession session = MemberSession.open(ensemble, member)) {
            if (!EnsembleAccess.confirmed(session.drain(draining))) {
                throw refusal("The connection to " + member.name() + " was lost. Check the status and retry.");
            }
        }
    }
}
