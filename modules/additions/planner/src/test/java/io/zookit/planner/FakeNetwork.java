package io.zookit.planner;

import io.zookit.health.EnsembleStatus;
import io.zookit.health.MembershipLookup;
import io.zookit.health.StatusCollector;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.memberstatus.Network;
import io.zookit.memberstatus.ProbeException;
import io.zookit.memberstatus.WriteCheck;
import io.zookit.wire.Endpoint;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Hosts that respond with given reports. A host without a report or a failure refuses connections. */
final class FakeNetwork implements Network {
    final Map<String, MemberStatus> reports = new HashMap<>();
    final Map<String, ProbeException.Kind> failures = new HashMap<>();

    /** Collects the status from the client ports of some hosts, on the calling thread. Each serving server completes its test write. */
    EnsembleStatus collect(List<String> hosts) {
        try {
            return new StatusCollector(this, MembershipLookup.NONE, InlineThread::new, () -> 0)
                    .collect(
                            hosts.stream().map(host -> new Endpoint(host, 2181)).toList(),
                            (server, id) -> WriteCheck.Result.COMPLETED);
        } catch (InterruptedException unexpected) {
            throw new AssertionError(unexpected);
        }
    }

    @Override
    public String request(Endpoint server, String command) throws ProbeException {
        connect(server);
        MemberStatus report = reports.get(server.host());
        if (!command.equals("srvr")) {
            return report.format();
        }
        return report.role() != null
                ? "Zookeeper version: 3.9.6-zookit-1, built on\n"
                : "This ZooKeeper instance is not currently serving requests\n";
    }

    @Override
    public void connect(Endpoint server) throws ProbeException {
        MemberStatus report = reports.get(server.host());
        if (report == null || (server.port() != 2181 && report.role() == MemberStatus.Role.STANDALONE)) {
            throw new ProbeException(failures.getOrDefault(server.host(), ProbeException.Kind.REFUSED), "failed");
        }
    }

    @Override
    public List<String> resolve(String host) {
        return List.of(host);
    }

    @Override
    public boolean isLocal(String address) {
        return false;
    }

    @Override
    public boolean isSecure() {
        return false;
    }

    @Override
    public int timeoutMillis() {
        return 60_000;
    }

    private static final class InlineThread extends Thread {
        private final Runnable task;

        InlineThread(Runnable task) {
            this.task = task;
        }

        @Override
        public synchronized void start() {
            task.run();
        }
    }
}
