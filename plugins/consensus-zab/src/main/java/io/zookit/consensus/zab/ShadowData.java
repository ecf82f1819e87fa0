package io.zookit.consensus.zab;

import io.zookit.ensemble.MissingData;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Replaces {@link EmptyStart} on a shadow, which never votes, and whose data is no reason to change a member. */
record ShadowData(Path directory) implements MissingData {
    private static final Logger LOG = LoggerFactory.getLogger(ShadowData.class);

    @Override
    public boolean isExpected() {
        return false;
    }

    @Override
    public void abstains(long serverId) {
        awaitsRest();
    }

    @Override
    public void awaitsRest() {
        LOG.info("This shadow is waiting for the leader's data");
    }

    @Override
    public void isElsewhere(String reason) {
        LOG.error(
                "The ensemble lacks data that this shadow has: {}. If the ensemble was restored or replaced, stop the shadow and move {} away",
                reason,
                directory);
    }

    @Override
    public void isOver() {}
}
