package io.zookit.jmx;

import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.Sample;
import io.zookit.spi.metrics.WatchedServer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.management.ObjectName;

/**
 * Computes the beans that should currently exist. They form Apache ZooKeeper's hierarchy, in which the name of a bean
 * contains the names of its ancestors.
 */
final class BeanTree {
    private static final String DOMAIN = "org.apache.ZooKeeperService:";

    private final WatchedServer server;
    private final Connections connections;

    BeanTree(WatchedServer server, Connections connections) {
        this.server = server;
        this.connections = connections;
    }

    /** Returns a bean with all metrics, including those that ZooKeeper's beans do not expose. */
    Bean metrics() {
        return new Bean(
                server,
                "All metrics of the server",
                () -> server.metrics().stream()
                        .map(Metric::samples)
                        .flatMap(List::stream)
                        .map(BeanTree::attribute)
                        .toList(),
                List.of());
    }

    private static BeanAttribute attribute(Sample sample) {
        String labels = sample.labels().isEmpty() ? "" : sample.labels().toString();
        return new BeanAttribute(sample.name() + labels, double.class, facts -> sample.value());
    }

    /** Returns the ZooKeeper-compatible beans by object name, or an empty map while the server's mode is unknown. */
    Map<String, Bean> beans() {
        Map<String, Bean> beans = new LinkedHashMap<>();
        if (server.commands().stream().noneMatch(command -> command.name().equals("zabstate"))) {
            return beans;
        }
        ResponseCache facts = new ResponseCache(server);
        Object member = facts.find("zabstate", "myid");
        if (member != null) {
            member(beans, facts, member.toString());
        } else if (facts.find("configuration", "client_port") != null) {
            String root = DOMAIN + "name0=StandaloneServer_port" + facts.text("configuration", "client_port");
            beans.put(root, bean("The server", BeanKinds.SERVER, BeanKinds.SERVER_OPERATIONS));
            serving(beans, root, 1);
        }
        return beans;
    }

    /** Returns whether the last result of {@link #beans} had a bean for each connection. */
    boolean hasAllConnections() {
        return connections.isComplete();
    }

    private void member(Map<String, Bean> beans, ResponseCache facts, String id) {
        String root = DOMAIN + "name0=ReplicatedServer_id" + id;
        beans.put(root, bean("The ensemble", BeanKinds.QUORUM, List.of()));
        if (facts.find("voting_view", "current_config") instanceof Map<?, ?> voters) {
            for (Object voter : voters.keySet()) {
                String name = root + ",name1=replica." + voter;
                beans.put(name, bean("Another member", BeanKinds.peer(voter.toString()), List.of()));
            }
        }
        String self = root + ",name1=replica." + id;
        beans.put(self, bean("This member", BeanKinds.SELF, List.of()));
        RoleBean role = RoleBean.of(facts);
        String serving = self + ",name2=" + role.bean();
        beans.put(
                serving,
                bean(
                        "This member in its role",
                        BeanKinds.inRole(role),
                        role.serves() ? BeanKinds.SERVER_OPERATIONS : List.of()));
        if (role.serves()) {
            serving(beans, serving, 3);
        }
    }

    /**
     * Adds the beans of the data tree and the connections.
     *
     * @param level the number N of the next {@code nameN} key in the object names
     */
    private void serving(Map<String, Bean> beans, String above, int level) {
        beans.put(
                above + ",name" + level + "=InMemoryDataTree",
                bean("The znodes", BeanKinds.TREE, BeanKinds.TREE_OPERATIONS));
        connections.bySession().forEach((session, connection) -> {
            String name = above + ",name" + level + "=Connections,name" + (level + 1) + "=" + host(connection) + ",name"
                    + (level + 2) + "=" + Connections.text(session);
            beans.put(name, bean("A client's connection", connections.attributes(session), List.of()));
        });
    }

    /** Returns the client's host. An IPv6 address is quoted, because it contains colons. */
    private static String host(Map<?, ?> connection) {
        String address = String.valueOf(connection.get("remote_socket_address"));
        String host = address.substring(0, Math.max(0, address.lastIndexOf(':')));
        return host.startsWith("[") ? ObjectName.quote(host.substring(1, host.length() - 1)) : host;
    }

    private Bean bean(String description, List<BeanAttribute> attributes, List<BeanAttribute> operations) {
        return new Bean(server, description, () -> attributes, operations);
    }
}
