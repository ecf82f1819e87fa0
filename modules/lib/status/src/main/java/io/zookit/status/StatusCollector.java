package io.zookit.status;

import io.zookit.status.MemberStatus.Field;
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
        List<Observation> given = tasks.map(servers, this::observe, StatusCollector::late);
        givenAddresses.update(given);
        EnsembleConfig members = adoptConfig(given);
        if (members != null) {
            assignIds(members, given);
            List<Observation> own = tasks.map(given, seen -> givenAddresses.atOwnAddress(seen, members), seen -> seen);
            // A given address may lead to a clone of the member that responds at its own address.
            Stream<Observation> clones = given.stream()
                    .filter(seen -> !own.contains(seen) && own.stream().anyMatch(seen::isDuplicateOf));
            given = Stream.concat(own.stream(), clones).toList();
        }
        return complete(given, null, writes);
    }

    /**
     * Collects the status within a member.
     *
     * @param address the member's client address
     * @param local supplies its own status
     */
    public EnsembleStatus collect(Endpoint address, Supplier<MemberStatus> local) throws InterruptedException {
        MemberStatus own = local.get();
        Long id = own.number(Field.ID);
        Endpoint reachable = own.config()
                .map(members -> id == null ? null : members.servers().get(id))
                .map(line -> line.reachable(address))
                .orElse(address);
        return complete(List.of(Observation.of(reachable, own, null)), local, WriteCheck.NONE);
    }

    private EnsembleStatus complete(List<Observation> given, @Nullable Supplier<MemberStatus> local, WriteCheck writes)
            throws InterruptedException {
        List<Observation> all = new ArrayList<>(given);
        Long self = local == null ? null : given.get(0).id();
        int usualPort = Objects.requireNonNull(given.get(0).address()).port();
        for (int round = 0; round < DISCOVERY_ROUNDS; round++) {
            EnsembleConfig members = adoptConfig(all);
            if (members == null) {
                break;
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
                    member -> late(book.find(member).orElse(null)).withId(member.id())));
        }
        discoverOtherQuorums(all, usualPort);
        Map<Endpoint, WriteCheck.Result> written = checkWrites(all, writes);
        // If a probe has timed out, query the responding members again: an election may have begun or ended during the
        // wait.
        // A write also updates the digest comparison.
        if (!written.isEmpty() || all.stream().anyMatch(seen -> seen.state() == MemberState.UNREACHABLE)) {
            refresh(all, Observation::responded, self, local);
        }
        // Query lagging members again. Under load, a member that was queried before its leader appears to lag; querying
        // the member after the leader shows only real lag.
        Optional<Observation> leader = Assessment.leader(all);
        if (leader.isPresent()) {
            refresh(
                    all,
                    seen -> seen.serves() && Assessment.lag(seen, leader.get()).orElse(0L) > 0,
                    self,
                    local);
        }
        all.replaceAll(seen -> seen.withWrite(written.getOrDefault(seen.address(), WriteCheck.Result.NOT_CHECKED)));
        List<Observation> completed = tasks.map(all, probe::relayed, seen -> seen);
        EnsembleConfig reference = adoptConfig(completed);
        List<Observation> checked =
                tasks.map(completed, seen -> ServerLineCheck.checkAlias(seen, reference, network), seen -> seen);
        return new Assessment(reference, checked, self).status(wallMillis.getAsLong());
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
            tasks
                    .map(missing(other, all), member -> discover(member, usualPort, Set.of()), member -> late(null))
                    .stream()
                    .filter(Observation::serves)
                    .forEach(all::add);
        }
    }

    /** Returns the results of the members that could be checked. */
    private Map<Endpoint, WriteCheck.Result> checkWrites(List<Observation> all, WriteCheck writes)
            throws InterruptedException {
        Map<Endpoint, Observation> byAddress = new HashMap<>();
        all.stream()
                .filter(seen -> writes != WriteCheck.NONE && seen.serves())
                .forEach(seen -> byAddress.putIfAbsent(Objects.requireNonNull(seen.address()), seen));
        List<Endpoint> serving = List.copyOf(byAddress.keySet());
        List<WriteCheck.Result> results = tasks.map(
                serving,
                server -> writes.check(
                        server, Objects.requireNonNull(byAddress.get(server)).id()),
                server -> WriteCheck.Result.TIMED_OUT);
        Map<Endpoint, WriteCheck.Result> written = new HashMap<>();
        for (int i = 0; i < serving.size(); i++) {
            if (results.get(i) != WriteCheck.Result.NOT_CHECKED) {
                written.put(serving.get(i), results.get(i));
            }
        }
        return written;
    }

    /** Adopts the membership that the leader uses, or else the newest one that was reported. */
    private @Nullable EnsembleConfig adoptConfig(List<Observation> all) {
        Assessment.leader(all)
                .flatMap(leader -> ServerLineCheck.reference(leader, all))
                .or(() -> all.stream()
                        .flatMap(seen -> seen.report().config().stream())
                        .max(Comparator.comparingLong(EnsembleConfig::version)))
                .ifPresent(newest -> config = newest);
        EnsembleConfig members = config;
        if (members != null) {
            book.update(members, all);
        }
        return members;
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
                .filter(seen -> seen.id() == null && !seen.hasRole("standalone"))
                .toList();
        if (anonymous.isEmpty()) {
            return;
        }
        Map<String, String> hosts = resolve(members, anonymous);
        for (Observation seen : anonymous) {
            Endpoint address = Objects.requireNonNull(seen.address());
            Predicate<Endpoint> onHost = other -> Objects.equals(hosts.get(other.host()), hosts.get(address.host()));
            List<ServerLine> candidates = missing(members, all).stream()
                    .filter(member -> addresses(member).findAny().isEmpty()
                            ? onHost.test(member.quorumAddress())
                            : addresses(member).anyMatch(known -> known.port() == address.port() && onHost.test(known)))
                    .toList();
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
        List<String> resolved = tasks.map(
                names, name -> network.resolve(name).stream().findFirst().orElse(name), name -> name);
        Map<String, String> hosts = new HashMap<>();
        for (int i = 0; i < names.size(); i++) {
            hosts.put(names.get(i), resolved.get(i));
        }
        return hosts;
    }

    /**
     * Probes a member whose address the caller did not supply. If no address is remembered for the member either,
     * assumes the client port of the first supplied address, since most ensembles use the same client port on every
     * host. Runs on a probe thread; the remembered addresses are not modified during that time.
     */
    private Observation discover(ServerLine member, int usualPort, Set<Endpoint> taken) {
        Optional<Endpoint> known = book.find(member);
        Optional<Endpoint> tlsOnly = book.securePort(member);
        if (known.isEmpty() && tlsOnly.isPresent()) {
            return checkPort(member, tlsOnly.get(), tlsOnly.get(), "its client port requires TLS");
        }
        Endpoint address = known.orElse(new Endpoint(member.quorumAddress().host(), usualPort));
        String unknown = "its client address is not known";
        if (known.isEmpty() && taken.contains(address)) {
            return checkPort(member, member.electionAddress(), null, unknown);
        }
        try {
            Observation seen = probe.query(address);
            // A response from a loopback address that has no server id may come from any member on this host.
            boolean isMember = seen.id() == null
                    ? !seen.hasRole("standalone") && (known.isPresent() || !address.isLoopback())
                    : seen.id() == member.id();
            return isMember ? seen.withId(member.id()) : checkPort(member, member.electionAddress(), null, unknown);
        } catch (ProbeException failure) {
            Observation failed = MemberProbe.failed(address, failure).withId(member.id());
            if (failure.kind() == ProbeException.Kind.NO_RESPONSE || failure.kind() == ProbeException.Kind.REJECTED) {
                return failed;
            }
            // Try the election port too: the client address may be wrong, or a firewall may block only the client port.
            Observation second = known.isPresent()
                    ? checkPort(member, member.electionAddress(), address, "client port: " + failure.getMessage())
                    : checkPort(member, member.electionAddress(), null, unknown);
            return second.state() == MemberState.UNKNOWN ? second : failed;
        }
    }

    /** Determines whether a member that cannot be queried is running, by connecting to one of its ports. */
    private Observation checkPort(ServerLine member, Endpoint port, @Nullable Endpoint client, String why) {
        try {
            network.connect(port);
            return Observation.failed(client, MemberState.UNKNOWN, why).withId(member.id());
        } catch (ProbeException failure) {
            return MemberProbe.failed(client, failure).withId(member.id());
        }
    }

    private Observation observe(Endpoint address) {
        try {
            return probe.query(address);
        } catch (ProbeException failure) {
            return MemberProbe.failed(address, failure);
        }
    }

    private static Observation late(@Nullable Endpoint address) {
        return Observation.failed(address, MemberState.UNREACHABLE, "the query timed out");
    }

    /** Probes the selected members again. */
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
            Observation now = local == null || remote.contains(before)
                    ? fresh.get(remote.indexOf(before))
                    : Observation.of(Objects.requireNonNull(before.address()), local.get(), null);
            // Ignore a response with a different id: a load balancer may have routed this query to another member.
            if (now.id() == null || now.id().equals(before.id())) {
                all.set(all.indexOf(before), now.withId(before.id()));
            }
        }
    }
}
