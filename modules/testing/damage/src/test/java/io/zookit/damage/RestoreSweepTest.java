package io.zookit.damage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.cli.ToolRun;
import io.zookit.spi.storage.CorruptStorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Crosses the ways to copy a data directory with the ways to restore it. The operator runs only the command that the server
 * names. Every restored or emptied server must then serve the copy, and at least what Apache ZooKeeper reads from it.
 */
@Timeout(value = 60, unit = TimeUnit.MINUTES)
@Tag("full")
class RestoreSweepTest {
    private static final String COMMAND = "zkTool.sh salvage --restored";

    @TempDir
    Path directory;

    private final Znodes znodes = new Znodes();

    /** The number of znodes when the copies began. */
    private int copiedZnodes;

    /** The members with the lowest ids are restored. The others are emptied, or keep their newer data. */
    private enum Target {
        ONE_BESIDE_EMPTY(1, false),
        TWO_BESIDE_EMPTY(2, false),
        ONE_BESIDE_INTACT(1, true),
        TWO_BESIDE_INTACT(2, true),
        ALL(3, false);

        final int restored;
        final boolean othersAreIntact;

        Target(int restored, boolean othersAreIntact) {
            this.restored = restored;
            this.othersAreIntact = othersAreIntact;
        }
    }

    private record Procedure(FileCopy copy, Target target, boolean othersStartFirst, Clutter clutter) {}

    /** Returns all procedures for the soak profile. The sample has each copy, and a refused one for each target. */
    private static List<Procedure> procedures(Layout layout) {
        List<Procedure> all = new ArrayList<>();
        for (FileCopy copy : FileCopy.values()) {
            for (Target target : Target.values()) {
                for (Clutter clutter : Clutter.values()) {
                    all.add(new Procedure(copy, target, true, clutter));
                    if (target != Target.ALL) {
                        all.add(new Procedure(copy, target, false, clutter));
                    }
                }
            }
        }
        if (Boolean.getBoolean("zookit.sweep.all")) {
            return all;
        }
        Collections.shuffle(all, new Random(layout.ordinal()));
        Map<String, Procedure> sample = new TreeMap<>();
        all.forEach(each -> sample.putIfAbsent(
                each.copy() + (each.copy() == FileCopy.SLOW_LOG_FIRST ? " " + each.target() : ""), each));
        sample.put(
                "the only data", new Procedure(FileCopy.SLOW_LOG_FIRST, Target.ONE_BESIDE_EMPTY, true, Clutter.NONE));
        return List.copyOf(sample.values());
    }

    private FileCopy.Moments recordMoments(Server server, Runnable start, Runnable stop) throws IOException {
        start.run();
        znodes.write(server, 10);
        server.takeSnapshot();
        znodes.write(server, 4);
        copiedZnodes = znodes.count();
        DirectoryImage first = server.crashImage();
        znodes.write(server, 2);
        DirectoryImage soon = server.image();
        znodes.write(server, 4);
        DirectoryImage later = server.crashImage();
        server.takeSnapshot();
        stop.run();
        start.run();
        znodes.write(server, 4);
        DirectoryImage restarted = server.crashImage();
        stop.run();
        return new FileCopy.Moments(first, soon, later, restarted, server.image());
    }

    /** Returns how many znodes the copy must yield. */
    private int minimumZnodes(Layout layout, FileCopy copy, DirectoryImage image) throws IOException {
        int acknowledged = switch (copy) {
            case OF_STOPPED_SERVER, ACROSS_RESTART_VALUES_FIRST -> znodes.count();
            case OF_FROZEN_SERVER, SLOW_VALUES_FIRST -> copiedZnodes + 6;
            default -> copiedZnodes;
        };
        return layout == Layout.FILES ? Math.max(acknowledged, readByApache(image)) : acknowledged;
    }

