package io.zookit.assembly.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.assembly.faults.FaultSchedule.MemberPlan;
import io.zookit.assembly.faults.FaultSchedule.Option;
import io.zookit.assembly.faults.FaultSchedule.Software;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.GatewayProcess;
import io.zookit.assembly.fixture.Ledger;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.ProductionSecurity;
import io.zookit.assembly.fixture.SlowDisk;
import io.zookit.assembly.fixture.Timing;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.assembly.fixture.Znodes;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.ConnectionLossException;
import org.apache.zookeeper.ZooDefs.Ids;

/** One run of the fault suite: the ensemble of a {@link FaultSchedule}, its {@link Workload}, and the availability checks for each step. */
public final class FaultRun implements AutoCloseable {
    private static final int LEDGER_WRITES_PER_STEP = 100;

    /** Assertions of a scenario. */
    public interface Check {
        void run() throws Exception;
    }

    private final FaultSchedule schedule;
    private final Path directory;
    private final Ensemble ensemble;
    private final List<String> journal = new ArrayList<>();
    private Optional<SlowDisk> disks = Optional.empty();
    private Optional<Ledger> ledger = Optional.empty();
    private Optional<GatewayTwins> twins = Optional.empty();
    private Workload workload;
    private DataFaults dataFaults;

    FaultRun(FaultSchedule schedule, Path directory) {
        this.schedule = schedule;
        this.directory = directory;
        this.ensemble = Ensemble.of(
                directory,
                schedule.members().stream()
                        .map(plan -> plan.software() == Software.APACHE ? Member.Kind.APACHE : Member.Kind.OURS)
                        .toArray(Member.Kind[]::new));
    }

    public Ensemble ensemble() {
        return ensemble;
    }

    /** Starts the members and the clients. */
    public void start() throws Exception {
        startMembers();
        if (schedule.has(Fault.Kind::damagesAFile)) {
            electLeaderWithData();
        }
        startClients();
    }

    /** ZooKeeper reports only the zxid with which it was elected, so its first leader looks as if it had lost its data. A repair would wait. */
    private void electLeaderWithData() throws Exception {
        Member leader = ensemble.awaitLeader();
        if (leader.kind() == Member.Kind.APACHE) {
            Client.connect(leader.connectString(), Ledger.SESSION_TIMEOUT_MILLIS)
                    .close();
            leader.kill();
            leader.startAgain();
            ensemble.awaitAll();
        }
    }

    /** Executes the steps of the schedule, and returns the disruption of each. */
    List<Disruption> executeSchedule() throws Exception {
        List<Disruption> disruptions = new ArrayList<>();
        for (FaultStep step : schedule.steps()) {
            disruptions.add(execute(step));
        }
        return disruptions;
    }

    /**
     * Starts all members and waits until they serve.
     *
     * @param first members that elect a leader before the others start
     */
    void startMembers(int... first) throws Exception {
        configure();
        for (int id : first) {
            start(ensemble.member(id));
        }
        if (first.length > 0) {
            ensemble.awaitAll();
        }
        for (Member member : ensemble.members()) {
            if (!member.lives()) {
                start(member);
            }
        }
        ensemble.awaitAll();
    }

    private void configure() throws Exception {
        ensemble.with(schedule.timing()).with("snapCount=500", "autopurge.purgeInterval=1", "preAllocSize=1024");
        if (SlowDisk.isAvailable()) {
            disks = Optional.of(SlowDisk.install(directory, ensemble.members()));
        }
        if (schedule.has(Option.OBSERVER_MASTERS)) {
            ensemble.atSeparateAddresses().with("observerMasterPort=" + Ports.free());
        }
        if (schedule.has(Option.PRODUCTION)) {
            ensemble.useProduction(new ProductionSecurity(
                    directory.resolve("keys"), ensemble.members().size()));
        }
        if (schedule.has(Option.LINKS)) {
            ensemble.linked();
        }
        if (schedule.has(Option.RECONFIGURATION)) {
            ensemble.with("reconfigEnabled=true");
        }
        if (schedule.has(Option.LOCAL_SESSIONS)) {
            ensemble.with("localSessionsEnabled=true", "localSessionsUpgradingEnabled=true");
        }
        if (schedule.has(Option.READ_ONLY_MODE)) {
            ensemble.started("-Dreadonlymode.enabled=true");
        }
        if (schedule.has(Fault.Kind::needsOperator)) {
            ensemble.with(EnsembleOperator.SUPERUSER);
        }
        List<Member> voters = new ArrayList<>();
        for (Member member : ensemble.members()) {
            member.enableApacheLog();
            if (schedule.plan(member).software() == Software.OTHER) {
                member.runs(Distribution.other().orElseThrow());
            }
            if (schedule.plan(member).observer()) {
                ensemble.observer(member.id());
            } else {
                voters.add(member);
            }
        }
        if (voters.stream().anyMatch(voter -> schedule.plan(voter).weight() != 1)) {
            ensemble.with(
                    voters.stream().map(voter -> "" + voter.id()).collect(Collectors.joining(":", "group.1=", "")));
            voters.forEach(voter -> ensemble.with(
                    "weight." + voter.id() + "=" + schedule.plan(voter).weight()));
        }
    }

