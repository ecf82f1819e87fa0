package io.zookit.takeover;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** An ensemble on paper: members stop and start at once, and the first voter that runs leads. Time passes by asking for a pause. */
final class PaperSite implements Environment {
    private static final long PAUSE_MILLIS = 100;

    private final Map<MemberAddress, ServerKind> running = new LinkedHashMap<>();
    private final Set<MemberAddress> observers = new HashSet<>();
    private final List<String> answers = new ArrayList<>();
    /** What was done, and what was said. */
    final List<String> done = new ArrayList<>();

    final List<String> said = new ArrayList<>();
    /** Members where a server of ours does not start. */
    final Set<MemberAddress> broken = new HashSet<>();
    /** Members where a server of Apache's does not start again. */
    final Set<MemberAddress> stranded = new HashSet<>();
    /** Members where a server of ours starts with an error, and does not stop. */
    final Set<MemberAddress> stubborn = new HashSet<>();
    /** Members that the ensemble has beside those that run. */
    final List<MemberAddress> others = new ArrayList<>();
    /** Places that do not tell who the members are. */
    final Set<MemberAddress> silent = new HashSet<>();
    /** Members that serve, and may not say so. */
    final Set<MemberAddress> refusing = new HashSet<>();
    /** Lines of the configuration for groups and weights. */
    String groups = "";
    /** The clients that stay away once a member was stopped. */
    int leaving;

    private int clients = 20;
    private MemberAddress leader = new MemberAddress("none", 1);
    private long now;

    PaperSite(ServerKind kind, String... places) {
        for (String place : places) {
            running.put(MemberAddress.parse(place), kind);
        }
        elect();
    }

    List<MemberAddress> places() {
        return List.copyOf(running.keySet());
    }

    PaperSite observer(String place) {
        observers.add(MemberAddress.parse(place));
        elect();
        return this;
    }

    PaperSite answering(String... words) {
        answers.addAll(List.of(words));
        return this;
    }

    private void elect() {
        boolean led = running.containsKey(leader) && !observers.contains(leader);
        if (!led) {
            leader = running.keySet().stream()
                    .filter(place -> !observers.contains(place))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Override
    public Optional<MemberStatus> ask(MemberAddress place) {
        return Optional.ofNullable(refusing.contains(place) ? null : running.get(place))
                .map(kind -> new MemberStatus(kind, "3.9.5", mode(place), 0x100000007L, clients / running.size() + 1));
    }

    @Override
    public Optional<Membership> members(MemberAddress place) {
        List<MemberAddress> all = new ArrayList<>(running.keySet());
        all.addAll(others);
        StringBuilder configuration = new StringBuilder();
        for (MemberAddress each : all) {
            configuration.append("server.%d=%s:2888:3888:participant%n".formatted(all.indexOf(each) + 1, each.host()));
        }
        return silent.contains(place)
                ? Optional.empty()
                : Optional.of(Membership.of(all.indexOf(place) + 1L << 56 | 77, configuration + groups + "version=0"));
    }

    @Override
    public boolean mayNotAnswer(MemberAddress place) {
        return refusing.contains(place);
    }

    private String mode(MemberAddress place) {
        return observers.contains(place) ? "observer" : place.equals(leader) ? "leader" : "follower";
    }

    @Override
    public int run(Action action, ServerKind kind, MemberAddress place) {
        done.add(action + " " + kind + " " + place.host());
        if (action == Action.DERIVED_CHECK) {
            return broken.contains(place) ? 2 : NO_VERDICT;
        }
        if (action == Action.CHECK) {
            return broken.contains(place) ? 2 : 0;
        }
        if (kind == ServerKind.ZOOKIT && stubborn.contains(place)) {
            running.put(place, kind);
            return 1;
        }
        if (action == Action.STOP) {
            running.remove(place, kind);
            clients -= leaving;
            elect();
            return 0;
        }
        if ((kind == ServerKind.ZOOKIT ? broken : stranded).contains(place)) {
            return 1;
        }
        running.put(place, kind);
        return 0;
    }

    @Override
    public void say(String text) {
        said.add(text);
    }

    @Override
    public String choose(String question, List<String> words) {
        return answers.isEmpty() ? words.get(0) : answers.remove(0);
    }

    @Override
    public long nowMillis() {
        return now;
    }

    @Override
    public void pause() {
        now += PAUSE_MILLIS;
    }
}
