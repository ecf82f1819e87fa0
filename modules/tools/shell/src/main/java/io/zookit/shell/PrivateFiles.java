package io.zookit.shell;

import static java.nio.file.attribute.PosixFilePermission.OTHERS_READ;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_WRITE;
import static java.nio.file.attribute.PosixFilePermission.OWNER_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.OWNER_READ;
import static java.nio.file.attribute.PosixFilePermission.OWNER_WRITE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Keeps other users away from the local files that receive znode data. */
final class PrivateFiles {
    private PrivateFiles() {}

    /**
     * Creates a missing file that only its owner can access, and restricts an existing one likewise if it is open to all users. A file
     * that only a group shares keeps its mode, as do devices and pipes. Follows symbolic links.
     *
     * @throws IOException if the file cannot be created or restricted
     */
    static void prepare(Path file) throws IOException {
        if (!file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return;
        }
        if (!Files.exists(file)) {
            Files.newByteChannel(
                            file,
                            Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
                            PosixFilePermissions.asFileAttribute(Set.of(OWNER_READ, OWNER_WRITE)))
                    .close();
        } else if (Files.isRegularFile(file)) {
            Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
            if (permissions.contains(OTHERS_READ) || permissions.contains(OTHERS_WRITE)) {
                permissions.retainAll(Set.of(OWNER_READ, OWNER_WRITE, OWNER_EXECUTE));
                restrict(file, permissions);
            }
        }
    }

    private static void restrict(Path file, Set<PosixFilePermission> permissions) throws IOException {
        try {
            Files.setPosixFilePermissions(file, permissions);
        } catch (IOException notOwner) {
            throw new IOException(
                    "other users can access the file, and its mode cannot be changed: " + notOwner.getMessage(),
                    notOwner);
        }
    }
}
