package io.zookit.assembly.procedures;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.procedures.Procedure.Action;
import io.zookit.planner.Remedy;
import io.zookit.planner.RemedyAction;
import java.nio.file.Files;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Follows the plans of {@code status --json}, and the remedies of a refused startup. It knows its hosts and their configuration, but not
 * which reason needs which remedy.
 */
final class Operator {
    private static final int REMEDIES_MAX = 5;
    private static final Pattern SALVAGE =
            Pattern.compile("zkTool\\.sh (\\S+) CONFIG continues with the readable data");

    private final Deployment deployment;
    private final Layout previous;
    private final Layout intended;
    private final StringJoiner report;
    private final StepExecutor steps;

    /** @param previous the layout before the last edit */
    Operator(Deployment deployment, Layout previous, Layout intended, StringJoiner report) {
        this.deployment = deployment;
        this.previous = previous;
        this.intended = intended;
        this.report = report;
        this.steps = new StepExecutor(deployment, previous, intended);
    }

    /** Sets how to repair a fault of a host, such as its disk, if a remedy requires that. */
    void canRepairHost(Action repair) {
        steps.setHostRepair(repair);
    }

    /**
     * Follows the advice until all started servers serve, and requires every write whose loss it did not state.
     *
     * @param choice selects among the alternatives that apply
     */
    Observation recover(int choice) throws Exception {
        Observation seen = deployment.observe(deployment.started());
        for (int remedies = 0; !seen.healthy(); remedies++) {
            assertTrue(remedies < REMEDIES_MAX, "The remedies do not end the wait");
            Set<Integer> refused = deployment.started();
            refused.removeAll(deployment.running());
            if (refused.isEmpty()) {
                follow(nextAdvice(choice));
            } else {
                correctRefusal(refused.iterator().next());
            }
            seen = deployment.observeUntil(Running.PATIENCE, deployment.started(), Observation::healthy);
            report.add("    Zookit:    " + seen);
        }
        return seen;
    }

    /** Runs {@code status --json} with the addresses of all hosts that are or were in use. */
    Map<String, Object> status() throws Exception {
        Set<Integer> ids = new TreeSet<>(deployment.started());
        ids.addAll(previous.ids());
        ids.addAll(intended.ids());
        String addresses = ids.stream()
                .map(id -> deployment.host(id).member().connectString())
                .collect(Collectors.joining(","));
        return deployment
                .host(1)
                .runTool("status", "--json", "--timeout", "20", "--server", addresses)
                .json();
    }

    private Advice nextAdvice(int choice) throws Exception {
        Map<String, Object> status = status();
        List<Advice> plans = Advice.in(status);
        boolean canStart = plans.stream()
                .anyMatch(plan -> plan.remedy() == Remedy.START_VOTERS
                        && !steps.startable(plan.servers(RemedyAction.START)).isEmpty());
        List<Advice> applicable =
                plans.stream().filter(plan -> applies(plan, canStart)).toList();
        assertFalse(applicable.isEmpty(), () -> "No plan applies:\n" + status);
        return applicable.get(Math.floorMod(choice, applicable.size()));
    }

    /** Evaluates the condition of a plan. */
    private boolean applies(Advice plan, boolean canStart) {
        return switch (plan.remedy()) {
            case START_VOTERS -> canStart;
            case RECONNECT_ALL -> deployment.running().containsAll(plan.servers(RemedyAction.STOP));
            case FORCE_NEWEST, VOTE_WITHOUT_DATA -> !canStart;
            case UNDO_EDIT ->
                !canStart && plan.servers(RemedyAction.START).stream().noneMatch(deployment.lost()::contains);
            case APPLY_EDIT ->
                !canStart && !(deployment.lost().isEmpty() && intended.ids().containsAll(previous.voters()));
            case RAISE_INIT_LIMIT ->
                deployment.running().stream().map(deployment::host).anyMatch(Operator::hasRestartedTransfer);
            case CHECK_SHADOW -> steps.canRepairHost();
            case RECONNECT_MEMBER, KEEP_LEADER ->
                plan.servers(RemedyAction.START).stream().noneMatch(deployment.lost()::contains);
            case WAIT,
                    ADMIT_SERVER,
                    RESTORE_DISK,
                    UNBLOCK_REPAIR,
                    REPAIR,
                    EMPTY_OTHERS,
                    FORCE_MEMBER,
                    EMPTY_SHADOW,
                    STOP_DUPLICATE,
                    QUERY_ALL -> true;
        };
    }

    static boolean hasRestartedTransfer(Host host) {
        return host.member()
                        .process()
                        .text()
                        .lines()
                        .filter(line -> line.contains("Receiving snapshot"))
                        .count()
                > 2;
    }

    /** Executes a plan, and gives up the writes whose loss it states. */
    void follow(Advice plan) throws Exception {
        report.add("    following: " + plan);
        if (!plan.kept().isEmpty()) {
            expectWritesOf(plan.kept());
        }
        steps.execute(plan.steps());
    }

    /** A server that refuses to start has no status, so only its message names the remedy. */
    private void correctRefusal(int id) throws Exception {
        Host host = deployment.host(id);
        Member member = host.member();
        assertNotEquals(0, member.process().exitCode());
        String output = member.process().text();
        Matcher salvage = SALVAGE.matcher(output);
        report.add("    correcting the refusal of server " + id);
        host.stop();
        if (output.contains("write this server's id to the file")) {
            Files.writeString(member.data().resolve("myid"), id + "\n");
        } else if (output.contains("correct the server.N entries")) {
            deployment.configure(List.of(id), intended);
        } else {
            assertTrue(salvage.find(), () -> "Server " + id + " has exited without a known remedy");
            host.runTool(salvage.group(1), member.configuration().toString(), "--yes")
                    .expect(0);
            expectWritesOf(List.of(id));
        }
        deployment.start(List.of(id));
    }

    private void expectWritesOf(Collection<Integer> ids) {
        deployment
                .application()
                .expectOnly(ids.stream()
                        .flatMap(id -> deployment.host(id).knownWrites().stream())
                        .collect(Collectors.toSet()));
    }
}
