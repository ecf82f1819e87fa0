package io.zookit.assembly.faults;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.faults.FaultSchedule.Option;
import io.zookit.assembly.faults.FaultSchedule.Software;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.SlowDisk;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.apache.zookeeper.AsyncCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs;

/** Starts and ends the faults of one {@link FaultStep}, and determines which members must keep serving during them. */
final class FaultInjector {
    private static final int DELAY_MILLIS = 100;
    private static final int LATENCY_MILLIS = 80;
    private static final int MAINTENANCE_LEAD_MILLIS = 1_500;
    private static final int THROTTLED_MILLIS = 800;
    private static final int UNTHROTTLED_MILLIS = 200;
    private static final int LARGE_VALUE_BYTES = 1_000_000;
    private static final int LARGE_WRITES_IN_FLIGHT = 4;

    private interface Action {
        void run() throws Exception;
    }

    private final FaultSchedule schedule;
    private final Ensemble ensemble;
    private final EnsembleOperator operator;
    private final Optional<SlowDisk> disks;
    private final DataFaults data;
    private final Member leader;
    private final List<Action> repairs = new ArrayList<>();
    private final Set<Member> targets = new HashSet<>();

    /** The members that cannot serve clients. */
    private final Set<Member> unavailable = new HashSet<>();

    /** The members that cannot acknowledge proposals. */
    private final Set<Member> failed = new HashSet<>();

    private boolean progressExpected = true;
    private volatile boolean ended;

    FaultInjector(
            FaultSchedule schedule,
            Ensemble ensemble,
            EnsembleOperator operator,
            Optional<SlowDisk> disks,
            DataFaults data,
            Member leader) {
        this.schedule = schedule;
        this.ensemble = ensemble;
        this.operator = operator;
        this.disks = disks;
        this.data = data;
        this.leader = leader;
    }

    /** Starts a fault, and returns the ids of the members that it affects. */
    List<Integer> inject(Fault fault) throws Exception {
        List<Member> chosen = fault.kind().damagesAFile() ? selectOnThisBuild(fault) : select(fault);
        targets.addAll(chosen);
        for (Member member : chosen) {
            inject(fault, member);
        }
        return chosen.stream().map(Member::id).toList();
    }

    /** Ends all faults. Waits for the recovery of a member only if its files were changed. */
    void repair() throws Exception {
        ended = true;
        ensemble.heal();
        for (Action repair : repairs) {
            repair.run();
        }
    }

    /** Returns the members that must complete writes during the faults: none without a healthy quorum. */
    List<Member> healthyMembers() {
        if (!progressExpected || !schedule.isQuorum(id -> !failed.contains(ensemble.member(id)))) {
            return List.of();
        }
        // Any voter may be the observer master.
        boolean masterMayFail = schedule.has(Option.OBSERVER_MASTERS) && !failed.isEmpty();
        return ensemble.members().stream()
                .filter(member -> !unavailable.contains(member))
                .filter(member -> !(masterMayFail && schedule.plan(member).observer()))
                .toList();
    }

    /** Selects a member in another role if the target does not run this build, and so cannot repair itself. */
    private List<Member> selectOnThisBuild(Fault fault) {
        return Stream.concat(select(fault).stream(), ensemble.members().stream())
                .filter(member -> schedule.plan(member).software() == Software.BUILD)
                .limit(1)
                .toList();
    }

    private List<Member> select(Fault fault) {
        if (fault.kind() == Fault.Kind.MAINTENANCE) {
            // Its clients move to the next member, which is then a follower, whichever member leads.
            return List.of(ensemble.member(leader.id() % ensemble.members().size() + 1));
        }
        if (fault.target() == Fault.Target.ALL) {
            return ensemble.members();
        }
        if (fault.target() == Fault.Target.LEADER) {
            return List.of(leader);
        }
        List<Member> candidates = ensemble.members().stream()
                .filter(member -> member != leader && !targets.contains(member))
                .filter(member -> schedule.plan(member).observer() == (fault.target() == Fault.Target.OBSERVER))
                .toList();
        return List.of(candidates.get(fault.choice() % candidates.size()));
    }

    private void inject(Fault fault, Member member) throws Exception {
        int id = member.id();
        switch (fault.kind()) {
            case KILL -> {
                member.kill();
                fail(member, member::startAgain);
            }
            case WIPE -> {
                member.kill();
                member.wipeKeepingId();
                fail(member, member::startAgain);
            }
            case PAUSE -> {
                member.pause();
                fail(member, member::resume);
            }
            case CUT -> partition(member, other -> ensemble.cut(id, other));
            case CUT_FROM_LEADER -> {
                ensemble.cut(id, leader.id());
                fail(member, () -> {});
            }
            case SILENCE ->
                partition(member, other -> {
                    ensemble.silence(id, other);
                    ensemble.silence(other, id);
                });
            case SILENCE_OUTBOUND -> partition(member, other -> ensemble.silence(id, other));
            case SILENCE_INBOUND -> partition(member, other -> ensemble.silence(other, id));
            case DELAY -> forOthers(member, other -> ensemble.delay(id, other, DELAY_MILLIS));
            case LATENCY -> forOthers(member, other -> ensemble.delay(id, other, LATENCY_MILLIS));
            case MAINTENANCE -> {
                stop(member);
                TimeUnit.MILLISECONDS.sleep(MAINTENANCE_LEAD_MILLIS);
            }
            case THROTTLE -> repeat(() -> throttle(member));
            case LARGE_WRITES -> writeLargeValues(member);
            case SLOW_DISK -> slowDown(member, schedule.timing().slowSyncMillis());
            case STALLED_DISK -> {
                slowDown(member, SlowDisk.STALLED_MILLIS);
                fail(member, () -> {});
                progressExpected &= member != leader || schedule.plan(member).software() != Software.OTHER;
            }
            case TRANSFER -> {
                if (!transferLeadership(fault)) {
                    stop(member);
                }
            }
            case DAMAGE_WHILE_DOWN, DAMAGE_WHILE_RUNNING, DIVERGENCE -> changeFiles(fault, member);
            case DRAIN -> drain(fault, member);
            case RECONFIGURATION -> {
                boolean observer = schedule.plan(member).observer();
                operator.changeRole(member, !observer);
                repairs.add(() -> operator.changeRole(member, observer));
                unavailable.add(member);
            }
        }
    }

