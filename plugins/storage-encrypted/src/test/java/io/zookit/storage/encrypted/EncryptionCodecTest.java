package io.zookit.storage.encrypted;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageCodecProvider;
import io.zookit.spi.storage.StorageException;
import io.zookit.tck.StorageCodecContract;
import io.zookit.tck.WrappedStorageFixture;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EncryptionCodecTest extends StorageCodecContract {
    private static final PersistedStat STAT = new PersistedStat(0, 0, 0, 0, 0, 0, 0, 0, 0);

    @TempDir
    Path directory;

    @Override
    protected StorageCodecProvider provider() {
        return new EncryptionProvider();
    }

    @Override
    protected Map<String, String> settings() {
        return KeyFile.write(directory, 1);
    }

    @Override
    protected boolean encrypts() {
        return true;
    }

    /** Appends a record that fills a log file. */
    private static void append(Storage storage, long zxid) {
        storage.log()
                .append(zxid, ByteBuffer.allocate(100_000).putLong(12, zxid).array());
        storage.log().sync();
    }

    private static void snapshot(Storage storage, long zxid) {
        try (SnapshotWriter writer = storage.snapshots().write(zxid)) {
            for (int i = 0; i < 3; i++) {
                writer.node("/" + i, ByteBuffer.allocate(100_000), Acl.OPEN_UNSAFE, STAT);
            }
            writer.end(null);
        }
    }

    private static void assertRefused(WrappedStorageFixture fixture, String expected) {
        String message = assertThrows(StorageException.class, fixture::reopen).getMessage();
        fixture.wrapped().close();
        assertTrue(message.contains(expected) && !message.contains("hunter2"), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mapdb", "files"})
    void anOldKeyIsNeededUntilItsRecordsArePurged(String storage) {
        try (WrappedStorageFixture fixture = KeyFile.fixture(directory, storage)) {
            fixture.storage().values().put("sessionSecret", new byte[] {7});
            append(fixture.storage(), 1);
            KeyFile.write(directory, 2, 1);
            append(fixture.reopen(), 2);
            KeyFile.write(directory, 2);
            assertRefused(fixture, "Add the missing key");
            KeyFile.write(directory, 2, 1);
            fixture.reopen().log().purgeBefore(2);
            KeyFile.write(directory, 2);
            assertArrayEquals(new byte[] {7}, fixture.reopen().values().get("sessionSecret"));
        }
    }

    @Test
    void aWrongOrMissingKeyIsNamed() throws IOException {
        try (WrappedStorageFixture fixture = KeyFile.fixture(directory, "mapdb")) {
            fixture.storage().values().put("epoch", new byte[1]);
            Path file = Path.of(KeyFile.write(directory, 2).get("keyFile"));
            assertRefused(fixture, "Add the missing key");
            Files.writeString(file, "\nhunter2");
            assertRefused(fixture, "keys:2 is not a key");
            Files.writeString(file, "# none");
            assertRefused(fixture, "has no key");
            Files.delete(file);
            assertRefused(fixture, "storage.encrypted.keyFile");
        }
    }

    @Test
    void aKeyFileMayBeSavedByAnEditor() throws IOException {
        Path file = Path.of(KeyFile.write(directory, 1).get("keyFile"));
        String ids = MasterKey.read(file).toString();
        Files.writeString(file, "\uFEFF" + Files.readString(file).replace("\n", "\r\n") + "# \u00C5rhus\r\n");
        assertEquals(ids, MasterKey.read(file).toString());
    }

    /** The storage's own checksums are valid for all these snapshots. */
    @ParameterizedTest
    @ValueSource(strings = {"/0", "/1", "/3", "another zxid", "plaintext"})
    void aManipulatedSnapshotIsNeitherReadNorRetained(String change) {
        try (WrappedStorageFixture fixture = KeyFile.fixture(directory, "mapdb")) {
            snapshot(fixture.storage(), 1);
            snapshot(fixture.storage(), 2);
            if (change.equals("plaintext")) {
                snapshot(fixture.wrapped(), 2);
            } else {
                Blocks blocks = new Blocks(new LinkedHashMap<>());
                fixture.wrapped().snapshots().read(change.equals("another zxid") ? 1 : 2, blocks);
                blocks.byPath().remove(change);
                try (SnapshotWriter writer = fixture.wrapped().snapshots().write(2)) {
                    blocks.byPath().forEach((path, data) -> writer.node(path, data, Acl.OPEN_UNSAFE, STAT));
                    writer.end(null);
                }
            }
            SnapshotStore snapshots = fixture.storage().snapshots();
            assertThrows(CorruptStorageException.class, () -> snapshots.read(2, new Blocks(new HashMap<>())));
            assertEquals(1, snapshots.retain(1));
        }
    }

    private record Blocks(Map<String, ByteBuffer> byPath) implements SnapshotSink {
        @Override
        public void session(long id, int timeoutMillis) {}

        @Override
        public void node(String path, ByteBuffer data, List<Acl> acl, PersistedStat stat) {
            byPath.put(path, ByteBuffer.allocate(data.remaining()).put(data).flip());
        }

        @Override
        public void end(Long digest) {}
    }
}
