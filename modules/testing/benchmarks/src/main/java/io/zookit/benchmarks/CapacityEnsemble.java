package io.zookit.benchmarks;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Three monitored servers and their clients, with the steps that all capacity loads share. */
final class CapacityEnsemble implements AutoCloseable {
    private static final int MEMBERS = 3;

    /** Keeps the speed of the machine from deciding a result. */
    private static final Map<String, String> SETTINGS = Map.of(
            "initLimit",
            "60",
            "syncLimit",
            "30",
            "clientPortListenBacklog",
            "4096",
            "consensus.zab.heartbeatTimeout",
            "0");

    private final ServerGroup group;
    private final CapacityWatchdog watchdog;
    private final CapacityClients clients;
    private int leader;

    /** A check that uses a session on one member. */
    interface MemberCheck {
        void run(ClientSocket socket) throws IOException;
    }

    CapacityEnsemble(ServerCommand command, Path directory) throws IOException, InterruptedException {
        group = ServerGroup.start(command.withJavaOptions(HeapLog.JAVA_OPTIONS), directory, MEMBERS, resources -> {
            resources.set(ServerResources.LONG_SESSIONS);
            resources.set(SETTINGS);
        });
        watchdog = new CapacityWatchdog(group);
        clients = new CapacityClients(() -> group.address(leader), watchdog::reportProgress);
    }

    ServerGroup group() {
        return group;
    }

    CapacityClients clients() {
        return clients;
    }

    /** Returns the index of a follower. */
    int follower() {
        return (leader + 1) % MEMBERS;
    }

    /** Restarts the timeout after which the ensemble counts as stalled. */
    void reportProgress() {
        watchdog.reportProgress();
    }

    /** Waits until every member has applied all earlier writes. */
    void awaitMembers() throws IOException, InterruptedException {
        for (int member = 0; member < MEMBERS; member++) {
            group.awaitSession(member);
        }
        reportProgress();
    }

    /** Runs a check on every member, in a new session, which sees all earlier writes. */
    void checkEachMember(MemberCheck check) throws IOException {
        for (InetSocketAddress address : group.addresses()) {
            try (ClientSockets sockets = new ClientSockets()) {
                check.run(sockets.open(address));
            }
            reportProgress();
        }
    }

    /** Carries a load through a snapshot and a leader change. Returns {@code null} if it is intact afterwards. */
    CapacitySearch.@Nullable Failure carry(CapacityLoad load, int size) throws IOException, InterruptedException {
        String phase = "while loading";
        try {
            leader = group.awaitLeader();
            load.growTo(size);
            awaitMembers();
            phase = "in the snapshot";
            takeSnapshots();
            phase = "in the leader change";
            changeLeader();
            phase = "after the leader change";
            load.resumeAndVerify();
            awaitMembers();
            String fault = watchdog.fault();
            return fault == null ? null : new CapacitySearch.Failure(size, fault + " " + phase);
        } catch (IOException failure) {
            return new CapacitySearch.Failure(load.size(), describe(failure, phase));
        }
    }

    private boolean snapshotsWhenElected() {
        return group.name().equals(ServerCommand.APACHE);
    }

    private void takeSnapshots() throws IOException, InterruptedException {
        if (snapshotsWhenElected()) {
            return;
        }
        List<BackgroundThread<SnapshotTrigger.Cost>> snapshots =
                IntStream.range(0, MEMBERS).mapToObj(this::startSnapshot).toList();
        for (BackgroundThread<SnapshotTrigger.Cost> snapshot : snapshots) {
            snapshot.result();
            reportProgress();
        }
    }

    private BackgroundThread<SnapshotTrigger.Cost> startSnapshot(int member) {
        SnapshotTrigger trigger = SnapshotTrigger.withoutAdminPort(group.resources(member));
        return BackgroundThread.start(() -> trigger.take(group.servers().get(member)));
    }

    private void changeLeader() throws IOException, InterruptedException {
        List<Set<Long>> before = new ArrayList<>();
        for (int member = 0; member < MEMBERS; member++) {
            before.add(group.resources(member).snapshots());
        }
        int killed = group.awaitLeader();
        group.kill(killed);
        leader = group.awaitLeader();
        if (snapshotsWhenElected()
                && before.get(leader).containsAll(group.resources(leader).snapshots())) {
            startSnapshot(leader).result();
        }
        reportProgress();
        group.restart(killed);
        awaitMembers();
    }

    private String describe(IOException failure, String phase) throws IOException, InterruptedException {
        String state = "stayed up";
        try {
            awaitMembers();
        } catch (IOException down) {
            state = "stopped serving";
        }
        String fault = watchdog.fault();
        if (fault != null) {
            return fault + " " + phase;
        }
        String event;
        if (failure instanceof RequestRefusedException refused) {
            event = "refused (" + refused.error() + ")";
        } else if (failure instanceof ProtocolException || failure.getCause() != null) {
            event = "failed ("
                    + String.valueOf(failure.getMessage()).lines().findFirst().orElse("") + ")";
        } else {
            event = "disconnected (" + failure.getMessage() + ")";
        }
        return event + " " + phase + ", " + state;
    }

    @Override
    public void close() throws IOException {
        try (group;
                clients) {
            watchdog.stop();
            group.killAll();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