    private int readByApache(DirectoryImage image) throws IOException {
        Path data = Files.createTempDirectory(directory, "apache");
        image.restore(data);
        ZKDatabase database = new ZKDatabase(
                new FileTxnSnapLog(data.resolve(Layout.FILES.logDirectory).toFile(), data.toFile()));
        try {
            database.loadDataBase();
            return database.getNode("/").getChildren().size() - 1;
        } finally {
            database.close();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MAPDB", "FILES", "ENGINE"})
    void standaloneServerServesTheCopy(Layout layout) throws IOException {
        try (Server server = new Server(directory, layout)) {
            FileCopy.Moments moments = recordMoments(server, server::start, server::stop);
            for (FileCopy copy : FileCopy.values()) {
                int expected = minimumZnodes(layout, copy, copy.of(moments));
                for (Clutter clutter : Clutter.values()) {
                    copy.of(moments).restore(server.dataDir);
                    Map<Path, byte[]> clutterFiles = clutter.addTo(server, moments.stopped());
                    try {
                        server.start();
                    } catch (CorruptStorageException refusal) {
                        assertTrue(refusal.getMessage().contains(COMMAND), refusal::getMessage);
                        acceptRestoredData(server).start();
                    }
                    assertTrue(Znodes.countOn(server) >= expected, copy + " with " + clutter);
                    server.stop();
                    assertUnchanged(clutterFiles);
                }
            }
        }
    }

    private static Server acceptRestoredData(Server server) {
        server.stop();
        server.tool("salvage", "--restored", "--yes").expect(0, "Start the server");
        return server;
    }

    private static void assertUnchanged(Map<Path, byte[]> files) throws IOException {
        for (Map.Entry<Path, byte[]> file : files.entrySet()) {
            assertArrayEquals(file.getValue(), Files.readAllBytes(file.getKey()), file.getKey()::toString);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MAPDB", "FILES", "ENGINE"})
    void ensembleServesTheCopy(Layout layout) throws IOException {
        try (Ensemble ensemble = new Ensemble(directory, layout, 3)) {
            FileCopy.Moments moments = recordMoments(ensemble.server(1), () -> ensemble.start(1, 2, 3), ensemble::stop);
            List<DirectoryImage> intact =
                    List.of(ensemble.server(2).image(), ensemble.server(3).image());
            for (Procedure procedure : procedures(layout)) {
                DirectoryImage copy = procedure.copy().of(moments);
                Map<Path, byte[]> clutterFiles = new TreeMap<>();
                for (int id = 1; id <= 3; id++) {
                    Server server = ensemble.server(id);
                    if (id <= procedure.target().restored) {
                        copy.restore(server.dataDir);
                    } else if (procedure.target().othersAreIntact) {
                        intact.get(id - 2).restore(server.dataDir);
                    } else {
                        new DirectoryImage(new TreeMap<>()).restore(server.dataDir);
                    }
                    Files.writeString(Files.createDirectories(server.dataDir).resolve("myid"), Integer.toString(id));
                    clutterFiles.putAll(procedure.clutter().addTo(server, moments.stopped()));
                }
                int expected = minimumZnodes(layout, procedure.copy(), copy);
                assertDoesNotThrow(() -> startAndVerify(ensemble, procedure, expected), procedure::toString);
                ensemble.stop();
                assertUnchanged(clutterFiles);
            }
        }
    }

    private void startAndVerify(Ensemble ensemble, Procedure procedure, int expected) throws IOException {
        Target target = procedure.target();
        List<Server> members =
                IntStream.rangeClosed(1, 3).mapToObj(ensemble::server).toList();
        List<Server> restored = members.subList(0, target.restored);
        List<Server> others = members.subList(target.restored, 3);
        if (procedure.othersStartFirst()) {
            others.forEach(Server::start);
            if (others.size() == 2) {
                others.forEach(Server::awaitServing);
            }
        }
        restored.forEach(Server::start);
        if (!procedure.othersStartFirst()) {
            others.forEach(Server::start);
        }
        String storage = members.get(0).config().text("plugin.storage").orElseThrow();
        boolean linkedEngine = procedure.clutter() == Clutter.LINKS && storage.equals(FileEngine.ID);
        // The intact majority repairs the restored member without an operator.
        if (target == Target.ONE_BESIDE_INTACT && !linkedEngine) {
            members.forEach(znodes::assertComplete);
            return;
        }
        List<Server> waiting = restored.stream()
                .filter(server -> server.command("memb").contains("integrity=damaged"))
                .toList();
        for (Server server : waiting) {
            if (target == Target.ONE_BESIDE_EMPTY && procedure.othersStartFirst()) {
                server.awaitStatus("was elected without data");
            }
            awaitCommandInPlan(ensemble);
            assertEquals(List.of(), server.setAside());
        }
        waiting.forEach(RestoreSweepTest::acceptRestoredData);
        waiting.forEach(Server::start);
        // If two restored members elect a leader first, the intact one keeps its newer data and waits for a decision.
        List<Server> serving = target == Target.TWO_BESIDE_INTACT ? restored : members;
        for (Server server : serving) {
            Server.await("the data on " + server.connectString(), () -> server.servesZnodes(expected));
        }
        serving.forEach(server -> assertTrue(Znodes.countOn(server) >= expected));
        assertFalse(members.stream().anyMatch(Server::hasFailed));
    }

    /** During an election, the plan is to wait. */
    private static void awaitCommandInPlan(Ensemble ensemble) {
        Supplier<String> status =
                () -> ToolRun.of("status", "--server", ensemble.addresses()).output();
        assertDoesNotThrow(() -> Server.await(COMMAND, () -> status.get().contains(COMMAND)), status);
    }
}
