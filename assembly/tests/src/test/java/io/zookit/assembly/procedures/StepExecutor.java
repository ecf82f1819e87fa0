package io.zookit.assembly.procedures;

import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.assembly.procedures.Procedure.Action;
import io.zookit.planner.RemedyAction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Executes the steps of a plan on the hosts of a deployment. */
final class StepExecutor {
    private static final Pattern INIT_LIMIT = Pattern.compile("initLimit=(\\d+)");
    private static final Pattern ADDRESS = Pattern.compile("(?m)^(server\\.\\d+=)(127[\\d.]+:\\d+:\\d+)");
    private static final Pattern WITHHELD_ADDRESS = Pattern.compile("(server\\.\\d+=)HOST:QUORUM_PORT:ELECTION_PORT");
    private static final Pattern INSTALLATION = Pattern.compile("run: cp \"(.*)\" \"(.*)\"");

    private final Deployment deployment;
    private final Layout previous;
    private final Layout intended;

    /** The peer addresses in the files of all hosts, by the start of the line. */
    private final Map<String, String> addresses = new HashMap<>();

    private Optional<Action> hostRepair = Optional.empty();

    private interface HostAction {
        void applyTo(Host host) throws Exception;
    }

    StepExecutor(Deployment deployment, Layout previous, Layout intended) {
        this.deployment = deployment;
        this.previous = previous;
        this.intended = intended;
    }

    void setHostRepair(Action repair) {
        hostRepair = Optional.of(repair);
    }

    boolean canRepairHost() {
        return hostRepair.isPresent();
    }

    List<Integer> startable(Collection<Integer> ids) {
        return select(
                ids,
                id -> !deployment.started().contains(id) && !deployment.lost().contains(id));
    }

    void execute(List<Advice.Step> steps) throws Exception {
        remember(String.join("\n", deployment.serverLines(intended)));
        for (int id :
                Stream.concat(previous.ids().stream(), intended.ids().stream()).toList()) {
            Path file = deployment.host(id).member().configuration();
            remember(Files.exists(file) ? Files.readString(file) : "");
        }
        for (Advice.Step step : steps) {
            action(step).applyTo(deployment);
        }
    }

    private void remember(String lines) {
        ADDRESS.matcher(lines).results().forEach(line -> addresses.put(line.group(1), line.group(2)));
    }

    private Action action(Advice.Step step) {
        List<Integer> ids = step.servers();
        return switch (step.action()) {
            case WAIT -> all -> awaitService(ids);
            case START -> all -> all.start(startable(ids));
            case STOP -> all -> all.stop(ids);
            case RESTART -> onEach(ids, this::restart);
            case KEEP_STOPPED -> all -> all.lost().addAll(ids);
            case STOP_DUPLICATE -> all -> all.stop(runningAt(step.lines()));
            case QUERY -> throw new AssertionError("status had the addresses of all hosts");
            case ALIGN_SETTINGS -> checked(step, all -> configure(ids, intended));
            case SET_LINES, RESTORE_LINES -> onEach(ids, host -> setLines(host, step));
            case RAISE_INIT_LIMIT -> checked(step, onEach(ids, StepExecutor::raiseInitLimit));
            case RESTORE_DISK, CORRECT_CAUSE, CHECK_ACCESS -> checked(step, hostRepair.orElseThrow());
            case LIST_SERVER -> all -> all.reload(ids, intended);
            case STOP_VERIFYING ->
                onEach(ids, host -> {
                    host.editConfiguration(text -> text + "\nquorum.verifyMembers=false\n");
                    run(host, step.command());
                });
            case MOVE_DATA ->
                onEach(ids, host -> {
                    run(host, step.command());
                    host.setKnownWrites(Set.of());
                });
            case CHECK_DISK,
                    CHECK_LINES,
                    CHECK_CREDENTIALS,
                    CREATE_INITIALIZE,
                    RESYNC,
                    FORCE_QUORUM,
                    REPLACE_MEMBERSHIP -> onEach(ids, host -> run(host, step.command()));
            case ADD_MEMBER ->
                onEach(
                        ids,
                        host -> run(
                                host,
                                step.command().stream()
                                        .map(this::withClientPort)
                                        .toList()));
        };
    }

