package io.zookit.cli.ensemble;

import static io.zookit.cli.common.EnsembleAccess.refusal;

import io.zookit.cli.common.EnsembleAccess;
import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolException;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.health.EnsembleStatus;
import io.zookit.health.EnsembleStatus.Member;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.MemberStatus.Role;
import io.zookit.model.ErrorCode;
import io.zookit.model.ZnodePath;
import io.zookit.wire.Endpoint;
import io.zookit.wire.ServerLine;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Changes the membership of a running ensemble. Each reconfig request is conditional on the configuration version that
 * this class validated, so the request fails if the membership was changed concurrently.
 *
 * @param timeout the time limit of each wait
 * @param force whether to skip the checks of this class; the leader still applies its own
 */
record MembershipEditor(EnsembleAccess ensemble, Duration timeout, boolean force, PrintWriter out) {
    /** A member within this many transactions of the leader has caught up. Under load, the lag is rarely zero. */
    private static final long CAUGHT_UP_LAG = 1_000;

    /** The version of {@code /zookeeper/config} starts at -1. */
    private static final int IMPOSSIBLE_VERSION = -2;

    /**
     * Adds a member, or completes an interrupted addition.
     *
     * @param grouping assigns a new voter to its group
     * @param replace whether an existing member's line may change
     */
    void add(ServerLine line, UnaryOperator<EnsembleConfig> grouping, boolean replace) throws InterruptedException {
        long id = line.id();
        Endpoint address = clientAddress(line).orElse(null);
        EnsembleStatus status = address == null ? ensemble.status() : ensemble.statusWith(address);
        EnsembleConfig config = config(status);
        ServerLine existing = config.servers().get(id);
        if (address == null
                && !ensemble.isSecure()
                && config.servers().values().stream()
                        .allMatch(other -> clientAddress(other).isPresent())) {
            throw new ToolException(
                    "The entry of server " + id + " has no client port, but those of all members have one. Add it, and"
                            + " put the entry in quotes because of the semicolon.",
                    ExitCodes.INVALID);
        }
        if (ensemble.isSecure()
                && !line.client().isEmpty()
                && config.servers().values().stream()
                        .allMatch(other -> other.client().isEmpty())) {
            out.println("Warning: only this entry has a client port, so Curator will connect only to server " + id
                    + ". To avoid that, repeat the command with --replace and without the client port.");
        }
        // Compute the new membership first, so that a missing group is reported before anything is changed.
        EnsembleConfig result = line.voter() ? grouping.apply(config.with(line)) : config.with(line);
        if (existing == null && line.voter() && hasCaughtUp(status, id)) {
            // The server already follows the leader as a non-voter and has caught up, so add it as a voter directly.
            printSummary(apply(status, result, "Added server " + id + " as a voter; it had already caught up."));
            return;
        }
        // An observer cannot acknowledge its own promotion, so a voter that the quorum needs joins as a follower.
        if (existing == null
                && address != null
                && line.voter()
                && isNeededForQuorum(status, result, id)
                && !usesQuorumTls(status)) {
            printSummary(addAsVoter(status, line, address, result));
            return;
        }
        // Otherwise a new voter first joins as an observer, and is promoted below once it has caught up.
        if (existing == null) {
            status = apply(status, config.with(line.withVote(false)), "Added server " + id + " as an observer.");
        } else if (!existing.hasAddressesOf(line) || (existing.voter() && !line.voter())) {
            if (!replace) {
                throw refusal("Server " + id + " is already a member as " + existing
                        + ". Use --replace to change it, or choose another id.");
            }
            ServerLine changed = line.withVote(line.voter() && existing.voter());
            status = apply(status, changed.voter() ? result : config.with(changed), "Changed server " + id + ".");
        } else if (existing.voter() == line.voter()) {
            out.println("Server " + id + " is already a member.");
        }
        boolean awaitsVote = line.voter() && !config(status).voters().contains(id);
        printSummary(awaitsVote ? promoteObserver(status, id, grouping) : status);
    }

