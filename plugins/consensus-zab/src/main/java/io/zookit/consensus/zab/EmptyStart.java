package io.zookit.consensus.zab;

import io.zookit.ensemble.MissingData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements the operator interface for missing data with a marker file and log messages. An operator who knows that no
 * data was lost creates the file {@code initialize} in the data directory. The server deletes it as soon as it starts
 * serving.
 */
final class EmptyStart implements MissingData {
    private static final Logger LOG = LoggerFactory.getLogger(EmptyStart.class);

    private final Path directory;
    private final Path marker;

    /**
     * Creates the interface.
     *
     * @param directory the data directory
     */
    EmptyStart(Path directory) {
        this.directory = directory;
        this.marker = directory.resolve("initialize");
    }

    @Override
    public boolean isExpected() {
        return Files.exists(marker);
    }

    @Override
    public void abstains(long serverId) {
        LOG.warn(
                "this server has no data, or was not given all of it, and server {} has some: it does not vote until a leader has given"
                        + " it the data. Where members with data are too few to elect a leader, it helps them once every voter is there."
                        + " If a voter is gone for good, or nothing was lost here, make the empty file {} and start this server again",
                serverId,
                marker);
    }

    @Override
    public void awaitsRest() {
        LOG.warn(
                "this server was given only a part of the data, and waits for a member that has all of it. If each such member is gone for"
                        + " good, make the empty file {} and start this server again: it goes on with the part that it has",
                marker);
    }

    @Override
    public void isElsewhere(String reason) {
        LOG.error(
                "{}. This server keeps its data and waits until a member that has the same data leads. To go on with the data of this"
                        + " server, stop the members that lack it, empty their data directories and start them while this server runs. To go"
                        + " on with theirs, stop this server, empty its data directory {} and start it again",
                reason,
                directory);
    }

    @Override
    public void isOver() {
        try {
            Files.deleteIfExists(marker);
        } catch (IOException e) {
            LOG.warn("{} cannot be removed ({}); remove it, it is needed no more", marker, e.toString());
        }
    }
}
