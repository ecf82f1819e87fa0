package io.zookit.assembly.procedures;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Application;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.assembly.procedures.Job.Kind;
import io.zookit.assembly.procedures.Procedure.Option;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.ZooDefs.Ids;

/**
 * Runs a {@link Job} on Zookit, and reads the trees that it serves after a restart. Unless the result is the intended one, the job also runs
 * on ZooKeeper for comparison. After a restore, all servers must serve, if necessary after the remedy that they print. If data is missing, it
 * is put back, so that the procedure can continue.
 */
final class JobStep implements Procedure.Action {
    /** How long members may take to serve before they count as refusing. */
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(30);

    private static final int BATCH = 30;

    private static final int ZNODE_BYTES = 15_000;
    private static final int CONCURRENT_WRITES_MAX = 200;

    private static final Pattern REMEDY_FOR_A_COPY =
            Pattern.compile("restored copy [^.]* with zkTool\\.sh (.*?) CONFIG");

    private final Job job;
    private final boolean busy;
    private final int writesBefore;
    private final List<Integer> ids;
    private final Layout layout;
    private final Set<Option> options;

    /** @param trees one for each server that serves */
    private record Outcome(boolean commandsSucceeded, List<JobTree> trees) {
        /** The operator has seen the error, and has no backup to restore. */
        static final Outcome BACKUP_FAILED = new Outcome(false, List.of());
    }

    /** @param busy whether a client writes during a backup or purge. For other jobs, the servers are killed instead of stopped */
    JobStep(Job job, boolean busy, Layout layout, Set<Option> options) {
        this(job, busy, BATCH, layout, options);
    }

    /** @param writesBefore the number of writes before the job, which decides its moment between two snapshots */
    JobStep(Job job, boolean busy, int writesBefore, Layout layout, Set<Option> options) {
        this.job = job;
        this.writesBefore = writesBefore;
        this.busy = busy;
        this.layout = layout;
        this.options = options;
        this.ids = layout.ids();
    }

    @Override
    public void applyTo(Deployment deployment) throws Exception {
        Outcome outcome = new Run(deployment).run();
        String report = this + " in " + deployment.migration(ids.get(0)) + ": Zookit " + outcome;
        if (outcome == Outcome.BACKUP_FAILED) {
            assertTrue(!job.savesAllFiles() && deployment.migration(ids.get(0)).usesMapdb(), report);
        } else if (!isAsIntended(outcome) || !outcome.commandsSucceeded()) {
            Path home = deployment.host(ids.get(0)).member().data().getParent();
            Outcome reference = runOnZooKeeper(Files.createTempDirectory(home.getParent(), "reference"));
            report += ", ZooKeeper " + reference;
            assertTrue(isAcceptable(outcome, reference), report);
        }
        System.out.println(report);
        if (!isAsIntended(outcome) || !(job.kind() == Kind.PURGE || job.kind() == Kind.RESTORE)) {
            deployment.stopAll();
            for (int id : ids) {
                deployment.host(id).restore();
            }
            deployment.start(ids);
        }
    }

    private Outcome runOnZooKeeper(Path directory) throws Exception {
        Set<Option> referenceOptions = new HashSet<>(options);
        if (job.kind() == Kind.LOSS_OF_LOG_DIR) {
            // A snapshot that happens to follow the last write would hide that ZooKeeper serves without its log.
            referenceOptions.remove(Option.FREQUENT_SNAPSHOTS);
        }
        try (Deployment reference = new Deployment(directory, Member.Kind.APACHE, referenceOptions)) {
            reference.start(ids, layout);
            assertTrue(
                    reference
                            .observeUntil(Running.PATIENCE, reference.started(), Observation::healthy)
                            .healthy(),
                    reference::logs);
            return new Run(reference).run();
        }
    }

    private JobTree intended() {
        return switch (job.kind()) {
            case RESTORE, INEXACT_RESTORE -> JobTree.BACKUP;
            case RESET -> JobTree.EMPTY;
            case PURGE, LOSS_OF_DATA_DIR, LOSS_OF_LOG_DIR -> JobTree.CURRENT;
        };
    }

    private boolean isAsIntended(Outcome outcome) {
        return outcome.trees().equals(Collections.nCopies(ids.size(), intended()));
    }

