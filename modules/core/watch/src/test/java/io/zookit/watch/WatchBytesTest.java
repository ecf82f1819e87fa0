package io.zookit.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class WatchBytesTest {
    private static final List<String> PATHS = List.of("/", "/a", "/a/b", "/\u4e16\u754c", "/" + "n".repeat(300));
    private static final List<String> WATCHERS = List.of("ann", "bob", "eve");

    private final WatchTable<String> table = new WatchTable<>(0);

    @Test
    void theCountersMatchTheContentsAfterEveryChange() {
        Random random = new Random(1);
        for (int step = 0; step < 20_000; step++) {
            String path = PATHS.get(random.nextInt(PATHS.size()));
            String watcher = WATCHERS.get(random.nextInt(WATCHERS.size()));
            WatchCatchUp kind = WatchCatchUp.values()[random.nextInt(WatchCatchUp.values().length)];
            switch (random.nextInt(12)) {
                case 0 -> table.remove(path, watcher, kind.type());
                case 1 -> table.remove(path, watcher, WatcherType.ANY);
                case 2 -> table.removeAll(watcher);
                case 3 -> table.fireDeleted(path, "/", (who, type, at, ofParent) -> {});
                case 4 -> table.fireDataChanged(path, (who, type, at, ofParent) -> {});
                default -> addAtPredictedCost(kind, path, watcher);
            }
            assertCounters();
        }
    }

    private void addAtPredictedCost(WatchCatchUp kind, String path, String watcher) {
        WatchTable.Cost predicted = table.cost(path, watcher, kind.type());
        long own = table.bytes(watcher);
        long all = table.bytes();
        kind.register(table, path, watcher);
        assertEquals(predicted, new WatchTable.Cost(table.bytes(watcher) - own, table.bytes() - all));
    }

    private void assertCounters() {
        long all = 0;
        for (String path : table.paths()) {
            all += WatchBytes.of(path) + (long) WatchBytes.WATCH * table.watchesAt(path);
            for (WatcherType type : WatcherType.values()) {
                long watchers = WATCHERS.stream()
                        .filter(watcher -> table.contains(path, watcher, type))
                        .count();
                all += type != WatcherType.ANY && watchers > 1 ? WatchBytes.WATCHER_SET : 0;
            }
        }
        assertEquals(all, table.bytes());
        for (String watcher : WATCHERS) {
            long own = 0;
            for (String path : table.paths(watcher)) {
                own += WatchBytes.of(path);
                for (WatcherType type : WatcherType.values()) {
                    own += type != WatcherType.ANY && table.contains(path, watcher, type) ? WatchBytes.WATCH : 0;
                }
            }
            assertEquals(own, table.bytes(watcher));
        }
    }

    @Test
    void wideCharactersAndVeryLongPathsCountDouble() {
        long empty = WatchBytes.of("");
        assertEquals(empty + 100, WatchBytes.of("\u00e9".repeat(100)));
        assertEquals(empty + 200, WatchBytes.of("a".repeat(99) + "\u4e16"));
        assertEquals(empty + 1_200_000, WatchBytes.of("a".repeat(600_000)));
    }
}
