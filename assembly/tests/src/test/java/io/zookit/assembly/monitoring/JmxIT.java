package io.zookit.assembly.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.tools.attach.VirtualMachine;
import io.zookit.apacheserver.ApacheProcess;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.assembly.fixture.ZooCfg;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The JMX beans of running servers, read by JMX clients and compared with those of Apache's server. */
class JmxIT {
    private static final String DOMAIN = "org.apache.ZooKeeperService:";

    @TempDir
    Path directory = Path.of("");

    /** Attaches to a local process, as jconsole does. */
    private static JMXConnector attach(long pid) throws Exception {
        VirtualMachine machine = VirtualMachine.attach(Long.toString(pid));
        try {
            return JMXConnectorFactory.connect(new JMXServiceURL(machine.startLocalManagementAgent()));
        } finally {
            machine.detach();
        }
    }

    /** Returns the bean names, with placeholders for ports and session ids. */
    private static Set<String> names(MBeanServerConnection beans) {
        try {
            return beans.queryNames(new ObjectName(DOMAIN + "*"), null).stream()
                    .map(ObjectName::toString)
                    .map(name -> name.replaceAll("_port\\d+", "_portN").replaceAll("=0x[0-9a-f]+", "=SESSION"))
                    .collect(Collectors.toCollection(TreeSet::new));
        } catch (IOException | JMException failure) {
            throw new AssertionError("the beans cannot be listed", failure);
        }
    }

    private static ObjectName find(MBeanServerConnection beans, String end) throws Exception {
        return beans.queryNames(new ObjectName(DOMAIN + "*"), null).stream()
                .filter(name -> name.toString().replaceAll("\\d+$", "N").endsWith(end))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no bean " + end));
    }

    private static Map<String, String> types(MBeanServerConnection beans, ObjectName name) throws Exception {
        return Arrays.stream(beans.getMBeanInfo(name).getAttributes())
                .collect(Collectors.toMap(
                        MBeanAttributeInfo::getName, MBeanAttributeInfo::getType, (one, other) -> one, TreeMap::new));
    }

    /** Asserts that each attribute exists in Apache's bean with the same type, and has a value. */
    private static void assertLikeTheirs(
            MBeanServerConnection ours, MBeanServerConnection theirs, String end, List<String> readByExporters)
            throws Exception {
        ObjectName name = find(ours, end);
        Map<String, String> types = types(ours, name);
        Map<String, String> known = types(theirs, find(theirs, end));
        known.keySet().retainAll(types.keySet());
        assertEquals(known, types);
        assertTrue(types.keySet().containsAll(readByExporters), types::toString);
        for (String attribute : types.keySet()) {
            assertTrue(ours.getAttribute(name, attribute) != null, () -> name + " " + attribute);
        }
    }

