package io.zookit.consensus.zab;

import io.zookit.ensemble.MissingData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks for the operator's confirmation of an empty start. An operator who knows that no data was lost creates the file {@code initialize} in the data directory,
 * which allows the server to vote. The server deletes the file as soon as it starts serving.
 */
final class EmptyStart implements MissingData {
    private static final Logger LOG = LoggerFactory.getLogger(EmptyStart.class);

    private final boolean shadow;
    private final Path marker;

    /** @param shadow whether this server is a shadow, which never votes */
    EmptyStart(Path directory, boolean shadow) {
        this.shadow = shadow;
        this.marker = directory.resolve("initialize");
    }

    @Override
    public boolean isExpected() {
        return !shadow && Files.exists(marker);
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
