package io.zookit.assembly.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.OrderedWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/**
 * A sequence of numbered transactions, each of which changes znodes in several parts of the tree. Exactly one
 * tree is valid after each, so a copy reveals a partial or missing transaction.
 */
final class BackupTransactions {
    private static final int WINDOW = 32;
    /** The number of znode pairs that are written in rotation. */
    private static final int PAIRS = 200;
    /** How many of the created znodes exist at a time. */
    private static final int KEPT = 500;

    private BackupTransactions() {}

    /** Creates the znodes and starts to write. */
    static OrderedWriter start(ZooKeeper client) throws Exception {
        for (String parent : List.of("/a-left", "/m-log", "/z-right")) {
            create(client, parent);
        }
        create(client, "/last");
        for (int i = 0; i < PAIRS; i++) {
            create(client, "/a-left/" + i);
            create(client, "/z-right/" + i);
        }
        return OrderedWriter.start(
                (number, callback) ->
                        client.multi(changes(number), (code, path, context, results) -> callback.accept(code), null),
                0,
                WINDOW);
    }

    private static void create(ZooKeeper client, String path) throws Exception {
        client.create(path, Client.bytes("0"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private static List<Op> changes(long number) {
        byte[] text = Client.bytes(Long.toString(number));
        List<Op> changes = new ArrayList<>(List.of(
                Op.setData("/z-right/" + number % PAIRS, text, -1),
                Op.create("/m-log/" + number, text, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                Op.setData("/last", text, -1),
                Op.setData("/a-left/" + number % PAIRS, text, -1)));
        if (number > KEPT) {
            changes.add(Op.delete("/m-log/" + (number - KEPT), -1));
        }
        return changes;
    }

    /** Checks a copy, given as data by path, and returns the last transaction that it contains. */
    static long check(Map<String, String> copy) {
        long last = Long.parseLong(copy.get("/last"));
        Map<String, String> expected = new TreeMap<>();
        for (long number = Math.max(1, last - KEPT + 1); number <= last; number++) {
            expected.put("/m-log/" + number, Long.toString(number));
        }
        for (int i = 0; i < PAIRS; i++) {
            long newest = Math.max(0, last - Math.floorMod(last - i, PAIRS));
            expected.put("/a-left/" + i, Long.toString(newest));
            expected.put("/z-right/" + i, Long.toString(newest));
        }
        Map<String, String> found = new TreeMap<>(copy);
        found.keySet().removeIf(path -> !path.matches("/(a-left|m-log|z-right)/.*"));
        assertEquals(expected, found, () -> "after transaction " + last);
        return last;
    }
}
