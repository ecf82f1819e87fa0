package io.zookit.benchmarks.client;

import io.zookit.benchmarks.ClientWorkloadProvider.ClientWorkload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;

/** Sessions that compete for one lock, with one thread each. They are distributed evenly over the servers. */
final class LockWorkload implements ClientWorkload {
    private static final String PATH = "/curator-lock";

    private final List<CuratorFramework> clients = new ArrayList<>();
    private final List<InterProcessMutex> locks = new ArrayList<>();

    LockWorkload(List<String> servers, Map<String, String> properties, int sessions) throws Exception {
        for (int number = 0; number < sessions; number++) {
            CuratorFramework client = CuratorSessions.open(servers.get(number % servers.size()), properties);
            clients.add(client);
            locks.add(new InterProcessMutex(client, PATH));
        }
        clients.get(0).create().forPath(PATH);
    }

    @Override
    public int threads() {
        return locks.size();
    }

    @Override
    public void operate(int thread) throws Exception {
        InterProcessMutex lock = locks.get(thread);
        if (!lock.acquire(CuratorSessions.TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new TimeoutException("the lock was not handed over");
        }
        lock.release();
    }

    @Override
    public void end() throws Exception {
        try {
            clients.get(0).delete().forPath(PATH);
        } finally {
            clients.forEach(CuratorFramework::close);
        }
    }
}
