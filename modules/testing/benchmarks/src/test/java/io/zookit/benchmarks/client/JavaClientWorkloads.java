package io.zookit.benchmarks.client;

import io.zookit.benchmarks.ClientWorkloadProvider;
import io.zookit.client.Client;
import io.zookit.client.ClientOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.curator.framework.CuratorFramework;

/** Provides the workloads of this package to the driver. */
public final class JavaClientWorkloads implements ClientWorkloadProvider {
    /** Called by {@link java.util.ServiceLoader}. */
    public JavaClientWorkloads() {}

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
        CuratorFramework client = CuratorSessions.open(server, properties);
        return new SharedSessionWorkload(
                new SharedSessionWorkload.ApacheSession(
                        client, client.getZookeeperClient().getZooKeeper()),
                threads);
    }

    @Override
    public ClientWorkload zookitSession(String server, Map<String, String> properties, int threads) throws Exception {
        Client client = Client.connect(ClientOptions.of(server).withProperties(properties));
        return new SharedSessionWorkload(new SharedSessionWorkload.ZookitSession(client, client.blocking()), threads);
    }

    @Override
    public TlsEngines tls(Path keyStore, String password) throws IOException {
        return new NativeEngines(keyStore, password.toCharArray());
    }
}
