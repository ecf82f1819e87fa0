package io.zookit.damage;

import static io.zookit.damage.OfflineRestoreTest.restore;
import static io.zookit.damage.OfflineRestoreTest.treeOf;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.cli.Main;
import io.zookit.cli.ToolRun;
import io.zookit.cli.common.RecoveredState;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.model.CreateMode;
import io.zookit.recipes.Candidacy;
import io.zookit.recipes.Election;
import io.zookit.server.data.OpenData;
import io.zookit.spi.consensus.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Combines offline restores with empty, old and restored members, with any order of starts, and with kills during the commands. A seed selects
 * the combination, but not the timing of the servers. {@code -Dzookit.restore.seeds=3,4} repeats some.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("full")
class OfflineRestoreSweepTest {
    private static final Path STRACE = Path.of("/usr/bin/strace");
    private static final int KILLED = 128 + 9;
    private static final String SAVED = "/saved";
    private static final String LATER = "/later";
    private static final Pattern REACHED_EPOCH = Pattern.compile("has reached epoch (\\d+)");

    @TempDir
    Path directory;

    private Random random = new Random(0);
    private Ensemble ensemble;
    private List<Server> members = List.of();
    private Path file;

    /** The state in which an operator leaves a member. */
    private enum Kind {
        EMPTY,
        OLD,
        PREPARED,
        RESTORED
    }

    static LongStream seeds() {
        String selected = System.getProperty("zookit.restore.seeds");
        return selected != null
                ? Stream.of(selected.split(",", -1)).mapToLong(Long::parseLong)
                : LongStream.rangeClosed(1, Boolean.getBoolean("zookit.sweep.all") ? 100 : 8);
    }

    @BeforeEach
    void requireStrace() {
        assumeTrue(Files.isExecutable(STRACE), "needs strace");
        file = directory.resolve("saved.zkb");
    }

    @AfterEach
    void stop() {
        members.forEach(Server::stop);
    }

    @ParameterizedTest
    @EnumSource(names = {"MAPDB", "FILES"})
    void aKillAtAnyRenameLeavesTheOldDataOrTheNew(Layout layout) throws Exception {
        Server server = new Server(directory, layout);
        members = List.of(server);
        saveAndWrite(server.start());
        Map<String, String> old = treeOf(server);
        server.stop();
        DirectoryImage image = server.image();
        restore(file, server, "--set-aside").expect(0, "Start the server");
        Map<String, String> restored = treeOf(server.start());
        server.stop();

        int refusals = 0;
        boolean isKilled = true;
        for (int call = 1; isKilled; call++) {
            image.restore(server.dataDir);
            isKilled = kill("/^rename", call, "restore", file, "--data", server.configFile(), "--set-aside");
            if (startsOrNames(server, "restore")) {
                assertTrue(List.of(old, restored).contains(treeOf(server)), "rename " + call);
                server.stop();
            } else {
                refusals++;
            }
            restore(file, server, "--set-aside").expect(0, "Start the server");
            assertEquals(restored, treeOf(server.start()), "rename " + call);
            server.stop();
            assertTrue(keepsOldData(server), "rename " + call);
        }
        assertTrue(refusals >= 3, "refusals: " + refusals);
    }

    private static boolean keepsOldData(Server server) throws IOException {
        return server.image().files().entrySet().stream()
                .anyMatch(kept -> kept.getKey().contains("data.until-")
                        && new String(kept.getValue(), ISO_8859_1).contains(LATER));
    }

