package io.zookit.console;

import io.zookit.model.Acl;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import io.zookit.spi.metrics.PageRequest;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Handles the page's read-only queries, each identified by a name and query parameters. */
final class Questions {
    /** The server's default limit for znode data. */
    private static final int VALUE_BYTES_MAX = 1 << 20;

    /** The permission letters in the order that {@code zkCli.sh} prints them. */
    private static final String LETTERS = "cdrwa";

    private static final String BITS = "rwcda";

    private static final Set<String> BULK = Set.of("children", "search", "watches");
    private static final int BULK_WAIT_SECONDS = 10;

    private final Semaphore bulkPermits = new Semaphore(1, true);
    private final Visitors visitors;
    private final ServerTables tables;
    private final Kept kept;

    Questions(Visitors visitors, ServerTables tables, Kept kept) {
        this.visitors = visitors;
        this.tables = tables;
        this.kept = kept;
    }

    /** Handles a query. Queries whose memory grows with the tree wait for each other. */
    Map<String, @Nullable Object> answer(String name, PageRequest request) {
        if (!BULK.contains(name)) {
            return query(name, request);
        }
        try {
            if (!bulkPermits.tryAcquire(BULK_WAIT_SECONDS, TimeUnit.SECONDS)) {
                throw new RefusedException(RefusedException.UNAVAILABLE, "the console is busy; try again");
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new RefusedException(RefusedException.UNAVAILABLE, "the server is stopping");
        }
        try {
            return query(name, request);
        } finally {
            bulkPermits.release();
        }
    }

    private Map<String, @Nullable Object> query(String name, PageRequest request) {
        Map<String, String> parameters = request.parameters();
        String filter = parameters.getOrDefault("filter", "");
        return switch (name) {
            case "visitor" -> visitor(request);
            case "children" ->
                kept.children()
                        .page(
                                reader(request),
                                path(parameters),
                                number(parameters, "from", 0),
                                number(parameters, "count", ChildPages.PAGE_MAX),
                                parameters.getOrDefault("at", ""));
            case "znode" -> znode(reader(request).znodes(), path(parameters));
            case "search" -> search(reader(request), parameters);
            case "sessions" -> tables.sessions(filter);
            case "watches" -> tables.watches(filter);
            case "members" -> tables.members();
            case "metrics" -> tables.metrics();
            default -> throw new RefusedException(RefusedException.NOT_FOUND, "there is no question " + name);
        };
    }

    private Visitor reader(PageRequest request) {
        return visitors.of(request)
                .orElseThrow(() -> new RefusedException(RefusedException.UNKNOWN, "log in to see the znodes"));
    }

    /** Returns the validated path parameter. */
    static String path(Map<String, String> parameters) {
        String path = parameters.get("path");
        String problem = ZnodePath.problem(path);
        if (path == null || problem != null) {
            throw new RefusedException(RefusedException.BAD_REQUEST, String.valueOf(problem));
        }
        return path;
    }

    static int number(Map<String, String> parameters, String name, int usual) {
        try {
            return Integer.parseInt(parameters.getOrDefault(name, Integer.toString(usual)));
        } catch (NumberFormatException none) {
            throw new RefusedException(RefusedException.BAD_REQUEST, name + " is no number");
        }
    }

    private Map<String, @Nullable Object> visitor(PageRequest request) {
        Optional<Visitor> visitor = visitors.of(request);
        Map<String, @Nullable Object> facts = new LinkedHashMap<>();
        facts.put("user", visitor.map(Visitor::user).orElse(null));
        facts.put("reads", visitor.isPresent());
        facts.put("writes", visitor.filter(Visitor::writes).isPresent());
        facts.put("canLogIn", visitors.canLogIn());
        return facts;
    }

    private static Map<String, @Nullable Object> znode(Znodes znodes, String path) {
        Znodes.Value value = znodes.value(path);
        Stat stat = value.stat();
        Map<String, @Nullable Object> facts = new LinkedHashMap<>();
        facts.put("path", path);
        byte[] bytes = value.bytes();
        facts.put(
                "data",
                Base64.getEncoder().encodeToString(Arrays.copyOf(bytes, Math.min(bytes.length, VALUE_BYTES_MAX))));
        facts.put("bytes", bytes.length);
        facts.put("version", stat.version());
        facts.put("cversion", stat.cversion());
        facts.put("aversion", stat.aversion());
        facts.put("children", stat.numChildren());
        facts.put("ctime", stat.ctime());
        facts.put("mtime", stat.mtime());
        facts.put("czxid", Zxid.text(stat.czxid()));
        facts.put("mzxid", Zxid.text(stat.mzxid()));
        facts.put("pzxid", Zxid.text(stat.pzxid()));
        facts.put("owner", stat.ephemeralOwner() == 0 ? null : Zxid.text(stat.ephemeralOwner()));
        facts.put("acl", acl(znodes, path));
        return facts;
    }

    /**
     * Formats each ACL entry like {@code zkCli.sh}: scheme, id and permissions. Permission to read the data does not
     * always include the ACL.
     */
    private static List<String> acl(Znodes znodes, String path) {
        try {
            return znodes.acl(path).stream().map(Questions::text).toList();
        } catch (RefusedException hidden) {
            return List.of(String.valueOf(hidden.getMessage()));
        }
    }

    private static String text(Acl entry) {
        StringBuilder text = new StringBuilder(entry.id().scheme())
                .append(':')
                .append(entry.id().id())
                .append(':');
        LETTERS.chars()
                .filter(letter -> (entry.permissions() & 1 << BITS.indexOf(letter)) != 0)
                .forEach(letter -> text.append((char) letter));
        return text.toString();
    }

    /** Starts a search for a text, or continues the search with the given id. */
    private Map<String, @Nullable Object> search(Visitor visitor, Map<String, String> parameters) {
        if (parameters.containsKey("id")) {
            return kept.searches().goOn(visitor, number(parameters, "id", 0)).next();
        }
        String text = parameters.getOrDefault("text", "").strip();
        if (text.isEmpty()) {
            throw new RefusedException(RefusedException.BAD_REQUEST, "there is nothing to look for");
        }
        return kept.searches()
                .begin(visitor, path(parameters), new Wanted(text), parameters.containsKey("values"))
                .next();
    }
}