    /** Returns the client address of a line. A member without one publishes its address once it has joined. */
    private static Optional<Endpoint> clientAddress(ServerLine line) {
        return line.clientAddress().or(line::secureClientAddress);
    }

    /** Makes an observer a voter once it has caught up. */
    void promote(long id, UnaryOperator<EnsembleConfig> grouping) throws InterruptedException {
        EnsembleStatus status = ensemble.status();
        if (requireMember(status, id).voter()) {
            out.println("Server " + id + " is already a voter.");
            printSummary(status);
        } else {
            printSummary(promoteObserver(status, id, grouping));
        }
    }

    void remove(long id) throws InterruptedException {
        EnsembleStatus status = ensemble.status();
        requireMember(status, id);
        printSummary(apply(
                status, config(status).without(id), "Removed server " + id + ". Stop it if it is still running."));
    }

    private EnsembleStatus promoteObserver(EnsembleStatus before, long id, UnaryOperator<EnsembleConfig> grouping)
            throws InterruptedException {
        EnsembleStatus status = before;
        // Validate first, so that a missing group is reported without first waiting for the observer to catch up.
        withPromoted(status, id, grouping);
        if (!force && !hasCaughtUp(status, id)) {
            out.println("Waiting for server " + id + " to catch up.");
            out.flush();
            status = ensemble.await(timeout, now -> hasCaughtUp(now, id));
            if (!hasCaughtUp(status, id)) {
                throw refusal("Server " + id + " has not caught up within " + timeout.toSeconds()
                        + " s and remains an observer. " + String.join(" ", status.problems())
                        + " Run \"member promote\" when it is ready, or \"member remove\".");
            }
        }
        EnsembleConfig result = withPromoted(status, id, grouping);
        Endpoint address = status.member(id).map(Member::address).orElse(null);
        if (address != null && isNeededForQuorum(status, result, id)) {
            if (usesQuorumTls(status)) {
                return promoteInTwoSteps(status, id, result);
            }
            ServerLine line = requireMember(status, id).withVote(true);
            String removed = "Removed observer " + id + " so that it can rejoin as a follower.";
            return addAsVoter(apply(status, config(status).without(id), removed), line, address, result);
        }
        return apply(status, result, "Promoted server " + id + " to a voter.");
    }

    /**
     * Returns whether a new membership has a serving quorum only together with a new voter, as when it replaces a dead
     * one. That voter must acknowledge its own addition, which an observer cannot do.
     */
    private static boolean isNeededForQuorum(EnsembleStatus status, EnsembleConfig next, long id) {
        Set<Long> serving = new HashSet<>(status.serving());
        serving.remove(id);
        boolean othersSuffice = next.faultTolerance(serving).isPresent();
        serving.add(id);
        return !othersSuffice && next.faultTolerance(serving).isPresent();
    }

    /** Waits until a server that is not a member has caught up as a follower without a vote, and makes it a voter. */
    private EnsembleStatus addAsVoter(EnsembleStatus before, ServerLine line, Endpoint address, EnsembleConfig result)
            throws InterruptedException {
        long id = line.id();
        if (!follows(before, id)) {
            // A refused request admits the servers that it names, if its client has the permission.
            requirePermission(before);
            sendImpossible(before, client -> client.reconfigure(line.toString(), null, null, IMPOSSIBLE_VERSION));
        }
        out.println("Waiting for server " + id + " to catch up. The new membership needs it for a quorum.");
        out.flush();
        Predicate<EnsembleStatus> ready = now -> force ? follows(now, id) : follows(now, id) && hasCaughtUp(now, id);
        EnsembleStatus status = ensemble.awaitWith(address, timeout, ready);
        if (!ready.test(status)) {
            throw refusal("Server " + id + " has not caught up within " + timeout.toSeconds()
                    + " s and is not a member. " + String.join(" ", status.problems())
                    + " Run \"member add '" + line + "'\" when it is ready.");
        }
        if (config(status).version() != config(before).version()) {
            throw refusal("The membership was changed concurrently, and server " + id
                    + " was not added. Run \"member add '" + line + "'\".");
        }
        return apply(status, result, "Added server " + id + " as a voter.");
    }

