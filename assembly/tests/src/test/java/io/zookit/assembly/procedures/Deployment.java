package io.zookit.assembly.procedures;

import io.zookit.assembly.fixture.Application;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.ProductionSecurity;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.assembly.fixture.Znodes;
import io.zookit.assembly.procedures.Procedure.Action;
import io.zookit.assembly.procedures.Procedure.Option;
import io.zookit.wire.WaitReason;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;

/** The servers on which a procedure runs, and their application. */
final class Deployment implements AutoCloseable {
    /** How long an operator waits for a server that may have no quorum, before continuing. */
    private static final Duration OPERATOR_TIMEOUT = Duration.ofSeconds(15);

    /** How long a reason must persist before the operator acts. Members that have just started may still end the wait. */
    private static final Duration LASTING_WAIT = Duration.ofSeconds(4);

    /** Each check queries every server, which slows down those that are starting. */
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(150);

    private static final Set<WaitReason> CONFLICTS =
            Set.of(WaitReason.CONFLICT_WITH_LEADER, WaitReason.CONFLICT_WITHOUT_LEADER);

    private final Member.Kind kind;
    private final Ensemble ensemble;
    private final ConfigurationTemplate template;
    private final SortedMap<Integer, Host> hosts = new TreeMap<>();
    private final Map<Integer, Migration> migrations = new TreeMap<>();
    private final Application application = new Application("/", "write-", 1, Ids.OPEN_ACL_UNSAFE);
    private final List<String> failedReconfigurations = new ArrayList<>();
    private final Set<Integer> lost = new TreeSet<>();
    private final Set<String> outages = new TreeSet<>();
    private List<Integer> backedUp = List.of();
    private Set<String> writesInBackup = Set.of();
    private Map<Integer, Voter> previousVoters = Map.of();
    private Map<Integer, Voter> votersInBackup = Map.of();

    Deployment(Path directory, Member.Kind kind, Set<Option> options) throws Exception {
        this.kind = kind;
        ensemble = Ensemble.ofOurs(directory, Layout.ID_MAX);
        template = new ConfigurationTemplate(ensemble, options, directory.resolve("keys"));
        for (Member member : ensemble.members()) {
            member.becomes(kind);
            hosts.put(member.id(), new Host(member, template, options));
        }
    }

    Host host(int id) {
        return hosts.get(id);
    }

    Application application() {
        return application;
    }

    /** Returns the modifiable set of hosts that are lost for good. */
    Set<Integer> lost() {
        return lost;
    }

    Migration migration(int id) {
        return migrations.computeIfAbsent(id, key -> new Migration(host(key)));
    }

    /** Returns whether only ZooKeeper runs here. */
    boolean isReference() {
        return kind == Member.Kind.APACHE;
    }

    void configure(Collection<Integer> ids, Layout layout) throws IOException {
        for (int id : ids) {
            host(id).setTemplate(layout);
            host(id).generateConfiguration();
        }
    }

    /** Makes the application write protected znodes, so that servers must prove their membership. Call before any configuration is generated. */
    void protectData() {
        template.enforceAcls();
        application.setAcl(Znodes.PROTECTED);
        ensemble.members().forEach(Member::runToolsAsSuperuser);
    }

    /** Makes running Zookit members admit the servers of a layout. */
    void reload(Collection<Integer> ids, Layout layout) throws Exception {
        for (int id : isReference() ? List.<Integer>of() : ids) {
            host(id).member().protectConfiguration(false);
            configure(List.of(id), layout);
            host(id).runTool(
                            "reload",
                            "--config",
                            host(id).member().configuration().toString())
                    .expect(1, "needs a restart: server.");
        }
    }

    List<String> serverLines(Layout layout) {
        return template.serverLines(layout);
    }

    void protectConfigurations(boolean readOnly) {
        hosts.values().forEach(host -> host.protectConfiguration(readOnly));
    }

    void start(Collection<Integer> ids) throws Exception {
        for (int id : ids) {
            host(id).start();
        }
        for (int id : ids) {
            host(id).awaitStartup();
        }
    }

    void start(Collection<Integer> ids, Layout layout) throws Exception {
        configure(ids, layout);
        start(ids);
    }

    void wipe(Collection<Integer> ids) throws IOException {
        for (int id : ids) {
            host(id).wipe();
        }
    }

    /** Starts servers without server lines, opens a session on each, writes on some, and stops them. */
    void runStandalone(List<Integer> ids, List<Integer> written) throws Exception {
        start(ids, Layout.STANDALONE);
        for (int id : ids) {
            Member member = host(id).member();
            Waiting.until(() -> !member.lives() || !member.mode().isEmpty(), member::text);
            if (written.contains(id)) {
                application.write(member);
            }
            countMissingWrites(id);
        }
        stop(ids);
    }

    void stop(Collection<Integer> ids) throws InterruptedException {
        for (int id : ids) {
            host(id).stop();
        }
    }

