package io.zookit.cli.rollout;

import static io.zookit.cli.common.EnsembleAccess.refusal;
import static io.zookit.cli.common.EnsembleCommand.describe;
import static io.zookit.cli.common.EnsembleCommand.requireMember;
import static java.util.Objects.requireNonNull;

import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.ToolException;
import io.zookit.cli.ensemble.LeaderTransfer;
import io.zookit.cli.ensemble.MemberDrain;
import io.zookit.cli.rollout.EditedEntries.Obstacle;
import io.zookit.health.EnsembleStatus;
import io.zookit.health.EnsembleStatus.Member;
import io.zookit.memberstatus.Alarm;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.MemberStatus.Note;
import io.zookit.wire.Endpoint;
import io.zookit.wire.ServerLine;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The decisions of {@code roll}. The exit code of the operator's command does not show that a member has restarted, because the command may return
 * early or reach another server. The evidence is a new instance id. Release 1.4.0 reports none, so its drain must have ended, or it must have been down.
 */
final class RollingRestart implements Rollout.Procedure<EnsembleStatus, Long> {
    /** A host comes from the network, and commands such as ssh pass it to another shell or read it as an option. */
    private static final String HOST_FORM = "[\\w:][\\w.:%-]*";

    /** How long a restarted member may take to join before its entries are taken for the cause. */
    private static final long JOIN_MILLIS = 3_000;

    /** The ensemble and the operator's command. Except for {@link #print}, a method may throw {@link ToolException}, which stops the rollout. */
    interface Members extends Terminal {
        /** Returns the status, including some servers that the leader does not list. */
        EnsembleStatus status(Collection<ServerLine> newServers);

        /** Moves the leadership and the clients off a member. Returns false if the user lacks the permission. */
        boolean drain(Member member, EnsembleStatus status);

        /** Watches a server until the result is cancelled. The result completes if the server is stopped or loading its data. */
        Future<?> downtime(Endpoint address);

        void undoDrain(Member member);

        /** Runs the operator's command, and returns its exit code. */
        int restart(long id, String host);
    }

    private final Members members;
    private final Rollout<EnsembleStatus> rollout;
    private final Set<Long> remaining = new TreeSet<>();
    private final Set<Long> restarted = new TreeSet<>();
    private final Map<Long, ServerLine> newVoters = new HashMap<>();

    /** The remaining members that the edited entries remove. */
    private final Set<Long> skipped = new HashSet<>();

    private int total;
    private long restartMillis;
    private boolean mayDrain = true;

    /** Whether the operator's command may have stopped a member that has not caught up yet, so that Ctrl-C must wait. */
    private boolean memberMayBeDown;

    /** The member whose step has begun and is not complete. */
    private @Nullable Long current;

    /** The member that this run has tried to drain, until it has restarted. */
    private @Nullable Long drained;

    RollingRestart(Members members, long timeoutMillis) {
        this.members = members;
        this.rollout = new Rollout<>(this::statusUnlessInterrupted, EnsembleCommand::describe, members, timeoutMillis);
    }

    private EnsembleStatus statusUnlessInterrupted() {
        EnsembleStatus status = status();
        if (status.splitBrain()) {
            // It does not end by itself, and one side's writes will be lost.
            stopAt(new Obstacle(describe(status), Set.of()));
        }
        if (status.faultTolerance() != null) {
            skipped.addAll(remaining);
            pending(status).forEach(skipped::remove);
        }
        if (!skipped.containsAll(remaining)) {
            members.checkInterruption(memberMayBeDown);
        }
        return status;
    }

    /** Returns the status, including the voters that only edited entries list. */
    private EnsembleStatus status() {
        EnsembleStatus status = members.status(newVoters.values());
        int known = newVoters.size();
        edit(status).stream()
                .flatMap(edit -> edit.newVoters().stream())
                .filter(line -> status.member(line.id()).isEmpty()
                        && !line.quorumAddress().isWildcard())
                .forEach(line -> newVoters.put(line.id(), line));
        return newVoters.size() == known ? status : members.status(newVoters.values());
    }

    private Optional<EditedEntries> edit(EnsembleStatus status) {
        return EditedEntries.find(status, remaining, restarted);
    }

