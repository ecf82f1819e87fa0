package io.zookit.consensus.zab;

import io.zookit.ensemble.MissingData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs instructions for the operator when this server's data is missing or incomplete, and checks for the operator's
 * override. An operator who knows that no data was lost creates the file {@code initialize} in the data directory,
 * which allows the server to vote. The server deletes the file as soon as it starts serving.
 */
final class EmptyStart implements MissingData {
    private static final Logger LOG = LoggerFactory.getLogger(EmptyStart.class);

    private final Path directory;
    private final Path marker;

    /**
     * Creates the handler for missing data.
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
                "Not voting in leader elections: this server's data is missing or incomplete, and server {} has data. Voting starts after this server has synchronized with a leader, or when all voters are reachable. To vote immediately (only if this server lost no data or a voter is permanently lost), create the empty file {} and restart this server",
                serverId,
                marker);
    }

    @Override
    public void awaitsRest() {
        LOG.warn(
                "This server has incomplete data and is waiting for a member with complete data. If all"
                        + " such members are permanently lost, create the empty file {} and restart this server to"
                        + " continue with the incomplete data",
                marker);
    }

    @Override
    public void isElsewhere(String reason) {
        LOG.error(
                "Conflicting data in the ensemble: {}. Waiting for a leader that has this server's data. To keep this server's data, stop the"
                        + " members that lack the data, and start them as described under \"Quorum lost\" in docs/runbook.md. To keep the data of the other"
                        + " members instead, stop this server, set {} aside with zkTool.sh resync, and restart this server",
                reason,
                directory);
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