    /** The same backup is restored twice. Some member keeps its data until the second time, because nothing else shows the later epoch. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void tokensNeverFallIfTheProcedureIsFollowed(long seed) throws Exception {
        startEnsemble(seed);
        List<Long> tokens = new CopyOnWriteArrayList<>();
        ClientOptions options = ClientOptions.of(ensemble.addresses()).withSessionTimeout(Duration.ofSeconds(40));
        try (Client service = Client.connectLongLived(options);
                Candidacy _ = Election.campaign(service, "/leader", "service", tokens::add, () -> {})) {
            Server.await("the first token", () -> !tokens.isEmpty());
            saveAndWrite(members.getFirst());
            for (int round = 1; round <= 2; round++) {
                long lastZxid = members.stream().mapToLong(Server::zxid).max().orElseThrow();
                ensemble.awaitStored();
                ensemble.stop();
                for (Server member : shuffled().subList(0, random.nextInt(members.size() + 2 - round))) {
                    wipe(member);
                }
                followProcedure();
                // A new token also shows that the old session has expired.
                Server.await("a token after the restore", () -> tokens.getLast() > lastZxid);
                assertEquals(tokens.stream().sorted().toList(), tokens);
                Map<String, String> tree = assertSameTree(members);
                assertTrue(tree.containsKey(SAVED) && !tree.containsKey(LATER), tree::toString);
            }
        }
    }

    private void followProcedure() throws Exception {
        List<Server> order = shuffled();
        long margin = 1000;
        for (Server other : order.subList(1, order.size())) {
            String output = run(other, "prepare-member", other.configFile(), "--set-aside");
            long reached = REACHED_EPOCH
                    .matcher(output)
                    .results()
                    .mapToLong(found -> Long.parseLong(found.group(1)))
                    .sum();
            margin = Math.max(margin, reached);
        }
        Server chosen = order.getFirst();
        run(chosen, "restore", file, "--data", chosen.configFile(), "--set-aside", "--epoch-margin", margin);

        List<Server> starts = shuffled();
        List<Server> early = starts.subList(0, starts.size() - 1);
        early.forEach(Server::start);
        early.stream().filter(member -> !member.equals(chosen)).forEach(member -> member.awaitStatus("missing_data"));
        assertEquals(List.of(), serving());
        starts.getLast().start();
        members.forEach(Server::awaitServing);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void noMistakeMixesHistoriesOrLosesWritesSilently(long seed) throws Exception {
        startEnsemble(seed);
        saveAndWrite(members.getFirst());
        ensemble.awaitStored();
        ensemble.stop();
        Map<Server, Kind> kinds = new HashMap<>();
        // One kind is favored, so that it often has a quorum.
        Kind favored = Kind.values()[(int) (seed / 2 % Kind.values().length)];
        for (Server member : shuffled()) {
            Kind other = random.nextInt(3) > 0 ? favored : Kind.values()[random.nextInt(Kind.values().length)];
            Kind kind = kinds.isEmpty() ? Kind.RESTORED : other;
            kinds.put(member, kind);
            if (kind == Kind.EMPTY || (kind != Kind.OLD && random.nextBoolean())) {
                wipe(member);
            }
            switch (kind) {
                case EMPTY, OLD -> {}
                case PREPARED -> run(member, "prepare-member", member.configFile(), "--set-aside");
                case RESTORED -> run(member, "restore", file, "--data", member.configFile(), "--set-aside");
            }
        }
        String scenario = members.stream().map(kinds::get).toList().toString();
        System.out.println("Seed " + seed + ": " + scenario);
        assertDoesNotThrow(() -> startAndVerify(kinds), scenario);
    }

    private void startAndVerify(Map<Server, Kind> kinds) {
        Set<String> acknowledged = new TreeSet<>();
        if (kinds.containsValue(Kind.OLD)) {
            acknowledged.add(LATER);
        }
        List<Kind> running = new ArrayList<>();
        for (Server member : shuffled()) {
            running.add(kinds.get(member.start()));
            // A quorum of old members, or of empty ones that have met no data, serves at once.
            boolean hasOldQuorum = 2 * Collections.frequency(running, Kind.OLD) > members.size();
            boolean hasEmptyQuorum =
                    2 * running.size() > members.size() && Collections.frequency(running, Kind.EMPTY) == running.size();
            if (hasOldQuorum || hasEmptyQuorum) {
                Server.await("a leader", () -> !serving().isEmpty());
            }
            write().ifPresent(acknowledged::add);
        }
        awaitHealthOrConflict(acknowledged);
        write().ifPresent(acknowledged::add);
        // The members meet again in another order.
        ensemble.stop();
        shuffled().forEach(Server::start);
        awaitHealthOrConflict(acknowledged);
        assertFalse(members.stream().anyMatch(Server::hasFailed));
        ensemble.stop();

        Map<Server, List<String>> stored = new HashMap<>();
        members.forEach(member -> stored.put(member, storedPaths(member)));
        acknowledged.forEach(
                path -> assertTrue(stored.values().stream().anyMatch(paths -> paths.contains(path)), path));
        kinds.forEach((member, kind) -> {
            List<String> paths = stored.get(member);
            if (kind == Kind.OLD || kind == Kind.RESTORED) {
                assertTrue(paths.contains(SAVED), paths::toString);
                assertEquals(kind == Kind.OLD, paths.contains(LATER), paths::toString);
            }
        });
    }

    private static List<String> storedPaths(Server member) {
        List<String> paths = new ArrayList<>();
        try (OpenData data = member.directory().open(OpenData.Access.INTACT)) {
            if (!data.discardIfEmpty()) {
                RecoveredState.of(data.storage()).forEachZnode((path, _, _, _) -> paths.add(path));
            }
        }
        return paths;
    }

    /** Waits until all members serve every acknowledged write, or {@code status} reports a conflict. */
    private void awaitHealthOrConflict(Set<String> acknowledged) {
        Supplier<String> status =
                () -> ToolRun.of("status", "--server", ensemble.addresses()).output();
        assertDoesNotThrow(
                () -> Server.await(
                        "a result",
                        () -> serving().equals(members)
                                || status.get().toLowerCase(Locale.ROOT).contains("conflict")),
                status);
        List<Server> serving = serving();
        System.out.println(serving.size() + " members serve; acknowledged: " + acknowledged);
        Map<String, String> tree = assertSameTree(serving);
        if (serving.equals(members)) {
            assertTrue(tree.containsKey(SAVED) && tree.keySet().containsAll(acknowledged), tree::toString);
        }
    }