    @Test
    void aStandaloneServerHasApachesBeans() throws Exception {
        try (ApacheProcess apache = ApacheProcess.start(directory.resolve("apache"));
                Member server = Member.standalone(Distribution.built(), directory.resolve("ours"));
                Client theirClient = Client.connect(apache.connectString());
                Client client = Client.connect(server);
                JMXConnector theirConnector = attach(apache.process().pid());
                JMXConnector connector = attach(server.process().pid())) {
            theirClient.zk().create("/a", new byte[7], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            client.zk().create("/a", new byte[7], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            MBeanServerConnection theirs = theirConnector.getMBeanServerConnection();
            MBeanServerConnection ours = connector.getMBeanServerConnection();
            Waiting.until(
                    () -> names(theirs).equals(names(ours)), () -> names(theirs) + " are there, not " + names(ours));
            assertLikeTheirs(
                    ours,
                    theirs,
                    "_portN",
                    List.of(
                            "AvgRequestLatency",
                            "MaxRequestLatency",
                            "MinRequestLatency",
                            "NumAliveConnections",
                            "OutstandingRequests",
                            "PacketsReceived",
                            "PacketsSent",
                            "MaxClientCnxnsPerHost",
                            "TickTime"));
            assertLikeTheirs(ours, theirs, "name1=InMemoryDataTree", List.of("NodeCount", "WatchCount", "LastZxid"));
            ObjectName tree = find(ours, "InMemoryDataTree");
            ObjectName theirTree = find(theirs, "InMemoryDataTree");
            for (String attribute : List.of("NodeCount", "LastZxid", "WatchCount")) {
                assertEquals(theirs.getAttribute(theirTree, attribute), ours.getAttribute(tree, attribute), attribute);
            }
            for (String operation : List.of("countEphemerals", "approximateDataSize")) {
                assertEquals(
                        theirs.invoke(theirTree, operation, null, null),
                        ours.invoke(tree, operation, null, null),
                        operation);
            }
            ObjectName connection = ours.queryNames(new ObjectName(DOMAIN + "name1=Connections,*"), null)
                    .iterator()
                    .next();
            assertEquals(
                    "0x" + Long.toHexString(client.zk().getSessionId()), ours.getAttribute(connection, "SessionId"));
            assertEquals(client.zk().getSessionTimeout(), ours.getAttribute(connection, "SessionTimeout"));
        }
    }

    @Test
    void aMemberHasABeanForItsRole() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3).startAll()) {
            Member leader = ensemble.awaitLeader();
            Member follower = ensemble.awaitFollower();
            assertRole(leader, "Leader", "leading", List.of("CurrentZxid", "LastProposalSize", "AvgRequestLatency"));
            assertRole(follower, "Follower", "following", List.of("LastQueuedZxid", "QuorumAddress", "PacketsSent"));
        }
    }

    private static void assertRole(Member member, String role, String state, List<String> attributes) throws Exception {
        String root = "name0=ReplicatedServer_id" + member.id();
        String self = root + ",name1=replica." + member.id();
        try (JMXConnector connector = attach(member.process().pid())) {
            MBeanServerConnection beans = connector.getMBeanServerConnection();
            Set<String> expected = new TreeSet<>(List.of(
                    DOMAIN + root,
                    DOMAIN + root + ",name1=replica.1",
                    DOMAIN + root + ",name1=replica.2",
                    DOMAIN + root + ",name1=replica.3",
                    DOMAIN + self + ",name2=" + role,
                    DOMAIN + self + ",name2=" + role + ",name3=InMemoryDataTree"));
            Waiting.until(() -> names(beans).equals(expected), () -> expected + " are there, not " + names(beans));
            assertEquals(3, beans.getAttribute(new ObjectName(DOMAIN + root), "QuorumSize"));
            assertEquals(50, beans.getAttribute(new ObjectName(DOMAIN + root), "InitLimit"));
            assertEquals(state, beans.getAttribute(new ObjectName(DOMAIN + self), "State"));
            ObjectName serving = new ObjectName(DOMAIN + self + ",name2=" + role);
            for (String attribute : attributes) {
                assertTrue(beans.getAttribute(serving, attribute) != null, attribute);
            }
        }
    }

    @Test
    void theScriptsJmxPortServesTheBeans() throws Exception {
        int port = Ports.free();
        ZooCfg.write(directory, Ports.free());
        Map<String, String> environment = Map.of(
                "JMXDISABLE",
                "false",
                "JMXPORT",
                Integer.toString(port),
                "JMXHOSTNAME",
                "127.0.0.1",
                "JVMFLAGS",
                "-Dcom.sun.management.jmxremote.host=127.0.0.1");
        List<String> command =
                List.of(Distribution.built().script().toString(), "--config", directory.toString(), "start-foreground");
        try (Running server = Running.start(directory, environment, command)) {
            server.awaitLine(Member.READY);
            JMXServiceURL url = new JMXServiceURL("service:jmx:rmi:///jndi/rmi://127.0.0.1:" + port + "/jmxrmi");
            try (JMXConnector connector = JMXConnectorFactory.connect(url)) {
                MBeanServerConnection beans = connector.getMBeanServerConnection();
                Waiting.until(() -> !names(beans).isEmpty(), server::text);
                assertEquals(5, beans.getAttribute(find(beans, "InMemoryDataTree"), "NodeCount"));
                ObjectName all = new ObjectName("io.zookit:type=Metrics,number=1");
                assertEquals(5.0, beans.getAttribute(all, "znode_count"));
            }
        }
    }
}
