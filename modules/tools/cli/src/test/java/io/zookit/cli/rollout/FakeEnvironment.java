package io.zookit.cli.rollout;

import io.zookit.health.MembershipLookup;
import io.zookit.memberstatus.PasswordStatus;
import io.zookit.memberstatus.SrvrResponse;
import io.zookit.wire.Endpoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;

/** A simulated ensemble. Members stop and start at once, the first running voter leads, and pauses advance time. */
final class FakeEnvironment implements Environment {
    private static final long PAUSE_MILLIS = 100;
    private static final long ZXID = 0x100000007L;

    private final Map<Endpoint, ServerKind> running = new LinkedHashMap<>();
    private final Set<Endpoint> observers = new HashSet<>();
    private final List<String> answers = new ArrayList<>();
    /** The actions and the messages so far. */
    final List<String> actions = new ArrayList<>();

    final List<String> printed = new ArrayList<>();
    /** Members whose check does not load the data. */
    final Set<Endpoint> tooLargeToLoad = new HashSet<>();
    /** Members on which Zookit fails to start. */
    final Set<Endpoint> zookitFailsToStart = new HashSet<>();
    /** Members on which Apache ZooKeeper fails to restart. */
    final Set<Endpoint> apacheFailsToStart = new HashSet<>();
    /** Members on which Zookit starts with an error, and does not stop. */
    final Set<Endpoint> failsToStop = new HashSet<>();
    /** Members where Zookit starts as a standalone server. */
    final Set<Endpoint> standalone = new HashSet<>();
    /** The storages other than files. */
    final Map<Endpoint, String> storages = new HashMap<>();
    /** Whether a leader needs all members, as if another one had failed. */
    boolean leaderNeedsAllMembers;
    /** Configured members besides those that run. */
    final List<Endpoint> unlistedMembers = new ArrayList<>();
    /** Former members that the configuration of Apache ZooKeeper still lists. */
    final List<Endpoint> onlyInApacheLines = new ArrayList<>();
    /** Addresses that do not report the membership. */
    final Set<Endpoint> hidesMembership = new HashSet<>();
    /** Members that serve, but refuse to report their status. */
    final Set<Endpoint> refusesStatus = new HashSet<>();
    /** Lines of the configuration for groups and weights. */
    String groups = "";
    /** The number of clients that do not reconnect after a member is stopped. */
    int lostClients;
    /** The zxid that the leader reports. */
    long leaderZxid = ZXID;

    /** The session passwords on Zookit members, by time. */
    LongFunction<PasswordStatus> passwords = millis -> PasswordStatus.PUBLIC;

    /** Whether the Zookit members demand a proof of membership. */
    BooleanSupplier verifiesMembers = () -> false;

    /** How often Ctrl-C is pressed during the first command that stops a server. */
    int pressesDuringStop;

    private int interruptions;
    private int clients = 20;
    private Endpoint leader = new Endpoint("none", 1);
    private long now;

    FakeEnvironment(ServerKind kind, String... addresses) {
        for (String address : addresses) {
            running.put(Endpoint.of(address), kind);
        }
        elect();
    }

    List<Endpoint> addresses() {
        return List.copyOf(running.keySet());
    }

    FakeEnvironment observer(String address) {
        observers.add(Endpoint.of(address));
        elect();
        return this;
    }

    FakeEnvironment answering(String... words) {
        answers.addAll(List.of(words));
        return this;
    }

    private void elect() {
        boolean led = running.containsKey(leader) && !observers.contains(leader);
        if (!led) {
            leader = running.keySet().stream()
                    .filter(address -> !observers.contains(address))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Override
    public Optional<SrvrResponse> status(Endpoint address) {
        return Optional.ofNullable(refusesStatus.contains(address) ? null : running.get(address))
                .map(kind -> new SrvrResponse("Zookeeper version: %s\nMode: %s\nZxid: 0x%x\nConnections: %s"
                        .formatted(
                                kind == ServerKind.ZOOKIT ? "3.9.5-zookit" : "3.9.5",
                                mode(address),
                                address.equals(leader) ? leaderZxid : ZXID,
                                clients / running.size() + 1)));
    }

    @Override
    public Optional<MemberIdentity> members(Endpoint address) {
        List<Endpoint> all = new ArrayList<>(running.keySet());
        all.addAll(unlistedMembers);
        if (running.get(address) == ServerKind.APACHE) {
            all.addAll(onlyInApacheLines);
        }
        StringBuilder configuration = new StringBuilder();
        for (Endpoint each : all) {
            configuration.append("server.%d=%s:2888:3888:participant%n".formatted(all.indexOf(each) + 1, each.host()));
        }
        return hidesMembership.contains(address)
                ? Optional.empty()
                : MemberIdentity.of(new MembershipLookup.Identity(
                        all.indexOf(address) + 1, configuration + groups + "version=0", null));
    }

    @Override
    public boolean mayNotAnswer(Endpoint address) {
        return refusesStatus.contains(address);
    }

    private String mode(Endpoint address) {
        if (standalone.contains(address) && running.get(address) == ServerKind.ZOOKIT) {
            return "standalone";
        } else if (leaderNeedsAllMembers && running.size() < 3) {
            return "follower";
        }
        return observers.contains(address) ? "observer" : address.equals(leader) ? "leader" : "follower";
    }

    @Override
    public CheckResult check(Action check, Endpoint address) {
        actions.add(check + " " + ServerKind.ZOOKIT + " " + address.host());
        if (zookitFailsToStart.contains(address)) {
            return new CheckResult(2, "a server would not start: 1 error");
        }
        if (check == Action.DERIVED_CHECK) {
            return new CheckResult(1, "sudo: a password is required");
        }
        return new CheckResult(
                0,
                "a server would start with it"
                        + (tooLargeToLoad.contains(address) ? " (not checked: the size of the data)" : ""));
    }

    @Override
    public int run(Action action, ServerKind kind, Endpoint address) {
        actions.add(action + " " + kind + " " + address.host());
        if (kind == ServerKind.ZOOKIT && failsToStop.contains(address)) {
            running.put(address, kind);
            return 1;
        }
        if (action == Action.STOP) {
            interruptions = pressesDuringStop;
            running.remove(address, kind);
            clients -= lostClients;
            elect();
            return 0;
        }
        if ((kind == ServerKind.ZOOKIT ? zookitFailsToStart : apacheFailsToStart).contains(address)) {
            return 1;
        }
        running.put(address, kind);
        return 0;
    }

    @Override
    public void print(String text) {
        printed.add(text);
    }

    @Override
    public String choose(String question, List<String> words) {
        return answers.isEmpty() ? words.get(0) : answers.remove(0);
    }

    @Override
    public int interruptions() {
        return interruptions;
    }

    @Override
    public long nowMillis() {
        return now;
    }

    @Override
    public void pause() {
        now += PAUSE_MILLIS;
    }

    @Override
    public Optional<PasswordStatus> passwords(Endpoint address) {
        return Optional.of(passwords.apply(now));
    }

    @Override
    public boolean verifiesMembers(Endpoint address) {
        return verifiesMembers.getAsBoolean();
    }

    @Override
    public Optional<String> storage(Endpoint address) {
        return Optional.of(storages.getOrDefault(address, "files"));
    }
}
