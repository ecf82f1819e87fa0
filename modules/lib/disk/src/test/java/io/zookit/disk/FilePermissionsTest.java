package io.zookit.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class FilePermissionsTest {
    @Test
    void onlyTheOwnerCanReadANewOrAnExistingSecret(@TempDir Path directory) throws IOException {
        ValueFiles values = new ValueFiles(new RealDisk(false), directory, Set.of());
        Path file = directory.resolve("value.sessionSecret");
        values.put("sessionSecret", new byte[] {7});
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertArrayEquals(new byte[] {7}, values.get("sessionSecret"));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }

    @Test
    void aNewFileHasNoPermissionsForOthersAndTheUsualOnesForItsGroup(@TempDir Path directory) throws IOException {
        Set<PosixFilePermission> expected = Files.getPosixFilePermissions(Files.createFile(directory.resolve("usual")));
        expected.retainAll(PosixFilePermissions.fromString("rw-rw----"));
        for (DiskCalls.Access access : List.of(DiskCalls.Access.CREATE, DiskCalls.Access.CREATE_BLOCKS)) {
            Path file = directory.resolve(access.name());
            new RealDisk(true).open(file, access).close();
            assertEquals(expected, Files.getPosixFilePermissions(file));
        }
    }
}
