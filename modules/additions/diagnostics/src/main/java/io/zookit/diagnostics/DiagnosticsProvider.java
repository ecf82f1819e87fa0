package io.zookit.diagnostics;

import io.zookit.operation.UserNames;
import io.zookit.pipeline.operator.Diagnostics;
import io.zookit.pipeline.state.ServerContext;

/** Provides the diagnostics to a server. */
public final class DiagnosticsProvider implements Diagnostics.Provider {
    /** Called by {@link java.util.ServiceLoader}. */
    public DiagnosticsProvider() {}

    @Override
    public Diagnostics create(ServerContext server, UserNames users, long serverId) {
        return new ServerDiagnostics(server, users, serverId);
    }
}
