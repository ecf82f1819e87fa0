package io.zookit.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.health.EnsembleStatus.Health;
import io.zookit.memberstatus.Election;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.memberstatus.MemberStatus.Digest;
import io.zookit.memberstatus.MemberStatus.Role;
import io.zookit.memberstatus.Network;
import io.zookit.memberstatus.ProbeException;
import io.zookit.memberstatus.ProbeException.Kind;
import io.zookit.memberstatus.WriteCheck;
import io.zookit.wire.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class StatusCollectorTest {
    private static final String CLASSIC =
            "server.1=zk1:2888:3888:participant\nserver.2=zk2:2888:3888:participant\nserver.3=zk3:2888:3888:participant\nversion=0";
    private static final String NOT_SERVING = "This ZooKeeper instance is not currently serving requests\n";
    private static final long ZXID = 0x500000010L;

    private final FakeNetwork network = new FakeNetwork();
    private final Map<Endpoint, MembershipLookup.Identity> sessions = new ConcurrentHashMap<>();
    private final StatusCollector collector =
            new StatusCollector(network, server -> Optional.ofNullable(sessions.get(server)), Thread::new, () -> 7);

    private interface Server {
        String respond(String command) throws ProbeException;
    }

    /** Refuses connections to every address without a server. */
    private static final class FakeNetwork implements Network {
        final Map<String, Server> servers = new ConcurrentHashMap<>();
        final Set<String> unreachableHosts = ConcurrentHashMap.newKeySet();
        final Set<String> commands = ConcurrentHashMap.newKeySet();

        @Override
        public String request(Endpoint server, String command) throws ProbeException {
            connect(server);
            commands.add(command);
            return servers.get(server.toString()).respond(command);
        }

        @Override
        public void connect(Endpoint server) throws ProbeException {
            if (unreachableHosts.contains(server.host())) {
                throw new ProbeException(Kind.NO_CONNECTION, "no connection");
            }
            if (!servers.containsKey(server.toString())) {
                throw new ProbeException(Kind.REFUSED, "connection refused");
            }
        }

        @Override
        public List<String> resolve(String host) {
            return List.of(host.replace("zk", "10.0.0."));
        }

        @Override
        public boolean isLocal(String address) {
            return address.equals("localhost") || address.equals("10.0.0.1");
        }

        @Override
        public boolean isSecure() {
            return false;
        }

        @Override
        public int timeoutMillis() {
            return 10_000;
        }
    }

    private static MembResponse leaderless(long id) {
        return new MembResponse()
                .set("id", id)
                .set("state", MemberState.LEADERLESS)
                .set("zxid", ZXID)
                .config(CLASSIC);
    }

    private static MembResponse serving(long id, String role) {
        return leaderless(id)
                .set("state", MemberState.SERVING)
                .set("role", role)
                .set("epoch", 5);
    }

    /** Puts a server with the given status at an address, replacing any server that is there. */
    private void addZookit(String address, MembResponse builder) {
        MemberStatus status = builder.build();
        String srvr = status.role() == null ? NOT_SERVING : "Zookeeper version: 3.9.6-zookit-1, built on\n";
        network.servers.put(address, command -> command.equals("srvr") ? srvr : status.format());
    }

    private void addApache(int id, String mode, String zxid) {
        String srvr =
                "Zookeeper version: 3.9.6-abc, built on\nConnections: 4\nZxid: " + zxid + "\nMode: " + mode + "\n";
        network.servers.put(
                "zk" + id + ":2181",
                command -> command.equals("srvr")
                        ? srvr
                        : command + " is not executed because it is not in the whitelist.\n");
        sessions.put(new Endpoint("zk" + id, 2181), new MembershipLookup.Identity(id, CLASSIC, null));
    }

    private void addHealthyEnsemble() {
        addZookit("zk1:2181", serving(1, "follower"));
        addZookit("zk2:2181", serving(2, "leader"));
        addZookit("zk3:2181", serving(3, "follower"));
    }

    @Test
    void anUndersizedVoterIsReportedAndDoesNotCountTowardTheFaultTolerance() throws InterruptedException {
        addHealthyEnsemble();
        addZookit("zk2:2181", serving(2, "leader").peer(3, "undersized", true));
        EnsembleStatus status = collect("zk1:2181");
        assertEquals(EnsembleStatus.Health.DEGRADED, status.health());
        assertEquals(0, status.faultTolerance());
        assertProblems(
                status,
                "Server 3 has a heap that is too small for the data, and does not count toward the fault"
                        + " tolerance.");
    }

    @Test
    void expiredAndExpiringCertificatesAreReported() throws InterruptedException {
        addHealthyEnsemble();
        addZookit(
                "zk1:2181",
                serving(1, "follower").set("certificate_seconds", 3 * 86_400).set("renewal_seconds", -1));
        assertProblems(collect("zk1"), "Server 1 has a certificate that expires in 3 days.");
        assertEquals(1, collect("zk1").faultTolerance());
        addZookit("zk1:2181", serving(1, "follower").set("quorum_certificate_seconds", -1));
        assertEquals(Health.DEGRADED, collect("zk1").health());
        assertEquals(0, collect("zk1").faultTolerance());
    }

    @Test
    void onlyARejectedCertificateInUseLowersTheFaultTolerance() throws InterruptedException {
        addHealthyEnsemble();
        MembResponse member =
                serving(1, "follower").set("alarms", "certificate_problem").set("plugin_warnings", "the cause");
        addZookit("zk1:2181", member);
        assertProblems(collect("zk1"), "Server 1 has a certificate problem: the cause.");
        assertEquals(1, collect("zk1").faultTolerance());
        addZookit("zk1:2181", member.set("alarms", "certificate_problem,quorum_certificate_rejected"));
        assertEquals(0, collect("zk1").faultTolerance());
        assertTrue(collect("zk1").electionLosesMember());
    }

    @Test
    void aMemberThatCannotCompleteAWriteDoesNotCount() throws InterruptedException {
        addHealthyEnsemble();
        EnsembleStatus status = collector.collect(
                Endpoint.parseAll("zk1"),
                (server, id) -> id == 3 ? WriteCheck.Result.TIMED_OUT : WriteCheck.Result.COMPLETED);
        assertProblems(status, "Server 3 did not complete a write in time.");
        assertEquals(0, status.faultTolerance());
    }

    @Test
    void slowLogsDegradeAndAStalledQuorumIsUnavailable() throws InterruptedException {
        addHealthyEnsemble();
        addZookit("zk1:2181", serving(1, "follower").set("log_stall_millis", 60_000));
        addZookit("zk3:2181", serving(3, "follower").set("log_stall_millis", 3_000));
        assertEquals(Health.DEGRADED, collect("zk1").health());
        addZookit("zk3:2181", serving(3, "follower").set("log_stall_millis", 60_000));
        assertEquals(Health.UNAVAILABLE, collect("zk1").health());
    }

    @Test
    void silentFollowersThatTheLeaderIsConnectedToAreOnlySlow() throws InterruptedException {
        network.unreachableHosts.addAll(List.of("zk1", "zk3"));
        addZookit("zk2:2181", serving(2, "leader").peer(1, "connected", true));
        assertEquals(Health.DEGRADED, collect("zk2").health());
        assertEquals(0, collect("zk2").faultTolerance());
        addZookit("zk2:2181", serving(2, "leader").peer(1, "connected", false));
        assertEquals(Health.UNAVAILABLE, collect("zk2").health());
    }

    @Test
    void theLeaderHasDivergedOnlyIfAMajorityAgreesAgainstIt() throws InterruptedException {
        addHealthyEnsemble();
        addZookit("zk1:2181", serving(1, "follower").set("digest", Digest.MISMATCH));
        addZookit("zk3:2181", serving(3, "follower").set("digest", Digest.MISMATCH));
        assertEquals(List.of(true, false, true), divergedFlags(collect("zk1")));
        addZookit(
                "zk2:2181",
                serving(2, "leader").peer(1, "digest_majority", true).peer(3, "digest_majority", true));
        assertEquals(List.of(false, true, false), divergedFlags(collect("zk1")));
    }

    private EnsembleStatus collect(String servers) throws InterruptedException {
        return collector.collect(Endpoint.parseAll(servers));
    }

    /** Returns {@code id:state} for each member. */
    private static String states(EnsembleStatus status) {
        return status.members().stream()
                .map(member -> member.id() + ":" + member.state().text())
                .collect(Collectors.joining(" "));
    }

    @Test
    void aCloneAtAGivenAddressIsListedBesideTheMember() throws InterruptedException {
        addHealthyEnsemble();
        addZookit("clone:2181", leaderless(3).set("wait_reason", "cannot_join"));
        EnsembleStatus status = collect("zk1,clone");
        assertEquals("1:serving 2:serving 3:serving null:leaderless", states(status));
        assertEquals(
                List.of("clone:2181 is a second server with the id 3."),
                status.problems().subList(1, 2));
    }

    @Test
    void theWildcardInAMembersOwnLineDoesNotReplaceAGivenAddress() throws InterruptedException {
        MembResponse singleMember = new MembResponse()
                .set("id", 1)
                .set("state", MemberState.SERVING)
                .set("role", Role.LEADER)
                .config("server.1=0.0.0.0:2888:3888");
        addZookit("zk2:2181", singleMember);
        addZookit("0.0.0.0:2181", singleMember);
        assertEquals("zk2:2181", collect("zk2").members().get(0).address().toString());
    }

    @Test
    void oneAddressFindsAllMembers() throws InterruptedException {
        addHealthyEnsemble();
        EnsembleStatus status = collect("zk1");
        assertEquals("1:serving 2:serving 3:serving", states(status));
        assertEquals(Health.HEALTHY, status.health());
        assertEquals(1, status.faultTolerance());
        assertEquals(2L, status.fields(List.of()).get("leader"));
    }

    private static Endpoint addressOf(long id, EnsembleStatus status) {
        return status.member(id).orElseThrow().address();
    }

    private StatusCollector collector(AddressPolicy policy) {
        return new StatusCollector(network, MembershipLookup.NONE, Thread::new, () -> 7, policy);
    }

    @Test
    void aGatewaysAddressIsReplacedWithTheMembersOwn() throws InterruptedException {
        addHealthyEnsemble();
        addZookit("localhost:2180", serving(3, "follower").peer(3, "address", "0.0.0.0:2181"));
        EnsembleStatus status = collect("localhost:2180");
        assertEquals("1:serving 2:serving 3:serving", states(status));
        assertEquals(Endpoint.of("zk3"), addressOf(3, status));

        network.servers.remove("localhost:2180");
        assertEquals(Endpoint.of("zk3"), addressOf(3, collect("localhost:2180")));
    }

    @Test
    void aForwardedPortIsKeptUnlessTheSameMemberRespondsAtItsOwnAddress() throws InterruptedException {
        addZookit("localhost:2181", serving(2, "leader"));
        assertEquals(Endpoint.of("localhost"), addressOf(2, collect("localhost")));
        addZookit("zk2:2181", serving(3, "follower"));
        assertEquals(Endpoint.of("localhost"), addressOf(2, collect("localhost")));
        addZookit(
                "zk2:2181",
                new MembResponse()
                        .set("id", 2)
                        .set("state", MemberState.LEADERLESS)
                        .config("server.2=other:1:2"));
        assertEquals(Endpoint.of("localhost"), addressOf(2, collect("localhost")));
    }

    @Test
    void anotherNameOfTheMembersOwnPortIsKept() throws InterruptedException {
        addHealthyEnsemble();
        addZookit("10.0.0.3:2181", serving(3, "follower"));
        assertEquals(Endpoint.of("10.0.0.3"), addressOf(3, collect("10.0.0.3")));
        addZookit("localhost:2181", serving(1, "follower"));
        assertEquals(Endpoint.of("localhost"), addressOf(1, collect("localhost")));

        // A gateway can use this port if the member listens on one address only.
        addZookit("localhost:2181", serving(1, "follower").peer(1, "address", "zk1:2181"));
        assertEquals(Endpoint.of("zk1"), addressOf(1, collect("localhost")));
    }

    @Test
    void aPreferredAddressIsReplacedOnceItHasLedToTwoMembers() throws InterruptedException {
        addHealthyEnsemble();
        StatusCollector preferring = collector(AddressPolicy.PREFER_GIVEN);
        StatusCollector keeping = collector(AddressPolicy.KEEP_GIVEN);
        List<Endpoint> given = Endpoint.parseAll("balancer");
        addZookit("balancer:2181", serving(2, "leader"));
        assertEquals(given.get(0), addressOf(2, preferring.collect(given)));
        assertEquals(given.get(0), addressOf(2, keeping.collect(given)));
        assertFalse(keeping.isShared(given.get(0)));

        addZookit("balancer:2181", serving(3, "follower"));
        assertEquals(Endpoint.of("zk3"), addressOf(3, preferring.collect(given)));
        assertEquals(given.get(0), addressOf(3, keeping.collect(given)));
        assertTrue(keeping.isShared(given.get(0)));
    }

    @Test
    void aMemberThatHasLeftTheGivenAddressIsFoundAtItsNewOne() throws InterruptedException {
        addHealthyEnsemble();
        StatusCollector preferring = collector(AddressPolicy.PREFER_GIVEN);
        List<Endpoint> given = Endpoint.parseAll("10.9.9.9");
        addZookit("10.9.9.9:2181", serving(3, "follower"));
        preferring.collect(given);
        network.servers.remove("10.9.9.9:2181");
        assertEquals("1:serving 2:serving 3:serving", states(preferring.collect(given)));
    }

    @Test
    void publishedAddressesFindMembersOnOtherPorts() throws InterruptedException {
        addZookit(
                "zk1:2181",
                serving(1, "leader").peer(2, "address", "0.0.0.0:2182").peer(3, "address", "zk3:2183"));
        addZookit("zk2:2182", serving(2, "follower"));
        EnsembleStatus status = collect("zk1");
        assertEquals("1:serving 2:serving 3:down", states(status));
        assertProblems(
                status,
                "Server 3 is down (connection refused). Find the cause in its log, and start it again."
                        + " If it is lost for good, see \"Replace a failed server\" in docs/operate/membership.md.");
        assertEquals(0, status.faultTolerance());
    }

    @Test
    void downUnreachableAndLeaderlessAreDistinct() throws InterruptedException {
        addZookit("zk1:2181", leaderless(1).elections(List.of(new Election(1, 3, "lost the leader", null))));
        network.unreachableHosts.add("zk3");
        EnsembleStatus status = collect("zk1");
        assertEquals("1:leaderless 2:down 3:unreachable", states(status));
        assertEquals(Health.UNAVAILABLE, status.health());
        assertNull(status.faultTolerance());
        assertEquals("lost the leader", status.elections().get(0).reason());
    }

    @Test
    void aFrozenMemberIsUnreachableWhileTheLeaderStillCountsIt() throws InterruptedException {
        addHealthyEnsemble();
        addZookit("zk2:2181", serving(2, "leader").peer(3, "connected", true));
        network.servers.put("zk3:2181", command -> {
            throw new ProbeException(Kind.NO_RESPONSE, "no response");
        });
        assertEquals("1:serving 2:serving 3:unreachable", states(collect("zk1")));
    }

    @Test
    void followersOfAFrozenLeaderAreUnavailable() throws InterruptedException {
        addHealthyEnsemble();
        network.unreachableHosts.add("zk2");
        assertEquals(Health.UNAVAILABLE, collect("zk1").health());
    }

    @Test
    void aDeposedLeaderIsNotCounted() throws InterruptedException {
        addHealthyEnsemble();
        addZookit("zk1:2181", serving(1, "leader").set("epoch", 4));
        EnsembleStatus status = collect("zk1");
        assertEquals(2L, status.leader().orElseThrow().id());
        assertFalse(status.splitBrain());
        assertProblems(status, "Server 1 also acts as a leader. If this persists, it is a split brain.");
    }

    @Test
    void anAddressThatIsDownIsAssignedByItsResolvedHost() throws InterruptedException {
        addHealthyEnsemble();
        network.servers.remove("zk3:2181");
        assertEquals("1:serving 2:serving 3:down", states(collect("10.0.0.3,zk1")));
    }

    @Test
    void aKnownAddressIsAssignedAlthoughAnotherMemberHasTheSameHost() throws InterruptedException {
        String lines = "server.1=zk1:2888:3888\nserver.2=zk1:2889:3889;2182\nserver.3=zk1:2890:3890";
        addZookit("zk1:2181", leaderless(1).config(lines));
        assertProblems(
                collect("zk1:2181,zk1:2182"),
                "Server 1 is running but has no leader.",
                "Server 2 is down (connection refused).",
                "Server 3 is down (connection refused).");
    }

    @Test
    void theEnsembleIsRememberedWhenTheGivenAddressFails() throws InterruptedException {
        addHealthyEnsemble();
        collect("zk1");
        network.servers.remove("zk1:2181");
        assertEquals("1:down 2:serving 3:serving", states(collect("zk1")));
    }

    @Test
    void healthIsUnknownIfNothingResponds() throws InterruptedException {
        assertEquals(Health.UNKNOWN, collect("zk1").health());
    }

    @Test
    void aRunningMemberWithAnUnknownPortIsNotReportedAsDown() throws InterruptedException {
        addZookit("zk1:2181", serving(1, "follower"));
        network.servers.put("zk2:3888", command -> "");
        EnsembleStatus status = collect("zk1");
        assertEquals("1:serving 2:unknown 3:down", states(status));
        assertEquals(Health.UNKNOWN, status.health());
    }

    @Test
    void aMemberUsesTheLeadersViewOfTlsOnlyPeers() throws InterruptedException {
        MembResponse localStatus = serving(1, "follower").set("leader", 2);
        for (long id = 2; id <= 3; id++) {
            localStatus.peer(id, "secure_address", "0.0.0.0:2281").peer(id, "connected", true);
        }
        network.servers.put("zk2:2281", command -> "");
        EnsembleStatus status = collector.collect(new Endpoint("0.0.0.0", 2281), localStatus::build);
        assertEquals("1:serving 2:serving 3:down", states(status));
        assertEquals(2L, status.leader().orElseThrow().id());
        assertEquals(Set.of(), network.commands);
    }

    @Test
    void apacheMembersAreIdentifiedByASession() throws InterruptedException {
        addApache(1, "follower", "0x500000007");
        addApache(2, "leader", "0x500000010");
        network.servers.put("zk3:2181", command -> command.equals("srvr") ? NOT_SERVING : "");
        EnsembleStatus status = collect("zk1");
        assertEquals("1:serving 2:serving 3:leaderless", states(status));
        assertEquals(9, status.member(1).orElseThrow().lag());
        assertEquals(3, status.member(1).orElseThrow().report().service().clients());
    }

    @Test
    void servingApacheMembersReceiveNoUnknownCommand() throws InterruptedException {
        addApache(1, "follower", "0x400000007");
        addApache(2, "leader", "0x500000000");
        addApache(3, "follower", "0x400000007");
        assertEquals(0, collect("zk3").member(3).orElseThrow().lag());
        assertFalse(network.commands.contains(MemberStatus.COMMAND));
    }

    @Test
    void aServerThatLoadsItsDataIsStarting() throws InterruptedException {
        addHealthyEnsemble();
        network.servers.put("zk3:2181", command -> NOT_SERVING + "loading\u001b[2J 40%\n");
        assertProblems(collect("zk1"), "Server 3 is starting (loading?[2J 40%).");
    }

    @Test
    void aStandbyIsNoProblemWhileTheOwnerOfTheDatabaseServes() throws InterruptedException {
        addZookit(
                "zk1:2181",
                new MembResponse()
                        .set("state", MemberState.SERVING)
                        .set("role", "standalone")
                        .set("database", "db"));
        network.servers.put("zk2:2181", command -> NOT_SERVING + "standby\n");
        EnsembleStatus status = collect("zk1,zk2");
        assertEquals(Health.HEALTHY, status.health());
        assertEquals(MemberState.STANDBY, status.members().getLast().state());
        assertEquals("The server is standalone, and a standby takes over if it fails.", status.summary());

        status = collect("zk2");
        assertEquals(Health.UNKNOWN, status.health());
        assertProblems(status, "zk2:2181 is a standby, but no listed server has the lease of its database.");

        network.servers.put("zk2:2181", command -> NOT_SERVING + "waiting for its database\n");
        status = collect("zk1,zk2,zk3");
        assertEquals(Health.DEGRADED, status.health());
        assertProblems(
                status, "zk2:2181 is starting (waiting for its database).", "zk3:2181 is down (connection refused).");
    }

    @Test
    void resourceProblemsDegradeTheHealth() throws InterruptedException {
        addHealthyEnsemble();
        addZookit(
                "zk1:2181",
                serving(1, "follower").set("digest", Digest.MISMATCH).set("disk_headroom_bytes", 0));
        addZookit(
                "zk3:2181", serving(3, "follower").set("heap_headroom_bytes", 9).set("heap_limit_bytes", 100));
        EnsembleStatus status = collect("zk1");
        assertEquals(Health.DEGRADED, status.health());
        assertProblems(
                status,
                "Server 1 has a digest mismatch: its data differs from the leader's.",
                "Server 1 has a full disk and rejects writes.",
                "Server 3 has a nearly full heap.");
    }

    @Test
    void theSummaryShowsWhenEveryDiskIsFull() throws InterruptedException {
        addHealthyEnsemble();
        addZookit("zk1:2181", serving(1, "follower").set("disk_headroom_bytes", 0));
        addZookit("zk2:2181", serving(2, "leader").set("disk_headroom_bytes", 0));
        assertEquals(
                "3 of 3 voters are serving. The ensemble tolerates no further failure.",
                collect("zk1").summary());

        addZookit("zk3:2181", serving(3, "follower").set("disk_headroom_bytes", 0));
        EnsembleStatus status = collect("zk1");
        assertEquals(Health.DEGRADED, status.health());
        assertEquals("Writes that add data are rejected: every serving member has a full disk.", status.summary());
    }

    @Test
    void eachElectionIsListedOnceWithItsWinner() throws InterruptedException {
        addHealthyEnsemble();
        Election first = new Election(1, 10, "startup", new Election.Result(5, 4, null));
        Election rejoin = new Election(1, 900, "lost the connection", new Election.Result(5, 5, null));
        Election won = new Election(2, 100, "transfer, as requested", new Election.Result(20, 5, 2L));
        addZookit("zk1:2181", serving(1, "follower").elections(List.of(first, rejoin)));
        addZookit("zk2:2181", serving(2, "leader").elections(List.of(won)));
        assertEquals(List.of(won), collect("zk1").elections());
    }

    /** Returns the report of a member that withholds its details. */
    private static MembResponse restricted(long id, String role) {
        return new MembResponse()
                .set("id", id)
                .set("state", MemberState.SERVING)
                .set("role", role)
                .set("epoch", 5);
    }

    @Test
    void withheldFiguresCauseTheSameFindings() throws InterruptedException {
        addHealthyEnsemble();
        for (String field : List.of(
                "disk_headroom_bytes",
                "heap_headroom_bytes",
                "certificate_seconds",
                "quorum_certificate_seconds",
                "renewal_seconds")) {
            for (long value : List.of(0L, 1L, 1L << 40)) {
                MembResponse details =
                        serving(3, "follower").set("heap_limit_bytes", 100).set(field, value);
                addZookit("zk3:2181", details);
                EnsembleStatus open = collect("zk1");
                addZookit("zk3:2181", withheld(details));
                EnsembleStatus withheld = collect("zk1");
                assertFalse(value == 0 && withheld.health() == Health.HEALTHY, withheld::toString);
                assertEquals(open.problems(), withheld.problems());
                assertEquals(open.faultTolerance(), withheld.faultTolerance());
                assertFalse(withheld.member(3).orElseThrow().report().format().contains(field));
            }
        }
    }

    private static MembResponse withheld(MembResponse complete) {
        MembResponse response = new MembResponse();
        complete.build()
                .withoutDetails()
                .format()
                .lines()
                .map(line -> line.split("=", 2))
                .forEach(parts -> response.set(parts[0], parts[1]));
        return response;
    }

    @Test
    void unknownValuesAreNotHealthy() throws InterruptedException {
        addZookit("zk1:2181", restricted(1, "follower").set("alarms", ""));
        addZookit("zk2:2181", restricted(2, "leader").set("alarms", ""));
        assertEquals(Health.UNKNOWN, collect("zk1,zk2").health());

        addHealthyEnsemble();
        addZookit("zk3:2181", restricted(3, "follower").set("alarms", "newer"));
        assertProblems(collect("zk1"), "Server 3 reports the alarm newer.");
        addZookit("zk3:2181", restricted(3, "follower").set("alarms", "plugin_not_ready"));
        assertEquals(Health.DEGRADED, collect("zk1").health());
        assertProblems(collect("zk1"), "Server 3 fails a readiness check; see its /readyz.");
    }

    @Test
    void twoLeadersWithAQuorumEachAreASplitBrain() throws InterruptedException {
        addHealthyEnsemble();
        addZookit("zk1:2181", restricted(1, "leader").set("epoch", 1005).config("server.1=zk1:2888:3888"));
        for (String servers : List.of("zk1,zk2,zk3", "zk1,zk2", "zk1,zk3", "zk2", "zk3")) {
            EnsembleStatus status = collect(servers);
            assertEquals(Health.UNAVAILABLE, status.health(), servers);
            assertEquals(true, status.fields(List.of()).get("split_brain"));
            assertNull(status.faultTolerance());
            assertProblems(
                    status,
                    "Server 1 leads the servers [1] in epoch 1005, at zk1:2181.",
                    "Server 2 leads the servers [2, 3] in epoch 5, at zk2:2181.");
            status.members().forEach(member -> assertNull(member.detail(), servers));
        }
        network.unreachableHosts.add("zk3");
        assertFalse(collect("zk2").splitBrain());
        assertEquals(
                Health.UNAVAILABLE,
                collector
                        .collect(Endpoint.parseAll("zk2"), (server, id) -> WriteCheck.Result.COMPLETED)
                        .health());
    }

    private StatusCollector relaying(LongFunction<Optional<MemberStatus>> statuses) {
        MembershipLookup lookup = new MembershipLookup() {
            @Override
            public Optional<Identity> identify(Endpoint server) {
                return Optional.empty();
            }

            @Override
            public Optional<MemberStatus> relayed(long serverId) {
                return statuses.apply(serverId);
            }
        };
        return new StatusCollector(network, lookup, Thread::new, () -> 7);
    }

    @Test
    void onlyAMemberRequestsWithheldDetailsThroughTheOthers() throws InterruptedException {
        addHealthyEnsemble();
        addZookit("zk3:2181", restricted(3, "follower"));
        Set<Long> requested = ConcurrentHashMap.newKeySet();
        StatusCollector relaying = relaying(serverId -> {
            requested.add(serverId);
            return Optional.empty();
        });

        relaying.collect(Endpoint.parseAll("zk1"));
        assertEquals(Set.of(), requested);

        relaying.collect(Endpoint.of("zk1"), serving(1, "follower")::build);
        assertEquals(Set.of(3L), requested);
    }

    @Test
    void aRelayedStatusDoesNotHideThatTheMemberRejectsTheTool() throws InterruptedException {
        String alert = "TLS failed: Received fatal alert: unknown_ca";
        addHealthyEnsemble();
        network.servers.put("zk3:2181", _ -> {
            throw new ProbeException(Kind.REJECTED, alert);
        });
        StatusCollector relaying =
                relaying(serverId -> Optional.of(serving(serverId, "follower").build()));

        EnsembleStatus ofTool = relaying.collect(Endpoint.parseAll("zk1"));
        assertEquals(alert, ofTool.members().getLast().detail());

        EnsembleStatus ofMember = relaying.collect(Endpoint.of("zk1"), serving(1, "follower")::build);
        assertNull(ofMember.members().getLast().detail());
    }

    @Test
    void settingsThatDifferAreAProblemEvenIfTheirNamesAreWithheld() throws InterruptedException {
        addHealthyEnsemble();
        MembResponse details = serving(3, "follower").set("differing_settings", "skipACL (server 1)");
        addZookit("zk3:2181", details);
        assertProblems(collect("zk1"), "Server 3 differs from other members in skipACL (server 1).");

        addZookit("zk3:2181", withheld(details));
        assertEquals(Health.DEGRADED, collect("zk1").health());
    }

    @Test
    void failingPurgeIsAProblemEvenIfTheDetailsAreWithheld() throws InterruptedException {
        addHealthyEnsemble();
        addZookit("zk3:2181", restricted(3, "follower").set("alarms", "purge_failing"));
        EnsembleStatus status = collect("zk1");
        assertEquals(Health.DEGRADED, status.health());
        assertTrue(status.problems().get(0).startsWith("Server 3 cannot purge"), status.problems()::toString);
    }

    @Test
    void withoutTheMembershipOnlyThreeAddressesShowAnOutage() throws InterruptedException {
        addZookit(
                "zk1:2181",
                restricted(1, null).set("state", MemberState.LEADERLESS).set("alarms", ""));
        assertEquals(Health.UNKNOWN, collect("zk1").health());
        assertEquals(Health.UNKNOWN, collect("zk1,zk2").health());
        assertEquals(Health.UNAVAILABLE, collect("zk1,zk2,zk3").health());

        network.servers.put("zk1:2181", command -> NOT_SERVING + "loading\n");
        assertEquals(Health.UNKNOWN, collect("zk1").health());
    }

    @Test
    void aLeaderWithoutTheMembershipIsNotMistakenForTheEnsemble() throws InterruptedException {
        addZookit("zk1:2181", restricted(1, "leader").set("alarms", ""));
        EnsembleStatus status =
                collector.collect(Endpoint.parseAll("zk1"), (server, id) -> WriteCheck.Result.TIMED_OUT);
        assertEquals(Health.UNKNOWN, status.health());
        assertTrue(status.problems().contains("Server 1 did not complete a write in time."));
    }

    @Test
    void aLeaderlessMemberReportsNoOutageWhileItsTlsOnlyPeersMayServe() throws InterruptedException {
        MembResponse localStatus = leaderless(1);
        for (long id = 2; id <= 3; id++) {
            localStatus.peer(id, "secure_address", "0.0.0.0:2281");
            network.servers.put("zk" + id + ":2281", command -> "");
        }
        Endpoint address = new Endpoint("0.0.0.0", 2281);
        assertEquals(
                Health.UNKNOWN, collector.collect(address, localStatus::build).health());
        network.servers.remove("zk3:2281");
        assertEquals(
                Health.UNAVAILABLE,
                collector.collect(address, localStatus::build).health());
    }

    @Test
    void aChangeReliesOnUnreliableVotersOnlyIfTheQuorumAlreadyDoes() throws InterruptedException {
        addHealthyEnsemble();
        addZookit("zk2:2181", serving(2, "leader").peer(3, "undersized", true));
        assertEquals(Set.of(1L, 2L), collect("zk1").dependable());
        addZookit("zk1:2181", serving(1, "follower").set("disk_headroom_bytes", 0));
        assertEquals(Set.of(1L, 2L, 3L), collect("zk1").dependable());
    }

    private static void assertProblems(EnsembleStatus status, String... expected) {
        assertEquals(List.of(expected), status.problems());
    }

    private static List<Boolean> divergedFlags(EnsembleStatus status) {
        return status.members().stream().map(EnsembleStatus.Member::diverged).toList();
    }
}
