package io.zookit.benchmarks.client;

import io.zookit.benchmarks.ClientWorkloadProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Provides the workloads of this package to the driver. */
public final class ApacheClientProvider implements ClientWorkloadProvider {
    /** Called by {@link java.util.ServiceLoader}. */
    public ApacheClientProvider() {}

    @Override
    public ClientWorkload lock(List<String> servers, Map<String, String> properties, int sessions) throws Exception {
        return new LockWorkload(servers, properties, sessions);
    }

    @Override
    public ClientWorkload cache(String server, Map<String, String> properties, int znodes) throws Exception {
        return new CacheWorkload(CuratorSessions.open(server, properties), znodes);
    }

    @Override
    public ClientWorkload sharedSession(String server, Map<String, String> properties, int threads) throws Exception {
        return new SharedSessionWorkload(CuratorSessions.open(server, properties), threads);
    }

    @Override
    public TlsEngines tls(Path keyStore, String password) throws IOException {
        return new NativeEngines(keyStore, password.toCharArray());
    }
}
