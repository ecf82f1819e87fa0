package io.zookit.assembly.procedures;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.ProductionSecurity;
import java.io.IOException;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.client.ZKClientConfig;

/** Writes znodes with Apache's client, and remembers which were acknowledged. Thread-safe. */
final class Application {
    private static final int WRITES_PER_BATCH = 5;

    private final NavigableSet<String> acknowledged = new ConcurrentSkipListSet<>();
    private final AtomicInteger nextNumber = new AtomicInteger();

    interface Requests {
        void send(ZooKeeperAdmin session) throws KeeperException, InterruptedException;
    }

    Set<String> acknowledged() {
        return Set.copyOf(acknowledged);
    }

    /** Gives up the writes since a backup. */
    void expectOnly(Set<String> names) {
        acknowledged.retainAll(names);
    }

    void write(Member member) throws IOException, KeeperException, InterruptedException {
        inSession(member, session -> {
            for (int i = 0; i < WRITES_PER_BATCH; i++) {
                writeOne(session);
            }
        });
    }

    /** Returns the name of the new znode. */
    String writeOne(ZooKeeper session) throws KeeperException, InterruptedException {
        String name = "write-%06d".formatted(nextNumber.getAndIncrement());
        session.create("/" + name, new byte[1], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        acknowledged.add(name);
        return name;
    }

    boolean findsLastWrite(ZooKeeper session) throws KeeperException, InterruptedException {
        return !acknowledged.isEmpty() && session.exists("/" + acknowledged.last(), false) != null;
    }

    /** Opening the session is a write, so the member has applied all earlier ones. */
    static Set<String> missingOn(Member member, Set<String> writes)
            throws IOException, KeeperException, InterruptedException {
        Set<String> missing = new TreeSet<>(writes);
        inSession(member, session -> session.getChildren("/", false).forEach(missing::remove));
        return missing;
    }

    static void reconfigure(Member member, List<String> serverLines)
            throws IOException, KeeperException, InterruptedException {
        inSession(member, session -> session.reconfigure(null, null, serverLines, -1, null));
    }

    static void inSession(Member member, Requests requests) throws IOException, KeeperException, InterruptedException {
        ZooKeeperAdmin session = new ZooKeeperAdmin(
                member.connectString(),
                Client.SESSION_TIMEOUT_MILLIS,
                event -> {},
                member.production().map(ProductionSecurity::apacheClient).orElseGet(ZKClientConfig::new));
        try {
            requests.send(session);
        } finally {
            session.close();
        }
    }
}
