package io.zookit.planner;

import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.memberstatus.MemberStatus.Digest;
import io.zookit.memberstatus.MemberStatus.Role;
import io.zookit.model.Zxid;
import io.zookit.wire.Fork;
import io.zookit.wire.WaitReason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The true state of some hosts, with the results of elections as the manual describes them. It models static memberships of voters, and no
 * messages. Each write creates a znode, and is acknowledged.
 */
final class EnsembleModel {
    final List<Host> hosts = new ArrayList<>();
    private int writes;
    private long epochs;

    record Write(long zxid, int number) {}

    static final class Host {
        final String name;
        final long id;

        /** The host of each voter; empty for a standalone server. */
        SortedMap<Long, String> lines;

        List<Write> log = new ArrayList<>();
        int applied;
        boolean running = true;
        boolean lost;
        boolean forked;
        boolean cannotSave;
        boolean votesWithoutData;

        /** Whether this is a copy of a member, which no other host lists. */
        boolean isClone;

        /** Whether the leader has accepted this clone in place of the member. */
        boolean displacesMember;

        Host leader;
        long epoch;
        WaitReason reason = WaitReason.NO_QUORUM;

        Host(String name, long id, SortedMap<Long, String> lines) {
            this.name = name;
            this.id = id;
            this.lines = lines;
        }

        boolean isStandalone() {
            return lines.isEmpty();
        }

        long zxid(int count) {
            return count == 0 ? 0 : log.get(count - 1).zxid();
        }

        void stop() {
            running = false;
            leader = null;
        }

        /** A server applies its whole log when it starts. */
        void start() {
            if (!running && !lost) {
                running = true;
                applied = log.size();
            }
        }

        void replaceLog(List<Write> next) {
            log = new ArrayList<>(next);
            applied = log.size();
            forked = false;
        }

        @Override
        public String toString() {
            return name + " id " + id + " " + lines.values() + " "
                    + log.stream().map(Write::number).toList()
                    + (!running ? lost ? " lost" : " down" : leader == null ? " " + reason : " under " + leader.name)
                    + (forked ? " forked" : "") + (cannotSave ? " cannot save" : "");
        }
    }

    EnsembleModel(int voters) {
        SortedMap<Long, String> lines = new TreeMap<>();
        for (long id = 1; id <= voters; id++) {
            lines.put(id, "zk" + id);
            hosts.add(new Host("zk" + id, id, lines));
        }
        settle();
    }

    List<Host> hosts(Predicate<Host> selected) {
        return hosts.stream().filter(selected).toList();
    }

    List<Host> leaders() {
        return hosts(host -> host.leader == host);
    }

    /** Writes through each leader and each standalone server. */
    void write() {
        leaders().forEach(leader -> write(leader, hosts(host -> host.leader == leader), true));
        for (Host host : hosts(each -> each.running && each.isStandalone())) {
            host.log.add(new Write(host.zxid(host.log.size()) + 1, ++writes));
            host.applied = host.log.size();
            host.forked = true;
        }
    }

    /** Logs a write on some members. They apply it only if the commit reaches them. */
    void write(Host leader, List<Host> logging, boolean commitArrives) {
        long last = leader.zxid(leader.log.size());
        Write write = new Write(Math.max(last, Zxid.of(leader.epoch, 0)) + 1, ++writes);
        for (Host host : logging) {
            host.log.add(write);
            host.applied = commitArrives ? host.log.size() : host.applied;
        }
    }

    /** Makes a stopped host the only voter. */
    void forceQuorum(Host host) {
        host.lines = new TreeMap<>(Map.of(host.id, host.name));
        host.forked = false;
        host.isClone = false;
        host.votesWithoutData = true;
        epochs += 1_000;
    }

    /** Completes all elections and synchronizations. */
    void settle() {
        for (Host host : hosts(each -> each.running && !each.isStandalone())) {
            host.reason = WaitReason.CANNOT_JOIN;
        }
        hosts(host -> !host.isStandalone() && !host.isClone).stream()
                .map(host -> host.lines)
                .distinct()
                .forEach(this::settle);
        hosts(host -> host.leader != null && host.leader.leader != host.leader).forEach(host -> host.leader = null);
    }

