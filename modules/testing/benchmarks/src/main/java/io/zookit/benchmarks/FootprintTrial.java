package io.zookit.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Measures the memory and CPU time of idle processes, the memory after a burst of writes, and the CPU time of tools.
 *
 * <p>CPU time includes JIT compilation, which declines as a process ages. Both servers register their JMX beans. The
 * burst sets 100 bytes on 512 znodes, with 512 requests in flight. Apache's memory after it depends on the machine,
 * because the JVM's initial heap is 1/64 of the machine's memory. The time of a tool includes its script, and is the
 * median of five runs.
 */
final class FootprintTrial {
    private static final Duration SETTLING = Duration.ofSeconds(30);
    private static final Scenario SETS = Scenario.parse("set-100");
    private static final int SET_COUNT = 100_000;
    private static final int IDLE_SESSIONS = 300;
    private static final int TOOL_RUNS = 5;

    /** The processes of one server command. */
    private record Deployment(ServerCommand command, ServerGroup standalone, ServerGroup ensemble) {}

    /** Idle processes whose figures are added up. */
    private record IdleRow(String title, String server, List<Long> processes) {}

    private final BenchmarkOptions options;
    private final PrintStream progress;
    private final List<ServerCommand> commands = new ArrayList<>();
    private final SummaryTable table;

    private final List<ServerGroup> groups = new ArrayList<>();
    private final List<InetSocketAddress> sessionAddresses = new ArrayList<>();
    private final List<ClientSocket> clients = new ArrayList<>();
    private final List<IdleRow> rows = new ArrayList<>();

    FootprintTrial(BenchmarkOptions options, PrintStream progress) {
        this.options = options;
        this.progress = progress;
        commands.addAll(options.servers());
        options.servers().stream()
                .filter(command -> command.name().equals(ServerCommand.ZOOKIT))
                .forEach(command -> commands.add(command.with("zookit, small", "ZOO_FOOTPRINT", "small")));
        this.table = new SummaryTable(commands.stream().map(ServerCommand::name).toList(), List.of());
    }

    /** Starts new processes for each round, and returns the table. */
    String run() throws IOException, InterruptedException {
        for (int round = 1; round <= options.rounds(); round++) {
            try {
                measure(round);
            } finally {
                groups.forEach(ServerGroup::close);
                for (ClientSocket client : clients) {
                    client.close();
                }
                groups.clear();
                sessionAddresses.clear();
                clients.clear();
                rows.clear();
            }
        }
        return table.print();
    }

    private void measure(int round) throws IOException, InterruptedException {
        List<Deployment> deployments = new ArrayList<>();
        for (ServerCommand command : commands) {
            progress.printf("round %d: starting %s%n", round, command.name());
            deployments.add(start(command));
        }
        // Starting all processes may take longer than a session timeout.
        for (InetSocketAddress address : sessionAddresses) {
            clients.add(ClientSocket.open(address));
        }
        progress.printf("round %d: measuring the idle processes%n", round);
        IdleUsage.idle(clients, Objects.requireNonNullElse(options.warmUp(), SETTLING));
        List<Long> processes =
                rows.stream().flatMap(row -> row.processes.stream()).toList();
        Iterator<IdleUsage> usages =
                IdleUsage.measure(processes, clients, options.measured()).iterator();
        for (IdleRow row : rows) {
            IdleUsage usage = usages.next();
            for (int added = 1; added < row.processes.size(); added++) {
                usage = usage.plus(usages.next());
            }
            table.add(row.title, "resident MB", row.server, usage.megabytes());
            table.add(row.title, "CPU ms/s", row.server, usage.cpuMillis());
            table.add(row.title, "wakeups/s", row.server, usage.wakeups());
        }
        for (Deployment deployment : deployments) {
            progress.printf("round %d: loading %s%n", round, deployment.command.name());
            measureSets(deployment.standalone);
            // The tools do not depend on the variant of a distribution.
            if (deployment.command.isZookit() && options.servers().contains(deployment.command)) {
                String address = ServerResources.text(deployment.ensemble.address(0));
                measureTool("zkCli.sh get", deployment, "zkCli.sh", "-server", address, "get", "/");
                measureTool("zkTool.sh status, three servers", deployment, "zkTool.sh", "status", "--server", address);
            }
        }
    }

    private Deployment start(ServerCommand command) throws IOException, InterruptedException {
        ServerGroup standalone = start(command.withSetting("admin.enableServer", "false"), 1);
        watch("idle server", standalone, 0);
        ServerCommand withAdmin = command.withSetting("admin.enableServer", "true")
                .withSetting("admin.serverAddress", "127.0.0.1")
                .withSetting("admin.serverPort", Integer.toString(ServerResources.freePort()));
        watch("idle server with admin server", start(withAdmin, 1), 0);
        ServerGroup ensemble = start(command, 3);
        int leader = ensemble.awaitLeader();
        watch("idle leader", ensemble, leader);
        watch("idle follower", ensemble, (leader + 1) % 3);
        ServerGroup withSessions = start(command, 3);
        for (int session = 0; session < IDLE_SESSIONS; session++) {
            sessionAddresses.add(withSessions.address(session));
        }
        rows.add(new IdleRow(
                "three members with 300 idle sessions, in total", command.name(), withSessions.processes()));
        if (command.isZookit()) {
            // Its queries and heartbeats must not count for the members above.
            String servers = start(command, 3).addresses().stream()
                    .map(ServerResources::text)
                    .collect(Collectors.joining(","));
            watch(
                    "idle gateway",
                    start(command.script("zkGateway.sh", "--servers", servers, "--port", "{port}"), 1),
                    0);
        }
        return new Deployment(command, standalone, ensemble);
    }

    private ServerGroup start(ServerCommand command, int size) throws IOException, InterruptedException {
        ServerGroup group = ServerGroup.start(command, options.directory(), size);
        groups.add(0, group);
        return group;
    }

    private void watch(String title, ServerGroup group, int place) {
        sessionAddresses.add(group.address(place));
        rows.add(new IdleRow(title, group.name(), List.of(group.processes().get(place))));
    }

    private void measureSets(ServerGroup server) throws IOException {
        LoadPlan plan = LoadPlan.of(server, SETS, Duration.ZERO, Duration.ZERO);
        server.under(() -> LoadDriver.load(plan));
        server.under(() -> LoadDriver.send(plan, SET_COUNT));
        double megabytes = ProcessMemory.residentMegabytes(server.processes().get(0));
        table.add("server after 100,000 sets", "resident MB", server.name(), megabytes);
    }

    private void measureTool(String title, Deployment deployment, String script, String... arguments)
            throws IOException, InterruptedException {
        ServerResources resources = deployment.ensemble.resources(0);
        for (int run = 0; run < TOOL_RUNS; run++) {
            long before = ProcessCpu.endedChildrenMillis();
            int exitCode = deployment
                    .command
                    .script(script, arguments)
                    .at(resources)
                    .start()
                    .waitFor();
            if (exitCode != 0) {
                throw new IOException("%s exited with %d. The output of server 1 includes its own. %s"
                        .formatted(
                                title,
                                exitCode,
                                deployment.ensemble.servers().get(0).state()));
            }
            table.add(title, "CPU ms", deployment.command.name(), (double) (ProcessCpu.endedChildrenMillis() - before));
        }
    }
}
