package io.zookit.jmx;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.spi.metrics.Command;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.spi.metrics.Health;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.tck.TestClock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BeanTreeTest {
    private static final String ROOT = "org.apache.ZooKeeperService:name0=StandaloneServer_port2181";

    /** A standalone server with a client on each port. */
    private static final WatchedServer SERVER = new WatchedServer() {
        @Override
        public List<Metric> metrics() {
            return List.of();
        }

        @Override
        public Health life() {
            return new Health(true, "testing");
        }

        @Override
        public Health readiness() {
            return new Health(true, "testing");
        }

        @Override
        public List<Command> commands() {
            return List.of(new Command("zabstate", List.of()));
        }

        @Override
        public CommandAnswer run(String command, Map<String, String> parameters) {
            Map<String, Object> facts = switch (command) {
                case "configuration" -> Map.of("client_port", 2181L);
                case "server_stats" -> Map.of("server_stats", Map.of("num_alive_client_connections", 2));
                case "connections" ->
                    Map.of(
                            "connections",
                            List.of(connection("10.0.0.1:40001", 0x10L)),
                            "secure_connections",
                            List.of(connection("[2001:db8:0:0:0:0:0:1]:40002", 0x11L)));
                default -> Map.of();
            };
            return new CommandAnswer(facts, null);
        }

        private static Map<String, Object> connection(String address, long session) {
            return Map.of("remote_socket_address", address, "session_id", session, "session_timeout", 30_000);
        }
    };

    private static Map<String, Bean> beans(int connectionsMax) {
        return new BeanTree(SERVER, new Connections(SERVER, new TestClock(Instant.EPOCH), connectionsMax)).beans();
    }

    @Test
    void eachClientHasABeanOnEitherPort() throws Exception {
        String plain = ROOT + ",name1=Connections,name2=10.0.0.1,name3=0x10";
        String secure = ROOT + ",name1=Connections,name2=\"2001:db8:0:0:0:0:0:1\",name3=0x11";
        Map<String, Bean> beans = beans(2);
        assertEquals(Set.of(ROOT, ROOT + ",name1=InMemoryDataTree", plain, secure), beans.keySet());
        assertEquals("[2001:db8:0:0:0:0:0:1]:40002", beans.get(secure).getAttribute("SourceIP"));
        assertEquals(30_000, beans.get(secure).getAttribute("SessionTimeout"));
    }

    @Test
    void noClientHasABeanWhileThereAreTooMany() {
        assertEquals(Set.of(ROOT, ROOT + ",name1=InMemoryDataTree"), beans(1).keySet());
    }
}
