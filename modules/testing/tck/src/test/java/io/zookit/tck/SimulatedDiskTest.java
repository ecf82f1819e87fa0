package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.disk.DiskCalls.Access;
import io.zookit.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which data survives power loss. Every storage test relies on this model. */
class SimulatedDiskTest {
    private static final Path DIRECTORY = Path.of("/data");
    private static final Path A = DIRECTORY.resolve("a");
    private static final Path B = DIRECTORY.resolve("b");

    private final SimulatedDisk disk = new SimulatedDisk();

    private static byte[] filled(int length, int value) {
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) value);
        return bytes;
    }

    private static void write(DiskFile file, int length, int value, long offset) throws IOException {
        file.write(ByteBuffer.wrap(filled(length, value)), offset);
    }

    /** Creates a file with 700 durable bytes. */
    @BeforeEach
    void makeAFile() throws IOException {
        disk.createDirectories(DIRECTORY);
        try (DiskFile file = disk.open(A, Access.CREATE)) {
            write(file, 700, 1, 0);
            file.force();
        }
        disk.forceDirectory(DIRECTORY);
    }

    @Test
    void forcedDataSurvives() {
        assertTrue(disk.isForced());
        for (int seed = 0; seed < 20; seed++) {
            assertArrayEquals(
                    filled(700, 1), disk.afterPowerLoss(new Random(seed)).content(A));
        }
        assertArrayEquals(filled(700, 1), disk.afterKill().content(A));
    }

    @Test
    void anySubsetOfUnforcedSectorsMaySurvive() throws IOException {
        try (DiskFile file = disk.open(A, Access.WRITE)) {
            write(file, 1000, 2, 700);
        }
        assertFalse(disk.isForced());
        Set<String> outcomes = new HashSet<>();
        for (int seed = 0; seed < 2_000; seed++) {
            byte[] bytes = disk.afterPowerLoss(new Random(seed)).content(A);
            // The bytes that were not forced lie in the sectors 1 (from 700), 2 and 3 (to 1700).
            StringBuilder outcome = new StringBuilder();
            for (int at : new int[] {700, 1024, 1536}) {
                outcome.append(at >= bytes.length ? '-' : (char) ('0' + bytes[at]));
            }
            outcomes.add(outcome.toString());
        }
        assertTrue(
                outcomes.containsAll(Set.of("---", "000", "200", "020", "002", "220", "202", "022", "222")),
                outcomes::toString);
    }

    @Test
    void aFileWithAnUnforcedDirectoryEntryMayBeLost() throws IOException {
        try (DiskFile file = disk.open(B, Access.CREATE)) {
            write(file, 10, 3, 0);
            file.force();
        }
        int lost = 0;
        for (int seed = 0; seed < 50; seed++) {
            lost += disk.afterPowerLoss(new Random(seed)).files().contains(B) ? 0 : 1;
        }
        assertTrue(lost > 0 && lost < 50, lost + " of 50 were lost");
        assertEquals(List.of(A), disk.afterPowerLoss(0, new Random(1)).files());
        assertEquals(List.of(A, B), disk.afterPowerLoss(1, new Random(1)).files());
    }

    @Test
    void aRenameThatWasNotForcedLeavesTheOldOrTheNewFile() throws IOException {
        try (DiskFile file = disk.open(B, Access.CREATE)) {
            write(file, 5, 7, 0);
            file.force();
        }
        disk.rename(B, A);
        Set<Integer> lengths = new HashSet<>();
        for (int seed = 0; seed < 50; seed++) {
            lengths.add(disk.afterPowerLoss(new Random(seed)).content(A).length);
        }
        assertEquals(Set.of(5, 700), lengths);
    }

    @Test
    void onlyAnotherWriteRepairsAFailedForce() throws IOException {
        int lost = 0;
        for (int seed = 0; seed < 50; seed++) {
            SimulatedDisk copy = disk.afterKill();
            copy.failForce(1, new Random(seed));
            try (DiskFile file = copy.open(A, Access.WRITE)) {
                write(file, 1000, 2, 700);
                assertThrows(IOException.class, file::force);
                file.force();
                assertEquals(1700, file.length());
            }
            SimulatedDisk restarted = copy.afterKill();
            assertArrayEquals(filled(1000, 2), Arrays.copyOfRange(restarted.content(A), 700, 1700));
            byte[] left = restarted.afterPowerLoss(1, new Random(seed)).content(A);
            try (DiskFile file = restarted.open(A, Access.WRITE)) {
                write(file, 1000, 2, 700);
                file.force();
            }
            assertTrue(restarted.isForced());
            boolean isStored = Arrays.equals(filled(1000, 2), Arrays.copyOfRange(left, 700, 1700));
            assertEquals(isStored, copy.isForced());
            lost += isStored ? 0 : 1;
        }
        assertTrue(lost > 25, lost + " of 50 were lost");
    }

    @Test
    void fullDiskWritesPartiallyAndThrows() throws IOException {
        disk.failFrom(1);
        try (DiskFile file = disk.open(A, Access.WRITE)) {
            assertThrows(IOException.class, () -> write(file, 100, 2, 700));
            assertEquals(750, file.length());
            disk.stopFailing();
            write(file, 100, 2, 700);
            assertEquals(800, file.length());
        }
    }

    @Test
    void aKilledProcessLeavesEverythingAndMakesNothingDurable() throws IOException {
        try (DiskFile file = disk.open(A, Access.WRITE)) {
            write(file, 1000, 2, 700);
        }
        disk.rename(A, B);
        SimulatedDisk next = disk.afterKill();
        assertEquals(1700, next.content(B).length);
        assertFalse(next.isForced());
        assertArrayEquals(filled(700, 1), next.afterPowerLoss(0, new Random(1)).content(A));
        next.delete(B);
        assertEquals(List.of(B), disk.files());
    }

    @Test
    void slowCallsReachTheDiskOneAfterTheOther() throws IOException {
        disk.holdBack();
        try (DiskFile file = disk.open(A, Access.WRITE)) {
            write(file, 100, 2, 0);
            write(file, 100, 3, 100);
            file.force();
        }
        disk.rename(A, B);
        // The process sees all writes, although none has reached the disk.
        assertEquals(3, disk.content(B)[100]);
        assertArrayEquals(filled(700, 1), disk.afterKill().content(A));
        assertTrue(disk.letThrough());
        assertEquals(3, disk.afterKill().content(A)[100]);
        assertEquals(1, disk.afterPowerLoss(0, new Random(1)).content(A)[100]);
        assertTrue(disk.letThrough());
        assertEquals(3, disk.afterPowerLoss(0, new Random(1)).content(A)[100]);
        assertFalse(disk.letThrough());
        assertEquals(List.of(B), disk.afterKill().files());
        assertFalse(disk.letThrough());
    }
}
