package io.zookit.assembly.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Ledger;
import io.zookit.assembly.fixture.Member;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;

/** Injects the faults that change a member's files, and waits until the member has recovered without an operator. */
final class DataFaults {
    /** The workload does not read this znode, because a diverged member serves until the digests have been exchanged. */
    private static final String ALTERED_PATH = "/divergence";

    private static final String ORIGINAL_DATA = "original";

    private final FaultSchedule schedule;
    private final Ensemble ensemble;
    private final Workload workload;
    private final Consumer<String> journal;
    private final DamageReports reports = new DamageReports();
    private final List<String> outcomes = new ArrayList<>();

    /** Describes the current fault. */
    private String description = "";

    private int earlierRepairs;

    DataFaults(FaultSchedule schedule, Ensemble ensemble, Workload workload, Consumer<String> journal) {
        this.schedule = schedule;
        this.ensemble = ensemble;
        this.workload = workload;
        this.journal = journal;
    }

    void killAndDamage(Member member, FileFault fault) throws Exception {
        Map<Path, byte[]> earlier = prepare(member);
        member.kill();
        injected(member, "killed, " + fault.apply(files(member), earlier));
    }

    /** Damages a file, waits for the background check, and kills the member, which must then restart without a repair. */
    void damageAndKill(Member member, FileFault fault) throws Exception {
        injected(member, "running, " + fault.apply(files(member), prepare(member)));
        // A check that is in progress may have read the file already.
        workload.await(() -> checks(member) >= 0, () -> "server " + member.id() + " reports its metrics");
        awaitChecks(member, checks(member) + 2);
        member.kill();
    }

    void killAndAlter(Member member) throws Exception {
        prepareDivergence(member);
        member.kill();
        files(member).alter(ALTERED_PATH);
        injected(member, "diverged");
    }

    /** Restarts the leader with altered data. It has the longest log and the others cannot reach each other, so it is elected again. */
    void alterLeader(Member leader) throws Exception {
        prepareDivergence(leader);
        List<Integer> others = ensemble.members().stream()
                .map(Member::id)
                .filter(id -> id != leader.id())
                .toList();
        try (Client client = connect(leader)) {
            others.forEach(one -> others.forEach(other -> ensemble.cut(one, other)));
            others.forEach(other -> ensemble.silence(leader.id(), other));
            String marker = UUID.randomUUID().toString();
            client.zk().setData("/", Client.bytes(marker), -1, (code, path, context, stat) -> {}, null);
            workload.await(
                    () -> files(leader).logContains(marker) || !leader.mode().equals("leader"),
                    () -> "the leader logs a write that no other member receives");
            others.forEach(other -> ensemble.cut(leader.id(), other));
            leader.kill();
        }
        files(leader).alter(ALTERED_PATH);
        others.forEach(other -> ensemble.heal(leader.id(), other));
        leader.startAgain();
        workload.await(
                () -> ensemble.leader().isPresent()
                        || !reports.unexplained(leader).isEmpty(),
                () -> "the members elect a leader");
        injected(leader, leader.process().text().contains("leader in epoch") ? "diverged as the leader" : "diverged");
    }

    /** Waits until the restarted member serves intact data. */
    void awaitRecovery(Member member, Fault.Kind kind) throws Exception {
        if (kind == Fault.Kind.DIVERGENCE) {
            workload.await(
                    () -> member.setAside().size() > earlierRepairs,
                    () -> "server " + member.id() + " sets its diverged data aside");
            awaitAgreement();
            try (Client client = connect(member)) {
                assertEquals(ORIGINAL_DATA, Client.text(client.zk().getData(ALTERED_PATH, false, null)));
            }
        }
        awaitChecks(member, 1);
        int repairs = member.setAside().size() - earlierRepairs;
        if (kind == Fault.Kind.DAMAGE_WHILE_RUNNING) {
            assertEquals(0, repairs, "Repairs after the background check had passed: " + description);
        }
        boolean reported = reports.explain(member) > 0;
        outcomes.add(description + ": " + (repairs > 0 ? "repaired" : reported ? "replaced" : "no repair"));
    }

    void assertNoUnexplainedReports() {
        ensemble.members().forEach(reports::assertNoneUnexplained);
    }

    /** Returns a line for each fault so far, with the member's reaction. */
    List<String> outcomes() {
        return outcomes;
    }

    /** Ensures that the member has a snapshot and a log after it. Returns earlier contents of its values and newest log. */
    private Map<Path, byte[]> prepare(Member member) throws Exception {
        MemberFiles files = files(member);
        Map<Path, byte[]> earlier = new HashMap<>();
        for (Path value : files.values()) {
            earlier.put(value, Files.readAllBytes(value));
        }
        files.requestSnapshot();
        workload.await(() -> !files.isSnapshotPending(), () -> "server " + member.id() + " takes a snapshot");
        workload.awaitWrites(List.of(member));
        Path log = files.newestFirst("log").get(0);
        earlier.put(log, Files.readAllBytes(log));
        workload.awaitWrites(List.of(member));
        reports.assertNoneUnexplained(member);
        earlierRepairs = member.setAside().size();
        return earlier;
    }

    private void prepareDivergence(Member member) throws Exception {
        try (Client client = connect(member)) {
            if (client.zk().exists(ALTERED_PATH, false) == null) {
                client.zk()
                        .create(
                                ALTERED_PATH,
                                Client.bytes(ORIGINAL_DATA),
                                ZooDefs.Ids.OPEN_ACL_UNSAFE,
                                CreateMode.PERSISTENT);
            }
        }
        prepare(member);
        awaitAgreement();
        ensemble.allowDigestMismatches();
    }

    /** Waits until no voter has a mismatch or an unconfirmed copy, which could not outvote another member. */
    private void awaitAgreement() throws Exception {
        for (Member member : ensemble.members()) {
            boolean observer = schedule.plan(member).observer();
            workload.await(
                    () -> member.serves() && (observer || isConfirmed(member.word("memb"))),
                    () -> "the data of server " + member.id() + " is confirmed: " + member.word("memb"));
        }
    }

    private static boolean isConfirmed(String status) {
        return status.contains("integrity=ok")
                && !status.contains("unconfirmed")
                && !status.contains("digest=mismatch");
    }

    private void awaitChecks(Member member, long count) throws Exception {
        workload.await(
                () -> checks(member) >= count && member.word("memb").contains("integrity=ok"),
                () -> "the background check passes after this fault: " + description);
    }

    /** Returns the number of completed background checks, or -1 if the member does not serve. */
    private static long checks(Member member) {
        return member.word("mntr")
                .lines()
                .filter(line -> line.startsWith("zk_data_check_count\t"))
                .mapToLong(line -> Long.parseLong(line.split("\t")[1]))
                .findFirst()
                .orElse(-1);
    }

    private void injected(Member member, String fault) {
        description = "server " + member.id() + " " + fault;
        journal.accept("Changed the files: " + description);
    }

    private MemberFiles files(Member member) {
        return new MemberFiles(member.data(), schedule.plan(member).storage());
    }

    private static Client connect(Member member) throws Exception {
        return Client.connect(member.connectString(), Ledger.SESSION_TIMEOUT_MILLIS);
    }
}
