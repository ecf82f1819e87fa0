package io.zookit.jmx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.metrics.Command;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.spi.metrics.Health;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.tck.TestClock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

class JmxPollingTest {
    private final MBeanServer beanServer = MBeanServerFactory.newMBeanServer();
    private final CountingServer server = new CountingServer();
    private final JmxBeans beans =
            new JmxBeans(true, 1, () -> beanServer, new TestClock(Instant.EPOCH), work -> new Thread(() -> {}));

    @Test
    void anUnchangedServerIsNotQueried() {
        beans.start(server);
        assertEquals(2, pollsWithQueries(10));
        assertEquals(0, pollsWithQueries(10));
    }

    @Test
    void theNextPollAfterAChangeUpdatesTheBeans() throws Exception {
        beans.start(server);
        pollsWithQueries(10);
        server.port = 2182;
        server.changeCount = OptionalLong.of(1);
        beans.poll(server);
        assertTrue(
                beanServer.isRegistered(new ObjectName("org.apache.ZooKeeperService:name0=StandaloneServer_port2182")));
    }

    @Test
    void aServerWithoutAChangeCountIsAlwaysQueried() {
        server.changeCount = OptionalLong.empty();
        beans.start(server);
        assertEquals(10, pollsWithQueries(10));
    }

    @Test
    void aFailedUpdateIsRetried() {
        server.busy = true;
        beans.start(server);
        assertEquals(10, pollsWithQueries(10));
        server.busy = false;
        assertEquals(2, pollsWithQueries(10));
    }

    @Test
    void aServerWithTooManyConnectionsIsAlwaysQueried() {
        server.connections = 2;
        beans.start(server);
        assertEquals(10, pollsWithQueries(10));
    }

    private int pollsWithQueries(int polls) {
        int count = 0;
        for (int poll = 0; poll < polls; poll++) {
            server.queried = false;
            beans.poll(server);
            count += server.queried ? 1 : 0;
        }
        return count;
    }

    private static final class CountingServer implements WatchedServer {
        private OptionalLong changeCount = OptionalLong.of(0);
        private int port = 2181;
        private int connections = 1;
        private boolean busy;
        private boolean queried;

        @Override
        public OptionalLong changeCount() {
            return changeCount;
        }

        @Override
        public List<Metric> metrics() {
            return List.of();
        }

        @Override
        public Health life() {
            return new Health(true, "running");
        }

        @Override
        public Health readiness() {
            return life();
        }

        @Override
        public List<Command> commands() {
            return List.of(new Command("zabstate", List.of()));
        }

        @Override
        public CommandAnswer run(String command, Map<String, String> parameters) {
            queried = true;
            if (busy) {
                throw new ServerBusyException("busy");
            }
            return new CommandAnswer(
                    Map.of("client_port", port, "server_stats", Map.of("num_alive_client_connections", connections)),
                    null);
        }
    }
}
