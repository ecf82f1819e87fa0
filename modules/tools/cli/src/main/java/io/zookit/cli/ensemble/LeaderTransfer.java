package io.zookit.cli.ensemble;

import static io.zookit.cli.common.EnsembleAccess.refusal;

import io.zookit.cli.common.EnsembleAccess;
import io.zookit.cli.common.EnsembleCommand;
import io.zookit.health.EnsembleStatus;
import io.zookit.health.EnsembleStatus.Member;
import io.zookit.memberstatus.EnsembleConfig;
import java.time.Duration;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Requests a leader transfer and waits for its result. */
public record LeaderTransfer(EnsembleAccess ensemble, Duration timeout) {
    /** Returns the voter that is best suited as the next leader: not drained or diverged, reliable if possible, and with the least lag. */
    static Optional<Long> successor(EnsembleStatus status) {
        return status.members().stream()
                .filter(member -> member.voter() && member.inQuorum() && !member.leads() && !member.draining())
                .filter(member -> !member.diverged() && !hasNoWeight(status, member))
                // Prefer a member that is known to support transfers.
                .min(Comparator.comparing((Member member) -> !MemberDrain.isSupported(member))
                        .thenComparing(member -> !status.isReliable(member))
                        .thenComparing(member -> member.report().data().digest() == null)
                        .thenComparing(member -> Objects.requireNonNullElse(member.lag(), Long.MAX_VALUE)))
                .map(Member::id);
    }

    private static boolean hasNoWeight(EnsembleStatus status, Member member) {
        EnsembleConfig config = status.config();
        Long id = member.id();
        return config != null && id != null && config.weight(id) == 0;
    }

    /** Returns whether an election could lose a member, or make a diverged one the leader in place of the current one. */
    public static boolean electionIsRisky(EnsembleStatus status) {
        return status.electionLosesMember()
                || status.members().stream().anyMatch(member -> member.voter() && member.diverged() && !member.leads());
    }

    /**
     * Makes a voter the leader, and returns when the members that were serving are serving again.
     *
     * @throws ToolException if the transfer is refused or fails
     */
    void moveTo(long target, EnsembleStatus before) throws InterruptedException {
        Member leader = EnsembleCommand.requireLeader(before);
        Member next = EnsembleCommand.requireMember(before, target);
        if (!next.voter()) {
            throw refusal("Server " + target + " is not a voter and cannot lead.");
        }
        if (hasNoWeight(before, next)) {
            throw refusal("Server " + target + " has weight 0 and cannot lead.");
        }
        if (!next.inQuorum() || next.draining() || next.diverged()) {
            throw refusal("Server " + target + " cannot lead now. " + String.join(" ", before.problems()));
        }
        if (before.electionLosesMember()) {
            throw refusal("Refusing to start an election. " + EnsembleCommand.describe(before)
                    + " Renew the certificates first.");
        }
        try (MemberSession session = MemberSession.open(ensemble, leader)) {
            boolean confirmed = EnsembleAccess.confirmed(session.transferLeadership(target));
            // If the request was not confirmed, ignore any failure that the leader reports, because it may belong to an
            // earlier transfer.
            Long requested = confirmed ? leader.id() : null;
            EnsembleStatus after = ensemble.await(
                    timeout,
                    status -> failure(status, requested).isPresent()
                            || (hasNewLeader(status, leader) && status.serving().containsAll(before.serving())));
            if (after.leader().map(Member::id).filter(id -> id == target).isEmpty()) {
                throw refusal("The leadership did not move to server " + target + ": "
                        + failure(after, requested).orElseGet(() -> outcome(after)));
            }
            if (!after.serving().containsAll(before.serving())) {
                throw refusal("The leadership moved to server " + target + ", but not all members have rejoined. "
                        + EnsembleCommand.describe(after));
            }
        }
    }

    private static boolean hasNewLeader(EnsembleStatus status, Member old) {
        return status.leader()
                .filter(now -> !Objects.equals(now.id(), old.id())
                        || !Objects.equals(now.report().epoch(), old.report().epoch()))
                .isPresent();
    }

    private static String outcome(EnsembleStatus status) {
        return status.leader()
                .map(leader -> leader.name() + " is the leader.")
                .orElse("there is no leader yet. Check the status.");
    }

    /** Returns the reason why the old leader has given up the transfer, if it has. */
    private static Optional<String> failure(EnsembleStatus status, @Nullable Long oldLeader) {
        return Optional.ofNullable(oldLeader)
                .flatMap(status::member)
                .map(member -> member.report().service().transfer())
                .map(result -> switch (result) {
                    case "not_leader" -> "the leader changed in the meantime.";
                    case "target_unavailable" -> "it is not synchronized with the leader.";
                    case "target_diverged" -> "it has a digest mismatch.";
                    case "busy" -> "another transfer or a membership change is in progress.";
                    case "timed_out" -> "it did not catch up with the leader in time.";
                    case "unsupported" -> "it runs a version that does not support leader transfer.";
                    default -> null;
                });
    }
}