    /** Fulfills the precondition of a step, and then runs its check. */
    private Action checked(Advice.Step step, Action precondition) {
        return all -> {
            precondition.applyTo(all);
            onEach(select(step.servers(), id -> !all.lost().contains(id)), host -> run(host, step.command()))
                    .applyTo(all);
        };
    }

    private static Action onEach(List<Integer> ids, HostAction action) {
        return all -> {
            for (int id : ids) {
                action.applyTo(all.host(id));
            }
        };
    }

    private void awaitService(List<Integer> ids) throws Exception {
        deployment.awaitUnlessStuck(
                Running.PATIENCE,
                () -> ids.stream().allMatch(id -> deployment.host(id).member().serves()));
    }

    private List<Integer> runningAt(List<String> clientAddresses) {
        return select(
                deployment.running(),
                id -> clientAddresses.contains(deployment.host(id).member().connectString()));
    }

    private void restart(Host host) throws Exception {
        boolean served = host.member().serves();
        host.stop();
        deployment.start(List.of(host.member().id()));
        Waiting.until(() -> !served || host.member().serves(), host.member()::text);
    }

    /** A server that the layout lacks is taken out of service. */
    private void configure(List<Integer> ids, Layout layout) throws IOException {
        deployment.configure(select(ids, layout.ids()::contains), layout);
        deployment.lost().addAll(select(ids, id -> !layout.ids().contains(id)));
    }

    /** If the plan leaves a server's own address to the operator, a wildcard stays. */
    private void setLines(Host host, Advice.Step step) throws Exception {
        String withheld = "server." + host.member().id() + "=HOST:";
        boolean wildcard = Files.readString(host.member().configuration()).contains("=0.0.0.0:")
                && step.lines().stream().anyMatch(line -> line.startsWith(withheld));
        run(host, step.command());
        host.editConfiguration(UnaryOperator.identity());
        if (wildcard) {
            useWildcardAddress(host);
        }
    }

    static void useWildcardAddress(Host host) throws IOException {
        host.editConfiguration(
                text -> text.replaceAll("(server\\." + host.member().id() + ")=[^:]*", "$1=0.0.0.0"));
    }

    /** Completes a server line whose address the plan leaves to the operator. */
    private String withAddress(String line) {
        return WITHHELD_ADDRESS.matcher(line).replaceAll(found -> "$1" + addresses.get(found.group(1)));
    }

    /** Appends the client port of the intended entry to a server line that the plan leaves to the operator. */
    private String withClientPort(String argument) {
        Matcher withheld = WITHHELD_ADDRESS.matcher(argument);
        if (!withheld.find()) {
            return argument;
        }
        return deployment.serverLines(intended).stream()
                .filter(line -> line.startsWith(withheld.group(1)) && line.contains(";"))
                .map(line -> argument + line.substring(line.indexOf(';')))
                .findFirst()
                .orElse(argument);
    }

    private static void raiseInitLimit(Host host) throws IOException {
        host.editConfiguration(text ->
                INIT_LIMIT.matcher(text).replaceAll(line -> "initLimit=" + 20 * Integer.parseInt(line.group(1))));
    }

    static void empty(Host host) throws IOException {
        host.wipe();
        for (Path volume : host.volumes()) {
            Files.createDirectories(volume.resolve("version-2"));
        }
    }

    /** Runs a command of {@code zkTool.sh}, and installs the replacement for a read-only {@code zoo.cfg} if it asks for that. */
    void run(Host host, List<String> command) throws Exception {
        String file = host.member().configuration().toString();
        ToolRun run = host.runTool(command.stream()
                .skip(1)
                .map(argument -> argument.equals(RemedyAction.CONFIG) ? file : withAddress(argument))
                .toArray(String[]::new));
        Matcher installation = INSTALLATION.matcher(run.text());
        if (installation.find()) {
            Files.copy(Path.of(installation.group(1)), Path.of(file), StandardCopyOption.REPLACE_EXISTING);
        } else {
            run.expect(0);
        }
        if (command.equals(RemedyAction.FORCE_QUORUM.command())) {
            host.editConfiguration(UnaryOperator.identity());
        }
    }

    private static List<Integer> select(Collection<Integer> ids, Predicate<Integer> condition) {
        return ids.stream().filter(condition).toList();
    }
}
