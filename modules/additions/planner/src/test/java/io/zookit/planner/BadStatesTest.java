package io.zookit.planner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.health.EnsembleStatus;
import io.zookit.health.EnsembleStatus.Health;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.planner.EnsembleModel.Host;
import io.zookit.planner.EnsembleModel.Write;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Generates bad states from two or three {@linkplain Mistake mistakes} on three or five voters, and compares the status and the results of its plans
 * with the {@link EnsembleModel}. The property {@code zookit.plans.seeds} sets the number of states.
 */
@Tag("slow")
class BadStatesTest {
    private static final int SEEDS = Integer.getInteger("zookit.plans.seeds", 400);

    /** A plan may leave a conflict or a wait that only the next status can see. */
    private static final int ROUNDS_MAX = 4;

    /** The number of further orders of the addresses, for a fifth of the states. The others get one. */
    private static final int ORDERS = 10;

    private final Set<Remedy> executed = EnumSet.noneOf(Remedy.class);
    private final Set<Health> seen = EnumSet.noneOf(Health.class);
    private final StringBuilder trace = new StringBuilder();

    @Test
    void theStatusAndItsPlansMatchTheTruth() {
        Map<String, String> failures = new TreeMap<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            try {
                check(seed);
            } catch (AssertionError | RuntimeException failure) {
                // Keep the shortest example for each failed check.
                String place = Stream.of(failure.getStackTrace())
                        .map(Object::toString)
                        .filter(frame -> frame.contains("zookit"))
                        .findFirst()
                        .orElse("");
                failures.merge(
                        place,
                        "Seed " + seed + " at " + place + ": " + failure + "\n" + trace,
                        (first, next) -> next.length() < first.length() ? next : first);
            }
        }
        assertTrue(failures.isEmpty(), () -> String.join("\n", failures.values()));
        assertTrue(seen.containsAll(Set.of(Health.HEALTHY, Health.DEGRADED, Health.UNAVAILABLE)), seen::toString);
        assertTrue(
                executed.containsAll(Set.of(
                        Remedy.START_VOTERS,
                        Remedy.FORCE_NEWEST,
                        Remedy.FORCE_MEMBER,
                        Remedy.EMPTY_OTHERS,
                        Remedy.KEEP_LEADER,
                        Remedy.VOTE_WITHOUT_DATA,
                        Remedy.STOP_DUPLICATE)),
                executed::toString);
    }

    private void check(int seed) {
        EnsembleModel model = generate(seed);
        EnsembleStatus status = status(model, seed);
        seen.add(status.health());
        for (int order = 1; order <= (seed % 10 < 2 ? ORDERS : 1); order++) {
            assertEquals(fields(status), fields(status(model, seed + order)), "the order of the addresses matters");
        }
        assertMatches(model, status);
        if (status.faultTolerance() != null && !status.standalone()) {
            assertSurvives(seed, status.faultTolerance(), List.of());
        }
        List<Plan> plans = Planner.plans(status);
        for (int i = 0; i < plans.size(); i++) {
            assertTrue(
                    i == 0
                            || !plans.get(i).kept().isEmpty()
                            || plans.get(i - 1).kept().isEmpty(),
                    "a loss comes first");
            assertRunsAsPrinted(plans.get(i));
            follow(generate(seed), plans.get(i));
        }
        recover(generate(seed), seed);
    }

    private EnsembleModel generate(int seed) {
        Random random = new Random(seed * 7_919L);
        EnsembleModel model = new EnsembleModel(seed % 2 == 0 ? 3 : 5);
        model.write();
        model.write();
        trace.setLength(0);
        for (int count = 2 + random.nextInt(2); count > 0; count--) {
            Mistake mistake = Mistake.values()[random.nextInt(Mistake.values().length)];
            trace.append(mistake).append(' ');
            mistake.applyTo(model, random);
            model.settle();
            for (int writes = random.nextInt(4); writes > 0; writes--) {
                model.write();
            }
        }
        trace.append('\n').append(model).append('\n');
        return model;
    }

    private static EnsembleStatus status(EnsembleModel model, int order) {
        List<String> hosts =
                new ArrayList<>(model.hosts.stream().map(host -> host.name).toList());
        Collections.shuffle(hosts, new Random(order));
        return model.network().collect(hosts);
    }

    private static Object fields(EnsembleStatus status) {
        return status.fields(new StatusPlans().plans(status));
    }

    /** Requires the true number of leaders, and a finding for each host that is not part of the ensemble. */
    private static void assertMatches(EnsembleModel model, EnsembleStatus status) {
        assertEquals(model.leaders().size() > 1, status.splitBrain());
        if (!status.splitBrain() && !status.standalone()) {
            assertEquals(model.leaders().size() == 1, status.faultTolerance() != null, status::summary);
            List<Host> faulty = model.hosts(host -> host.leader == null || host.cannotSave);
            assertEquals(faulty.isEmpty(), status.health() == Health.HEALTHY, status::toString);
            for (Host host : model.leaders().isEmpty() ? List.<Host>of() : faulty) {
                assertTrue(
                        status.problems().stream()
                                .anyMatch(problem -> problem.startsWith(host.name + ":")
                                        || problem.startsWith("Server " + host.id + " ")),
                        () -> host.name + " is not reported: " + status.problems());
            }
        }
    }

    /** Requires a leader with all writes after each combination of further failures, given as indexes of the hosts. */
    private void assertSurvives(int seed, int failures, List<Integer> failed) {
        EnsembleModel model = generate(seed);
        Host leader = model.leaders().get(0);
        failed.forEach(index -> model.hosts.get(index).stop());
        model.settle();
        assertTrue(
                model.leaders().stream().anyMatch(next -> next.log.containsAll(leader.log)),
                () -> "no quorum after the failure of " + failed + ":\n" + model);
        int first = failed.isEmpty() ? 0 : failed.get(failed.size() - 1) + 1;
        for (int index = first; index < model.hosts.size() && failed.size() < failures; index++) {
            assertSurvives(seed, failures, Plan.concat(failed, List.of(index)));
        }
    }

    private static void assertRunsAsPrinted(Plan plan) {
        List<Plan.Step> checks =
                plan.steps().stream().takeWhile(step -> step.action().isCheck()).toList();
        for (Plan.Step step : plan.steps()) {
            assertEquals(step.action().isCheck(), checks.contains(step), step::text);
            assertTrue(
                    !step.action().replacesData()
                            || checks.stream()
                                    .anyMatch(check -> check.action() == RemedyAction.CHECK_DISK
                                            && check.servers().containsAll(step.servers())),
                    step::text);
            assertFalse(step.command().isEmpty() || step.text().contains(RemedyAction.ADDRESSES), step::text);
        }
        assertTrue(plan.preconditions().size() >= checks.size(), plan::toString);
        assertEquals(
                plan.steps().stream().anyMatch(step -> step.shell().contains("$CONFIG")),
                plan.preconditions().stream().anyMatch(need -> need.contains("CONFIG=")),
                plan::toString);
    }

    /** Follows the first plan that can work, until one ensemble serves on all running hosts. No host of the model has wrong settings. */
    private void recover(EnsembleModel model, int seed) {
        for (int round = 0; round < ROUNDS_MAX; round++) {
            EnsembleStatus status = status(model, seed);
            assertMatches(model, status);
            List<Plan> plans = Planner.plans(status);
            Map<Long, Host> operated = hostsById(model);
            plans.stream()
                    .min(Comparator.comparing((Plan plan) -> plan.steps().stream()
                                    .anyMatch(step -> step.action() == RemedyAction.ALIGN_SETTINGS))
                            .thenComparing(plan -> startsLostHost(plan, operated)))
                    .ifPresent(plan -> follow(model, plan));
        }
        // Without a running member, or with only empty ones, no plan can exist.
        if (!model.hosts(host -> host.running && !host.isStandalone() && !host.log.isEmpty())
                .isEmpty()) {
            assertEquals(1, model.leaders().size(), "the plans do not end with one leader");
            assertMatches(model, status(model, seed));
            // A standalone or empty server that the ensemble does not list may be unrelated, so it gets a finding and
            // no plan.
            assertEquals(
                    List.of(),
                    model.hosts(host -> host.running
                            && host.leader == null
                            && ((!host.isStandalone() && !host.log.isEmpty())
                                    || model.leaders().get(0).lines.containsKey(host.id))));
        }
    }

    private static boolean startsLostHost(Plan plan, Map<Long, Host> operated) {
        return plan.steps().stream()
                .filter(step -> step.action() == RemedyAction.START)
                .anyMatch(step -> step.servers().stream().anyMatch(id -> operated.get(id).lost));
    }

    /** Returns the standalone servers that a precondition takes for members, although their hosts have been replaced. */
    private static List<Host> mistakenHosts(EnsembleModel model, Plan plan) {
        return model.hosts(host -> host.running
                && host.isStandalone()
                && plan.preconditions().stream().anyMatch(need -> need.contains(" at " + host.name + ":"))
                && plan.steps().stream()
                        .flatMap(step -> step.lines().stream())
                        .anyMatch(line ->
                                line.startsWith("server." + host.id + "=") && !line.contains("=" + host.name + ":")));
    }

    /** Returns the host that an operator takes for each id: one that runs, or else one that the running members list. */
    private static Map<Long, Host> hostsById(EnsembleModel model) {
        Map<Long, Host> hosts = new HashMap<>();
        model.hosts.stream()
                .sorted(Comparator.comparing((Host host) -> !host.running)
                        .thenComparing(
                                host -> model.hosts(other -> other.running && other.lines.containsValue(host.name))
                                        .isEmpty()))
                .forEach(host -> hosts.putIfAbsent(host.id, host));
        return hosts;
    }

    /** Executes a plan, and requires the writes that it promises. */
    private void follow(EnsembleModel model, Plan plan) {
        List<Host> mistaken = mistakenHosts(model, plan);
        if (!mistaken.isEmpty()) {
            // The precondition names this alternative.
            mistaken.forEach(host -> {
                host.stop();
                host.lost = true;
            });
            return;
        }
        executed.add(plan.remedy());
        trace.append(plan.summary()).append(' ').append(plan.loss()).append('\n');
        List<Host> running = model.hosts(host -> host.running);
        Map<Host, List<Write>> before =
                model.hosts.stream().collect(Collectors.toMap(host -> host, host -> List.copyOf(host.log)));
        for (Plan.Step step : plan.steps()) {
            if (step.action() == RemedyAction.STOP_DUPLICATE) {
                Host copy = model.hosts(host -> step.lines().contains(host.name + ":2181"))
                        .get(0);
                copy.stop();
                copy.lost = true;
            }
        }
        Map<Long, Host> operated = hostsById(model);
        for (Plan.Step step : plan.steps()) {
            trace.append("    ")
                    .append(step.action())
                    .append(' ')
                    .append(step.servers())
                    .append('\n');
            step.servers().forEach(id -> execute(model, step, operated.get(id)));
            model.settle();
        }
        trace.append(model).append('\n');
        if (plan.kept().isEmpty()) {
            assertFalse(plan.steps().stream().anyMatch(step -> step.action() == RemedyAction.FORCE_QUORUM));
            before.forEach((host, log) -> assertTrue(host.log.containsAll(log), host + " has lost writes"));
        }
        List<Host> promised = plan.kept().isEmpty()
                ? running.stream()
                        .filter(host -> plan.unknowns().isEmpty() && !host.lost)
                        .toList()
                : plan.kept().stream()
                        .map(operated::get)
                        .filter(running::contains)
                        .toList();
        if (plan.kept().size() == 1 && !startsLostHost(plan, operated)) {
            assertEquals(1, model.leaders().size(), "the plan does not end with one leader");
        }
        for (Host leader : model.leaders()) {
            for (Host host : promised) {
                assertTrue(
                        leader.log.containsAll(before.get(host))
                                || (plan.kept().size() != 1
                                        && host.leader == null
                                        && host.log.containsAll(before.get(host))),
                        "the writes of " + host.name + " are lost");
            }
            if (plan.remedy() == Remedy.FORCE_NEWEST && plan.unknowns().isEmpty()) {
                running.stream()
                        .filter(host -> !host.lost && before.get(host).containsAll(leader.log))
                        .forEach(host -> assertEquals(before.get(host), leader.log, host.name + " had a longer log"));
            }
        }
    }

    private static void execute(EnsembleModel model, Plan.Step step, Host host) {
        switch (step.action()) {
            case STOP -> host.stop();
            case START -> host.start();
            case KEEP_STOPPED -> {
                host.stop();
                host.lost = true;
            }
            case MOVE_DATA, RESYNC -> {
                assertFalse(host.running);
                host.replaceLog(List.of());
            }
            case FORCE_QUORUM -> {
                assertFalse(host.running || host.isStandalone());
                model.forceQuorum(host);
            }
            case CREATE_INITIALIZE -> host.votesWithoutData = true;
            case SET_LINES -> {
                SortedMap<Long, String> lines = new TreeMap<>();
                EnsembleConfig.parse(String.join("\n", step.lines()))
                        .orElseThrow()
                        .servers()
                        .forEach(
                                (id, line) -> lines.put(id, line.quorumAddress().host()));
                assertEquals(host.name, lines.get(host.id), "the lines name another host");
                host.lines = lines;
                host.isClone = false;
            }
            // The operator fulfills the plan's precondition.
            case CHECK_DISK -> model.hosts.forEach(each -> each.cannotSave = false);
            case RESTORE_DISK -> host.cannotSave = false;
            case WAIT, ALIGN_SETTINGS, STOP_DUPLICATE -> {}
            default -> throw new AssertionError("No state needs the step " + step.text());
        }
    }
}
