package io.zookit.health;

import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.memberstatus.MemberStatus.Role;
import io.zookit.memberstatus.Network;
import io.zookit.memberstatus.ProbeException;
import io.zookit.memberstatus.WriteCheck;
import io.zookit.wire.Endpoint;
import io.zookit.wire.ServerLine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the status of an ensemble. It probes the given addresses, takes the membership from their responses, and probes the remaining members.
 * It remembers the membership and the addresses, so a later call still finds the ensemble when the given addresses are down.
 *
 * <p>Not thread-safe.
 */
public final class StatusCollector {
    /** A probe may take several network operations, each with its own timeout. */
    private static final int TIMEOUTS_PER_PROBE = 6;
    /** The second round finds the members whose address or existence only the leader has reported. */
    private static final int DISCOVERY_ROUNDS = 2;

    private final Network network;
    private final MemberProbe probe;
    private final Tasks tasks;
    private final LongSupplier wallMillis;
    private final AddressBook book;
    private final GivenAddresses givenAddresses;
    private @Nullable EnsembleConfig config;

    /**
     * Creates a collector with the policy {@link AddressPolicy#PREFER_OWN}.
     *
     * @param threads creates a daemon thread for each probe
     * @param wallMillis supplies the time stamp of a status
     */
    public StatusCollector(Network network, MembershipLookup lookup, ThreadFactory threads, LongSupplier wallMillis) {
        this(network, lookup, threads, wallMillis, AddressPolicy.PREFER_OWN);
    }

    /** Creates a collector with a policy for the given addresses. */
    public StatusCollector(
            Network network,
            MembershipLookup lookup,
            ThreadFactory threads,
            LongSupplier wallMillis,
            AddressPolicy policy) {
        this.network = network;
        this.probe = new MemberProbe(network, lookup);
        this.tasks = new Tasks(threads, (long) TIMEOUTS_PER_PROBE * network.timeoutMillis());
        this.wallMillis = wallMillis;
        this.book = new AddressBook(network.isSecure());
        this.givenAddresses = new GivenAddresses(policy, network, probe, book);
    }

    /** Returns whether a given address has led to different members in successive calls, as a load balancer does. */
    public boolean isShared(Endpoint address) {
        return givenAddresses.isShared(address);
    }

    /** Collects the status from outside the ensemble, starting at one or more client addresses. */
    public EnsembleStatus collect(List<Endpoint> servers) throws InterruptedException {
        return collect(servers, WriteCheck.NONE);
    }

    /** Like {@link #collect(List)}, and also tests a write through each serving member. */
    public EnsembleStatus collect(List<Endpoint> servers, WriteCheck writes) throws InterruptedException {
        // The result must not depend on the order of the addresses.
        List<Endpoint> sorted = servers.stream()
                .sorted(Comparator.comparing(Endpoint::toString))
                .toList();
        List<Observation> given = tasks.map(sorted, this::observe, StatusCollector::timedOut);
        givenAddresses.update(given);
        EnsembleConfig members = adoptConfig(given);
        if (members != null) {
            assignIds(members, given);
            List<Observation> own = tasks.map(given, seen -> givenAddresses.atOwnAddress(seen, members), seen -> seen);
            // A given address may lead to a clone of the member that responds at its own address.
            Stream<Observation> clones = given.stream()
                    .filter(seen ->
                            !own.contains(seen) && own.stream().anyMatch(other -> ServerIds.areDifferent(seen, other)));
            given = Stream.concat(own.stream(), clones).toList();
        }
        Observation first = given.get(sorted.indexOf(servers.get(0)));
        return complete(given, Objects.requireNonNull(first.address()).port(), null, writes);
    }

    /**
     * Collects the status within a member.
     *
     * @param address the member's client address
     * @param local supplies its own status
     */
    public EnsembleStatus collect(Endpoint address, Supplier<MemberStatus> local) throws InterruptedException {
        MemberStatus own = local.get();
        Long id = own.id();
        Endpoint reachable = own.config()
                .map(members -> id == null ? null : members.servers().get(id))
                .map(line -> line.reachable(address))
                .orElse(address);
        return complete(List.of(Observation.of(reachable, own, null)), reachable.port(), local, WriteCheck.NONE);
    }

