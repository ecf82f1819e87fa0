package io.zookit.recipes;

import io.zookit.client.Data;
import io.zookit.recipes.SubtreeCache.Update;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The updates that the listener of a {@link SubtreeCache} has not received. Not thread-safe.
 *
 * <p>A path has at most two: the deletion of the znode that the listener has received, and the merged updates of the current one. A creation and
 * a deletion keep their places in the order, so a child is deleted before its parent and created after it.
 */
final class PendingUpdates {
    private record Key(String path, boolean isDeletion) {}

    private Map<Key, Update> updates = new LinkedHashMap<>();

    void add(Update update) {
        String path = update.path();
        Key current = new Key(path, false);
        Update earlier = updates.get(current);
        Data before = earlier == null ? update.before() : earlier.before();
        if (update.after() != null) {
            updates.put(current, new Update(path, before, update.after()));
            return;
        }
        updates.remove(current);
        if (before != null) {
            updates.put(new Key(path, true), new Update(path, before, null));
        }
    }

    /** Removes and returns all updates, in order. */
    Collection<Update> take() {
        Collection<Update> taken = updates.values();
        updates = new LinkedHashMap<>();
        return taken;
    }
}
