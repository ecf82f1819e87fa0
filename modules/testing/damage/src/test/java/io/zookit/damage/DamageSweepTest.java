package io.zookit.damage;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.cli.ToolRun;
import io.zookit.server.DataDirectoryException;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.storagehost.layout.StorageOwnership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Crosses every kind of file with every kind of corruption. No client may miss an acknowledged znode. {@code -Dzookit.sweep.all=true} or
 * {@code -Psoak} adds a separate log directory and encryption. Bind mounts and another user's files need processes, so {@code MountsAndOwnersIT} covers them.
 */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@Tag("full")
class DamageSweepTest {
    private static final int RUNS = 4;

    /** The cells mostly wait for timers and fsyncs, so several run at once. */
    private static final int THREADS = 6;

    @TempDir
    Path directory;

    private final Znodes znodes = new Znodes();
    private final List<DirectoryImage> earlier = new ArrayList<>();

    static List<Layout> layouts() {
        return Boolean.getBoolean("zookit.sweep.all")
                ? List.of(Layout.MAPDB, Layout.MAPDB_SPLIT, Layout.FILES, Layout.ENCRYPTED)
                : List.of(Layout.MAPDB, Layout.FILES);
    }

    /** Writes the data of one run of a server. The newest snapshot is followed by several epochs and log files. */
    private void fill(int run, Server server) throws IOException {
        znodes.write(server, 40);
        if (run < 2) {
            server.takeSnapshot();
        }
        earlier.add(server.image());
        znodes.write(server, 4);
    }

    private DirectoryImage killedStandalone(Layout layout) throws IOException {
        try (Server server = new Server(directory.resolve("origin"), layout)) {
            for (int run = 0; run < RUNS; run++) {
                server.stop();
                fill(run, server.start());
            }
            return server.crashImage();
        }
    }

    private void sweep(DirectoryImage image, int threads, ThrowingConsumer<Cell> check) {
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            List<CompletableFuture<Void>> results = Cell.allOf(image, earlier).stream()
                    .map(cell -> CompletableFuture.runAsync(
                            () -> assertDoesNotThrow(() -> checkCell(cell, check), cell::toString), pool))
                    .toList();
            assertAll(results.stream().map(result -> result::join));
        } finally {
            pool.shutdown();
        }
    }

    private static void checkCell(Cell cell, ThrowingConsumer<Cell> check) throws Throwable {
        try {
            check.accept(cell);
        } catch (DataDirectoryException refusal) {
            // The owner of the directory is a part of the configuration, which an operator may edit.
            assertEquals(StorageOwnership.FILE, cell.file(), refusal::getMessage);
            assertTrue(refusal.getMessage().contains(StorageOwnership.FILE), refusal::getMessage);
        }
    }

    @ParameterizedTest
    @MethodSource("layouts")
    void standaloneServerServesEverythingOrNamesTheDamage(Layout layout) throws IOException {
        DirectoryImage killed = killedStandalone(layout);
        sweep(killed, THREADS, cell -> {
            try (Server server = new Server(Files.createTempDirectory(directory, "cell"), layout)) {
                killed.restore(server.dataDir);
                cell.apply(server);
                DirectoryImage damaged = server.image();
                ToolRun verify = server.tool("verify");
                ToolRun checkConfig = server.tool("check-config", "--skip-data-size");
                damaged.assertUnchanged(server.dataDir);
                try {
                    znodes.assertComplete(server.start());
                    assertTrue(verify.output().contains("state: valid"), verify::output);
                    checkConfig.expect(0, "a server would start");
                } catch (CorruptStorageException refusal) {
                    assertFalse(cell.harmless(), refusal::getMessage);
                    assertTrue(refusal.getMessage().contains(server.dataDir.toString()), refusal::getMessage);
                    verify.expect(1, "zkTool.sh salvage");
                    checkConfig.expect(2, "zkTool.sh salvage");
                    server.tool("salvage", "--dry-run").expect(0, "Warning");
                    damaged.assertUnchanged(server.dataDir);
                    if (cell.damage() == DiskFault.BAD_BLOCK_AT_START) {
                        // This error was transient.
                        server.disk.recover();
                        znodes.assertComplete(server.start());
                    } else {
                        assertSalvagesAPrefix(server);
                    }
                }
            }
        });
    }

    private static void assertSalvagesAPrefix(Server server) {
        server.tool("salvage", "--yes").expect(0, "The old data is kept");
        assertTrue(Znodes.countOn(server.start()) >= 84, "the snapshot has 84 znodes");
    }

    @ParameterizedTest
    @MethodSource("layouts")
    void runningServerReplacesADamagedFile(Layout layout) throws IOException {
        DirectoryImage killed = killedStandalone(layout);
        sweep(killed, 2 * THREADS, cell -> {
            try (Server server = new Server(Files.createTempDirectory(directory, "cell"), layout)) {
                killed.restore(server.dataDir);
                server.set("repair.checkIntervalSeconds", 1).start();
                cell.apply(server);
                Server.await(
                        "a complete check",
                        () -> !server.hasMetric("data_check_count", 0) && !server.hasMetric("data_check_count", 1));
                assertTrue(server.hasMetric("data_at_risk", 0));
                Znodes written = znodes.copy();
                written.write(server, 2);
                server.stop();
                written.assertComplete(server.start());
            }
        });
    }

    @ParameterizedTest
    @MethodSource("layouts")
    void memberRepairsItselfAndNeverHelpsALaggingOne(Layout layout) throws IOException {
        try (Ensemble ensemble = new Ensemble(directory, layout, 3)) {
            Server damaged = ensemble.server(1);
            Server lagging = ensemble.server(2);
            Server intact = ensemble.server(3);
            for (int run = 0; run < RUNS; run++) {
                ensemble.stop();
                ensemble.start(1, 3);
                if (run < RUNS - 1) {
                    ensemble.start(2);
                }
                fill(run, damaged);
            }
            DirectoryImage killed = damaged.crashImage();
            ensemble.stop();
            DirectoryImage stopped = damaged.image();
            DirectoryImage behind = lagging.image();
            DirectoryImage complete = intact.image();

            ensemble.start(2, 3);
            sweep(stopped, 1, cell -> {
                try (damaged) {
                    stopped.restore(damaged.dataDir);
                    cell.apply(damaged);
                    znodes.assertComplete(damaged.start());
                    assertTrue(!cell.harmless() || damaged.setAside().isEmpty());
                }
            });

            ensemble.stop();
            sweep(killed, 1, cell -> {
                try (ensemble) {
                    killed.restore(damaged.dataDir);
                    behind.restore(lagging.dataDir);
                    complete.restore(intact.dataDir);
                    cell.apply(damaged);
                    lagging.start();
                    if (damaged.start().command("memb").contains("integrity=damaged")) {
                        assertFalse(cell.harmless());
                        if (cell.damage().isReadError() && cell.file().equals(killed.newest("log"))) {
                            // The error was transient, so the member is needed for a quorum and has nothing to repair.
                            damaged.disk.recover();
                            damaged.awaitServing();
                            assertEquals(List.of(), damaged.setAside());
                        } else {
                            intact.start();
                        }
                    }
                    znodes.assertComplete(lagging);
                    znodes.assertComplete(damaged);
                }
            });
        }
    }
}