    /**
     * Extends the first observations to the whole ensemble, and assesses it.
     *
     * @param usualPort the client port to try for a member whose address is not known
     * @param local supplies the status of the collecting member, or is {@code null} in a tool
     */
    private EnsembleStatus complete(
            List<Observation> given, int usualPort, @Nullable Supplier<MemberStatus> local, WriteCheck writes)
            throws InterruptedException {
        List<Observation> all = new ArrayList<>(given);
        Long self = local == null ? null : given.get(0).id();
        discoverMembers(all, usualPort);
        discoverOtherQuorums(all, usualPort);
        Map<Endpoint, WriteCheck.Result> written = checkWrites(all, writes);
        // Probe again after a write, which updates the digest comparison, or after a timeout, during which an election
        // may have begun or ended.
        if (!written.isEmpty() || all.stream().anyMatch(seen -> seen.state() == MemberState.UNREACHABLE)) {
            refresh(all, Observation::responded, self, local);
        }
        // Probe lagging members again. Under load, a member that was probed before its leader only appears to lag.
        refresh(all, lagsBehindLeader(all), self, local);
        all.replaceAll(seen -> seen.withWrite(written.getOrDefault(seen.address(), WriteCheck.Result.NOT_CHECKED)));
        return assess(tasks.map(all, seen -> probe.relayed(seen, local != null), seen -> seen), self);
    }

    private static Predicate<Observation> lagsBehindLeader(List<Observation> all) {
        Optional<Observation> leader = Assessment.leader(all);
        return seen -> leader.isPresent()
                && seen.serves()
                && Assessment.lag(seen, leader.get()).orElse(0L) > 0;
    }

    private EnsembleStatus assess(List<Observation> all, @Nullable Long self) throws InterruptedException {
        EnsembleConfig members = adoptConfig(all);
        List<Observation> checked = tasks.map(
                all,
                seen -> ServerIds.checkHost(ServerLineCheck.checkAlias(seen, members, network), all, members, network),
                seen -> seen);
        return new Assessment(members, checked, self).status(wallMillis.getAsLong());
    }

    /** Adds an observation for each member of the reported membership that has none yet. */
    private void discoverMembers(List<Observation> all, int usualPort) throws InterruptedException {
        for (int round = 0; round < DISCOVERY_ROUNDS; round++) {
            EnsembleConfig members = adoptConfig(all);
            if (members == null) {
                return;
            }
            // Retry the members whose address was unknown in the last round and is known now.
            all.removeIf(seen -> seen.address() == null
                    && line(members, seen).flatMap(book::find).isPresent());
            assignIds(members, all);
            Set<Endpoint> taken = new HashSet<>();
            all.forEach(seen -> Optional.ofNullable(seen.address()).ifPresent(taken::add));
            all.addAll(tasks.map(
                    missing(members, all),
                    member -> discover(member, usualPort, taken),
                    member -> timedOut(book.find(member).orElse(null)).withId(member.id())));
        }
    }

    /** Adds the serving members that only a server in another epoch than the leader's lists in its membership. */
    private void discoverOtherQuorums(List<Observation> all, int usualPort) throws InterruptedException {
        Optional<Long> epoch = Assessment.leader(all).map(Assessment::epoch);
        List<EnsembleConfig> others = all.stream()
                .filter(seen -> seen.serves() && epoch.isPresent() && Assessment.epoch(seen) != epoch.get())
                .flatMap(seen -> seen.report().config().stream())
                .distinct()
                .toList();
        for (EnsembleConfig other : others) {
            // The other side may use the id of a member for another server.
            List<ServerLine> unknown = other.servers().values().stream()
                    .filter(member -> all.stream().noneMatch(seen -> isAt(seen, member)))
                    .toList();
            List<Observation> found =
                    tasks.map(unknown, member -> discover(member, usualPort, Set.of()), member -> timedOut(null));
            found.stream().filter(Observation::serves).forEach(all::add);
        }
    }

    /** Returns whether a server has the id of a line and, as far as it reports, its address. */
    private static boolean isAt(Observation seen, ServerLine member) {
        return Objects.equals(seen.id(), member.id())
                && seen.report()
                        .config()
                        .flatMap(own -> line(own, seen))
                        .map(ServerLine::quorumAddress)
                        .filter(own -> !own.isWildcard() && !own.equals(member.quorumAddress()))
                        .isEmpty();
    }