    /** Stops members one by one, and lets the rest catch up and serve while they are a quorum. The rest then have every write. */
    void stopInTurn(List<Integer> ids, Layout layout) throws Exception {
        for (int id : ids) {
            host(id).stop();
            if (Voter.isQuorum(running(), Voter.of(layout))) {
                awaitService("while " + id + " is stopped");
            }
        }
    }

    void stopAll() throws InterruptedException {
        stop(hosts.keySet());
    }

    /** Stops the voters of an edit last. Otherwise the servers that it removes could acknowledge writes without them. */
    void stopAllFor(Layout next) throws InterruptedException {
        stop(hosts.keySet().stream().filter(id -> !next.voters().contains(id)).toList());
        stopAll();
    }

    /** Changes a stopped member. Clients must be able to write afterwards, and meanwhile if the layout tolerates a failure. */
    void restart(int id, Layout layout, Action change) throws Exception {
        stop(List.of(id));
        if (layout.voters().size() > 2) {
            awaitService("while " + id + " is stopped");
        }
        change.applyTo(this);
        start(List.of(id));
        awaitService("after the start of " + id);
    }

    void backUp(List<Integer> ids) throws IOException {
        for (int id : ids) {
            host(id).backUp();
        }
        backedUp = ids;
        writesInBackup = application.acknowledged();
        votersInBackup = previousVoters;
    }

    /** Restores the servers of the last backup, and wipes the others. */
    void restore() throws IOException {
        for (int id : hosts.keySet()) {
            if (backedUp.contains(id)) {
                host(id).restore();
            } else {
                host(id).wipe();
            }
        }
        application.expectOnly(writesInBackup);
        previousVoters = votersInBackup;
    }

    void stepEnded(Observation result) {
        // A single voter that runs standalone keeps its stored membership.
        if (!result.voters().containsValue(Voter.STANDALONE)
                || !result.voters().keySet().equals(previousVoters.keySet())) {
            previousVoters = result.voters();
        }
    }

    /** Returns the voters under which the data was written before the current step. */
    Map<Integer, Voter> previousVoters() {
        return previousVoters;
    }

    /** Requests a membership. Either server may refuse it or lose the response, so the next observation shows the result. */
    void reconfigure(Layout layout) throws Exception {
        Waiting.within(OPERATOR_TIMEOUT, () -> {
            try {
                List<String> lines = template.serverLines(layout);
                Application.inSession(ensemble.awaitLeader(), session -> {
                    session.addAuthInfo("digest", Client.bytes(ProductionSecurity.SUPERUSER));
                    session.reconfigure(null, null, lines, -1, null);
                });
                return true;
            } catch (KeeperException failure) {
                failedReconfigurations.add(failure.code().name());
                return false;
            }
        });
    }

    /** Runs an action while a client keeps writing to any server. */
    void whileWriting(Action action) throws Exception {
        application.startBackground(3 * Host.WRITE_PAUSE_MILLIS, () -> {
            for (Host host : hosts.values()) {
                host.writeUntilDisconnected(application);
            }
        });
        try {
            action.applyTo(this);
        } finally {
            application.stopBackground();
        }
    }

    /** Gives all running servers time to serve, and records an outage if the client of {@link #whileWriting} then cannot write. */
    void awaitService(String moment) throws Exception {
        Waiting.Condition progress = application.progress();
        Duration timeout = isReference() ? OPERATOR_TIMEOUT : OPERATOR_TIMEOUT.multipliedBy(2);
        // As in ZooKeeper, a leader without a quorum stays elected until initLimit, and a voter that starts meanwhile
        // cannot join it.
        awaitUnless(
                () -> isStuck() && !anyWaitsFor(WaitReason.CANNOT_JOIN),
                timeout,
                () -> progress.holds() && modes().keySet().equals(running()));
        if (!progress.holds()) {
            outages.add(moment);
        }
    }

    /** Returns the moments without service since the last call. */
    Set<String> takeOutages() {
        Set<String> taken = new TreeSet<>(outages);
        outages.clear();
        return taken;
    }

    /** Waits for a condition, but not once the members that do not serve all wait for an operator. */
    void awaitUnlessStuck(Duration timeout, Waiting.Condition condition) throws Exception {
        awaitUnless(this::isStuck, timeout, condition);
    }

    private static void awaitUnless(Waiting.Condition stuck, Duration timeout, Waiting.Condition condition)
            throws Exception {
        // Most waits are short, and need no queries of the reasons.
        if (Waiting.within(LASTING_WAIT, CHECK_INTERVAL, condition)) {
            return;
        }
        long[] progressNanos = {System.nanoTime()};
        Waiting.within(timeout.minus(LASTING_WAIT), CHECK_INTERVAL.multipliedBy(3), () -> {
            if (!stuck.holds()) {
                progressNanos[0] = System.nanoTime();
            }
            return condition.holds() || System.nanoTime() - progressNanos[0] > LASTING_WAIT.toNanos();
        });
    }