    /** The usual jobs must work. After the others, a server has the intended tree or ZooKeeper's. It may refuse only if files were lost. */
    private boolean isAcceptable(Outcome outcome, Outcome reference) {
        if (job.kind() == Kind.PURGE
                || (isAsIntended(reference) && (job.kind() == Kind.RESET || (job.kind() == Kind.RESTORE && !busy)))) {
            return isAsIntended(outcome) && (outcome.commandsSucceeded() || busy || !reference.commandsSucceeded());
        }
        if (intended() == JobTree.BACKUP) {
            // ZooKeeper's members refuse an old currentEpoch beside newer logs, from which a standalone ZooKeeper
            // serves every write.
            List<JobTree> ofZooKeeper =
                    job.kind() == Kind.INEXACT_RESTORE && reference.trees().isEmpty()
                            ? List.of(JobTree.CURRENT)
                            : reference.trees();
            return isAsIntended(outcome)
                    || (!outcome.trees().contains(JobTree.PARTIAL) && ofZooKeeper.containsAll(outcome.trees()));
        }
        // After a loss, the times of the snapshots decide how much remains.
        return outcome.trees().stream()
                .allMatch(tree -> tree == intended()
                        || (tree != JobTree.PARTIAL && reference.trees().contains(tree))
                        || (tree == JobTree.OLDER && reference.trees().contains(JobTree.EMPTY)));
    }

    @Override
    public String toString() {
        return (busy ? "busy: " : "idle: ") + job;
    }

    private final class Run {
        private final Deployment deployment;
        private final List<Member> members;
        private final Application application =
                new Application("/", "job-" + UUID.randomUUID() + "-", ZNODE_BYTES, Ids.OPEN_ACL_UNSAFE);
        private final Set<String> earlier;
        private int backedUp = Integer.MAX_VALUE;

        Run(Deployment deployment) throws Exception {
            this.deployment = deployment;
            members = ids.stream().map(id -> deployment.host(id).member()).toList();
            for (int id : deployment.isReference() ? List.<Integer>of() : ids) {
                deployment.migration(id).prepareForJob();
            }
            awaitAll();
            for (Path volume : volumes()) {
                Distribution.delete(Files.createDirectories(saved(volume)));
            }
            earlier = children(members.get(0));
        }

        Outcome run() throws Exception {
            application.write(members.get(0), writesBefore);
            return switch (job.kind()) {
                case PURGE -> purge();
                case RESTORE, INEXACT_RESTORE -> backUpAndRestore();
                case RESET, LOSS_OF_DATA_DIR, LOSS_OF_LOG_DIR -> changeWhileStopped();
            };
        }

        private Outcome purge() throws Exception {
            if (!job.prepare().isEmpty()) {
                assertTrue(whileStopped(job.prepare()));
                if (busy) {
                    application.write(members.get(0), BATCH);
                }
            }
            boolean succeeded = busy ? whileWriting(job.change()) : shell(job.change());
            kill();
            return startAndRead(succeeded);
        }

        private Outcome backUpAndRestore() throws Exception {
            backedUp = application.acknowledged().size();
            boolean saved = busy ? whileWriting(job.prepare()) : whileStopped(job.prepare());
            // Operators ignore the complaint that files have changed during a complete copy.
            if (!saved && !(busy && job.savesAllFiles())) {
                deployment.stopAll();
                keepCopies();
                return Outcome.BACKUP_FAILED;
            }
            application.write(members.get(0), BATCH);
            return changeWhileStopped();
        }

        private Outcome changeWhileStopped() throws Exception {
            if (busy) {
                kill();
            }
            deployment.stopAll();
            keepCopies();
            return startAndRead(shell(job.change()));
        }

        private boolean whileWriting(String commands) throws Exception {
            FutureTask<Boolean> task = new FutureTask<>(() -> shell(commands));
            try (Client client = members.get(0).connect()) {
                new Thread(task).start();
                for (int i = 0; i < CONCURRENT_WRITES_MAX && !task.isDone(); i++) {
                    application.writeOne(client.zk());
                }
            }
            return task.get();
        }

        private static Set<String> children(Member member) throws Exception {
            try (Client client = member.connect()) {
                Set<String> names = new HashSet<>(client.zk().getChildren("/", false));
                names.remove("zookeeper");
                return names;
            }
        }

        private boolean whileStopped(String commands) throws Exception {
            deployment.stopAll();
            boolean succeeded = shell(commands);
            deployment.start(ids);
            awaitAll();
            return succeeded;
        }

        private void awaitAll() throws Exception {
            Waiting.until(
                    Running.PATIENCE,
                    () -> members.stream().noneMatch(member -> member.mode().isEmpty()),
                    deployment::logs);
        }

