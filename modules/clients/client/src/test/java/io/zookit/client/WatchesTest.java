package io.zookit.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.Watches.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class WatchesTest {
    private final Watches watches = new Watches();
    private final List<Kind> triggered = new ArrayList<>();

    private void watchInEveryWay(String path) {
        for (Kind kind : Kind.values()) {
            watches.add(kind, path, event -> triggered.add(kind));
        }
    }

    /** Returns the watchers that an event triggers, and those that its repetition triggers. */
    private String triggeredBy(WatchEvent.Type type, String path) {
        triggered.clear();
        WatchEvent event = new WatchEvent(type, path, 1);
        watches.take(type, path).forEach(watcher -> watcher.accept(event));
        String first = triggered.toString();
        triggered.clear();
        watches.take(type, path).forEach(watcher -> watcher.accept(event));
        return first + " " + triggered;
    }

    @Test
    void eventSelectsMatchingWatchersAndRemovesOneShotWatches() {
        watchInEveryWay("/a");
        assertEquals(
                "[CHILDREN, PERSISTENT] [PERSISTENT]",
                triggeredBy(WatchEvent.Type.CHILDREN_CHANGED, "/a"),
                "data watches stay");
        assertEquals(
                "[DATA, ABSENCE, PERSISTENT, PERSISTENT_RECURSIVE] [PERSISTENT, PERSISTENT_RECURSIVE]",
                triggeredBy(WatchEvent.Type.DATA_CHANGED, "/a"));
        watchInEveryWay("/b");
        assertEquals(
                "[DATA, ABSENCE, CHILDREN, PERSISTENT, PERSISTENT_RECURSIVE] [PERSISTENT, PERSISTENT_RECURSIVE]",
                triggeredBy(WatchEvent.Type.DELETED, "/b"));
    }

    @Test
    void recursiveWatchMatchesDescendantsButNotSiblings() {
        watchInEveryWay("/a");
        assertEquals("[PERSISTENT_RECURSIVE] [PERSISTENT_RECURSIVE]", triggeredBy(WatchEvent.Type.CREATED, "/a/b/c"));
        assertEquals("[] []", triggeredBy(WatchEvent.Type.CHILDREN_CHANGED, "/a/b"));
        assertEquals("[] []", triggeredBy(WatchEvent.Type.CREATED, "/ab"));
        assertEquals("[] []", triggeredBy(WatchEvent.Type.CREATED, "/"));
    }

    @Test
    void watcherWithSeveralKindsReceivesAnEventOnce() {
        Consumer<WatchEvent> one = event -> triggered.add(Kind.DATA);
        for (Kind kind : Kind.values()) {
            watches.add(kind, "/a", one);
            watches.add(kind, "/a", one);
        }
        assertEquals(1, watches.take(WatchEvent.Type.DELETED, "/a").size());
        assertTrue(watches.remove(WatchType.ANY, "/a", one));
        assertFalse(watches.remove(WatchType.ANY, "/a", one));
        assertFalse(watches.contains(WatchType.ANY, "/a"));
    }
}