    private static boolean usesQuorumTls(EnsembleStatus status) {
        return status.members().stream()
                .anyMatch(member -> member.report().details().quorumCertificateSeconds() != null);
    }

    private EnsembleStatus promoteInTwoSteps(EnsembleStatus before, long id, EnsembleConfig result)
            throws InterruptedException {
        apply(
                before,
                StagedVoter.stage(config(before), requireMember(before, id)),
                "Server " + id + " is rejoining as a follower with weight 0.");
        EnsembleStatus status = ensemble.await(timeout, now -> follows(now, id));
        if (!follows(status, id)
                || !config(status).lines().equals(config(before).lines())) {
            throw refusal("Server " + id + " has not rejoined, or the membership was changed concurrently. "
                    + EnsembleCommand.describe(status) + " Run \"member promote\" again, or \"member remove\".");
        }
        return apply(status, result, "Promoted server " + id + " to a voter.");
    }

    private static boolean follows(EnsembleStatus status, long id) {
        return status.member(id)
                .filter(member -> member.report().role() == Role.FOLLOWER)
                .isPresent();
    }

    private EnsembleConfig withPromoted(EnsembleStatus status, long id, UnaryOperator<EnsembleConfig> grouping) {
        return grouping.apply(config(status).with(requireMember(status, id).withVote(true)));
    }

    private static boolean hasCaughtUp(EnsembleStatus status, long id) {
        return status.member(id)
                .filter(member -> member.inQuorum() && Objects.requireNonNullElse(member.lag(), 0L) <= CAUGHT_UP_LAG)
                .isPresent();
    }

    private EnsembleConfig config(EnsembleStatus status) {
        if (!force || status.standalone()) {
            EnsembleCommand.requireLeader(status);
        }
        EnsembleConfig config = status.config();
        if (config == null) {
            throw refusal("The membership could not be read; the servers may require --auth. "
                    + EnsembleCommand.describe(status));
        }
        return StagedVoter.unstage(config);
    }

    private ServerLine requireMember(EnsembleStatus status, long id) {
        ServerLine line = config(status).servers().get(id);
        if (line == null) {
            throw refusal("Server " + id + " is not a member.");
        }
        return line;
    }

    /** Commits a membership, and returns the status once the ensemble serves with it. */
    EnsembleStatus apply(EnsembleStatus before, EnsembleConfig next, String message) throws InterruptedException {
        EnsembleConfig config = config(before);
        Set<Long> serving = servingAfter(before, config, next);
        Long leader = before.leader().map(Member::id).orElse(null);
        boolean keepsLeader =
                leader == null || (serving.contains(leader) && next.voters().contains(leader));
        if (!force && !keepsLeader && LeaderTransfer.electionIsRisky(before)) {
            throw refusal("Refusing to remove or change the leader, because an election is not safe now. "
                    + EnsembleCommand.describe(before) + " Renew any expired certificate, and run move-leader first.");
        }
        Set<Long> dependable = new HashSet<>(before.dependable());
        dependable.retainAll(serving);
        if (!force && next.faultTolerance(dependable).isEmpty()) {
            throw refusal("Refusing the change: the healthy, undrained members would not form a quorum of the voters "
                    + next.voters() + ". " + EnsembleCommand.describe(before) + " Use --force to skip this check.");
        }
        boolean confirmed = sendReconfig(before, next);
        // The first request has only started a later epoch. Repeat it once the ensemble serves again.
        if (!confirmed && precedesMembership(before)) {
            ensemble.await(
                    timeout, now -> !precedesMembership(now) && now.serving().containsAll(before.serving()));
            confirmed = sendReconfig(before, next);
        }
        if (confirmed) {
            out.println(message);
            out.flush();
        }
        Predicate<EnsembleStatus> recovered = now -> isNewer(now, config)
                && (before.faultTolerance() == null || now.faultTolerance() != null)
                && now.serving().containsAll(serving);
        EnsembleStatus after = ensemble.await(timeout, recovered);
        // The response was lost, so the current membership must show whether the change was committed.
        if (!confirmed) {
            EnsembleConfig found = after.config();
            if (found == null
                    || !isNewer(after, config)
                    || !found.voters().equals(next.voters())
                    || !found.servers().keySet().equals(next.servers().keySet())) {
                throw refusal("The connection was lost, and the change has not taken effect so far. Check the status.");
            }
            out.println(message);
        }
        // --force is also for members that the tool cannot query.
        if (!recovered.test(after) && !(force && after.health() == EnsembleStatus.Health.UNKNOWN)) {
            throw refusal("The change was committed, but not all members are known to have rejoined. "
                    + EnsembleCommand.describe(after));
        }
        return after;
    }

