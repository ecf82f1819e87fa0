package io.zookit.benchmarks.client;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.client.FourLetterWordMain;

/** Opens sessions that stay on one server and do not retry, so that a failure ends the measurement. */
final class CuratorSessions {
    static final int TIMEOUT_SECONDS = 300;

    private CuratorSessions() {}

    static CuratorFramework open(String server) throws IOException, InterruptedException {
        CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(server)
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

    /** Avoids the leader of an ensemble, because a single client's latency depends on the role of its server. */
    static CuratorFramework openOnFollower(List<String> servers) throws Exception {
        String[] first = servers.get(0).split(":", -1);
        boolean leads = FourLetterWordMain.send4LetterWord(first[0], Integer.parseInt(first[1]), "srvr")
                .contains("Mode: leader");
        return open(servers.get(leads ? 1 % servers.size() : 0));
    }
}
