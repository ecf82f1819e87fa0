package io.zookit.backup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.subtree.SavedZnode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The backup file format: content round-trips, and anything else is rejected. */
class BackupFileTest {
    private static final List<SavedZnode> ZNODES = List.of(
            new SavedZnode("/", new byte[0], Acl.OPEN_UNSAFE, EphemeralOwner.PERSISTENT, 2, 0),
            new SavedZnode("/none", null, Acl.READ_UNSAFE, EphemeralOwner.CONTAINER, 0, -5),
            new SavedZnode(
                    "/n\u00e4me",
                    new byte[] {1, 2, 3},
                    List.of(new Acl(Permissions.ALL, new Id("digest", "user:hash"))),
                    EphemeralOwner.ofTtl(5000),
                    7,
                    41));

    @TempDir
    Path directory = Path.of("");

    private Path file = Path.of("");

    @BeforeEach
    void write() throws IOException {
        file = directory.resolve("backup");
        try (BackupWriter writer =
                new BackupWriter(file, new Header(0x5_0000_0003L, 1_000, "host:1/app", "/", AncestorAcls.NONE))) {
            for (SavedZnode znode : ZNODES) {
                writer.write(znode);
            }
            assertFalse(Files.exists(file), "not before it is complete");
            assertEquals(new BackupSummary(0x5_0000_0003L, 1_000, "host:1/app", "/", 3, 3), writer.finish());
        }
    }

    @Test
    void backupRoundTrips() throws IOException {
        assertEquals(new BackupSummary(0x5_0000_0003L, 1_000, "host:1/app", "/", 3, 3), BackupReader.verify(file));
        try (BackupReader reader = BackupReader.open(file)) {
            for (SavedZnode expected : ZNODES) {
                SavedZnode read = reader.next();
                assertNotNull(read);
                assertEquals(expected.path(), read.path());
                assertArrayEquals(expected.data(), read.data());
                assertEquals(expected.acl(), read.acl());
                assertEquals(expected.owner(), read.owner());
                assertEquals(expected.nextNumber(), read.nextNumber());
                assertEquals(expected.version(), read.version());
            }
            assertNull(reader.next());
        }
    }

    @Test
    void everyFlippedByteIsFound() throws IOException {
        byte[] whole = Files.readAllBytes(file);
        for (int i = 0; i < whole.length; i++) {
            byte[] flipped = whole.clone();
            flipped[i] ^= 0x10;
            Files.write(file, flipped);
            assertRefused("byte " + i);
        }
    }

    @Test
    void everyShorterOrLongerFileIsRefused() throws IOException {
        byte[] whole = Files.readAllBytes(file);
        for (int length = 0; length < whole.length; length++) {
            Files.write(file, Arrays.copyOf(whole, length));
            assertRefused("length " + length);
        }
        Files.write(file, Arrays.copyOf(whole, whole.length + 1));
        assertRefused("one byte more");
    }

    private void assertRefused(String what) throws IOException {
        DamagedBackupException refused =
                assertThrows(DamagedBackupException.class, () -> BackupReader.verify(file), what);
        assertTrue(String.valueOf(refused.getMessage()).startsWith(file + ": "), refused.getMessage());
        // The tools still recognize it as a backup, unless its magic number is truncated.
        assertTrue(Files.size(file) > 0 && Files.size(file) < 8 || BackupReader.mayBeBackup(file), what);
    }

    @Test
    void aPathThatIsInvalidOrOutsideTheTopIsRefused() throws IOException {
        for (String path : List.of("-prod/planted", "/app-prod/planted", "/", "/app/../etc", "/app/a\nb", "")) {
            try (BackupWriter writer = new BackupWriter(file, new Header(1, 1, "host", "/app", AncestorAcls.NONE))) {
                writer.write(new SavedZnode(path, null, Acl.OPEN_UNSAFE, EphemeralOwner.PERSISTENT, 0, 0));
                writer.finish();
            }
            assertRefused(path);
        }
    }

    @Test
    void aWrongLengthIsRefusedEvenWithACorrectChecksum() throws IOException {
        byte[] header = new Header(1, 1, "host", "/", AncestorAcls.NONE).toBytes();
        byte[] record = BackupFormat.encode(ZNODES.get(0));
        byte[] znodes = ByteBuffer.allocate(record.length + 24)
                .putInt(record.length)
                .put(record)
                .putInt(BackupFormat.NO_MORE)
                .putLong(1)
                .putLong(0)
                .array();
        writeRaw(header.length, header, znodes);
        assertEquals(1, BackupReader.verify(file).znodes());

        for (int length : new int[] {Integer.MAX_VALUE, 1 << 30, 1 << 25, 1 << 20, 2, -2, Integer.MIN_VALUE}) {
            writeRaw(length, header, znodes);
            assertRefused("header length " + length);
            // The lengths of the record, its path and its data.
            for (int offset : new int[] {0, 4, 9}) {
                writeRaw(
                        header.length,
                        header,
                        ByteBuffer.wrap(znodes.clone()).putInt(offset, length).array());
                assertRefused("length " + length + " at " + offset);
            }
        }
    }

    private void writeRaw(int headerLength, byte[] header, byte[] znodes) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(BackupFormat.beginMark());
        bytes.write(ByteBuffer.allocate(8)
                .putInt(BackupFormat.VERSION)
                .putInt(headerLength)
                .array());
        bytes.write(header);
        try (OutputStream compressed = new DeflaterOutputStream(bytes)) {
            compressed.write(znodes);
        }
        bytes.write(BackupFormat.endMark());
        bytes.write(BackupFormat.checksum().digest(bytes.toByteArray()));
        Files.write(file, bytes.toByteArray());
    }

    @Test
    void aTextFileIsNotABackup() throws IOException {
        Files.writeString(file, "tickTime=2000\ndataDir=/var/lib/zookeeper\n");
        assertFalse(BackupReader.mayBeBackup(file));
        assertThrows(DamagedBackupException.class, () -> BackupReader.verify(file));
    }

    @Test
    void anUnfinishedBackupLeavesTheOldOneAndNothingElse() throws IOException {
        byte[] old = Files.readAllBytes(file);
        try (BackupWriter writer = new BackupWriter(file, new Header(1, 1, "host", "/", AncestorAcls.NONE))) {
            writer.write(ZNODES.get(0));
        }
        assertArrayEquals(old, Files.readAllBytes(file));
        try (Stream<Path> files = Files.list(directory)) {
            assertEquals(List.of(file), files.toList());
        }
    }

    /** A backup contains data that only some clients may read. */
    @Test
    void onlyTheOwnerMayReadIt() throws IOException {
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }
}