    /** Tests a write through each serving member, and returns the results of those that could be checked. */
    private Map<Endpoint, WriteCheck.Result> checkWrites(List<Observation> all, WriteCheck writes)
            throws InterruptedException {
        Map<Endpoint, Observation> byAddress = new HashMap<>();
        all.stream()
                .filter(seen -> writes != WriteCheck.NONE && seen.serves())
                .filter(seen -> seen.id() == null || !seen.hasRole(Role.STANDALONE))
                .forEach(seen -> byAddress.putIfAbsent(Objects.requireNonNull(seen.address()), seen));
        Map<Endpoint, WriteCheck.Result> written = tasks.byInput(
                List.copyOf(byAddress.keySet()),
                server -> writes.check(
                        server, Objects.requireNonNull(byAddress.get(server)).id()),
                server -> WriteCheck.Result.TIMED_OUT);
        written.values().removeIf(result -> result == WriteCheck.Result.NOT_CHECKED);
        return written;
    }

    /** Adopts the membership that the leader uses, or else the newest one that was reported. */
    private @Nullable EnsembleConfig adoptConfig(List<Observation> all) {
        Assessment.leader(all)
                .flatMap(leader -> ServerLineCheck.reference(leader, all))
                .or(() -> newestConfig(all))
                .ifPresent(newest -> config = newest);
        EnsembleConfig members = config;
        if (members != null) {
            book.update(members, all);
        }
        return members;
    }

    /** Of several memberships with the highest version, returns the one whose lines most servers confirm. */
    private static Optional<EnsembleConfig> newestConfig(List<Observation> all) {
        Map<ServerLine, Long> confirmations = all.stream()
                // A clone's own line confirms nothing.
                .flatMap(seen -> seen.report().config().stream()
                        .flatMap(own -> own.servers().values().stream())
                        .filter(line -> !Objects.equals(seen.id(), line.id())))
                .collect(Collectors.groupingBy(line -> line, Collectors.counting()));
        return all.stream()
                .flatMap(seen -> seen.report().config().stream())
                .max(Comparator.comparingLong(EnsembleConfig::version)
                        .thenComparingLong(each -> each.servers().values().stream()
                                .mapToLong(line -> confirmations.getOrDefault(line, 0L))
                                .sum()));
    }

    private static Optional<ServerLine> line(EnsembleConfig members, Observation seen) {
        return Optional.ofNullable(seen.id()).map(id -> members.servers().get(id));
    }

    private static List<ServerLine> missing(EnsembleConfig members, List<Observation> all) {
        return members.servers().values().stream()
                .filter(member -> all.stream().noneMatch(seen -> Objects.equals(seen.id(), member.id())))
                .toList();
    }

    /**
     * Determines the server id for each given address that did not report one, if the address matches exactly one
     * member.
     */
    private void assignIds(EnsembleConfig members, List<Observation> all) throws InterruptedException {
        List<Observation> anonymous = all.stream()
                .filter(seen -> seen.id() == null && !seen.hasRole(Role.STANDALONE))
                .toList();
        if (anonymous.isEmpty()) {
            return;
        }
        Map<String, String> hosts = resolve(members, anonymous);
        for (Observation seen : anonymous) {
            Endpoint address = Objects.requireNonNull(seen.address());
            Predicate<Endpoint> onHost = other -> Objects.equals(hosts.get(other.host()), hosts.get(address.host()));
            List<ServerLine> candidates = missing(members, all).stream()
                    .filter(member ->
                            addresses(member).anyMatch(known -> known.port() == address.port() && onHost.test(known)))
                    .toList();
            if (candidates.isEmpty()) {
                candidates = missing(members, all).stream()
                        .filter(member -> addresses(member).findAny().isEmpty() && onHost.test(member.quorumAddress()))
                        .toList();
            }
            if (candidates.size() == 1) {
                all.set(all.indexOf(seen), seen.withId(candidates.get(0).id()));
            }
        }
    }

    private Stream<Endpoint> addresses(ServerLine member) {
        return Stream.of(book.find(member), book.lastResponded(member.id()), book.securePort(member))
                .flatMap(Optional::stream);
    }

    /** Maps each host name to its address, or to itself if it does not resolve. */
    private Map<String, String> resolve(EnsembleConfig members, List<Observation> anonymous)
            throws InterruptedException {
        List<String> names = Stream.concat(
                        anonymous.stream().map(seen -> Objects.requireNonNull(seen.address())),
                        members.servers().values().stream()
                                .flatMap(member -> Stream.concat(addresses(member), Stream.of(member.quorumAddress()))))
                .map(Endpoint::host)
                .distinct()
                .toList();
        return tasks.byInput(
                names, name -> network.resolve(name).stream().findFirst().orElse(name), name -> name);
    }