    /**
     * Restarts some members, or all if none is given, and returns whether it has completed.
     *
     * @throws ToolException if it refuses to start
     */
    boolean run(List<Long> ids) {
        EnsembleStatus first = members.status(List.of());
        EnsembleCommand.requireLeader(first);
        EnsembleConfig config = Optional.ofNullable(first.config()).orElseThrow(() -> refusal(describe(first)));
        remaining.addAll(ids.isEmpty() ? config.servers().keySet() : ids);
        remaining.forEach(id -> requireEntry(config, id));
        total = remaining.size();
        plan(status());
        try {
            rollout.run(this);
            report(config, status());
            return true;
        } catch (ToolException | Interruption failure) {
            members.print("Stopped: " + failure.getMessage());
            undoDrain();
            adviseContinuation();
            return false;
        } finally {
            undoDrain();
        }
    }

    private static void requireEntry(EnsembleConfig config, long id) {
        if (!config.servers().containsKey(id)) {
            throw refusal(
                    "Server " + id + " is not a member. To add it, start it, and restart only the current members.");
        }
    }

    /** Refuses a rollout that could not complete, before it changes anything. */
    private void plan(EnsembleStatus status) {
        if (editObstacle(status).isPresent()) {
            // The first step reports it, with the ids to continue with.
            return;
        }
        Set<Long> dependable = dependable(status);
        for (long id : pending(status)) {
            // During an edit, the leader's step depends on entries that the others do not report yet.
            boolean isOpen = requireMember(status, id).leads() && edit(status).isPresent();
            String reason = isOpen ? null : obstacle(id, status, dependable);
            if (reason != null) {
                throw refusal("Cannot restart server %d: %s. %s".formatted(id, reason, describe(status)));
            }
            dependable.add(id);
        }
        members.print("Members to restart, in order: " + join(pending(status), ", ") + ".");
    }

    /** Prints the result, and what the operator must still do for edited entries. */
    private void report(EnsembleConfig before, EnsembleStatus status) {
        members.print("Restarted " + (total - remaining.size()) + " of " + total + " members.");
        EnsembleConfig after = Objects.requireNonNullElse(status.config(), before);
        List<Long> removed = before.servers().keySet().stream()
                .filter(id -> !after.servers().containsKey(id))
                .toList();
        if (!removed.isEmpty()) {
            members.print(
                    "The entries no longer list " + EditedEntries.servers(removed) + ". Stop the removed servers.");
        }
        if (status.members().stream().anyMatch(member -> member.report().raises(Alarm.LINES_NOT_APPLIED))
                || edit(status).isPresent()) {
            members.print("Warning: the members do not all use the same configured entries. " + describe(status));
        }
    }

    private void adviseContinuation() {
        if (current != null && !members.status(List.of()).serving().contains(current)) {
            members.print("Server " + current
                    + " is not serving, so it is restarted first. If it is lost, omit its id. If the edited"
                    + " entries remove it, start it with its previous entries, and omit its id.");
        }
        remaining.removeAll(skipped);
        if (!remaining.isEmpty()) {
            members.print("To continue, repeat the command with these ids: " + join(List.copyOf(remaining), " "));
        }
    }

    /** Returns why a member cannot be restarted if the ensemble can rely on the given ones, or {@code null} if it can. */
    private @Nullable String obstacle(long id, EnsembleStatus status, Set<Long> dependable) {
        Member member = requireMember(status, id);
        boolean leavesQuorum = edit(status)
                .filter(_ -> member.leads())
                .map(edit -> edit.canElect(dependable))
                .orElseGet(() -> MemberDrain.leavesQuorum(status, dependable, id));
        if (status.faultTolerance() == null || !leavesQuorum) {
            return "the other members that are healthy and not drained would not form a quorum";
        } else if (member.state() != MemberState.DOWN && !MemberDrain.isSupported(member)) {
            return "it is starting, cannot be queried or runs ZooKeeper. To omit it, specify the ids of the others";
        }
        return host(id, status).isEmpty() ? "the membership has no valid host for it" : null;
    }

    private boolean isRestartable(long id, EnsembleStatus status) {
        return status.member(id).isPresent() && obstacle(id, status, dependable(status)) == null;
    }

    /** Returns why the next restart would spread entries that cannot work. That of a member that has other entries already spreads nothing. */
    private Optional<Obstacle> editObstacle(EnsembleStatus status) {
        boolean spreads = pending(status).stream()
                .limit(1)
                .noneMatch(id -> EditedEntries.differs(requireMember(status, id), status));
        return edit(status).filter(_ -> spreads).map(edit -> edit.obstacle(remaining, restarted));
    }

    private void stopAt(Obstacle obstacle) {
        current = null;
        skipped.clear();
        remaining.clear();
        remaining.addAll(obstacle.next());
        throw refusal(obstacle.message());
    }

