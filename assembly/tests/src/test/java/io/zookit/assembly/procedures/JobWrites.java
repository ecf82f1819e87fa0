package io.zookit.assembly.procedures;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Member;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;

/** Writes znodes around a {@link Job}, and classifies the tree that a server has afterwards. */
final class JobWrites {
    /** A batch fills about eight log segments. */
    private static final int BATCH = 30;

    private static final int ZNODE_BYTES = 15_000;
    private static final int CONCURRENT_WRITES_MAX = 200;

    /** Ordered from the worst to the most complete. */
    enum Tree {
        /** No server ever had this tree. */
        PARTIAL,
        EMPTY,
        OLDER,
        BACKUP,
        CURRENT
    }

    private final Member member;
    private final Set<String> earlier;
    private final List<String> written = new ArrayList<>();
    private int backedUp = Integer.MAX_VALUE;

    JobWrites(Member member) throws Exception {
        this.member = member;
        this.earlier = children(member);
    }

    private static Set<String> children(Member member) throws Exception {
        try (Client client = member.connect()) {
            Set<String> names = new HashSet<>(client.zk().getChildren("/", false));
            names.remove("zookeeper");
            return names;
        }
    }

    void writeBatch() throws Exception {
        try (Client client = member.connect()) {
            for (int i = 0; i < BATCH; i++) {
                write(client);
            }
        }
    }

    /** Runs an action on another thread, and writes until it ends. */
    <T> T writeDuring(Callable<T> action) throws Exception {
        FutureTask<T> task = new FutureTask<>(action);
        try (Client client = member.connect()) {
            new Thread(task).start();
            for (int i = 0; i < CONCURRENT_WRITES_MAX && !task.isDone(); i++) {
                write(client);
            }
        }
        return task.get();
    }

    private void write(Client client) throws KeeperException, InterruptedException {
        String name = "job-" + UUID.randomUUID();
        client.zk().create("/" + name, new byte[ZNODE_BYTES], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        written.add(name);
    }

    void backupStarts() {
        backedUp = written.size();
    }

    Tree treeOf(Member server) throws Exception {
        Set<String> names = children(server);
        List<String> present = written.stream().filter(names::contains).toList();
        if (present.isEmpty()) {
            return names.isEmpty() ? Tree.EMPTY : Tree.OLDER;
        } else if (!names.containsAll(earlier) || !present.equals(written.subList(0, present.size()))) {
            return Tree.PARTIAL;
        } else if (present.size() == written.size()) {
            return Tree.CURRENT;
        }
        return present.size() >= backedUp ? Tree.BACKUP : Tree.OLDER;
    }
}
