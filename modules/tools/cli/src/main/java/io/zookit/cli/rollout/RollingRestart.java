package io.zookit.cli.rollout;

import static io.zookit.cli.common.EnsembleAccess.refusal;
import static io.zookit.cli.common.EnsembleCommand.describe;
import static java.util.Objects.requireNonNull;

import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.ToolException;
import io.zookit.cli.ensemble.MemberDrain;
import io.zookit.cli.rollout.Rollout.Rank;
import io.zookit.health.Alarm;
import io.zookit.health.EnsembleConfig;
import io.zookit.health.EnsembleStatus;
import io.zookit.health.EnsembleStatus.Member;
import io.zookit.health.MemberState;
import io.zookit.wire.Endpoint;
import io.zookit.wire.ServerLine;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The decisions of {@code roll}. The exit code of the operator's command does not show that a member has restarted, because the command may return
 * early or reach another server. Only a restart ends a drain, so that is the evidence, also for releases that report no instance id.
 */
final class RollingRestart implements Rollout.Procedure<EnsembleStatus, Long> {
    /** A host comes from the network, and commands such as ssh pass it to another shell or read it as an option. */
    private static final Pattern HOST = Pattern.compile("[\\w:][\\w.:%-]*");

    /** The ensemble and the operator's command. Except for {@link #print}, a method may throw {@link ToolException}, which stops the rollout. */
    interface Members extends Terminal {
        EnsembleStatus status();

        /** Moves the leadership and the clients off a member. */
        void drain(Member member, EnsembleStatus status);

        void undoDrain(Member member);

        /** Runs the operator's command, and returns its exit code. */
        int restart(long id, String host);
    }

    private final Members members;
    private final Rollout<EnsembleStatus> rollout;
    private final Set<Long> remaining = new TreeSet<>();
    private int restarted;

    /** The member that this run has tried to drain, until it has restarted. */
    private @Nullable Long drained;

    RollingRestart(Members members, long timeoutMillis) {
        this.members = members;
        this.rollout = new Rollout<>(members::status, EnsembleCommand::describe, members, timeoutMillis);
    }

    /**
     * Restarts some members, or all if none is given, and returns whether it has completed.
     *
     * @throws ToolException if it refuses to start
     */
    boolean run(List<Long> ids) {
        select(ids, members.status());
        try {
            rollout.run(this);
            if (!remaining.isEmpty()) {
                members.print("Skipped, because they have left the ensemble: " + join(remaining, ", ") + ".");
            }
            members.print("Restarted " + restarted + " of " + (restarted + remaining.size()) + " members.");
            return true;
        } catch (StepException | ToolException failure) {
            members.print("Stopped: " + failure.getMessage());
            members.print("To continue with the remaining members, repeat the command with these ids: "
                    + join(remaining, " "));
            return false;
        } finally {
            undoDrain();
        }
    }

    /** Refuses a rollout that could not complete, before it changes anything. */
    private void select(List<Long> ids, EnsembleStatus status) {
        EnsembleCommand.requireLeader(status);
        EnsembleConfig config = status.config();
        if (config == null) {
            throw refusal(describe(status) + " Nothing was changed.");
        }
        remaining.addAll(ids.isEmpty() ? config.servers().keySet() : ids);
        remaining.forEach(id -> EnsembleCommand.requireMember(status, id));
        List<Long> order = pending(status);
        Set<Long> dependable = new HashSet<>(status.dependable());
        for (long id : order) {
            Optional<String> obstacle = obstacle(id, status, dependable);
            if (obstacle.isPresent()) {
                throw refusal("Cannot restart " + name(id) + ": " + obstacle.get() + ". " + describe(status)
                        + " Nothing was changed.");
            }
            dependable.add(id);
        }
        members.print("Members to restart, in order: " + join(order, ", ") + ".");
    }

    /** Returns why a member cannot be restarted if the ensemble can rely on the given ones. */
    private static Optional<String> obstacle(long id, EnsembleStatus status, Set<Long> dependable) {
        Member member = status.member(id).orElseThrow();
        boolean isVerifiable = member.state() == MemberState.SERVING
                ? MemberDrain.isSupported(member)
                : member.state() == MemberState.DOWN || instance(member) != null;
        if (!MemberDrain.leavesQuorum(status, dependable, id)) {
            return Optional.of("the other members that are healthy and not drained would not form a quorum");
        } else if (!isVerifiable) {
            return Optional.of(
                    "it is starting, cannot be queried or runs Apache ZooKeeper. To omit it, specify the ids of the others");
        }
        return host(id, status).isEmpty() ? Optional.of("the membership has no valid host for it") : Optional.empty();
    }