    private static Map<String, String> assertSameTree(List<Server> servers) {
        List<Map<String, String>> trees =
                servers.stream().map(OfflineRestoreTest::treeOf).distinct().toList();
        assertTrue(trees.size() <= 1, trees::toString);
        return trees.isEmpty() ? Map.of() : trees.getFirst();
    }

    /** Returns the path of a new znode if a member has acknowledged it. */
    private Optional<String> write() {
        String path = "/write-" + Long.toHexString(random.nextLong());
        return serving().stream().findFirst().flatMap(member -> {
            try (Client client = Client.connect(ClientOptions.of(member.connectString()))) {
                return Optional.of(client.blocking().create(path, null, CreateMode.PERSISTENT));
            } catch (ClientException election) {
                return Optional.empty();
            }
        });
    }

    private void startEnsemble(long seed) throws IOException {
        random = new Random(new SplittableRandom(seed).nextLong());
        int size = seed % 2 == 0 ? 5 : 3;
        Layout layout = List.of(Layout.MAPDB, Layout.MAPDB_SPLIT, Layout.FILES).get(random.nextInt(3));
        boolean reconfigEnabled = random.nextBoolean();
        ensemble = new Ensemble(directory, layout, size);
        members = IntStream.rangeClosed(1, size).mapToObj(ensemble::server).toList();
        members.forEach(member -> member.set("reconfigEnabled", reconfigEnabled).start());
        members.forEach(Server::awaitServing);
    }

    private void saveAndWrite(Server server) {
        try (Client client = server.connect()) {
            client.blocking().create(SAVED, null, CreateMode.PERSISTENT, OfflineRestoreTest.LOCAL, 0);
            ToolRun.of("backup", file, "--server", server.connectString()).expect(0, "");
            client.blocking().create(LATER, null, CreateMode.PERSISTENT);
        }
    }

    private List<Server> shuffled() {
        List<Server> order = new ArrayList<>(members);
        Collections.shuffle(order, random);
        return order;
    }

    private List<Server> serving() {
        return members.stream().filter(member -> member.role() != Role.LOOKING).toList();
    }

    private static void wipe(Server member) throws IOException {
        DirectoryImage image = member.image();
        image.files().keySet().retainAll(Set.of("myid"));
        image.restore(member.dataDir);
    }

    /** Runs a command to its end, sometimes after a run that is killed, and after which the operator has tried to start the member. */
    private String run(Server member, Object... arguments) throws Exception {
        if (random.nextInt(4) == 0) {
            kill(random.nextBoolean() ? "/^rename" : "fsync", 1 + random.nextInt(20), arguments);
            startsOrNames(member, arguments[0].toString());
            member.stop();
        }
        ToolRun run = ToolRun.of(arguments);
        run.expect(0, "");
        return run.output();
    }

    /** Starts a server. Returns false if it refuses, and names the command to repeat. */
    private static boolean startsOrNames(Server server, String command) {
        try {
            server.start();
            return true;
        } catch (RuntimeException refusal) {
            assertTrue(String.valueOf(refusal.getMessage()).contains("zkTool.sh " + command), refusal::toString);
            return false;
        }
    }

    /** Runs a command in a process that is killed before a system call. Returns false if it has made fewer such calls. */
    private boolean kill(String call, int number, Object... arguments) throws Exception {
        Path output = directory.resolve("killed.txt");
        Stream<Object> prefix = Stream.of(
                STRACE,
                "-f",
                "-o/dev/null",
                "-etrace=" + call,
                "-einject=" + call + ":signal=KILL:when=" + number,
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName());
        int exitCode = new ProcessBuilder(Stream.concat(prefix, Stream.of(arguments))
                        .map(String::valueOf)
                        .toList())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start()
                .waitFor();
        assertTrue(exitCode == 0 || exitCode == KILLED, Files.readString(output));
        return exitCode == KILLED;
    }
}
