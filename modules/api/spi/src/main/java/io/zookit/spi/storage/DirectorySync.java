package io.zookit.spi.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Makes the names in a directory durable, on volumes that support it. */
public interface DirectorySync {
    /**
     * Syncs a directory. Does nothing on Windows, which cannot open a directory; NTFS logs such changes itself.
     *
     * @param ifUnsupported receives the error of a volume that cannot sync directories, such as some FUSE and SMB mounts
     * @throws IOException on any other error
     */
    static void force(Path directory, Consumer<IOException> ifUnsupported) throws IOException {
        if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            try (FileChannel channel = FileChannel.open(directory)) {
                channel.force(true);
            } catch (IOException failure) {
                if (!isUnsupported(failure)) {
                    throw failure;
                }
                ifUnsupported.accept(failure);
            }
        }
    }

    /** Returns whether the failure of a directory sync means that the volume lacks the operation. */
    static boolean isUnsupported(IOException failure) {
        // A FileSystemException comes from opening the directory. Java exposes an errno only as text: these are
        // EINVAL, ENOTSUP (glibc and musl) and ENOSYS.
        return !(failure instanceof FileSystemException)
                && (Stream.of(
                                        "Invalid argument",
                                        "Operation not supported",
                                        "Not supported",
                                        "Function not implemented")
                                .anyMatch(String.valueOf(failure.getMessage())::startsWith)
                        || isTranslated(String.valueOf(failure.getMessage())));
    }

    /** Compares a message with those of two harmless calls that fail with EINVAL and ENOTSUP on Linux, in the locale of the process. */
    private static boolean isTranslated(String message) {
        try (FileChannel device = FileChannel.open(Path.of("/dev/null"))) {
            device.force(true);
        } catch (IOException invalid) {
            if (message.equals(invalid.getMessage())) {
                return true;
            }
        }
        UserDefinedFileAttributeView attributes =
                Files.getFileAttributeView(Path.of("/proc/version"), UserDefinedFileAttributeView.class);
        try {
            if (attributes != null) {
                var _ = attributes.size("probe");
            }
            return false;
        } catch (IOException unsupported) {
            return String.valueOf(unsupported.getMessage()).endsWith("': " + message);
        }
    }
}