    /**
     * Probes a member whose address the caller did not supply. If no address is remembered for the member either,
     * assumes the client port of the first supplied address, since most ensembles use the same client port on every
     * host. Runs on a probe thread; the remembered addresses are not modified during that time.
     *
     * @param taken the addresses that belong to other observations, and so are no valid guess
     */
    private Observation discover(ServerLine member, int usualPort, Set<Endpoint> taken) {
        Optional<Endpoint> known = book.find(member);
        if (known.isPresent()) {
            return probeMember(member, known.get(), false);
        }
        Optional<Endpoint> tlsOnly = book.securePort(member);
        if (tlsOnly.isPresent()) {
            return checkPort(member, tlsOnly.get(), tlsOnly.get(), "its client port requires TLS");
        }
        Endpoint guess = new Endpoint(member.quorumAddress().host(), usualPort);
        return taken.contains(guess) ? checkWithoutAddress(member) : probeMember(member, guess, true);
    }

    private Observation probeMember(ServerLine member, Endpoint address, boolean isGuess) {
        try {
            Observation seen = probe.query(address);
            // A response without a server id from a guessed loopback address may come from any member on this host.
            boolean isMember = seen.id() == null
                    ? !seen.hasRole(Role.STANDALONE) && !(isGuess && address.isLoopback())
                    : seen.id() == member.id();
            Observation found = isMember ? seen.withId(member.id()) : checkWithoutAddress(member);
            Long formerId = seen.report().data().formerId();
            boolean runsStandalone = seen.hasRole(Role.STANDALONE)
                    && found.state() == MemberState.DOWN
                    && (formerId == null ? !isGuess : formerId == member.id());
            return runsStandalone ? seen.withId(member.id()) : found;
        } catch (ProbeException failure) {
            Observation failed = Observation.failed(address, failure).withId(member.id());
            if (failure.kind() == ProbeException.Kind.NO_RESPONSE || failure.kind() == ProbeException.Kind.REJECTED) {
                return failed;
            }
            // Try the election port too: the client address may be wrong, or a firewall may block only the client port.
            Observation fallback = isGuess
                    ? checkWithoutAddress(member)
                    : checkPort(member, member.electionAddress(), address, "client port: " + failure.getMessage());
            return fallback.state() == MemberState.UNKNOWN ? fallback : failed;
        }
    }

    private Observation checkWithoutAddress(ServerLine member) {
        return checkPort(member, member.electionAddress(), null, "its client address is not known");
    }

    /** Determines whether a member that cannot be queried is running, by connecting to one of its ports. */
    private Observation checkPort(ServerLine member, Endpoint port, @Nullable Endpoint client, String detail) {
        try {
            network.connect(port);
            return Observation.failed(client, MemberState.UNKNOWN, detail).withId(member.id());
        } catch (ProbeException failure) {
            return Observation.failed(client, failure).withId(member.id());
        }
    }

    private Observation observe(Endpoint address) {
        try {
            return probe.query(address);
        } catch (ProbeException failure) {
            return Observation.failed(address, failure);
        }
    }

    private static Observation timedOut(@Nullable Endpoint address) {
        return Observation.failed(address, MemberState.UNREACHABLE, "the query timed out");
    }

    /** Probes the selected members again, and replaces their observations. The collecting member reads its own status instead, after the others. */
    private void refresh(
            List<Observation> all,
            Predicate<Observation> selected,
            @Nullable Long self,
            @Nullable Supplier<MemberStatus> local)
            throws InterruptedException {
        List<Observation> stale = all.stream().filter(selected).toList();
        List<Observation> remote = stale.stream()
                .filter(seen -> local == null || !Objects.equals(seen.id(), self))
                .toList();
        List<Observation> fresh =
                tasks.map(remote, seen -> observe(Objects.requireNonNull(seen.address())), seen -> seen);
        for (Observation before : stale) {
            Observation after = local == null || remote.contains(before)
                    ? fresh.get(remote.indexOf(before))
                    : Observation.of(Objects.requireNonNull(before.address()), local.get(), null);
            // Ignore a response with a different id: a load balancer may have routed this query to another member.
            if (after.id() == null || after.id().equals(before.id())) {
                all.set(all.indexOf(before), after.withId(before.id()));
            }
        }
    }
}
