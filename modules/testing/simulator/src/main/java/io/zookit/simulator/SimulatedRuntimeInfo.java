package io.zookit.simulator;

import io.zookit.monitoring.RuntimeInfo;
import java.util.Map;

/** Provides the server id, and no information about the process or host. */
record SimulatedRuntimeInfo(long serverId) implements RuntimeInfo {
    @Override
    public Map<String, String> environment() {
        return UNKNOWN.environment();
    }

    @Override
    public Map<String, String> configuration() {
        return UNKNOWN.configuration();
    }

    @Override
    public long snapshotBytes() {
        return UNKNOWN.snapshotBytes();
    }

    @Override
    public long logBytes() {
        return UNKNOWN.logBytes();
    }

    @Override
    public long openFiles() {
        return UNKNOWN.openFiles();
    }

    @Override
    public long openFilesMax() {
        return UNKNOWN.openFilesMax();
    }
}
