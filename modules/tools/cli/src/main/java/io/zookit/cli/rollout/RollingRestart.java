package io.zookit.cli.rollout;

import static io.zookit.cli.common.EnsembleAccess.refusal;
import static io.zookit.cli.common.EnsembleCommand.describe;
import static io.zookit.cli.common.EnsembleCommand.requireMember;
import static java.util.Objects.requireNonNull;

import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.ToolException;
import io.zookit.cli.ensemble.MemberDrain;
import io.zookit.health.Alarm;
import io.zookit.health.EnsembleConfig;
import io.zookit.health.EnsembleStatus;
import io.zookit.health.EnsembleStatus.Member;
import io.zookit.health.MemberState;
import io.zookit.wire.Endpoint;
import io.zookit.wire.ServerLine;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The decisions of {@code roll}. The exit code of the operator's command does not show that a member has restarted, because the command may return
 * early or reach another server. Only a restart ends a drain, so that is the evidence, also for releases that report no instance id.
 */
final class RollingRestart implements Rollout.Procedure<EnsembleStatus, Long> {
    /** A host comes from the network, and commands such as ssh pass it to another shell or read it as an option. */
    private static final String HOST_FORM = "[\\w:][\\w.:%-]*";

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
    private int total;
    private volatile boolean cancelled;

    /** The member that this run has tried to drain, until it has restarted. */
    private @Nullable Long drained;

    RollingRestart(Members members, long timeoutMillis) {
        this.members = members;
        this.rollout = new Rollout<>(this::statusUnlessCancelled, EnsembleCommand::describe, members, timeoutMillis);
    }

    /** Stops the rollout at its next query. A running command is not ended, because that could leave its member down. Thread-safe. */
    void cancel() {
        cancelled = true;
    }

