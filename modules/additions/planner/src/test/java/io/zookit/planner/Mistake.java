package io.zookit.planner;

import io.zookit.planner.EnsembleModel.Host;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;

/** A failure, or an operator's mistake, that can happen to an {@link EnsembleModel} in any state. */
enum Mistake {
    STOP,
    WIPE,
    /** A member restarts without its server lines, and later perhaps with them. */
    RUN_STANDALONE,
    /** A copy of a member runs on another host, and the leader may accept it in place of the member. */
    CLONE,
    USE_UP_INODES,
    /** A majority is lost just after a write, whose commit has reached no survivor. */
    LOSE_SITE,
    /** A majority is restored from a copy of its first write. */
    RESTORE_MAJORITY,
    /** The others return after a forced quorum. */
    FORCE_QUORUM,
    /** The same, after new hosts have got their ids. */
    REPLACE_HOSTS;

    void applyTo(EnsembleModel model, Random random) {
        List<Host> members =
                new ArrayList<>(model.hosts(host -> host.running && !host.isStandalone() && !host.isClone));
        if (members.isEmpty()) {
            return;
        }
        Collections.shuffle(members, random);
        Host host = members.get(0);
        members.removeIf(other -> !other.lines.equals(host.lines));
        List<Host> majority = members.subList(0, Math.min(members.size(), host.lines.size() / 2 + 1));
        switch (this) {
            case STOP -> host.stop();
            case WIPE -> restart(host, () -> host.replaceLog(List.of()));
            case RUN_STANDALONE -> runStandalone(model, host, random.nextInt(3) == 0);
            case CLONE -> copy(model, host, random.nextBoolean());
            case USE_UP_INODES -> members.stream().limit(1 + random.nextInt(2)).forEach(each -> each.cannotSave = true);
            case LOSE_SITE -> loseSite(model, host.leader, majority, members);
            case RESTORE_MAJORITY -> restore(model, majority, members);
            case FORCE_QUORUM, REPLACE_HOSTS -> force(model, host, members);
        }
    }

    private static void restart(Host host, Runnable change) {
        host.stop();
        change.run();
        host.start();
    }

    private static void runStandalone(EnsembleModel model, Host host, boolean returns) {
        SortedMap<Long, String> lines = host.lines;
        restart(host, () -> host.lines = new TreeMap<>());
        if (returns) {
            model.settle();
            model.write();
            restart(host, () -> host.lines = lines);
        }
    }

    private static void copy(EnsembleModel model, Host host, boolean displaces) {
        Host copy = new Host("copy" + model.hosts.size(), host.id, new TreeMap<>(host.lines));
        copy.lines.put(host.id, copy.name);
        copy.isClone = true;
        copy.replaceLog(host.log);
        model.hosts.add(copy);
        if (displaces && host.leader != null && host.leader != host) {
            copy.displacesMember = true;
            model.follow(copy, host.leader);
            host.leader = null;
        }
    }

    private static void loseSite(EnsembleModel model, Host leader, List<Host> site, List<Host> members) {
        if (leader != null) {
            Host last = members.get(members.size() - 1);
            model.write(
                    leader,
                    model.hosts(
                            host -> host.leader == leader && (site.contains(host) || host == leader || host == last)),
                    false);
        }
        for (Host host : site) {
            host.stop();
            host.lost = true;
        }
    }

    private static void restore(EnsembleModel model, List<Host> majority, List<Host> members) {
        members.forEach(Host::stop);
        majority.forEach(host ->
                restart(host, () -> host.replaceLog(host.log.stream().limit(1).toList())));
        model.settle();
        model.write();
        members.forEach(Host::start);
    }

    private void force(EnsembleModel model, Host survivor, List<Host> members) {
        SortedMap<Long, String> lines = new TreeMap<>(survivor.lines);
        members.forEach(Host::stop);
        restart(survivor, () -> model.forceQuorum(survivor));
        model.settle();
        if (this == REPLACE_HOSTS) {
            int generation = model.hosts.size();
            lines.replaceAll((id, name) -> id == survivor.id ? name : "new" + generation + "-" + id);
            lines.forEach((id, name) -> {
                if (id != survivor.id) {
                    model.hosts.add(new Host(name, id, lines));
                }
            });
            restart(survivor, () -> survivor.lines = lines);
            model.settle();
        }
        model.write();
        members.forEach(Host::start);
    }
}
