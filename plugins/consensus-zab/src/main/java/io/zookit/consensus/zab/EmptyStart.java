package io.zookit.consensus.zab;

import io.zookit.replication.MissingData;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the file {@code initialize} in the data directory. An operator who knows that no data was lost creates it, which allows the
 * server to vote. {@code zkServer-initialize.sh} cannot know that, and writes {@value #NEW_SERVER} into the file. The server then votes
 * only among other empty servers. It deletes the file as soon as it starts serving.
 */
final class EmptyStart implements MissingData {
    private static final Logger LOG = LoggerFactory.getLogger(EmptyStart.class);

    private static final String FILE_NAME = "initialize";
    private static final String NEW_SERVER = "new";

    private final boolean shadow;
    private final Path marker;

    /** @param shadow whether this server is a shadow, which never votes */
    EmptyStart(Path directory, boolean shadow) {
        this.shadow = shadow;
        this.marker = directory.resolve(FILE_NAME);
    }

    /** Returns whether {@code zkServer-initialize.sh} has prepared a data directory. */
    static boolean isNewServer(Path directory) {
        return isWrittenByTheScript(directory.resolve(FILE_NAME));
    }

    /** A file that cannot be read confirms no more than that of the script. */
    private static boolean isWrittenByTheScript(Path marker) {
        try {
            return Files.exists(marker)
                    && Files.size(marker) > 0
                    && Files.readString(marker, StandardCharsets.ISO_8859_1)
                            .strip()
                            .equals(NEW_SERVER);
        } catch (IOException e) {
            LOG.warn(
                    "Cannot read {} ({}). Without data, this server votes only among other empty servers",
                    marker,
                    e.toString());
            return true;
        }
    }

    @Override
    public boolean isExpected() {
        return !shadow && Files.exists(marker) && !isWrittenByTheScript(marker);
    }

    @Override
    public void isOver() {
        try {
            Files.deleteIfExists(marker);
        } catch (IOException e) {
            LOG.warn(
                    "Cannot delete {} ({}). The file is no longer needed; delete the file manually",
                    marker,
                    e.toString());
        }
    }
}
