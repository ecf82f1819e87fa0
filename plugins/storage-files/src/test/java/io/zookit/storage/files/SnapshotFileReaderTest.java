package io.zookit.storage.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.model.Acl;
import io.zookit.model.Check;
import io.zookit.model.PersistedStat;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.tck.SimulatedDisk;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SnapshotFileReaderTest {
    private static final int LONG_BYTES = 5 << 20;
    private static final int SESSION_ID_OFFSET = 27;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final List<Integer> lengths = new ArrayList<>();

    @BeforeEach
    void writeSnapshot() {
        try (FilesStorage storage = Storages.openOn(disk);
                SnapshotWriter writer = storage.snapshots().write(1)) {
            writer.session(7, 30_000);
            writer.node(
                    "/",
                    ByteBuffer.allocate(LONG_BYTES),
                    Acl.OPEN_UNSAFE,
                    new PersistedStat(0, 0, 0, 0, 0, 0, 0, 0, 0));
            writer.end(null);
        }
    }

    private void read(long validSession) {
        new SnapshotFileReader(disk, Storages.snapshotFile(1), 1).read(new SnapshotSink() {
            @Override
            public void session(long id, int timeoutMillis) {
                Check.state(id == validSession, "an impossible session");
            }

            @Override
            public void node(String path, ByteBuffer data, List<Acl> acl, PersistedStat stat) {
                lengths.add(data.remaining());
            }

            @Override
            public void end(Long digest) {}
        });
    }

    @Test
    void readsALongValueWhole() {
        read(7);
        assertEquals(List.of(LONG_BYTES), lengths);
    }

    @Test
    void buffersNoLongValueOfACorruptFile() {
        disk.flip(Storages.snapshotFile(1), LONG_BYTES);
        assertThrows(CorruptStorageException.class, () -> read(7));
        assertEquals(List.of(), lengths);
    }

    @Test
    void contentThatTheSinkRejectsIsDamageOnlyIfTheChecksumFails() {
        assertThrows(IllegalStateException.class, () -> read(8));
        disk.flip(Storages.snapshotFile(1), SESSION_ID_OFFSET);
        assertThrows(CorruptStorageException.class, () -> read(7));
    }
}