    private void settle(SortedMap<Long, String> lines) {
        List<Host> listed = hosts(host -> host.running && host.lines.equals(lines));
        Host leader =
                listed.stream().filter(host -> host.leader == host).findFirst().orElse(null);
        if (leader != null) {
            Host current = leader;
            if (!isQuorum(hosts(host -> host.leader == current), lines)) {
                hosts(host -> host.leader == current).forEach(host -> {
                    host.leader = null;
                    host.displacesMember = false;
                });
                leader = null;
            }
        }
        leader = leader == null ? elect(listed, lines) : leader;
        for (Host host : leader == null ? List.<Host>of() : listed) {
            Host current = leader;
            boolean isDisplaced = !hosts(copy -> copy.displacesMember && copy.id == host.id && copy.leader == current)
                    .isEmpty();
            if (!continues(leader, host)) {
                host.reason = WaitReason.CONFLICT_WITH_LEADER;
            } else if (host.leader == null && !isDisplaced && !host.cannotSave) {
                follow(host, leader);
            } else if (host.leader == null && host.cannotSave) {
                host.reason = WaitReason.STORAGE_STALLED;
            }
        }
    }

    void follow(Host host, Host leader) {
        host.replaceLog(leader.log);
        host.leader = leader;
        host.epoch = leader.epoch;
        host.votesWithoutData = false;
    }

    private Host elect(List<Host> listed, SortedMap<Long, String> lines) {
        List<Host> able = listed.stream().filter(host -> !host.cannotSave).toList();
        boolean emptyMayVote = able.size() == lines.size() || listed.stream().allMatch(host -> host.log.isEmpty());
        List<Host> voting = able.stream()
                .filter(host -> emptyMayVote || host.votesWithoutData || !host.log.isEmpty())
                .toList();
        Host winner = voting.stream()
                .filter(candidate -> isQuorum(
                        voting.stream()
                                .filter(host -> continues(candidate, host))
                                .toList(),
                        lines))
                .max(Comparator.comparingLong((Host host) -> host.zxid(host.log.size()))
                        .thenComparingLong(host -> host.id))
                .orElse(null);
        if (winner != null) {
            winner.epoch = ++epochs;
            follow(winner, winner);
            return winner;
        }
        for (Host host : listed) {
            host.reason = host.cannotSave
                    ? WaitReason.STORAGE_STALLED
                    : !isQuorum(listed, lines)
                            ? WaitReason.NO_QUORUM
                            : isQuorum(voting, lines)
                                    ? WaitReason.CONFLICT_WITHOUT_LEADER
                                    : voting.contains(host) ? WaitReason.VOTERS_ABSTAIN : WaitReason.MISSING_DATA;
        }
        return null;
    }

    private static boolean continues(Host leader, Host host) {
        return leader.log.containsAll(host.log);
    }

    private static boolean isQuorum(List<Host> voters, SortedMap<Long, String> lines) {
        return voters.size() > lines.size() / 2;
    }

    /** Returns a network on which each running host responds to {@code memb}. */
    FakeNetwork network() {
        FakeNetwork network = new FakeNetwork();
        hosts(host -> host.running).forEach(host -> network.reports.put(host.name, report(host)));
        return network;
    }

    private static MemberStatus report(Host host) {
        MembResponse report = new MembResponse()
                .set("instance", host.name)
                .set("state", host.leader != null || host.isStandalone() ? MemberState.SERVING : MemberState.LEADERLESS)
                .set("zxid", host.zxid(host.applied))
                .set("logged_zxid", host.zxid(host.log.size()))
                .set("znodes", 5L + host.applied)
                .set("fork", host.forked ? Fork.STANDALONE : Fork.NONE)
                .set("alarms", host.cannotSave ? "save_failing" : "");
        if (host.isStandalone()) {
            return report.set("role", Role.STANDALONE).set("former_id", host.id).build();
        }
        report.set("id", host.id)
                .set("autocreate", true)
                .set("reconfig_enabled", false)
                .set("shadow", false)
                .config(host.lines.entrySet().stream()
                        .map(line -> "server." + line.getKey() + "=" + line.getValue() + ":2888:3888")
                        .collect(Collectors.joining("\n")));
        return host.leader == null
                ? report.set("wait_reason", host.reason).build()
                : report.set("role", host.leader == host ? Role.LEADER : Role.FOLLOWER)
                        .set("leader", host.leader.id)
                        .set("epoch", host.epoch)
                        .set("digest", Digest.OK)
                        .build();
    }

    @Override
    public String toString() {
        return hosts.stream().map(host -> "  " + host).collect(Collectors.joining("\n"));
    }
}
