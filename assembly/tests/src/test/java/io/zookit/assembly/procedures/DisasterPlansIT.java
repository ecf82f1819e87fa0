package io.zookit.assembly.procedures;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.zookit.assembly.fixture.Documents;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.ProductionSecurity;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.assembly.procedures.Procedure.Option;
import io.zookit.memberstatus.MemberStatus;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Executes each plan for each {@link Disaster}, which must work at the first try. The ensemble must then survive a restart of each member
 * and the loss of its leader. Each plan runs with {@code reconfigEnabled} on and off, and with the plain and the production configuration.
 *
 * <p>The property {@code zookit.sweep.all} runs all four combinations instead of two. {@code zookit.plans} selects tests by a regular
 * expression, and {@code zookit.plans.processes} runs the servers as processes, which write logs and can be killed.
 */
@Timeout(3_600)
class DisasterPlansIT {
    private static final boolean AS_PROCESSES = Boolean.getBoolean("zookit.plans.processes");

    /** A test mostly waits for elections and for reasons to be reported. */
    private final ExecutorService threads = Executors.newFixedThreadPool(AS_PROCESSES ? 1 : 6);

    private record Trial(Disaster disaster, int plan, boolean reconfigEnabled, boolean production) {
        /** Two opposite combinations cover both values of each setting. */
        boolean isInSample() {
            return !disaster.occursWith(!reconfigEnabled)
                    || (reconfigEnabled == production) == ((disaster.ordinal() + plan) % 2 == 0);
        }

        @Override
        public String toString() {
            return disaster + "-" + plan + (reconfigEnabled ? "-reconfig" : "-static")
                    + (production ? "-production" : "-plain");
        }
    }

    @AfterEach
    void stopThreads() throws InterruptedException {
        threads.shutdownNow();
        assertTrue(threads.awaitTermination(3, TimeUnit.MINUTES));
    }

    @TestFactory
    List<DynamicTest> eachPlanWorks(@TempDir Path directory) {
        Pattern selected = Pattern.compile(System.getProperty("zookit.plans", ""));
        List<DynamicTest> tests = new ArrayList<>();
        for (Trial trial : trials()) {
            if ((trial.isInSample() || Boolean.getBoolean("zookit.sweep.all"))
                    && selected.matcher(trial.toString()).find()) {
                Future<?> result = threads.submit(() -> {
                    run(trial, Files.createDirectory(directory.resolve(trial.toString())));
                    return null;
                });
                tests.add(dynamicTest(trial.toString(), result::get));
            }
        }
        return tests;
    }

    private static List<Trial> trials() {
        List<Trial> trials = new ArrayList<>();
        for (Disaster disaster : Disaster.values()) {
            for (int plan = 0; plan < disaster.plans.size(); plan++) {
                for (boolean reconfigEnabled : List.of(true, false)) {
                    if (disaster.occursWith(reconfigEnabled)) {
                        trials.add(new Trial(disaster, plan, reconfigEnabled, false));
                        trials.add(new Trial(disaster, plan, reconfigEnabled, true));
                    }
                }
            }
        }
        return trials;
    }

    private static void run(Trial trial, Path directory) throws Exception {
        StringJoiner report = new StringJoiner("\n").add(trial.toString());
        Set<Option> options = trial.production() ? Set.of(Option.SEPARATE_LOG_DIRECTORY) : Set.of();
        List<Socket> sockets = new ArrayList<>();
        try (Deployment deployment = new Deployment(directory, Member.Kind.OURS, options)) {
            try {
                if (trial.production()) {
                    useProduction(
                            deployment, new ProductionSecurity(directory.resolve("security"), Layout.ADDRESS_MAX));
                }
                for (int id = 1; id <= Layout.ID_MAX && !AS_PROCESSES; id++) {
                    deployment.host(id).member().runInProcess();
                }
                check(trial, deployment, sockets, report);
            } catch (Exception | AssertionError failure) {
                report.add("    failed: " + failure);
                throw new AssertionError(report + "\n" + deployment.logs(), failure);
            } finally {
                System.out.println(report);
                for (Socket socket : sockets) {
                    socket.close();
                }
            }
        }
    }

