package io.zookit.benchmarks.client;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.client.ZKClientConfig;

/** Opens sessions that stay on one server and do not retry, so that a failure ends the measurement. */
final class CuratorSessions {
    static final int TIMEOUT_SECONDS = 300;

    private CuratorSessions() {}

    static CuratorFramework open(String server, Map<String, String> properties)
            throws IOException, InterruptedException {
        ZKClientConfig config = new ZKClientConfig();
        properties.forEach(config::setProperty);
        CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(server)
                .zkClientConfig(config)
                .ensembleTracker(false)
                .retryPolicy(new RetryNTimes(0, 0))
                .build();
        client.start();
        if (!client.blockUntilConnected(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            client.close();
            throw new IOException("cannot connect to " + server);
        }
        return client;
    }
}
