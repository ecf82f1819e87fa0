package io.zookit.pipeline.operator;

import io.zookit.model.ReloadReport;

/** Reads the configuration again and applies its changes. Blocks, and is never called on the state thread. */
@FunctionalInterface
public interface ConfigReloader {
    /**
     * Reloads the configuration.
     *
     * @param dryRun whether only to validate the configuration and to list the changes
     * @param sessionId the session that has requested the reload, or 0 for the owner of the process
     */
    ReloadReport reload(boolean dryRun, long sessionId);
}