    private boolean isStuck() {
        Set<Integer> idle = started();
        idle.removeAll(modes().keySet());
        return !idle.isEmpty()
                && idle.stream()
                        .map(this::host)
                        .allMatch(host -> !host.member().lives()
                                || host.waitReason()
                                        .filter(reason ->
                                                reason != WaitReason.ELECTING && reason != WaitReason.SYNCHRONIZING)
                                        .isPresent());
    }

    boolean anyWaitsFor(WaitReason... reasons) {
        return hosts.values().stream()
                .flatMap(host -> host.waitReason().stream())
                .anyMatch(List.of(reasons)::contains);
    }

    /** Records that the members under one leader have each write that any of them has acknowledged. */
    void shareKnownWrites(Observation seen) {
        if (seen.leaders().size() == 1) {
            Set<String> all = new TreeSet<>();
            seen.serving().forEach(id -> all.addAll(host(id).knownWrites()));
            seen.serving().forEach(id -> host(id).addKnownWrites(all));
        }
    }

    /** Returns the members that wait because of conflicting data, although they have no write that joining the others would lose. */
    Set<Integer> waitingWithoutFork() throws Exception {
        Set<Integer> ids = new TreeSet<>();
        for (int id : running()) {
            if (host(id).waitReason().filter(CONFLICTS::contains).isPresent() && !hasWriteThatOthersLack(id)) {
                ids.add(id);
            }
        }
        return ids;
    }

    /** Without a leader no client can read, so the last known writes of the other members are compared instead. */
    private boolean hasWriteThatOthersLack(int id) throws Exception {
        Set<String> writes = host(id).knownWrites();
        for (Member member : ensemble.members()) {
            if (member.mode().equals("leader")) {
                return !application.missingOn(member, writes).isEmpty();
            }
        }
        return running().stream().anyMatch(other -> !host(other).knownWrites().containsAll(writes));
    }

    /** Returns the first accepted observation, or the last one. */
    Observation observeUntil(Duration timeout, Set<Integer> required, Predicate<Observation> accepted)
            throws Exception {
        Observation[] last = new Observation[1];
        awaitUnlessStuck(timeout, () -> {
            last[0] = observe(required);
            return accepted.test(last[0]);
        });
        return last[0];
    }

    /** Returns the servers that run, or have refused to. */
    Set<Integer> started() {
        Set<Integer> ids = running();
        ensemble.members().stream().filter(Member::exitedByItself).forEach(member -> ids.add(member.id()));
        return ids;
    }

    Set<Integer> running() {
        Set<Integer> ids = new TreeSet<>(hosts.keySet());
        ids.removeIf(id -> !ensemble.member(id).lives());
        return ids;
    }

    /** Reads the roles and the data, and writes more if nothing is missing. Opens no session unless the required servers serve. */
    Observation observe(Set<Integer> required) throws Exception {
        SortedMap<Integer, String> modes = modes();
        Set<Integer> serving = modes.keySet();
        SortedSet<Integer> leaders = new TreeSet<>(serving);
        leaders.removeIf(id -> !Set.of("leader", "standalone").contains(modes.get(id)));
        if (leaders.size() != 1) {
            return new Observation(leaders, serving, Map.of(), "no single leader");
        }
        Member leader = ensemble.member(leaders.first());
        Map<Integer, Voter> voters =
                modes.containsValue("standalone") ? Map.of(leader.id(), Voter.STANDALONE) : voters(leader);
        boolean ready = serving.containsAll(required) && !voters.isEmpty();
        if (ready
                && serving.size() > 1
                && serving.stream()
                        .anyMatch(id -> !voters(ensemble.member(id)).keySet().equals(voters.keySet()))) {
            return new Observation(leaders, serving, voters, Observation.VOTERS_DIFFER);
        }
        return new Observation(
                leaders, serving, voters, ready ? readAndWrite(serving, leader) : "a server does not serve");
    }

    private String readAndWrite(Set<Integer> serving, Member leader) throws Exception {
        try {
            if (countMissingWrites(leader.id()) == 0) {
                application.write(leader);
            }
            for (int id : serving) {
                int missing = countMissingWrites(id);
                if (missing > 0) {
                    return missing + Observation.LACKS_WRITES + id;
                }
            }
            return "";
        } catch (KeeperException failure) {
            return "a request failed with " + failure.code();
        }
    }

    private int countMissingWrites(int id) throws Exception {
        Set<String> present = new TreeSet<>(application.acknowledged());
        Set<String> missing = application.missingOn(ensemble.member(id), present);
        present.removeAll(missing);
        host(id).setKnownWrites(present);
        return missing.size();
    }

    private SortedMap<Integer, String> modes() {
        SortedMap<Integer, String> modes = new TreeMap<>();
        ensemble.members().forEach(member -> modes.put(member.id(), member.mode()));
        modes.values().removeIf(String::isEmpty);
        return modes;
    }

    private static Map<Integer, Voter> voters(Member member) {
        return Voter.in(member.word("conf"));
    }

    String logs() {
        return "Failed reconfigurations: " + new TreeSet<>(failedReconfigurations) + "\n" + ensemble.text();
    }

    @Override
    public void close() throws IOException {
        ensemble.close();
    }
}
