package io.zookit.server.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.UserPrincipal;
import java.util.Optional;

/**
 * The user and group of a file. Tools often run as root, and a server running as another user cannot open root's files,
 * so the tools change the owner of the files that they write.
 */
public record FileOwner(UserPrincipal user, GroupPrincipal group) {
    /** Returns the owner of a file without following links; empty if the file does not exist or has no POSIX owner. */
    public static Optional<FileOwner> of(Path file) {
        return read(file, LinkOption.NOFOLLOW_LINKS);
    }

    /** Returns the owner of a directory, following links. */
    public static Optional<FileOwner> ofDirectory(Path directory) {
        return read(directory);
    }

    private static Optional<FileOwner> read(Path file, LinkOption... options) {
        try {
            PosixFileAttributes attributes = Files.readAttributes(file, PosixFileAttributes.class, options);
            return Optional.of(new FileOwner(attributes.owner(), attributes.group()));
        } catch (IOException | UnsupportedOperationException unknown) {
            return Optional.empty();
        }
    }

    /**
     * Changes a file's owner to this one, without following links.
     *
     * @return whether the file now has this owner; only root may change it
     */
    public boolean take(Path file) {
        if (Optional.of(this).equals(of(file))) {
            return true;
        }
        PosixFileAttributeView view =
                Files.getFileAttributeView(file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        try {
            view.setGroup(group);
            view.setOwner(user);
            return true;
        } catch (IOException notAllowed) {
            return false;
        }
    }

    public boolean isRoot() {
        return user.getName().equals("root");
    }

    /** Returns {@code user:group}, as for {@code chown}. */
    @Override
    public String toString() {
        return user.getName() + ":" + group.getName();
    }
}
