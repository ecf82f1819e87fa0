package io.zookit.assembly.procedures;

import static io.zookit.planner.Remedy.APPLY_EDIT;
import static io.zookit.planner.Remedy.EMPTY_OTHERS;
import static io.zookit.planner.Remedy.FORCE_MEMBER;
import static io.zookit.planner.Remedy.FORCE_NEWEST;
import static io.zookit.planner.Remedy.KEEP_LEADER;
import static io.zookit.planner.Remedy.RECONNECT_ALL;
import static io.zookit.planner.Remedy.RECONNECT_MEMBER;
import static io.zookit.planner.Remedy.REPAIR;
import static io.zookit.planner.Remedy.START_VOTERS;
import static io.zookit.planner.Remedy.STOP_DUPLICATE;
import static io.zookit.planner.Remedy.UNDO_EDIT;
import static io.zookit.planner.Remedy.VOTE_WITHOUT_DATA;

import io.zookit.assembly.faults.FileFault;
import io.zookit.assembly.faults.MemberFiles;
import io.zookit.assembly.fixture.Application;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.planner.Remedy;
import io.zookit.planner.RemedyAction;
import io.zookit.ports.Ports;
import io.zookit.wire.Endpoint;
import io.zookit.wire.ServerLine;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** A bad state of the voters 1, 2 and 3 and the observer 4, with the plans that {@code status} must print for it. */
@SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
enum Disaster {
    MAJORITY_IS_DOWN(START_VOTERS, RECONNECT_ALL, FORCE_NEWEST),
    MAJORITY_HAS_NEW_ADDRESSES(RECONNECT_ALL),
    MAJORITY_IS_DAMAGED(FORCE_NEWEST),
    ONE_VOTER_IS_EMPTY_AND_ONE_DOWN(START_VOTERS, VOTE_WITHOUT_DATA),
    ONLY_THE_OBSERVER_HAS_DATA(KEEP_LEADER, FORCE_MEMBER),
    VOTER_RETURNS_TO_A_REBUILT_ENSEMBLE(KEEP_LEADER, EMPTY_OTHERS),
    SPLIT_BRAIN(KEEP_LEADER, KEEP_LEADER),
    MINORITY_RETURNS_AFTER_FORCE_QUORUM(KEEP_LEADER, FORCE_MEMBER),
    VOTERS_HAVE_DIFFERENT_HISTORIES(EMPTY_OTHERS, EMPTY_OTHERS, EMPTY_OTHERS),
    EDIT_REMOVES_A_MAJORITY(UNDO_EDIT, APPLY_EDIT),
    MEMBER_HAS_WRONG_ADDRESSES(RECONNECT_MEMBER, RECONNECT_ALL),
    MEMBER_AWAITS_ITS_REPAIR(REPAIR),
    MEMBER_IS_CLONED(STOP_DUPLICATE),
    VOTER_RETURNS_WITHOUT_AUTOCREATE(KEEP_LEADER, FORCE_MEMBER);

    private static final List<Integer> FIRST = List.of(1);
    private static final List<Integer> MAJORITY = List.of(2, 3);
    private static final int NEW_ID = 5;

    final List<Remedy> plans;

    Disaster(Remedy... plans) {
        this.plans = List.of(plans);
    }

    /** Returns whether the state can occur with a value of {@code reconfigEnabled}. With it, the stored membership overrides the lines. */
    boolean occursWith(boolean reconfigEnabled) {
        return switch (this) {
            case MAJORITY_HAS_NEW_ADDRESSES, EDIT_REMOVES_A_MAJORITY -> reconfigEnabled;
            case MEMBER_HAS_WRONG_ADDRESSES, MEMBER_IS_CLONED -> !reconfigEnabled;
            default -> true;
        };
    }

