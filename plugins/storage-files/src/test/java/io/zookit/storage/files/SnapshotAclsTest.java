package io.zookit.storage.files;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.model.PersistedStat;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.tck.SimulatedDisk;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Completing a snapshot copies no znodes, unless one has an ACL that the previous snapshot lacked. */
class SnapshotAclsTest {
    private static final int NODES = 30;
    private static final int NODE_BYTES = 100_000;
    private static final int LITTLE_BYTES = 2 * NODE_BYTES;

    private final SimulatedDisk files = new SimulatedDisk();
    private final CountingDisk disk = new CountingDisk(files);

    private static List<Acl> list(String user) {
        return List.of(new Acl(Permissions.ALL, new Id("digest", user)));
    }

    /** Writes a snapshot whose znodes use these ACLs in rotation, and returns the bytes written to complete it. */
    private long write(FilesStorage storage, long zxid, List<List<Acl>> lists) {
        PersistedStat stat = new PersistedStat(1, 1, 1, 1, 0, 0, 0, 0, 1);
        try (SnapshotWriter writer = storage.snapshots().write(zxid)) {
            writer.session(7, 4_000);
            for (int i = 0; i < NODES; i++) {
                writer.node("/" + i, ByteBuffer.allocate(NODE_BYTES).putInt(0, i), lists.get(i % lists.size()), stat);
            }
            return disk.written(() -> writer.end(3L));
        }
    }

    private static void assertReadable(FilesStorage storage, long zxid, List<List<Acl>> lists) {
        List<List<Acl>> found = new ArrayList<>();
        storage.snapshots().read(zxid, new SnapshotSink() {
            @Override
            public void session(long id, int timeoutMillis) {
                assertEquals(7, id);
            }

            @Override
            public void node(String path, ByteBuffer data, List<Acl> acl, PersistedStat stat) {
                assertEquals("/" + found.size(), path);
                assertEquals(found.size(), data.getInt(data.position()));
                found.add(acl);
            }

            @Override
            public void end(Long digest) {
                assertEquals(3L, digest);
            }
        });
        assertEquals(NODES, found.size());
        for (int i = 0; i < NODES; i++) {
            assertEquals(lists.get(i % lists.size()), found.get(i));
        }
    }

    private static void assertLittle(long bytes) {
        assertTrue(bytes < LITTLE_BYTES, "the end has written " + bytes + " bytes");
    }

    private static void assertCopied(long bytes) {
        assertTrue(bytes > (long) NODES * NODE_BYTES, "the end has written " + bytes + " bytes");
    }

    @Test
    void onlyANewAclCostsACopy() {
        List<List<Acl>> two = List.of(Acl.OPEN_UNSAFE, list("a"));
        List<List<Acl>> three = List.of(list("b"), Acl.OPEN_UNSAFE, list("a"));
        try (FilesStorage storage = Storages.openOn(disk)) {
            assertCopied(write(storage, 1, two));
            assertLittle(write(storage, 2, two));
            assertCopied(write(storage, 3, three));
            assertLittle(write(storage, 4, three));
            assertLittle(write(storage, 5, two));
            assertCopied(write(storage, 6, three));
            for (long zxid : new long[] {1, 2, 5}) {
                assertReadable(storage, zxid, two);
            }
            for (long zxid : new long[] {3, 4, 6}) {
                assertReadable(storage, zxid, three);
            }
        }
    }

    @Test
    void aRestartReusesTheAclsOfTheLoadedSnapshot() {
        List<List<Acl>> lists = List.of(Acl.OPEN_UNSAFE, list("a"));
        try (FilesStorage storage = Storages.openOn(disk)) {
            write(storage, 1, lists);
        }
        try (FilesStorage storage = Storages.openOn(disk)) {
            assertReadable(storage, 1, lists);
            assertLittle(write(storage, 2, lists));
            assertReadable(storage, 2, lists);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", SnapshotFiles.GZIP, SnapshotFiles.SNAPPY})
    void theFileIsTheSameWithAndWithoutACopy(String packing) throws IOException {
        List<List<Acl>> lists = List.of(list("a"), Acl.OPEN_UNSAFE, list("b"));
        Path file = Storages.snapshotFile(9).resolveSibling("snapshot.9" + packing);
        try (FilesStorage storage =
                new FilesStorage(disk, Storages.DATA, Storages.LOG, Storages.OPTIONS, packing, ServerClock.system())) {
            storage.open();
            write(storage, 9, lists);
            byte[] copied = content(file);
            write(storage, 9, lists);
            assertArrayEquals(copied, content(file));
            assertReadable(storage, 9, lists);
            assertEquals(List.of(file), snapshots(), "nothing else is left");
        }
    }

    @Test
    void anAbortedSnapshotLeavesNoFiles() {
        List<List<Acl>> lists = List.of(Acl.OPEN_UNSAFE);
        try (FilesStorage storage = Storages.openOn(disk)) {
            write(storage, 1, lists);
            for (List<Acl> list : List.of(Acl.OPEN_UNSAFE, list("a"))) {
                try (SnapshotWriter writer = storage.snapshots().write(2)) {
                    writer.node("/", null, list, new PersistedStat(1, 1, 1, 1, 0, 0, 0, 0, 1));
                }
                assertEquals(List.of(Storages.snapshotFile(1)), snapshots());
            }
            assertLittle(write(storage, 2, lists));
        }
    }

    private byte[] content(Path file) throws IOException {
        byte[] content = files.content(file);
        return SnapshotCompression.decompress(file.toString(), new ByteArrayInputStream(content))
                .readAllBytes();
    }

    private List<Path> snapshots() {
        return files.files().stream()
                .filter(file -> file.startsWith(Storages.DATA)
                        && !file.getFileName().toString().startsWith("lock"))
                .toList();
    }
}
