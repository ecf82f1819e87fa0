package io.zookit.server.data;

import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.Directories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@value #FILE} in a member's data directory: a second copy of the origin of its history, in hexadecimal. A member
 * whose storage has lost the first copy needs it to recognize a leader of the same history. Thread-safe.
 */
final class OriginFile {
    private static final Logger LOG = LoggerFactory.getLogger(OriginFile.class);
    private static final String FILE = "history-origin";

    private final Path dataDir;
    private @Nullable Long written;

    OriginFile(Path dataDir) {
        this.dataDir = dataDir;
    }

    /** Returns the origin, or 0 if the file is missing or damaged. */
    long read() {
        try {
            String text = Files.readString(dataDir.resolve(FILE), StandardCharsets.ISO_8859_1);
            return text.matches("[0-9a-f]{16}\n") ? HexFormat.fromHexDigitsToLong(text.strip()) : 0;
        } catch (NoSuchFileException absent) {
            return 0;
        } catch (IOException failure) {
            LOG.warn("Cannot read {}: {}. Ignoring it", dataDir.resolve(FILE), failure.toString());
            return 0;
        }
    }

    /** Writes the origin if it has changed, and throws a {@link StorageException} if that fails. */
    synchronized void write(long origin) {
        try {
            if ((written == null || written != origin) && read() != origin) {
                Directories.replaceFile(dataDir, FILE, HexFormat.of().toHexDigits(origin) + "\n");
            }
            written = origin;
        } catch (IOException failure) {
            throw new StorageException("cannot write " + dataDir.resolve(FILE) + ": " + failure, failure);
        }
    }
}
