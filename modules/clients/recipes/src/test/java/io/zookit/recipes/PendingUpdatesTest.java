package io.zookit.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.Data;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import io.zookit.recipes.SubtreeCache.Update;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A listener that lags by random amounts applies the updates of a cache to a tree with the rules of a server. */
class PendingUpdatesTest {
    private static final String ROOT = "/t";
    private static final List<String> PATHS =
            List.of(ROOT, "/t/a", "/t/b", "/t/a/x", "/t/a/y", "/t/b/x", "/t/a/x/1", "/t/a/x/2");

    private static final class Model {
        final Map<String, Data> znodes = new HashMap<>();

        void apply(Collection<Update> updates, String seed) {
            assertTrue(updates.size() <= 2 * PATHS.size(), seed);
            updates.forEach(update -> apply(update, seed + ": " + update.path()));
        }

        private void apply(Update update, String where) {
            String path = update.path();
            Data before = update.before();
            Data after = update.after();
            assertEquals(znodes.get(path), before, where);
            if (after == null) {
                assertTrue(znodes.remove(path) != null, where + " is unknown");
                assertTrue(
                        znodes.keySet().stream().noneMatch(other -> other.startsWith(path + "/")),
                        where + " has children");
                return;
            }
            assertTrue(path.equals(ROOT) || znodes.containsKey(ZnodePath.parent(path)), where + " has no parent");
            assertTrue(before == null || before.stat().czxid() == after.stat().czxid(), where + " is another znode");
            znodes.put(path, after);
        }
    }

    private static Data data(long czxid, long mzxid) {
        return new Data(null, new Stat(czxid, mzxid, 0, 0, 0, 0, 0, 0, 0, 0, 0));
    }

    @Test
    void mergedUpdatesCanBeAppliedInOrder() {
        for (int seed = 0; seed < 300; seed++) {
            run(new Random(seed), "seed " + seed);
        }
    }

    private static void run(Random random, String seed) {
        Model model = new Model();
        PendingUpdates pending = new PendingUpdates();
        int lag = 1 + random.nextInt(40);
        // The listener can also run between the updates of one removal.
        CachedZnodes cache = new CachedZnodes(ROOT, update -> {
            pending.add(update);
            if (random.nextInt(lag) == 0) {
                model.apply(pending.take(), seed);
            }
        });
        for (long zxid = 1; zxid <= 200; zxid++) {
            String path = PATHS.get(random.nextInt(PATHS.size()));
            Data old = cache.find(path);
            int action = random.nextInt(10);
            if (action == 0) {
                cache.remove(path);
            } else if (cache.accepts(path)) {
                cache.put(
                        path,
                        data(old == null || action == 1 ? zxid : old.stat().czxid(), zxid));
            }
        }
        model.apply(pending.take(), seed);
        assertEquals(cache.view(), model.znodes, seed);
    }
}