    private void start(Member member) throws IOException {
        MemberPlan plan = schedule.plan(member);
        List<String> lines = new ArrayList<>();
        if (plan.software() != Software.APACHE) {
            lines.add("plugin.storage=" + plan.storage());
            if (plan.software() == Software.BUILD && schedule.timing() == Timing.CHECK) {
                lines.add("repair.checkIntervalSeconds=1");
            }
            if (plan.storage().equals("mapdb") && schedule.timing() == Timing.COMPARISON && disks.isPresent()) {
                // With simulated syncs, ZooKeeper never waits for the real disk. Direct writes would.
                lines.add("storage.mapdb.directWrites=no");
            }
            if (schedule.has(Option.LONG_HEARTBEAT_TIMEOUT)) {
                lines.add("consensus.zab.heartbeatTimeout=3000");
            }
        }
        ensemble.start(member.id(), lines.toArray(String[]::new));
    }

    /** Starts the workload, and waits until every member has completed a write. */
    void startClients() throws Exception {
        if (schedule.has(Option.PRODUCTION)
                || schedule.members().stream().allMatch(plan -> plan.software() == Software.BUILD)) {
            Waiting.until(this::protectData, () -> "the data is protected");
        }
        workload = Workload.start(ensemble, schedule.timing(), schedule.has(Option.LOCAL_SESSIONS), schedule.seed());
        dataFaults = new DataFaults(schedule, ensemble, workload, this::record);
        if (GatewayProcess.isRequested()) {
            twins = Optional.of(new GatewayTwins(directory, ensemble, schedule.seed() % 3 == 0));
            workload.addGatewayClients(twins.get().gateway().port(), schedule.seed());
        }
        workload.awaitWrites(ensemble.members());
    }

    /** Makes the members prove their membership, by TLS or else by challenges. Returns false if an election has closed the connection. */
    private boolean protectData() throws Exception {
        try (Client client = ensemble.client()) {
            if (schedule.has(Option.PRODUCTION)) {
                client.zk().setACL("/", Ids.CREATOR_ALL_ACL, -1);
            } else {
                client.zk().create("/protected", null, Znodes.PROTECTED, CreateMode.PERSISTENT_SEQUENTIAL);
            }
            return true;
        } catch (ConnectionLossException closed) {
            return false;
        }
    }

    /** Adds clients that use ZooKeeper's Java library and write as fast as they can. Each later step starts during a burst of their writes. */
    public void addLedger(String connectString, int clients) throws Exception {
        ledger = Optional.of(Ledger.start(connectString, clients));
    }

    /** Injects the faults of a step, ends them, and waits until every member has completed a write. */
    public Disruption execute(FaultStep step) throws Exception {
        return execute(step, () -> {});
    }

    /** Executes a step, with an additional check just before its faults end. */
    public Disruption execute(FaultStep step, Check duringFaults) throws Exception {
        if (ledger.isPresent()) {
            ledger.get().awaitMore(LEDGER_WRITES_PER_STEP, ensemble);
        }
        if (twins.isPresent()) {
            twins.get().start(step);
        }
        Member leader = ensemble.awaitLeader();
        checkSessions(workload.disruption().endPeriod(), List.of());
        workload.histories().allowStaleSyncs(leader.kind() == Member.Kind.APACHE && !killsOnly(step));
        boolean keepsConnections = mustKeepConnections(step, leader);
        workload.forbidDisconnects(keepsConnections);
        FaultInjector injector = new FaultInjector(
                schedule, ensemble, new EnsembleOperator(ensemble, workload), disks, dataFaults, leader);
        for (Fault fault : step.faults()) {
            record("Injecting a fault: " + fault + "; server " + leader.id() + " leads");
            record("Affected servers: " + injector.inject(fault));
        }
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(step.millis());
        workload.await(() -> System.nanoTime() - end >= 0, () -> "the step ends");
        if (step.awaitsProgress()) {
            List<Member> healthy = injector.healthyMembers();
            record("Waiting for writes at servers "
                    + healthy.stream().map(Member::id).toList());
            workload.awaitWrites(healthy);
        }
        if (keepsConnections) {
            workload.awaitReads(ensemble.members());
            workload.forbidDisconnects(false);
        }
        duringFaults.run();

        record("Ending the faults");
        injector.repair();
        for (Member member : ensemble.members()) {
            workload.await(member::serves, () -> "server " + member.id() + " serves after the faults have ended");
        }
        workload.awaitWrites(ensemble.members());
        workload.histories().allowStaleSyncs(false);
        if (twins.isPresent()) {
            twins.get().compare();
        }
        List<String> gatewayDisconnects = workload.takeGatewayDisconnects();
        Disruption disruption = workload.disruption().endPeriod();
        if (disruption.disconnects().isEmpty()) {
            // Whichever member the gateway has used, its residents are the direct twins of the gateway's clients.
            assertEquals(List.of(), gatewayDisconnects, "Only clients of the gateway were disconnected");
        }
        record("Recovered: " + disruption);
        checkSessions(disruption, injector.healthyMembers());
        return disruption;
    }