        private void kill() throws InterruptedException {
            for (int id : ids) {
                deployment.host(id).kill();
            }
        }

        private void keepCopies() throws Exception {
            for (int id : ids) {
                deployment.host(id).backUp();
            }
        }

        private Outcome startAndRead(boolean succeeded) throws Exception {
            if (intended() == JobTree.BACKUP && !deployment.isReference()) {
                startNewestCopyFirst(ids);
                deployment.awaitUnlessStuck(STARTUP_TIMEOUT, this::hasSettled);
                acceptRefusedCopies();
                awaitAll();
                return new Outcome(succeeded, treesOf(members));
            }
            deployment.start(ids);
            Waiting.within(STARTUP_TIMEOUT, this::hasSettled);
            List<JobTree> trees = treesOf(
                    members.stream().filter(member -> !member.mode().isEmpty()).toList());
            assertTrue(
                    trees.size() == ids.size()
                            || deployment.isReference()
                            || members.stream()
                                    .anyMatch(member -> !member.lives()
                                            || member.process().text().contains("ERROR")),
                    "a server that does not serve exits or logs an error");
            return new Outcome(succeeded, trees);
        }

        private List<JobTree> treesOf(List<Member> servers) throws Exception {
            List<JobTree> trees = new ArrayList<>();
            for (Member server : servers) {
                trees.add(JobTree.of(children(server), earlier, List.copyOf(application.acknowledged()), backedUp));
            }
            return trees;
        }

        /** Returns whether all running servers serve, or too few run for a quorum. */
        private boolean hasSettled() {
            return 2 * deployment.running().size() <= ids.size()
                    || members.stream()
                            .noneMatch(member -> member.lives() && member.mode().isEmpty());
        }

        /** Stops each server that does not serve and prints a command for restored copies, runs that command, and starts the servers. */
        private void acceptRefusedCopies() throws Exception {
            Map<Integer, String> commands = new TreeMap<>();
            for (Member member : members) {
                Matcher remedy = REMEDY_FOR_A_COPY.matcher(member.process().text());
                if (member.mode().isEmpty() && remedy.find()) {
                    commands.put(member.id(), remedy.group(1));
                }
            }
            deployment.stop(commands.keySet());
            for (int id : commands.keySet()) {
                Host host = deployment.host(id);
                List<String> arguments =
                        new ArrayList<>(List.of(commands.get(id).split(" ")));
                arguments.addAll(List.of(host.member().configuration().toString(), "--yes"));
                System.out.print(
                        host.runTool(arguments.toArray(String[]::new)).expect(0).text());
            }
            startNewestCopyFirst(List.copyOf(commands.keySet()));
        }

        /** The servers were copied in the order of their ids. If the older copies elected a leader, a newer one would report a conflict. */
        private void startNewestCopyFirst(List<Integer> restored) throws Exception {
            for (int id : restored.reversed()) {
                deployment.start(List.of(id));
            }
        }

        private List<Path> volumes() {
            List<Path> ofLast = deployment.host(ids.get(ids.size() - 1)).volumes();
            return switch (job.kind()) {
                case LOSS_OF_DATA_DIR -> List.of(ofLast.get(0));
                case LOSS_OF_LOG_DIR -> List.of(ofLast.get(ofLast.size() - 1));
                default ->
                    ids.stream()
                            .flatMap(id -> deployment.host(id).volumes().stream())
                            .toList();
            };
        }

        private static Path saved(Path volume) {
            return volume.resolveSibling("saved-" + volume.getFileName());
        }

        private Map<String, String> environment(Path volume, Path saved) {
            List<Path> ofServer = ids.stream()
                    .map(id -> deployment.host(id).volumes())
                    .filter(volumes -> volumes.contains(volume))
                    .findFirst()
                    .orElseThrow();
            return Map.of(
                    "DIR", volume.toString(),
                    "SAVED", saved.toString(),
                    "DATA_DIR", ofServer.get(0).toString(),
                    "LOG_DIR", ofServer.get(ofServer.size() - 1).toString(),
                    "JAVA", Path.of(System.getProperty("java.home"), "bin/java").toString(),
                    "CLASSPATH", System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")));
        }

        private boolean shell(String commands) throws Exception {
            boolean succeeded = true;
            for (Path volume : volumes()) {
                Path saved = Files.createDirectories(saved(volume));
                ToolRun run = ToolRun.of(saved, environment(volume, saved), List.of("sh", "-euc", commands));
                System.out.print(run.text());
                succeeded &= run.exitCode() == 0;
            }
            return succeeded;
        }
    }
}
