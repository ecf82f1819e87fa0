package io.zookit.console;

import io.zookit.model.EphemeralOwner;
import io.zookit.model.OpCode;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import io.zookit.subtree.InProcessClient;
import io.zookit.subtree.Response;
import io.zookit.subtree.ZnodeRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Returns the children of a znode in pages, sorted by name. Recent lists are cached, so that scrolling does not reload
 * a long list for each page. Thread-safe.
 */
final class ChildPages {
    static final int PAGE_MAX = 500;

    /** The heap of a cached list without its path and names. */
    private static final int ENTRY_BYTES = 160;

    // Both guarded by this.
    private final Map<Key, Names> kept = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    /** The cache key. It includes the visitor, because visitors have different permissions. */
    private record Key(WebSession visitor, String path) {}

    /** A list of children, sorted. */
    private static final class Names {
        private final String[] all;
        /**
         * A fingerprint of this list, normally the hash code of the names. A list that is too long to cache is reloaded
         * for every page, so its length is used instead of a hash code.
         */
        private final int number;

        private final long bytes;

        private final long pzxid;

        Names(String path, String[] all, long pzxid) {
            this.pzxid = pzxid;
            this.all = all;
            this.bytes = ENTRY_BYTES
                    + (long) Character.BYTES * path.length()
                    + Arrays.stream(all)
                            .mapToLong(name -> InProcessClient.NAME_BYTES + name.length())
                            .sum();
            this.number = bytes > ResponseLimits.BUFFER_BYTES ? all.length : Arrays.hashCode(all);
        }
    }

    /**
     * Returns one page.
     *
     * @param from the index of the first child
     * @param reload whether to bypass the cache
     * @param at if not empty, selects the page that contains this name or would contain it
     */
    Map<String, Object> page(WebSession visitor, String path, int from, int count, String at, boolean reload) {
        Key key = new Key(visitor, path);
        // The visitor may have lost the permission since the list was cached.
        boolean mayUseCache =
                !reload && visitor.znodes().stats(List.of(path)).iterator().next() != null;
        Names list = mayUseCache ? kept(key) : read(key);
        String[] all = list.all;
        int size = Math.clamp(count, 1, PAGE_MAX);
        int first = Math.min(at.isEmpty() ? Math.max(from, 0) : pageOf(all, at, size), all.length);
        List<String> page = Arrays.asList(all).subList(first, Math.min(first + size, all.length));
        Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("path", path);
        facts.put("list", list.number);
        facts.put("total", all.length);
        facts.put("from", first);
        facts.put("children", children(visitor, path, page));
        facts.put("pzxid", Zxid.text(list.pzxid));
        return facts;
    }

    private static int pageOf(String[] all, String name, int size) {
        int place = Arrays.binarySearch(all, name);
        return (place < 0 ? -place - 1 : place) / size * size;
    }

    private static List<Map<String, Object>> children(WebSession visitor, String path, List<String> page) {
        List<Map<String, Object>> children = new ArrayList<>();
        Iterator<Stat> stats = visitor.znodes()
                .stats(page.stream().map(name -> ZnodePath.child(path, name)).toList())
                .iterator();
        boolean tooLong = page.stream().mapToLong(String::length).sum() > ResponseLimits.PAGE_CHARS;
        for (String name : page) {
            Stat stat = stats.next();
            Map<String, Object> child = new LinkedHashMap<>();
            child.put("name", tooLong ? ResponseLimits.abbreviate(name) : name);
            // A deleted child stays in the list until the list is reloaded.
            child.put("children", stat == null ? 0 : stat.numChildren());
            child.put("bytes", stat == null ? 0 : stat.dataLength());
            child.put("ephemeral", stat != null && EphemeralOwner.isSession(stat.ephemeralOwner()));
            children.add(child);
        }
        return children;
    }

    private Names kept(Key key) {
        synchronized (this) {
            Names known = kept.get(key);
            if (known != null) {
                return known;
            }
        }
        return read(key);
    }

    private Names read(Key key) {
        Response response = key.visitor().znodes().attempt(ZnodeRequest.read(OpCode.GET_CHILDREN2, key.path()));
        String[] all = key.visitor().znodes().childNames(response, key.path()).toArray(String[]::new);
        Arrays.sort(all);
        Names read = new Names(key.path(), all, response.body().readStat().pzxid());
        keep(key, read);
        return read;
    }

    private synchronized void keep(Key key, Names read) {
        Names before = kept.remove(key);
        bytes -= before == null ? 0 : before.bytes;
        if (read.bytes > ResponseLimits.BUFFER_BYTES) {
            return;
        }
        kept.put(key, read);
        bytes += read.bytes;
        for (Iterator<Names> oldest = kept.values().iterator(); bytes > ResponseLimits.BUFFER_BYTES; ) {
            bytes -= Objects.requireNonNull(oldest.next()).bytes;
            oldest.remove();
        }
    }

    synchronized long heldBytes() {
        return bytes;
    }

    /** Evicts all lists. */
    synchronized void clear() {
        kept.clear();
        bytes = 0;
    }

    /** Evicts the lists cached for a visitor. */
    synchronized void forget(WebSession visitor) {
        kept.entrySet().removeIf(entry -> {
            boolean gone = entry.getKey().visitor() == visitor;
            bytes -= gone ? entry.getValue().bytes : 0;
            return gone;
        });
    }
}
