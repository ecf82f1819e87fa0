package io.zookit.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random histories against {@link TwoTableModel}, at few paths so that every mixture of modes comes up. */
@Tag("slow")
class WatchTableModelTest {
    private static final List<String> PATHS =
            List.of("/", "/a", "/a/b", "/a/b/c", "/a/bb", "/ab", "/é", "/é/x", "/a/b/c/d");

    private TwoTableModel model;
    private WatchTable<String> table;
    private List<String> watchers;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 0xfeed_beefL, -1})
    void behavesAsTheTwoTablesOfTheProtocol(long seed) {
        Random random = new Random(seed);
        model = new TwoTableModel();
        table = new WatchTable<>(seed * 0x1234_5678_9abcL);
        watchers = new ArrayList<>();
        for (int i = 0; i < 2 + random.nextInt(12); i++) {
            watchers.add("w" + i);
        }
        for (int step = 0; step < 20_000; step++) {
            String context = "seed " + seed + " step " + step;
            step(random, context);
            assertEquals(model.watchCount(), table.watchCount(), context);
        }
    }

    private void step(Random random, String context) {
        String path = PATHS.get(random.nextInt(PATHS.size()));
        String watcher = watchers.get(random.nextInt(watchers.size()));
        WatcherType type = WatcherType.values()[random.nextInt(5)];
        switch (random.nextInt(12)) {
            case 0, 1 -> assertEquals(model.addData(path, watcher), table.addData(path, watcher), context);
            case 2, 3 -> assertEquals(model.addChild(path, watcher), table.addChild(path, watcher), context);
            case 4 ->
                assertEquals(
                        model.addPersistent(path, watcher, false), table.addPersistent(path, watcher, false), context);
            case 5 ->
                assertEquals(
                        model.addPersistent(path, watcher, true), table.addPersistent(path, watcher, true), context);
            case 6 -> assertEquals(model.remove(path, watcher, type), table.remove(path, watcher, type), context);
            case 7 -> assertEquals(model.contains(path, watcher, type), table.contains(path, watcher, type), context);
            case 8 -> checkCreate(path, context);
            case 9 -> checkDelete(path, context);
            case 10 -> checkSetData(path, context);
            default -> {
                if (random.nextInt(10) == 0) {
                    model.removeAll(watcher);
                    table.removeAll(watcher);
                }
                checkCounts(watcher, context);
            }
        }
    }

    private void checkCreate(String path, String context) {
        String parent = TwoTableModel.parent(path);
        if (parent != null) {
            Fired fired = new Fired();
            table.fireCreated(path, parent, fired);
            fired.assertNode(WatchEventType.NODE_CREATED, path, model.triggerData(path), context);
            fired.assertParent(parent, model.triggerChild(parent), context);
        }
    }

    private void checkDelete(String path, String context) {
        String parent = TwoTableModel.parent(path);
        if (parent != null) {
            Fired fired = new Fired();
            table.fireDeleted(path, parent, fired);
            Set<String> notified = model.triggerData(path);
            notified.addAll(model.triggerChild(path));
            fired.assertNode(WatchEventType.NODE_DELETED, path, notified, context);
            fired.assertParent(parent, model.triggerChild(parent), context);
        }
    }

    private void checkSetData(String path, String context) {
        Fired fired = new Fired();
        table.fireDataChanged(path, fired);
        fired.assertNode(WatchEventType.NODE_DATA_CHANGED, path, model.triggerData(path), context);
        fired.assertParent("", Set.of(), context);
    }

    private void checkCounts(String watcher, String context) {
        Set<String> pairs = new TreeSet<>();
        for (String path : table.paths()) {
            table.watchers(path).forEach(each -> assertEquals(true, pairs.add(path + " " + each), context));
        }
        assertEquals(model.pairs(), pairs, context);
        assertEquals(model.watchCount(watcher), table.watchCount(watcher), context);
        assertEquals(pairs.stream().map(pair -> pair.split(" ")[0]).distinct().count(), table.pathCount(), context);
        assertEquals(pairs.stream().map(pair -> pair.split(" ")[1]).distinct().count(), table.watcherCount(), context);
    }

    /** The events of one change by watcher, for the znode and for its parent. */
    private static final class Fired implements WatchConsumer<String> {
        private final List<String> node = new ArrayList<>();
        private final List<String> parent = new ArrayList<>();
        private WatchEventType nodeType;
        private String nodePath;
        private String parentPath;

        @Override
        public void fired(String watcher, WatchEventType type, String path, boolean parentEvent) {
            if (parentEvent) {
                assertEquals(WatchEventType.NODE_CHILDREN_CHANGED, type);
                parentPath = path;
                parent.add(watcher);
            } else {
                assertEquals(List.of(), parent, "the events of the znode come first");
                nodeType = type;
                nodePath = path;
                node.add(watcher);
            }
        }

        void assertNode(WatchEventType type, String path, Set<String> watchers, String context) {
            assertNotified(watchers, node, context);
            if (!node.isEmpty()) {
                assertEquals(type, nodeType, context);
                assertEquals(path, nodePath, context);
            }
        }

        void assertParent(String path, Set<String> watchers, String context) {
            assertNotified(watchers, parent, context);
            if (!parent.isEmpty()) {
                assertEquals(path, parentPath, context);
            }
        }

        private static void assertNotified(Set<String> expected, List<String> notified, String context) {
            assertEquals(expected, new HashSet<>(notified), context);
            assertEquals(expected.size(), notified.size(), context + ": a watcher was notified twice");
        }
    }
}
