package io.zookit.assembly.procedures;

import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.assembly.procedures.Procedure.Option;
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
import java.util.regex.Pattern;
import org.apache.zookeeper.KeeperException;

/** The servers on which a procedure runs, and their application. */
final class Deployment implements AutoCloseable {
    /** How long an operator waits for a server that may have no quorum, before continuing. */
    private static final Duration OPERATOR_TIMEOUT = Duration.ofSeconds(15);

    private static final Pattern VOTER_LINE = Pattern.compile("(?m)^server\\.(\\d+)=([^:]+):\\d+:\\d+:participant");

    private final Member.Kind kind;
    private final Ensemble ensemble;
    private final ConfigurationTemplate template;
    private final SortedMap<Integer, Host> hosts = new TreeMap<>();
    private final Map<Integer, Migration> migrations = new TreeMap<>();
    private final Application application = new Application();
    private final List<String> failedReconfigurations = new ArrayList<>();
    private List<Integer> backedUp = List.of();
    private Set<String> writesInBackup = Set.of();
    private Map<Integer, String> previousVoters = Map.of();
    private Map<Integer, String> votersInBackup = Map.of();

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

    void stop(Collection<Integer> ids) throws InterruptedException {
        for (int id : ids) {
            host(id).stop();
        }
    }

    void stopAll() throws InterruptedException {
        stop(hosts.keySet());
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
        previousVoters = result.voters();
    }

    /** Returns the voters under which the data was written before the current step. */
    Map<Integer, String> previousVoters() {
        return previousVoters;
    }

    /** Requests a membership. Either server may refuse it or lose the response, so the next observation shows the result. */
    void reconfigure(Layout layout) throws Exception {
        Waiting.within(OPERATOR_TIMEOUT, () -> {
            try {
                Application.reconfigure(ensemble.awaitLeader(), template.serverLines(layout));
                return true;
            } catch (KeeperException failure) {
                failedReconfigurations.add(failure.code().name());
                return false;
            }
        });
    }

    /** Gives all running servers time to serve. */
    void awaitService() throws Exception {
        Waiting.within(OPERATOR_TIMEOUT, () -> modes().keySet().equals(running()));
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
        Map<Integer, String> voters =
                modes.containsValue("standalone") ? Map.of(leader.id(), "standalone") : voters(leader);
        boolean ready = serving.containsAll(required) && !voters.isEmpty();
        return new Observation(
                leaders, serving, voters, ready ? readAndWrite(serving, leader) : "a server does not serve");
    }

    private String readAndWrite(Set<Integer> serving, Member leader) throws Exception {
        try {
            for (int id : serving) {
                Set<String> missing = application.missingOn(ensemble.member(id));
                if (!missing.isEmpty()) {
                    return "server " + id + " lacks " + missing.size() + " acknowledged writes";
                }
            }
            application.write(leader);
            return "";
        } catch (KeeperException failure) {
            return "a request failed with " + failure.code();
        }
    }

    private SortedMap<Integer, String> modes() {
        SortedMap<Integer, String> modes = new TreeMap<>();
        ensemble.members().forEach(member -> modes.put(member.id(), member.mode()));
        modes.values().removeIf(String::isEmpty);
        return modes;
    }

    private static Map<Integer, String> voters(Member leader) {
        Map<Integer, String> voters = new TreeMap<>();
        VOTER_LINE
                .matcher(leader.word("conf"))
                .results()
                .forEach(line -> voters.put(Integer.valueOf(line.group(1)), line.group(2)));
        return voters;
    }

    String logs() {
        return "Failed reconfigurations: " + new TreeSet<>(failedReconfigurations) + "\n" + ensemble.text();
    }

    @Override
    public void close() throws IOException {
        ensemble.close();
    }
}
