package io.zookit.damage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.Client;
import io.zookit.jobs.JobRunner;
import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.model.PersistedStat;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.Zxid;
import io.zookit.snapshotting.PersistenceMetrics;
import io.zookit.snapshotting.Purger;
import io.zookit.snapshotting.RetentionPolicy;
import io.zookit.spi.ServerClock;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.TxnCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Counts the listings, reads and syncs in a directory that was never purged. The same limits apply to every size. */
@Tag("slow")
class OldDirectoryTest {
    private static final int FILES_PER_EPOCH = 5;

    /** Fills a log file of 4 KB. */
    private static final int VALUE_BYTES = 2_500;

    @TempDir
    Path directory;

    private final CountingDisk disk = new CountingDisk();
    private int files;

    @ParameterizedTest
    @EnumSource(names = {"MAPDB_SPLIT", "FILES", "ENGINE"})
    void thousandFiles(Layout layout) throws IOException {
        run(layout, 1_000);
    }

    @Tag("full")
    @ParameterizedTest
    @EnumSource
    void hundredFiles(Layout layout) throws IOException {
        run(layout, 100);
    }

    @Tag("full")
    @ParameterizedTest
    @EnumSource
    void tenThousandFiles(Layout layout) throws IOException {
        run(layout, 10_000);
    }

    /** The owner is that of a TTL znode of ZooKeeper 3.5.3. */
    @Test
    void anOwnerlessZnodeWithAChildIsKept() throws IOException {
        try (Server server = new Server(directory, Layout.FILES)) {
            try (Storage storage = server.storage()) {
                storage.open();
                try (SnapshotWriter writer = storage.snapshots().write(1)) {
                    Map<String, Long> owners = Map.of("/old", Long.MIN_VALUE + 60_000, "/orphan", 7L);
                    for (String path : List.of("/", "/old", "/old/child", "/orphan")) {
                        writer.node(
                                path,
                                null,
                                Acl.OPEN_UNSAFE,
                                new PersistedStat(1, 1, 0, 0, 0, 0, 0, owners.getOrDefault(path, 0L), 1));
                    }
                    writer.end(null);
                }
            }
            try (Client client = server.start().connect()) {
                Server.await("the deletion of the orphan", () -> server.hasMetric("ephemerals_count", 1));
                assertEquals(1, client.blocking().get("/old").stat().numChildren());
            }
        }
    }

    private void run(Layout layout, int count) throws IOException {
        files = count;
        try (Ensemble ensemble = new Ensemble(directory, layout, 3)) {
            Server old = ensemble.server(3).on(disk);
            age(old, layout, 0);
            age(ensemble.server(2).on(new CountingDisk()), layout, files / 2 - 3);
            Znodes znodes = new Znodes();
            assertBounded("startup", () -> ensemble.start(2, 3));
            znodes.write(old, 2);
            assertBounded("sending a snapshot", () -> ensemble.start(1));
            ensemble.awaitStored();
            assertBounded("election", () -> {
                ensemble.server(1).stop();
                znodes.write(old, 2);
                ensemble.server(2).stop();
                Server.await("the loss of the quorum", () -> old.role() == Role.LOOKING);
                ensemble.start(1);
            });
            znodes.assertComplete(ensemble.server(1));
            ensemble.stop();
            runTools(old);
            try (Storage storage = old.storage()) {
                storage.open();
                idle(storage);
                interruptPurge(storage);
            }
            assertBounded("zkTool.sh purge", () -> old.tool("purge").expect(0, ""));
            assertEquals(3, old.image().numbered("snapshot").size());
            ensemble.start(1, 3);
            znodes.assertComplete(old);
        }
    }

    private void runTools(Server server) {
        assertBounded("summary", () -> server.tool("summary").expect(0, ""));
        // These commands read the whole log by design.
        for (String command : List.of("dump", "verify")) {
            disk.reset();
            server.tool(command).expect(0, "");
            assertFewListings(command);
            assertTrue(disk.readBytes.get() < 4L * VALUE_BYTES * files, command + " read " + disk.readBytes + " bytes");
        }
    }

    /** Runs the periodic job as often as an hour would. */
    private void idle(Storage storage) {
        List<JobRunner.Job> jobs = new ArrayList<>();
        purger(storage, RetentionPolicy.KEEP_ALL).start((role, job) -> {
            jobs.add(job);
            return null;
        });
        disk.reset();
        long millis = 0;
        while (millis < 3_600_000) {
            millis += jobs.get(0).work();
        }
        assertTrue(disk.listedNames.get() < 400_000, disk.listedNames + " names listed in an hour");
        assertTrue(disk.readBytes.get() < 100_000, disk.readBytes + " bytes read in an hour");
    }