    /** Repeats an action on another thread until the faults end. */
    private void repeat(Action action) {
        FutureTask<Void> task = new FutureTask<>(() -> {
            while (!ended) {
                action.run();
            }
            return null;
        });
        Thread thread = new Thread(task, "repeated fault");
        thread.setDaemon(true);
        thread.start();
        repairs.add(task::get);
    }

    private static void throttle(Member member) throws Exception {
        member.pause();
        TimeUnit.MILLISECONDS.sleep(THROTTLED_MILLIS);
        member.resume();
        TimeUnit.MILLISECONDS.sleep(UNTHROTTLED_MILLIS);
    }

    private void writeLargeValues(Member member) throws Exception {
        Client client = Client.connect(member.connectString());
        byte[] value = new byte[LARGE_VALUE_BYTES];
        String path = "/large-" + member.id();
        Semaphore slots = new Semaphore(LARGE_WRITES_IN_FLIGHT);
        CountDownLatch written = new CountDownLatch(1);
        // Single writes may fail. The clients of the workload measure the disruption.
        AsyncCallback.StatCallback completed = (code, at, context, stat) -> {
            if (code == Code.NONODE.intValue()) {
                client.zk()
                        .create(
                                path,
                                null,
                                ZooDefs.Ids.OPEN_ACL_UNSAFE,
                                CreateMode.EPHEMERAL,
                                (result, same, unused, name) -> {},
                                null);
            } else if (code == Code.OK.intValue()) {
                written.countDown();
            }
            slots.release();
        };
        repeat(() -> {
            slots.acquire();
            client.zk().setData(path, value, -1, completed, null);
        });
        repairs.add(client::close);
        assertTrue(written.await(Running.PATIENCE.toSeconds(), TimeUnit.SECONDS), "No large write has succeeded");
    }

    private void changeFiles(Fault fault, Member member) throws Exception {
        if (fault.kind() == Fault.Kind.DIVERGENCE && member == leader) {
            data.alterLeader(member);
            progressExpected = false;
        } else {
            switch (fault.kind()) {
                case DAMAGE_WHILE_DOWN -> data.killAndDamage(member, FileFault.of(fault.choice()));
                case DAMAGE_WHILE_RUNNING -> data.damageAndKill(member, FileFault.of(fault.choice()));
                default -> data.killAndAlter(member);
            }
            fail(member, member::startAgain);
        }
        repairs.add(() -> data.awaitRecovery(member, fault.kind()));
    }

    private void fail(Member member, Action repair) {
        unavailable.add(member);
        failed.add(member);
        repairs.add(repair);
    }

    private void stop(Member member) throws InterruptedException {
        member.end();
        fail(member, member::startAgain);
    }

    private void partition(Member member, IntConsumer from) {
        forOthers(member, from);
        fail(member, () -> {});
        // Apache ZooKeeper members keep voting for a former leader from which they receive messages, but which they
        // cannot reach. They can also open an election connection past the proxies, to the address that the peer
        // announces.
        progressExpected &= member != leader || !schedule.isMixed();
    }

    private void forOthers(Member member, IntConsumer action) {
        ensemble.members().stream()
                .filter(other -> other != member)
                .mapToInt(Member::id)
                .forEach(action);
    }

    private void slowDown(Member member, int syncMillis) throws Exception {
        SlowDisk disk = disks.orElseThrow(() -> new IllegalStateException(SlowDisk.MISSING));
        disk.setSyncMillis(member, syncMillis);
        repairs.add(() -> disk.setSyncMillis(member, SlowDisk.NORMAL_MILLIS));
    }

    /** Returns false if a voter lacks the feature. */
    private boolean transferLeadership(Fault fault) throws Exception {
        if (schedule.members().stream().anyMatch(plan -> plan.software() == Software.APACHE && !plan.observer())) {
            return false;
        }
        List<Member> successors = ensemble.members().stream()
                .filter(member -> member != leader
                        && !failed.contains(member)
                        && schedule.plan(member).weight() > 0)
                .toList();
        operator.transferLeadership(successors.get(fault.choice() % successors.size()));
        return true;
    }

    private void drain(Fault fault, Member member) throws Exception {
        if (member.kind() != Member.Kind.OURS || (member == leader && !transferLeadership(fault))) {
            stop(member);
            return;
        }
        operator.drain(member, true);
        unavailable.add(member);
        repairs.add(() -> operator.drain(member, false));
    }
}