    /** Like {@link EnsembleStatus#isReliable}, but a member may also have the edited entries. */
    private boolean isReliable(Member member, EnsembleStatus status) {
        return status.isReliable(member)
                || edit(status).filter(edit -> edit.isReliable(member)).isPresent();
    }

    private Set<Long> reliable(EnsembleStatus status) {
        return status.serving().stream()
                .filter(id -> isReliable(requireMember(status, id), status))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Like {@link EnsembleStatus#dependable}, but a member may also have the edited entries. */
    private Set<Long> dependable(EnsembleStatus status) {
        Set<Long> ids = reliable(status);
        if (tolerance(status, ids) < 0) {
            return new HashSet<>(status.dependable());
        }
        ids.removeIf(id -> requireMember(status, id).draining());
        return ids;
    }

    /** Returns how many of some members may fail, or -1 if they form no quorum. */
    private static int tolerance(EnsembleStatus status, Set<Long> ids) {
        EnsembleConfig config = status.config();
        return config == null ? -1 : config.faultTolerance(ids).orElse(-1);
    }

    private boolean isDemoted(Member member, EnsembleStatus status) {
        return edit(status).filter(edit -> edit.isDemoted(member)).isPresent();
    }

    /** Returns the host of a member's entry, because its client address may be a gateway's. A member may list itself as the wildcard address, and
     * one that has moved is the first to list its new host. */
    private static Optional<String> host(long id, EnsembleStatus status) {
        Stream<EnsembleConfig> reported = status.members().stream().flatMap(each -> each.report().config().stream());
        Stream<EnsembleConfig> moved = status.member(id).stream()
                .filter(member -> EditedEntries.differs(member, status)
                        && !member.report().has(Note.HOST_ALIAS))
                .flatMap(member -> member.report().config().stream());
        return Stream.concat(moved, Stream.concat(Stream.ofNullable(status.config()), reported))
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
        return rollout.await("the next member can be restarted", status -> {
            if (edit(status)
                    .filter(edit -> edit.awaitsJoiner() && status.serving().contains(edit.source()))
                    .isPresent()) {
                return false;
            }
            if (!remaining.isEmpty()) {
                editObstacle(status).ifPresent(this::stopAt);
            }
            List<Long> pending = pending(status);
            return pending.isEmpty()
                    ? remaining.isEmpty() || status.faultTolerance() != null
                    : isRestartable(pending.getFirst(), status);
        });
    }

    /**
     * An impaired member is first. Its restart costs no fault tolerance, and a change that has broken it must not reach another. A member that the edited
     * entries remove is omitted, because it could not start with them.
     */
    @Override
    public List<Long> pending(EnsembleStatus status) {
        EnsembleConfig config = status.config();
        Optional<EditedEntries> edit = edit(status);
        Set<Long> dependable = dependable(status);
        return remaining.stream()
                .filter(id -> config != null && config.servers().containsKey(id))
                .filter(id -> edit.filter(each -> restarted.contains(each.source()) && each.removes(id))
                        .isEmpty())
                .map(id -> requireMember(status, id))
                .sorted(Comparator.comparing((Member member) -> member.leads() && edit.isPresent())
                        .thenComparing(member -> dependable.contains(member.id()))
                        .thenComparing(member -> isReady(member, status))
                        .thenComparing(Member::leads)
                        .thenComparing(Member::voter))
                .map(member -> requireNonNull(member.id()))
                .toList();
    }

    @Override
    public void replace(Long id, EnsembleStatus before) {
        current = id;
        String host = host(id, before).orElseThrow();
        members.print("[%d/%d] Restarting server %d on %s.".formatted(total - remaining.size() + 1, total, id, host));
        Member old = requireMember(prepare(id, before), id);
        // An instance id or the end of a drain is evidence enough.
        Future<?> downtime = instance(old) == null && old.state() != MemberState.DOWN && !old.draining()
                ? members.downtime(requireNonNull(old.address()))
                : CompletableFuture.completedFuture(null);
        try {
            memberMayBeDown = true;
            int code = members.restart(id, host);
            if (code != 0) {
                throw refusal("the command for " + old.name() + " ended with exit code " + code + ".");
            }
            // Only a status that was collected after the downtime shows the new server.
            AtomicBoolean wasDown = new AtomicBoolean(downtime.isDone());
            rollout.await(
                    old.name() + " has restarted and serves",
                    status -> isBack(old, wasDown.getAndSet(downtime.isDone()), status));
        } finally {
            downtime.cancel(false);
        }
    }

    /** Drains a member if that is possible, and returns a status in which it may stop. */
    private EnsembleStatus prepare(long id, EnsembleStatus before) {
        Member member = requireMember(before, id);
        if (member.state() != MemberState.SERVING || member.draining()) {
            return before;
        }
        // A transfer is an election while the leader still completes a quorum of the previous entries.
        boolean keepsLeadership = member.leads() && (edit(before).isPresent() || before.electionLosesMember());
        boolean drains = mayDrain && !keepsLeadership && drain(member, before);
        // In the meantime, another member may have failed, or another operator may have drained one.
        EnsembleStatus status = rollout.await(
                (drains ? member.name() + " is drained and " : "") + "the others form a quorum",
                each -> isRestartable(id, each)
                        && (!drains || requireMember(each, id).draining()));
        if (requireMember(status, id).leads() && LeaderTransfer.electionIsRisky(status)) {
            throw refusal("restarting the leader could lose a member or elect one with diverged data. "
                    + describe(status) + " Correct that first, or restart " + member.name() + " by hand.");
        }
        return status;
    }

    private boolean drain(Member member, EnsembleStatus status) {
        drained = member.id();
        mayDrain = members.drain(member, status);
        if (!mayDrain) {
            drained = null;
            members.print("Cannot drain the members without the superuser, or write permission on /zookeeper/config."
                    + " Their clients reconnect when they stop, and the leader's restart causes an election.");
        }
        return mayDrain;
    }

    /** Returns whether a member has restarted and follows the leader. Stops the rollout if the member cannot join with its entries. */
    private boolean isBack(Member old, boolean wasDown, EnsembleStatus status) {
        long id = requireNonNull(old.id());
        Member member = requireMember(status, id);
        boolean isNew = hasRestarted(old, member, wasDown);
        memberMayBeDown = isNew || member.state() != MemberState.SERVING;
        if (!isNew) {
            return false;
        }
        drained = null;
        if (restarted.add(id)) {
            restartMillis = members.nowMillis();
        }
        if (member.inQuorum() || isDemoted(member, status)) {
            return true;
        }
        Set<Long> others = new TreeSet<>(remaining);
        others.remove(id);
        edit(status)
                .filter(_ ->
                        members.nowMillis() - restartMillis >= JOIN_MILLIS && EditedEntries.differs(member, status))
                .map(edit -> edit.obstacle(others, restarted))
                .ifPresent(this::stopAt);
        return false;
    }

    /** A member that only the leader reports as connected shows neither a drain nor an instance id. */
    private static boolean hasRestarted(Member old, Member member, boolean wasDown) {
        return MemberDrain.isSupported(member)
                && (!Objects.equals(instance(old), instance(member))
                        || (instance(old) == null && wasDown && !member.draining()));
    }

    @Override
    public Map<Long, Long> zxids(EnsembleStatus status) {
        Map<Long, Long> zxids = new HashMap<>();
        for (Member member : status.members()) {
            if (member.id() != null && (member.inQuorum() || isDemoted(member, status))) {
                zxids.compute(member.id(), (_, _) -> member.report().data().zxid());
            }
        }
        return zxids;
    }

    /**
     * Does not wait for {@code HEALTHY}, because the members' settings may differ until the last one has restarted. Compares the tolerance under the
     * current entries, which an edit may have changed.
     */
    @Override
    public void finish(Long id, EnsembleStatus before) {
        Set<Long> earlier = reliable(before);
        EnsembleStatus after = rollout.await("server " + id + " is ready and the fault tolerance is back", status -> {
            Set<Long> now = reliable(status);
            now.add(id);
            return isReady(requireMember(status, id), status)
                    && status.faultTolerance() != null
                    && Math.max(0, tolerance(status, now)) >= tolerance(status, earlier);
        });
        remaining.remove(id);
        current = null;
        memberMayBeDown = false;
        members.print("Server " + id + " has caught up. " + after.summary());
    }

    private boolean isReady(Member member, EnsembleStatus status) {
        return (isReliable(member, status) || isDemoted(member, status))
                && !member.draining()
                && !member.report().raises(Alarm.PLUGIN_NOT_READY);
    }

    /** Lets the member of a failed step accept clients again, unless it has stopped or restarted. */
    private void undoDrain() {
        Long id = drained;
        if (id == null) {
            return;
        }
        drained = null;
        String remedy = "Server " + id + " may still be drained. If so, run: zkTool.sh drain --undo " + id;
        try {
            Member member = requireMember(members.status(List.of()), id);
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

    static String join(List<Long> ids, String separator) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(separator));
    }
}