    private static void useProduction(Deployment deployment, ProductionSecurity security) throws Exception {
        deployment.protectConfigurations(true);
        for (int id = 1; id <= Layout.ID_MAX; id++) {
            Host host = deployment.host(id);
            host.member().useProduction(security);
            Files.createDirectories(host.member().configuration().getParent());
            StepExecutor.empty(host);
        }
    }

    private static void check(Trial trial, Deployment deployment, List<Socket> sockets, StringJoiner report)
            throws Exception {
        Layout layout = Layout.of(3, 1, trial.reconfigEnabled());
        deployment.protectData();
        deployment.start(layout.ids(), layout);
        awaitHealth(deployment, "at first");
        Layout intended = trial.disaster().cause(deployment, layout, sockets);
        Operator operator = new Operator(deployment, layout, intended, report);
        operator.follow(awaitPlans(trial.disaster(), operator).get(trial.plan()));

        Observation recovered = awaitHealth(deployment, "after the plan");
        Set<Integer> voters = deployment.started();
        voters.removeAll(layout.observers());
        assertTrue(recovered.voters().keySet().containsAll(voters), recovered::toString);
        assertFalse(recovered.voters().containsKey(layout.observers().get(0)), recovered::toString);
        restartEachAndKillLeader(deployment);
        assertOneTree(deployment, operator.status());
    }

    /** The plans change until each member has reported its reason. */
    private static List<Advice> awaitPlans(Disaster disaster, Operator operator) throws Exception {
        Map<String, Object> status = new HashMap<>();
        Waiting.within(Running.PATIENCE, Duration.ofSeconds(1), () -> {
            status.putAll(operator.status());
            return !ToolRun.column(status, "wait_reason").contains("electing")
                    && Advice.in(status).stream().map(Advice::remedy).toList().equals(disaster.plans);
        });
        List<Advice> plans = Advice.in(status);
        assertEquals(
                disaster.plans,
                plans.stream().map(Advice::remedy).toList(),
                () -> status.get("problems") + "\n" + plans);
        return plans;
    }

    /** Requires that all started servers serve, and have every acknowledged write. */
    private static Observation awaitHealth(Deployment deployment, String moment) throws Exception {
        Observation seen = deployment.observeUntil(Running.PATIENCE, deployment.started(), Observation::isFinal);
        List<Object> reasons = deployment.started().stream()
                .<Object>map(id -> id + ": "
                        + deployment
                                .host(id)
                                .report(MemberStatus::waiting)
                                .map(MemberStatus.Waiting::diagnosis)
                                .orElse("-"))
                .toList();
        assertTrue(seen.healthy(), () -> "Not healthy " + moment + ": " + seen + "\n" + reasons);
        return seen;
    }

    private static void restartEachAndKillLeader(Deployment deployment) throws Exception {
        Observation seen = awaitHealth(deployment, "before the restarts");
        for (int id : deployment.started()) {
            deployment.host(id).stop();
            seen = startAgain(deployment, id, seen, "the stop of server " + id);
        }
        int leader = seen.leaders().iterator().next();
        deployment.host(leader).kill();
        startAgain(deployment, leader, seen, "the kill of the leader, server " + leader);
    }

    /** A quorum must also serve while the member is stopped. */
    private static Observation startAgain(Deployment deployment, int id, Observation before, String event)
            throws Exception {
        if (Voter.isQuorum(deployment.running(), before.voters())) {
            awaitHealth(deployment, "after " + event);
        }
        deployment.start(List.of(id));
        return awaitHealth(deployment, "after " + event + " and its start");
    }

    private static void assertOneTree(Deployment deployment, Map<String, Object> status) throws Exception {
        assertEquals(List.of(), Documents.list(status, "plans"), status::toString);
        assertFalse(ToolRun.column(status, "diverged").contains(true), status::toString);
        Map<Set<String>, Integer> trees = new HashMap<>();
        for (int id : deployment.started()) {
            trees.put(Disaster.names(deployment.host(id)), id);
        }
        assertEquals(1, trees.size(), trees::toString);
    }
}