    /** A role change suspends the purge halfway. */
    private void interruptPurge(Storage storage) {
        Purger purger = purger(storage, RetentionPolicy.ofCount(3));
        AtomicInteger deletions = new AtomicInteger();
        disk.afterDeletion = () -> {
            if (deletions.incrementAndGet() == files / 2) {
                purger.suspend();
            }
        };
        assertBounded("purge", () -> assertThrows(CancellationException.class, purger::purgeNow));
        assertEquals(files / 2, deletions.get());
        disk.afterDeletion = () -> {};
    }

    private void assertBounded(String step, Runnable action) {
        disk.reset();
        action.run();
        assertFewListings(step);
        assertTrue(disk.readBytes.get() < 600_000, step + " read " + disk.readBytes + " bytes");
        assertTrue(disk.reads.get() < 900, step + " made " + disk.reads + " reads");
        assertTrue(disk.directorySyncs.get() < 200, step + " made " + disk.directorySyncs + " syncs");
    }

    /** A small directory is listed whenever that is simplest. */
    private void assertFewListings(String step) {
        assertTrue(
                disk.listedNames.get() < 10_000 + 30L * files,
                step + " listed " + disk.listedNames + " names among " + files + " files");
    }

    /** Writes a log file and a snapshot for each transaction from a number on. */
    private void age(Server server, Layout layout, int first) throws IOException {
        server.set("preAllocSize", 4);
        Path aside = Files.createTempDirectory(directory, "snapshots");
        Path engine = server.dataDir.resolve(FileEngine.ID);
        try (Storage storage = server.storage()) {
            storage.open();
            for (int number = first; number < files / 2; number++) {
                write(storage, number);
                if (layout == Layout.ENGINE) {
                    // A byte storage lists its snapshots for each new one.
                    moveSnapshots(engine, aside);
                }
            }
            moveSnapshots(aside, engine);
            byte[] epoch = Long.toString(Zxid.epoch(storage.log().lastZxid())).getBytes(StandardCharsets.UTF_8);
            storage.values().put("acceptedEpoch", epoch);
            storage.values().put("currentEpoch", epoch);
            assertEquals(
                    files / 2 - first,
                    storage.inventory().orElseThrow().logFiles().size());
        }
    }

    private static void moveSnapshots(Path from, Path to) throws IOException {
        for (String name : from.toFile().list((parent, each) -> each.startsWith("snapshot."))) {
            Files.move(from.resolve(name), to.resolve(name));
        }
    }

    private static void write(Storage storage, int number) {
        long zxid = Zxid.of(1 + number / FILES_PER_EPOCH, 1 + number % FILES_PER_EPOCH);
        byte[] data = new byte[VALUE_BYTES];
        JuteWriter record = new JuteWriter(2 * VALUE_BYTES);
        TxnCodec.write(
                record, new TxnHeader(1, 1, zxid, 0), new Txn.SetData(OpCode.SET_DATA, "/", data, number + 1), null);
        storage.log().append(zxid, record.toByteArray());
        storage.log().sync();
        storage.log().roll();
        try (SnapshotWriter writer = storage.snapshots().write(zxid)) {
            writer.node(
                    "/",
                    ByteBuffer.wrap(data),
                    Acl.OPEN_UNSAFE,
                    new PersistedStat(0, zxid, 0, 0, number + 1, 0, 0, 0, 0));
            for (String path : List.of("/zookeeper", "/zookeeper/config", "/zookeeper/quota")) {
                writer.node(
                        path, ByteBuffer.allocate(0), Acl.OPEN_UNSAFE, new PersistedStat(0, 0, 0, 0, 0, 0, 0, 0, 0));
            }
            writer.end(null);
        }
    }

    private static Purger purger(Storage storage, RetentionPolicy policy) {
        return new Purger(
                storage,
                policy,
                ServerClock.system(),
                new PersistenceMetrics() {
                    @Override
                    public void snapshotWritten(long zxid, long tookMillis) {}

                    @Override
                    public void snapshotFailed() {}

                    @Override
                    public void historyStart(long millis) {}

                    @Override
                    public void purgeFailing(boolean failing) {
                        assertFalse(failing);
                    }
                },
                zxid -> false);
    }
}