    /** Prefers the host of the member's entry, because its client address may be that of a gateway. */
    private static Optional<String> host(long id, EnsembleStatus status) {
        return Optional.ofNullable(status.config())
                .map(config -> config.servers().get(id))
                .map(ServerLine::quorumAddress)
                .flatMap(own -> own.isWildcard() ? status.member(id).map(Member::address) : Optional.of(own))
                .map(Endpoint::host)
                .filter(HOST.asMatchPredicate());
    }

    private static @Nullable String instance(Member member) {
        return member.report().software().instance();
    }

    @Override
    public EnsembleStatus awaitReady() throws StepException {
        EnsembleStatus status = members.status();
        Optional<String> reason = reasonToWait(status);
        if (reason.isEmpty()) {
            return status;
        }
        members.print("Waiting, because " + reason.get() + ".");
        return rollout.await(
                "the next member can be restarted", each -> reasonToWait(each).isEmpty());
    }

    private Optional<String> reasonToWait(EnsembleStatus status) {
        if (!remaining.isEmpty() && (status.leader().isEmpty() || status.faultTolerance() == null)) {
            return Optional.of("the ensemble has no quorum");
        }
        return pending(status).stream()
                .findFirst()
                .flatMap(id -> obstacle(id, status, status.dependable())
                        .map(text -> name(id) + " cannot be restarted: " + text));
    }

    @Override
    public List<Long> pending(EnsembleStatus status) {
        Set<Long> dependable = status.dependable();
        return remaining.stream()
                .flatMap(id -> status.member(id).stream())
                .sorted(Comparator.comparing(member ->
                        dependable.contains(member.id()) ? Rank.of(member.voter(), member.leads()) : Rank.IMPAIRED))
                .map(member -> requireNonNull(member.id()))
                .toList();
    }

    @Override
    public long replace(Long id, EnsembleStatus before) throws StepException {
        Member old = before.member(id).orElseThrow();
        String host = host(id, before).orElseThrow();
        members.print(
                "[%d/%d] Restarting %s on %s.".formatted(restarted + 1, restarted + remaining.size(), name(id), host));
        if (old.state() == MemberState.SERVING && !old.draining()) {
            drained = id;
            members.drain(old, before);
        }
        int code = members.restart(id, host);
        if (code != 0) {
            throw new StepException("the command for " + name(id) + " ended with exit code " + code + ".");
        }
        EnsembleStatus after = rollout.await(
                name(id) + " has restarted and serves",
                status -> status.member(id)
                        .filter(member -> member.inQuorum() && hasRestarted(old, member))
                        .isPresent());
        drained = null;
        return after.members().stream()
                .filter(Member::inQuorum)
                .map(member -> member.report().data().zxid())
                .filter(Objects::nonNull)
                .max(Long::compareUnsigned)
                .orElse(0L);
    }

    /** A member that only the leader reports as connected shows neither a drain nor its end. */
    private static boolean hasRestarted(Member old, Member member) {
        return MemberDrain.isSupported(member)
                && !member.draining()
                && (instance(old) == null || !Objects.equals(instance(old), instance(member)));
    }

    @Override
    public @Nullable Long zxid(Long id, EnsembleStatus status) {
        return status.member(id)
                .filter(Member::inQuorum)
                .map(member -> member.report().data().zxid())
                .orElse(null);
    }

    /** Does not wait for {@code HEALTHY}, because the members' settings may differ until the last one has restarted. */
    @Override
    public void finish(Long id, EnsembleStatus before) throws StepException {
        int tolerance = requireNonNull(before.faultTolerance());
        boolean wasImpaired = before.serving().contains(id) && !isReady(id, before);
        EnsembleStatus after = rollout.await(
                name(id) + " is ready and the fault tolerance is back",
                status -> (wasImpaired || isReady(id, status))
                        && Objects.requireNonNullElse(status.faultTolerance(), -1) >= tolerance);
        remaining.remove(id);
        restarted++;
        members.print("Server " + id + " has caught up. " + after.summary());
    }

    private static boolean isReady(long id, EnsembleStatus status) {
        return status.member(id)
                .filter(member -> status.isReliable(member) && !member.report().raises(Alarm.PLUGIN_NOT_READY))
                .isPresent();
    }

    @Override
    public String name(Long id) {
        return "server " + id;
    }

    /** Lets the member of a failed step accept clients again, unless it has stopped or restarted. */
    private void undoDrain() {
        Long id = drained;
        if (id == null) {
            return;
        }
        String remedy = "Server " + id + " may still be drained. If so, run: zkTool.sh drain --undo " + id;
        try {
            Member member = EnsembleCommand.requireMember(members.status(), id);
            if (member.draining()) {
                members.undoDrain(member);
                members.print("Server " + id + " has not restarted, and accepts clients again.");
            } else if (member.state() != MemberState.DOWN && !MemberDrain.isSupported(member)) {
                members.print(remedy);
            }
        } catch (ToolException failure) {
            members.print(failure.getMessage() + " " + remedy);
        }
    }

    private static String join(Collection<Long> ids, String separator) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(separator));
    }
}
