package io.zookit.assembly.procedures;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.procedures.Procedure.Action;
import io.zookit.status.MemberStatus.Field;
import java.nio.file.Files;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Executes the remedies that {@code status} or a refused startup prints, phrase by phrase, and fails at a phrase that it does not
 * understand. It knows its hosts and their configuration, but not which reason needs which remedy.
 */
final class Operator {
    private static final int REMEDIES_MAX = 5;
    private static final String START_VOTERS = "start the voters that are down";

    private static final Pattern VOTERS = Pattern.compile("of the voters \\[([\\d, ]+)]");
    private static final Pattern INIT_LIMIT = Pattern.compile("initLimit=(\\d+)");
    private static final Pattern COMMAND = Pattern.compile("run zkTool\\.sh (.*?)(?: on (.*))?");

    private final Deployment deployment;
    private final Layout previous;
    private final Layout intended;
    private final StringJoiner report;
    private final Map<Integer, Long> zxids = new TreeMap<>();
    private Optional<Action> hostRepair = Optional.empty();

    /** The voters that the last status has named, or else the intended ones. */
    private List<Integer> voters = List.of();

    /** The servers to which "it", "them" and "their" refer. */
    private List<Integer> subjects = List.of();

    /** The server that "the other members" excludes. */
    private int kept;

    /** @param previous the layout before the last edit */
    Operator(Deployment deployment, Layout previous, Layout intended, StringJoiner report) {
        this.deployment = deployment;
        this.previous = previous;
        this.intended = intended;
        this.report = report;
    }

