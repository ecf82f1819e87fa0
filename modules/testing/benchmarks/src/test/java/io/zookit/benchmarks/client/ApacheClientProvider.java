package io.zookit.benchmarks.client;

import io.zookit.benchmarks.ClientWorkloadProvider;
import java.util.List;

/** Provides the workloads of this package to the driver. */
public final class ApacheClientProvider implements ClientWorkloadProvider {
    /** Called by {@link java.util.ServiceLoader}. */
    public ApacheClientProvider() {}

    @Override
    public ClientWorkload lock(List<String> servers, int sessions) throws Exception {
        return new LockWorkload(servers, sessions);
    }

    @Override
    public ClientWorkload cache(List<String> servers, int znodes) throws Exception {
        return new CacheWorkload(CuratorSessions.openOnFollower(servers), znodes);
    }

    @Override
    public ClientWorkload sharedSession(List<String> servers, int threads) throws Exception {
        return new SharedSessionWorkload(CuratorSessions.openOnFollower(servers), threads);
    }
}