    /** Causes the state in a healthy deployment, and returns the layout that its operator then intends. The caller closes the sockets. */
    Layout cause(Deployment deployment, Layout layout, List<Socket> sockets) throws Exception {
        switch (this) {
            case MAJORITY_IS_DOWN -> deployment.stop(MAJORITY);
            case MAJORITY_HAS_NEW_ADDRESSES -> {
                Layout moved = layout.with(2, layout.line(2).moved())
                        .with(3, layout.line(3).moved());
                stopMajorityWithAllWrites(deployment, layout);
                for (int id : MAJORITY) {
                    withdrawAddress(deployment.host(id), sockets);
                }
                deployment.start(MAJORITY, moved);
                return moved;
            }
            case MAJORITY_IS_DAMAGED -> damage(deployment, MAJORITY);
            case ONE_VOTER_IS_EMPTY_AND_ONE_DOWN -> {
                deployment.stop(MAJORITY);
                empty(deployment, List.of(2));
                deployment.start(List.of(2));
            }
            case ONLY_THE_OBSERVER_HAS_DATA -> rebuildWithout(deployment, layout, 4);
            case VOTER_RETURNS_TO_A_REBUILT_ENSEMBLE -> {
                raiseEpoch(deployment);
                rebuildWithout(deployment, layout, 1);
            }
            case SPLIT_BRAIN -> {
                forceQuorumOnThird(deployment, layout);
                deployment.start(List.of(1, 2, 4));
                write(deployment, List.of(1, 2, 4));
            }
            case MINORITY_RETURNS_AFTER_FORCE_QUORUM -> {
                forceQuorumOnThird(deployment, layout);
                deployment.start(List.of(2));
            }
            case VOTERS_HAVE_DIFFERENT_HISTORIES -> {
                deployment.stopAll();
                empty(deployment, layout.ids());
                deployment.application().expectOnly(Set.of());
                deployment.runStandalone(layout.voters(), layout.voters());
                deployment.start(layout.ids(), layout);
            }
            case EDIT_REMOVES_A_MAJORITY -> {
                Layout edited = layout.without(2).without(3).with(NEW_ID, Layout.Line.VOTER);
                deployment.stopAll();
                deployment.start(edited.ids(), edited);
                return edited;
            }
            case MEMBER_HAS_WRONG_ADDRESSES -> {
                deployment.stop(FIRST);
                awaitService(deployment, MAJORITY);
                useWrongQuorumPorts(deployment.host(1));
                deployment.start(FIRST);
            }
            case MEMBER_AWAITS_ITS_REPAIR -> {
                deployment.host(1).setSettings("repair.auto=false");
                damage(deployment, FIRST);
            }
            case MEMBER_IS_CLONED -> cloneFirst(deployment, layout);
            case VOTER_RETURNS_WITHOUT_AUTOCREATE -> {
                rebuildWithout(deployment, layout, 1);
                deployment.stopAll();
                layout.ids().forEach(id -> deployment.host(id).setSettings("db.autocreate=false"));
                deployment.start(layout.without(1).ids(), layout);
                awaitService(deployment, MAJORITY);
                deployment.start(FIRST, layout);
            }
        }
        return layout;
    }

    /**
     * Stops servers 2 and 3 without an election or a write in between. With a newer history, server 1 would be elected, and they could follow
     * it without listening on any port.
     */
    private static void stopMajorityWithAllWrites(Deployment deployment, Layout layout) throws Exception {
        Waiting.until(
                () -> layout.voters().stream()
                                .map(id -> deployment
                                        .host(id)
                                        .report(status -> status.data().loggedZxid()))
                                .distinct()
                                .count()
                        == 1,
                deployment::logs);
        deployment.stop(deployment.host(2).member().mode().equals("leader") ? MAJORITY.reversed() : MAJORITY);
    }