    private EnsembleStatus statusUnlessCancelled() {
        EnsembleStatus status = members.status();
        if (cancelled && !remaining.isEmpty()) {
            throw refusal("the rollout was interrupted.");
        }
        return status;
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
            members.print("Restarted " + total + " of " + total + " members.");
            return true;
        } catch (ToolException failure) {
            members.print("Stopped: " + failure.getMessage());
            members.print("To continue, repeat the command with these ids: " + join(List.copyOf(remaining), " "));
            return false;
        } finally {
            undoDrain();
        }
    }

    /** Refuses a rollout that could not complete, before it changes anything. */
    private void select(List<Long> ids, EnsembleStatus status) {
        EnsembleCommand.requireLeader(status);
        EnsembleConfig config = Optional.ofNullable(status.config()).orElseThrow(() -> refusal(describe(status)));
        remaining.addAll(ids.isEmpty() ? config.servers().keySet() : ids);
        total = remaining.size();
        Set<Long> dependable = new HashSet<>(status.dependable());
        for (long id : pending(status)) {
            String reason = obstacle(id, status, dependable);
            if (reason != null) {
                throw refusal("Cannot restart server %d: %s. %s".formatted(id, reason, describe(status)));
            }
            dependable.add(id);
        }
        members.print("Members to restart, in order: " + join(pending(status), ", ") + ".");
    }

    /** Returns why a member cannot be restarted if the ensemble can rely on the given ones, or {@code null} if it can. */
    private static @Nullable String obstacle(long id, EnsembleStatus status, Set<Long> dependable) {
        Member member = requireMember(status, id);
        boolean isVerifiable = member.state() == MemberState.SERVING
                ? MemberDrain.isSupported(member)
                : member.state() == MemberState.DOWN || instance(member) != null;
        if (status.faultTolerance() == null || !MemberDrain.leavesQuorum(status, dependable, id)) {
            return "the other members that are healthy and not drained would not form a quorum";
        } else if (!isVerifiable) {
            return "it is starting, cannot be queried or runs ZooKeeper. To omit it, specify the ids of the others";
        }
        return host(id, status).isEmpty() ? "the membership has no valid host for it" : null;
    }

    private static boolean isRestartable(long id, EnsembleStatus status) {
        return obstacle(id, status, status.dependable()) == null;
    }

    /** Returns the host of a member's entry, because its client address may be a gateway's. A member may list itself as the wildcard address. */
    private static Optional<String> host(long id, EnsembleStatus status) {
        Stream<EnsembleConfig> reported = status.members().stream().flatMap(each -> each.report().config().stream());
        return Stream.concat(Stream.ofNullable(status.config()), reported)
                .flatMap(config -> Stream.ofNullable(config.servers().get(id)))
                .map(ServerLine::quorumAddress)
                .filter(address -> !address.isWildcard())
                .findFirst()
                .or(() -> status.member(id).map(Member::address))
                .map(Endpoint::host)
                .filter(host -> host.matches(HOST_FORM));
    }

    private static @Nullable String instance(Member member) {
        return member.report().software().instance();
    }

    @Override
    public EnsembleStatus awaitReady() {
        return rollout.await(
                "the next member can be restarted",
                status -> remaining.isEmpty() || isRestartable(pending(status).getFirst(), status));
    }

    /** An impaired member is first. Its restart costs no fault tolerance, and a change that has broken it must not reach another. */
    @Override
    public List<Long> pending(EnsembleStatus status) {
        return remaining.stream()
                .map(id -> requireMember(status, id))
                .sorted(Comparator.comparing(
                                (Member member) -> status.dependable().contains(member.id()))
                        .thenComparing(member -> isReady(member, status))
                        .thenComparing(Member::leads)
                        .thenComparing(Member::voter))
                .map(member -> requireNonNull(member.id()))
                .toList();
    }

    @Override
    public void replace(Long id, EnsembleStatus before) {
        Member old = requireMember(before, id);
        String host = host(id, before).orElseThrow();
        members.print("[%d/%d] Restarting server %d on %s.".formatted(total - remaining.size() + 1, total, id, host));
        if (old.state() == MemberState.SERVING && !old.draining()) {
            drained = id;
            members.drain(old, before);
            // In the meantime, another member may have failed, or another operator may have drained one.
            rollout.await(
                    old.name() + " is drained and the others form a quorum",
                    status -> requireMember(status, id).draining() && isRestartable(id, status));
        }
        int code = members.restart(id, host);
        if (code != 0) {
            throw refusal("the command for " + old.name() + " ended with exit code " + code + ".");
        }
        rollout.await(old.name() + " has restarted and serves", status -> hasRestarted(old, requireMember(status, id)));
        drained = null;
    }

    /** A member that only the leader reports as connected shows neither a drain nor its end. */
    private static boolean hasRestarted(Member old, Member member) {
        return member.inQuorum()
                && MemberDrain.isSupported(member)
                && !member.draining()
                && (instance(old) == null || !Objects.equals(instance(old), instance(member)));
    }

    @Override
    public Map<Long, Long> zxids(EnsembleStatus status) {
        Map<Long, Long> zxids = new HashMap<>();
        for (long id : status.serving()) {
            zxids.compute(
                    id, (_, _) -> requireMember(status, id).report().data().zxid());
        }
        return zxids;
    }

    /** Does not wait for {@code HEALTHY}, because the members' settings may differ until the last one has restarted. */
    @Override
    public void finish(Long id, EnsembleStatus before) {
        int tolerance = requireNonNull(before.faultTolerance());
        EnsembleStatus after = rollout.await(
                "server " + id + " is ready and the fault tolerance is back",
                status -> isReady(requireMember(status, id), status)
                        && Objects.requireNonNullElse(status.faultTolerance(), -1) >= tolerance);
        remaining.remove(id);
        members.print("Server " + id + " has caught up. " + after.summary());
    }

    private static boolean isReady(Member member, EnsembleStatus status) {
        return status.isReliable(member)
                && !member.draining()
                && !member.report().raises(Alarm.PLUGIN_NOT_READY);
    }

    /** Lets the member of a failed step accept clients again, unless it has stopped or restarted. */
    private void undoDrain() {
        Long id = drained;
        if (id == null) {
            return;
        }
        String remedy = "Server " + id + " may still be drained. If so, run: zkTool.sh drain --undo " + id;
        try {
            Member member = requireMember(members.status(), id);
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

    private static String join(List<Long> ids, String separator) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(separator));
    }
}
