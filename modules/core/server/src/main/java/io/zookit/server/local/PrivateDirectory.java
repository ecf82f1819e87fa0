package io.zookit.server.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.Set;
import java.util.UUID;

/**
 * The directory {@code /tmp/zookit-USER}, which only its owner can enter. It has the socket of each server process of
 * that user, named by a hash of the path of the configuration file.
 */
final class PrivateDirectory {
    /** Not {@code java.io.tmpdir}, which may differ between the server and the tool. */
    static final Path ROOT = Path.of("/tmp");

    private static final Set<PosixFilePermission> OWNER_ONLY =
            Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE, PosixFilePermission.OWNER_EXECUTE);

    private PrivateDirectory() {}

    /** Returns whether the operating system has the file permissions that protect the socket. */
    static boolean isSupported() {
        return FileSystems.getDefault().supportedFileAttributeViews().contains("posix");
    }

    /**
     * Returns the socket's path for the current user, and creates its directory if necessary.
     *
     * @throws IOException if the directory cannot be created, or another user can access it
     */
    static Path socket(Path root, Path configFile) throws IOException {
        if (!isSupported()) {
            throw new IOException("this operating system does not support local reloads");
        }
        UserPrincipal user = currentUser(root);
        Path directory = root.resolve("zookit-" + user.getName());
        try {
            Files.createDirectory(directory, PosixFilePermissions.asFileAttribute(OWNER_ONLY));
        } catch (FileAlreadyExistsException exists) {
            PosixFileAttributes found =
                    Files.readAttributes(directory, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (!found.isDirectory()
                    || !found.owner().equals(user)
                    || !found.permissions().equals(OWNER_ONLY)) {
                throw new IOException(
                        directory + " must be a directory that only " + user.getName() + " can access", exists);
            }
        }
        // The file itself may be a link that is replaced with each change, so only its directory is resolved.
        Path absolute = configFile.toAbsolutePath();
        Path parent = absolute.getParent();
        Path file = parent == null ? absolute : parent.toRealPath().resolve(absolute.getFileName());
        return directory.resolve(UUID.nameUUIDFromBytes(file.toString().getBytes(StandardCharsets.UTF_8))
                .toString());
    }

    /** Finds the user through a new file, because a user in a container may have no name. */
    private static UserPrincipal currentUser(Path root) throws IOException {
        Path probe = Files.createTempFile(root, "zookit-", null);
        try {
            return Files.getOwner(probe);
        } finally {
            Files.delete(probe);
        }
    }
}