    /** Makes the peer ports of a host like those of a name that no longer resolves: nobody can listen on them, or connect to them. */
    private static void withdrawAddress(Host host, List<Socket> sockets) throws IOException {
        host.setSettings("electionPortBindRetry=0");
        host.generateConfiguration();
        ServerLine line = EnsembleConfig.parse(Files.readString(host.member().configuration()))
                .orElseThrow()
                .servers()
                .get((long) host.member().id());
        for (Endpoint address : List.of(line.quorumAddress(), line.electionAddress())) {
            Socket socket = new Socket();
            sockets.add(socket);
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(address.host(), address.port()));
            socket.setReuseAddress(false);
        }
    }

    /** Gives a host wrong ports for the servers 2 and 3. */
    private static void useWrongQuorumPorts(Host host) throws IOException {
        for (int id : MAJORITY) {
            host.editConfiguration(text -> text.replaceAll("(server\\." + id + "=[^:]*):\\d+", "$1:" + Ports.free()));
        }
    }

    /** Starts the ensemble again from the epoch that it would have after 60 elections. */
    private static void raiseEpoch(Deployment deployment) throws Exception {
        List<Integer> all = List.copyOf(deployment.running());
        deployment.stopAll();
        empty(deployment, all);
        deployment.application().expectOnly(Set.of());
        for (int id : all) {
            for (String name : List.of("acceptedEpoch", "currentEpoch")) {
                Files.writeString(deployment.host(id).member().data().resolve("version-2/" + name), "60");
            }
        }
        deployment.start(all);
        write(deployment, all);
    }

    /** The other hosts lose their disks, and start a new ensemble before one member returns. */
    private static void rebuildWithout(Deployment deployment, Layout layout, int late) throws Exception {
        List<Integer> rebuilt = layout.without(late).ids();
        write(deployment, layout.ids());
        write(deployment, layout.ids());
        deployment.stopAll();
        empty(deployment, rebuilt);
        deployment.start(rebuilt, layout);
        write(deployment, rebuilt);
        deployment.start(List.of(late));
    }

    /**
     * Without {@code reconfigEnabled}, each server names itself by the wildcard address, as is usual in containers. The survivor has the
     * highest id, so it must open the election connections, and then has no address for them.
     */
    private static void forceQuorumOnThird(Deployment deployment, Layout layout) throws Exception {
        deployment.stopAll();
        for (int id : layout.reconfigEnabled() ? List.<Integer>of() : layout.ids()) {
            StepExecutor.useWildcardAddress(deployment.host(id));
        }
        new StepExecutor(deployment, layout, layout).run(deployment.host(3), RemedyAction.FORCE_QUORUM.command());
        deployment.start(List.of(3));
        write(deployment, List.of(3));
    }

    /** Damages the logs of some members after their first writes, and starts them with a new {@code zoo.cfg}. */
    private static void damage(Deployment deployment, List<Integer> ids) throws Exception {
        for (int batch = 0; batch < 5; batch++) {
            write(deployment, List.copyOf(deployment.running()));
        }
        deployment.stop(ids);
        for (int id : ids) {
            List<Path> volumes = deployment.host(id).volumes();
            new FileFault(FileFault.Part.NEWEST_LOG, FileFault.Change.FLIP_IN_MIDDLE, 0)
                    .apply(new MemberFiles(volumes.get(volumes.size() - 1), "mapdb"), Map.of());
            deployment.host(id).generateConfiguration();
        }
        deployment.start(ids);
    }

    private static void cloneFirst(Deployment deployment, Layout layout) throws Exception {
        Host clone = deployment.host(NEW_ID);
        deployment.stop(FIRST);
        clone.copyDataOf(deployment.host(1));
        Files.writeString(clone.member().data().resolve("myid"), "1\n");
        awaitService(deployment, MAJORITY);
        deployment.start(FIRST);
        awaitService(deployment, layout.ids());
        deployment.start(List.of(NEW_ID), layout.with(1, layout.line(1).moved()));
    }

    private static void empty(Deployment deployment, List<Integer> ids) throws IOException {
        for (int id : ids) {
            StepExecutor.empty(deployment.host(id));
        }
    }

    private static void awaitService(Deployment deployment, List<Integer> ids) throws Exception {
        Waiting.until(
                () -> ids.stream().allMatch(id -> deployment.host(id).member().serves()), deployment::logs);
    }

    /** Writes to some servers that form one ensemble, and records which writes they have. */
    private static void write(Deployment deployment, List<Integer> ids) throws Exception {
        awaitService(deployment, ids);
        deployment.application().write(deployment.host(ids.get(0)).member());
        for (int id : ids) {
            deployment.host(id).setKnownWrites(names(deployment.host(id)));
        }
    }

    /** Returns the names below the root. */
    static Set<String> names(Host host) throws Exception {
        Set<String> names = new TreeSet<>();
        Application.inSession(host.member(), session -> names.addAll(session.getChildren("/", false)));
        return names;
    }
}