    private static boolean killsOnly(FaultStep step) {
        return step.faults().stream().allMatch(fault -> fault.kind() == Fault.Kind.KILL);
    }

    /**
     * Returns whether no client may be disconnected during a step. An Apache ZooKeeper leader disconnects its followers if a write is pending for
     * {@code syncLimit}. An earlier release and a needless election may also disconnect clients.
     */
    private boolean mustKeepConnections(FaultStep step, Member leader) {
        return step.keepsConnections()
                && leader.kind() == Member.Kind.OURS
                && schedule.timing() == Timing.CHECK
                && schedule.has(Option.LONG_HEARTBEAT_TIMEOUT)
                && schedule.members().stream().noneMatch(plan -> plan.software() == Software.OTHER);
    }

    /** Checks that no global session was lost, and no local session of a healthy member. A comparison only counts the sessions. */
    private void checkSessions(Disruption disruption, List<Member> healthy) {
        if (schedule.timing() == Timing.CHECK) {
            // Local sessions also end with read-only mode, and on other servers in every election.
            boolean keepsLocal = !schedule.isMixed() && !schedule.has(Option.READ_ONLY_MODE);
            List<Disruption.LostSession> lost = disruption.lostSessions().stream()
                    .filter(session -> !session.local() || (keepsLocal && healthy.contains(session.home())))
                    .toList();
            assertEquals(List.of(), lost, "Sessions were lost");
        }
    }

    /** Stops the clients, checks their histories, and checks that all members have the same tree. Returns the number of checked operations. */
    long finish() throws Exception {
        record("Checking the histories and the trees");
        if (ledger.isPresent()) {
            ledger.get().awaitMore(LEDGER_WRITES_PER_STEP, ensemble);
            ledger.get().stop(ensemble);
        }
        long operations = workload.stopAndCheck();
        twins.ifPresent(used -> System.out.printf("seed-%d: %s%n", schedule.seed(), used.summary()));
        if (ledger.isPresent()) {
            ensemble.assertHolds(ledger.get(), "At the end");
        } else {
            ensemble.assertConsistent("At the end");
        }
        dataFaults.assertNoUnexplainedReports();
        awaitIdleAccounts();
        return operations;
    }

    private void awaitIdleAccounts() throws Exception {
        for (Member member : ensemble.members()) {
            if (member.lives() && member.runsThisBuild()) {
                Waiting.until(
                        () -> member.word("mntr").contains("zk_request_memory_bytes\t0\n"),
                        () -> "server " + member.id() + " releases the memory of all requests\n" + member.word("mntr"));
            }
        }
    }

    /** Returns a line for each fault that has changed a member's files, with the member's reaction. */
    List<String> dataFaultOutcomes() {
        return dataFaults.outcomes();
    }

    private void record(String event) {
        journal.add(LocalTime.now() + " " + event);
    }

    /** Returns the events of the run, with times that match those in the members' logs. */
    List<String> journal() {
        return journal;
    }

    /** Writes the output of each member to {@code server-N.log}. */
    void writeLogs() throws IOException {
        if (twins.isPresent()) {
            Files.writeString(
                    directory.resolve("gateway.log"),
                    twins.get().gateway().process().text());
        }
        for (Member member : ensemble.members()) {
            Files.writeString(directory.resolve("server-" + member.id() + ".log"), member.text());
        }
    }

    @Override
    public void close() throws IOException {
        try (ensemble) {
            ledger.ifPresent(Ledger::close);
            if (twins.isPresent()) {
                twins.get().close();
            }
            if (workload != null) {
                workload.close();
            }
        }
    }
}