    /** Sets how to repair a fault of a host, such as its disk, if a remedy says so. */
    void canRepairHost(Action repair) {
        hostRepair = Optional.of(repair);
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
            follow(nextAdvice(choice));
            seen = deployment.observeUntil(Running.PATIENCE, deployment.started(), Observation::healthy);
            report.add("    Zookit:    " + seen);
        }
        return seen;
    }

    private Advice nextAdvice(int choice) throws Exception {
        for (int id : deployment.started()) {
            Member member = deployment.host(id).member();
            if (member.exitedByItself()) {
                assertNotEquals(0, member.process().exitCode());
                return Advice.inRefusal(id, member.process().text()).stream()
                        .findFirst()
                        .orElseThrow(() -> new AssertionError("Server " + id + " has exited without a known remedy"));
            }
        }
        String status = status();
        voters = VOTERS.matcher(status)
                .results()
                .findFirst()
                .map(named -> Stream.of(named.group(1).split(", "))
                        .map(Integer::valueOf)
                        .toList())
                .orElse(intended.voters());
        return Advice.in(status).stream()
                .map(this::applicable)
                .filter(alternatives -> !alternatives.isEmpty())
                .map(alternatives -> alternatives.get(Math.floorMod(choice, alternatives.size())))
                .min(Comparator.comparing(each -> each.instructions().contains("wait")))
                .orElseThrow(() -> new AssertionError("No printed remedy applies:\n" + status));
    }

    private String status() throws Exception {
        return deployment
                .host(1)
                .runTool("status", "--timeout", "20", "--server", addresses())
                .text();
    }

    private List<Advice> applicable(List<Advice> alternatives) {
        return alternatives.stream()
                .filter(advice -> holds(advice.condition()))
                .filter(advice -> !advice.instructions().contains(START_VOTERS)
                        || !startable().isEmpty())
                .takeWhile(advice -> !advice.instructions().contains("follow its remedy"))
                .toList();
    }

    private boolean holds(String condition) {
        boolean hasLostHosts = !deployment.lost().isEmpty() || !intended.ids().containsAll(previous.voters());
        return switch (condition) {
            case "",
                    "To keep the leader's data",
                    "To keep this server's data",
                    "If the disk is healthy",
                    "If the ensemble was restored or replaced" -> true;
            case "If that restarts repeatedly" ->
                deployment.running().stream()
                        .map(deployment::host)
                        .anyMatch(host -> host.waitReason().isPresent() && hasRestartedTransfer(host));
            case "If it is not pausing" -> hostRepair.isPresent();
            case "If another member reports a different reason" ->
                deployment.running().stream()
                                .flatMap(id -> deployment.host(id).waitReason().stream())
                                .distinct()
                                .count()
                        > 1;
            case "If they are running" -> deployment.running().containsAll(voters);
            case "If they are lost for good" -> hasLostHosts && startable().isEmpty();
            case "Otherwise", "If no further voter can start", "If no majority with intact data can start" ->
                startable().isEmpty();
            default -> throw new AssertionError("Unknown condition: " + condition);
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

    private List<Integer> startable() {
        return select(
                voters,
                id -> !deployment.started().contains(id) && !deployment.lost().contains(id));
    }

    private void follow(Advice advice) throws Exception {
        report.add("    following " + advice);
        kept = advice.server();
        zxids.clear();
        for (int id : deployment.running()) {
            Host host = deployment.host(id);
            zxids.put(
                    id,
                    host.report(Field.READABLE_ZXID)
                            .or(() -> host.report(Field.ZXID))
                            .map(Long::valueOf)
                            .orElse(0L));
        }
        Set<Integer> leaders = Set.copyOf(select(
                deployment.running(), id -> deployment.host(id).member().mode().equals("leader")));
        for (String instruction : advice.instructions()) {
            execute(instruction, advice.server());
        }
        switch (advice.loss()) {
            case "" -> {}
            case "writes that it lacks are lost",
                    "writes that they lack are lost",
                    "continues with the readable data" -> expectWritesOf(subjects);
            case "writes that the leader lacks are lost" -> expectWritesOf(leaders);
            case "writes that only they have are lost" -> expectWritesOf(List.of(kept));
            case "writes that the running members lack are lost" -> expectWritesOf(deployment.running());
            default -> throw new AssertionError("Unknown loss: " + advice.loss());
        }
    }

    private void execute(String instruction, int server) throws Exception {
        switch (instruction) {
            case "wait", "open the election and quorum ports" -> {}
            case START_VOTERS -> deployment.start(startable());
            case "stop this server" -> stop(List.of(server));
            case "stop all members" -> stop(deployment.started());
            case "stop the other members" -> stop(select(deployment.started(), id -> id != kept));
            case "start it", "start them", "restart those that you have changed", "restart all members" ->
                deployment.start(subjects);
            case "start all members" -> deployment.start(zxids.keySet());
            case "choose the member whose data to keep" ->
                kept = Collections.max(
                        select(intended.voters(), zxids::containsKey),
                        Comparator.comparing(
                                id -> deployment.host(id).knownWrites().size()));
            case "move their data away except myid", "move its data away except myid" -> deployment.wipe(subjects);
            case "create the file initialize in its dataDir" ->
                Files.createFile(deployment.host(server).member().data().resolve("initialize"));
            case "restore the disk of dataDir and dataLogDir",
                    "correct that cause",
                    "check its credentials and its access to the election and quorum ports" ->
                hostRepair.orElseThrow().applyTo(deployment);
            case "give all members the same server lines and security settings" -> {
                stop(select(deployment.started(), id -> !deployment.host(id).isConfiguredWith(intended)));
                deployment.configure(subjects, intended);
            }
            case "list a quorum of the previous voters in every zoo.cfg" -> {
                deployment.stopAll();
                subjects = previous.ids();
                deployment.configure(subjects, previous);
            }
            case "raise initLimit" -> {
                stop(deployment.started());
                for (int id : subjects) {
                    deployment.host(id).editConfiguration(text -> INIT_LIMIT
                            .matcher(text)
                            .replaceAll(line -> "initLimit=" + 20 * Integer.parseInt(line.group(1))));
                }
            }
            case "correct the server lines" -> deployment.configure(subjects, intended);
            case "write this server's id to the file" ->
                Files.writeString(deployment.host(server).member().data().resolve("myid"), server + "\n");
            default -> runCommand(instruction, server);
        }
    }

    private void runCommand(String instruction, int server) throws Exception {
        Matcher command = COMMAND.matcher(instruction);
        assertTrue(command.matches(), "Unknown instruction: " + instruction);
        subjects = switch (Objects.toString(command.group(2), "this server")) {
            case "this server" -> List.of(server);
            case "that member" -> List.of(kept);
            case "the member with the highest zxid" ->
                List.of(Collections.max(zxids.keySet(), Comparator.comparing(zxids::get)));
            case "each member with data" -> select(zxids.keySet(), id -> zxids.get(id) > 0);
            default -> throw new AssertionError("Unknown servers: " + instruction);
        };
        for (int id : subjects) {
            Host host = deployment.host(id);
            ToolRun run = runTool(host, command.group(1));
            (run.text().contains("Add --yes") ? runTool(host, command.group(1) + " --yes") : run).expect(0);
            if (run.text().contains("Voters to remove")) {
                host.editConfiguration(UnaryOperator.identity());
            }
        }
    }

    private ToolRun runTool(Host host, String arguments) throws Exception {
        Map<String, String> variables =
                Map.of("CONFIG", host.member().configuration().toString(), "ADDRESSES", addresses());
        return host.runTool(Stream.of(arguments.split(" "))
                .map(word -> variables.getOrDefault(word, word))
                .toArray(String[]::new));
    }

    private String addresses() {
        return intended.ids().stream()
                .map(id -> deployment.host(id).member().connectString())
                .collect(Collectors.joining(","));
    }

    private void stop(Collection<Integer> ids) throws InterruptedException {
        subjects = List.copyOf(ids);
        deployment.stop(ids);
    }

    private void expectWritesOf(Collection<Integer> ids) {
        deployment
                .application()
                .expectOnly(ids.stream()
                        .flatMap(id -> deployment.host(id).knownWrites().stream())
                        .collect(Collectors.toSet()));
    }

    private static List<Integer> select(Collection<Integer> ids, Predicate<Integer> condition) {
        return ids.stream().filter(condition).toList();
    }
}
