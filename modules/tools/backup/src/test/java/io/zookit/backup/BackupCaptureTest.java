package io.zookit.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.ZnodePath;
import io.zookit.subtree.SavedZnode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups during concurrent writes, in an order that a seed determines. */
@Tag("slow")
class BackupCaptureTest {
    private static final int STEPS_MAX = 2_000_000;

    @TempDir
    Path directory = Path.of("");

    @Test
    void backupIsConsistentAtItsZxid() throws Exception {
        Set<Long> later = new HashSet<>();
        for (long seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            later.add(check(seed, random, random.nextInt(4), -1));
        }
        assertTrue(later.size() > 20, "writes came between: " + later);
    }

    /** An incomplete backup is useless, and only the parent shows that the znode exists. */
    @Test
    void znodeWithoutEventsIsNotSilentlyOmitted() throws Exception {
        int refused = 0;
        for (int step = 0; step < 400; step++) {
            Random random = new Random(step);
            try {
                check(step, random, random.nextInt(3), step);
            } catch (BackupException mayNotRead) {
                assertEquals(BusyServer.SECRET, mayNotRead.getMessage());
                refused++;
            }
        }
        assertTrue(refused > 50, refused + " were refused");
    }

    /**
     * Returns the number of transactions before the one whose tree is in the file.
     *
     * @param secretStep the step at which an unreadable znode is created; negative for never
     */
    private long check(long seed, Random random, int writesInTen, int secretStep) throws IOException {
        Path file = directory.resolve("backup");
        AtomicReference<BackupSummary> taken = new AtomicReference<>();
        AtomicReference<BackupCapture> capture = new AtomicReference<>();
        BusyServer server = new BusyServer(random, event -> capture.get().event(event));
        try (ZnodeSpool spool = new ZnodeSpool(file)) {
            capture.set(new BackupCapture(
                    server,
                    "/",
                    Set.of(),
                    spool,
                    zxid -> new BackupWriter(file, new Header(zxid, 0, "test", "/", AncestorAcls.NONE)),
                    new SilentProgress(),
                    taken::set));
            capture.get().begin();
            for (int step = 0; taken.get() == null; step++) {
                assertTrue(step < STEPS_MAX, "seed " + seed + " finds no end");
                if (step == secretStep) {
                    server.createSecret();
                }
                server.step(writesInTen);
            }
        }
        BackupSummary summary = taken.get();
        assertEquals(summary, BackupReader.verify(file));
        assertEquals(server.treeAt(summary.zxid()), read(file), "seed " + seed + ", zxid " + summary.zxid());
        try (Stream<Path> files = Files.list(directory)) {
            assertEquals(1, files.count(), "nothing else is left");
        }
        return summary.zxid();
    }

    private static Map<String, String> read(Path file) throws IOException {
        Map<String, String> tree = new TreeMap<>();
        try (BackupReader reader = BackupReader.open(file)) {
            for (SavedZnode each = reader.next(); each != null; each = reader.next()) {
                String path = each.path();
                assertTrue(
                        path.equals("/") || tree.containsKey(ZnodePath.parent(path)),
                        () -> path + " comes before its parent");
                assertNull(tree.put(path, BusyServer.text(each.data(), each.acl(), each.owner())), path);
            }
        }
        return tree;
    }

    /** Ignores the progress. */
    private static final class SilentProgress implements BackupProgress {
        @Override
        public void read(long znodes) {}

        @Override
        public void beginsAgain(String why) {}
    }
}
