package io.zookit.damage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.Storage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Completes the replacements that release 1.4.0 has left unfinished. The journals have the text that it writes, and the data its layout. */
@Tag("slow")
class ReleasedJournalsTest {
    private static final String ASIDE = "data.until-20260101-000000";
    private static final String FOLDER = "version-2/mapdb-1";

    @TempDir
    Path directory;

    private static Server withInnerLayout(Server server) throws IOException {
        server.set("dataLogDir", server.dataDir.resolve("txn"));
        Files.createDirectories(server.dataDir.resolve(FOLDER));
        return server;
    }

    private static void move(Path from, Path to) throws IOException {
        Files.createDirectories(to.getParent());
        Files.move(from, to);
    }

    /** @param step 0 after the commit, 1 while the snapshots are moved, and 2 when both volumes have been set aside */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aCommandIsCompleted(int step) throws IOException {
        Server server =
                withInnerLayout(new Server(directory.resolve("old"), Layout.FILES).set("plugin.storage", "mapdb"));
        Server fresh =
                withInnerLayout(new Server(directory.resolve("new"), Layout.FILES).set("plugin.storage", "mapdb"));
        Znodes znodes = new Znodes();
        try (server;
                fresh) {
            new Znodes().write(server.start(), 2);
            znodes.write(fresh.start(), 5);
        }
        for (String volume : List.of("", "txn")) {
            Path root = server.dataDir.resolve(volume);
            move(
                    fresh.dataDir.resolve(volume).resolve(FOLDER),
                    root.resolve("unfinished.rebuild").resolve(FOLDER));
            if (step == 2 || (step == 1 && volume.isEmpty())) {
                move(root.resolve(FOLDER), root.resolve(ASIDE).resolve(step == 1 ? "version-2.tmp/mapdb-1" : FOLDER));
            }
        }
        Files.writeString(
                server.dataDir.resolve("swap-journal"),
                "zookit-swap-1\nsalvage\n" + ASIDE + "\n2\n" + System.currentTimeMillis()
                        + "\n0/version-2\n1/version-2\n");

        server.tool("check-config").expect(2, "zkTool.sh salvage was interrupted");
        server.tool("salvage", "--yes").expect(0, "Completed the interrupted replacement");

        assertTrue(
                Files.isDirectory(server.dataDir.resolve("txn").resolve(ASIDE).resolve(FOLDER)));
        try (server) {
            znodes.assertComplete(server.start());
        }
    }

    @Test
    void aRepairIsCompletedWithTheKeptValues() throws IOException {
        try (Ensemble ensemble = new Ensemble(directory, Layout.FILES, 3)) {
            Server member = withInnerLayout(ensemble.server(1).set("plugin.storage", "mapdb"));
            ensemble.start(1, 2);
            new Znodes().write(member, 3);
            member.awaitStored(member.zxid());
            ensemble.stop();
            move(member.dataDir.resolve(FOLDER), member.dataDir.resolve(ASIDE).resolve(FOLDER));
            Path journal = Files.writeString(
                    member.dataDir.resolve("repair-journal"),
                    "zookit-repair-1\n" + ASIDE
                            + "\nacceptedEpoch 37\ncurrentEpoch 30\nsnapshotFormat 7461626c65\nunsynced 796573\n");

            member.start().awaitStatus("integrity=copying");
            member.stop();

            assertFalse(Files.exists(journal));
            assertEquals(List.of(member.dataDir.resolve(ASIDE)), member.setAside());
            assertTrue(Files.isDirectory(
                    member.dataDir.resolve("txn").resolve(ASIDE).resolve(FOLDER)));
            try (Storage storage = member.storage()) {
                storage.open();
                assertArrayEquals(new byte[] {'7'}, storage.values().get("acceptedEpoch"));
                assertTrue(storage.location().contains(FOLDER), storage::location);
            }
        }
    }
}