    void checkPermission() throws InterruptedException {
        EnsembleStatus status = ensemble.status();
        EnsembleCommand.requireLeader(status);
        requirePermission(status);
        out.println("You may change the membership.");
    }

    /** Sends a write that needs the same permission. A reconfiguration would check its version first. */
    private void requirePermission(EnsembleStatus status) throws InterruptedException {
        sendImpossible(status, client -> client.set(ZnodePath.CONFIG, null, IMPOSSIBLE_VERSION));
    }

    private void sendImpossible(EnsembleStatus status, Function<Client, CompletableFuture<?>> request)
            throws InterruptedException {
        try (Client client = ensemble.connect(entryPoints(status))) {
            Client.await(request.apply(client));
        } catch (ClientException failure) {
            if (failure.code() != ErrorCode.BAD_VERSION) {
                throw refusal(EnsembleAccess.explain(failure).orElse(String.valueOf(failure.getMessage())));
            }
        }
    }

    /** Sends the reconfiguration, and returns false if the connection was lost before the response. */
    private boolean sendReconfig(EnsembleStatus before, EnsembleConfig next) throws InterruptedException {
        try (Client client = ensemble.connect(entryPoints(before))) {
            return EnsembleAccess.confirmed(client.reconfigure(
                    null, null, String.join(",", next.lines()), config(before).version()));
        }
    }

    /** Returns whether emptied or restored data is behind the dynamic file. A reconfiguration then only starts a later epoch. */
    private static boolean precedesMembership(EnsembleStatus status) {
        EnsembleConfig config = status.config();
        return config != null
                && status.leader()
                        .map(leader -> leader.report().data().zxid())
                        .filter(zxid -> zxid < config.version())
                        .isPresent();
    }

    private static boolean isNewer(EnsembleStatus status, EnsembleConfig old) {
        return status.config() != null && status.config().version() > old.version();
    }

    /**
     * Returns the members expected to serve after the reconfiguration. Excludes members whose quorum address changes,
     * because the new address may be unreachable.
     */
    private static Set<Long> servingAfter(EnsembleStatus status, EnsembleConfig config, EnsembleConfig next) {
        Set<Long> serving = new HashSet<>(status.serving());
        serving.removeIf(id -> {
            ServerLine old = config.servers().get(id);
            ServerLine changed = next.servers().get(id);
            return changed == null || (old != null && !old.quorumAddress().equals(changed.quorumAddress()));
        });
        return serving;
    }

    /**
     * Returns the addresses of serving members to which the request can be sent. Prefers the addresses that the user
     * has given, because the credentials may be valid only at those addresses.
     */
    private List<Endpoint> entryPoints(EnsembleStatus status) {
        List<Endpoint> serving = status.members().stream()
                .filter(member ->
                        member.state() == MemberState.SERVING && member.report().responded())
                .map(Member::address)
                .filter(Objects::nonNull)
                .toList();
        if (serving.isEmpty()) {
            throw refusal(EnsembleCommand.describe(status) + " The membership cannot change without a quorum.");
        }
        List<Endpoint> given =
                ensemble.servers().stream().filter(serving::contains).toList();
        return given.isEmpty() ? serving : given;
    }

    private void printSummary(EnsembleStatus status) {
        out.println(status.summary());
    }
}
